import { marks, type Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { holdPatch } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { first, type Rollout, second } from '../../stories/world.js';
import { pod } from '../../support/pool-builder.js';
import { job, marked } from '../jobs.js';

const idleRunner: Pod = { ...job(2), metadata: { ...job(2).metadata, annotations: {} } };
const blocker = pod('blocker', second, { metadata: marked, spec: { restartPolicy: 'Never' } });

/** Two nodes with these pods, whose jobs may take three hours. */
function poolWith(kind: Kind, pods: readonly Pod[]): Rollout {
  const pool = kinds[kind]({ podHoldTimeout: '3h' }, 2);
  pool.pods = pods;
  return pool;
}

/** The first node waits out its job, and is updated by minute 190. */
function updateFirstNode(pool: Rollout): void {
  pool.after(180 - pool.minute);
  pool.update(first);
}

describe.each(['Machines', 'conductor', 'planNodes', 'InPlacePool', 'manual InPlacePool'] as const)(
  'under a podHoldTimeout (%s)',
  (kind) => {
    it('a job that ran from the start has had its time when its node is next', () => {
      const pool = poolWith(kind, [job(1), job(2)]);
      pool.after(0);
      updateFirstNode(pool);
      expect(pool.state()).toBe('away 2');
    });

    it.each<[string, readonly Pod[]]>([
      ['starts later', []],
      ['marks itself later', [idleRunner]],
    ])("a job that %s counts from its node's closing", (_, earlier) => {
      const pool = poolWith(kind, [job(1), blocker, ...earlier]);
      pool.after(0);
      pool.pods = [job(1), blocker, job(2)];
      pool.after(60);
      updateFirstNode(pool);
      expect(pool.stateAfter(179)).toBe('closed 2');
      expect(pool.stateAfter(1)).toBe('away 2');
    });

    it("so does a runner's next build", () => {
      const pool = poolWith(kind, [job(1), blocker, job(2)]);
      pool.after(0);
      pool.pods = [job(1), blocker, idleRunner];
      pool.after(5);
      pool.pods = [job(1), blocker, job(2)];
      updateFirstNode(pool);
      expect(pool.stateAfter(179)).toBe('closed 2');
      expect(pool.stateAfter(1)).toBe('away 2');
    });

    it("a job's time does not run while a user holds its node", () => {
      const pool = poolWith(kind, [job(1), job(2)]);
      pool.change(second, holdPatch({})).after(0);
      pool.after(100);
      pool.change(second, holdPatch(undefined)).after(0);
      updateFirstNode(pool);
      expect(pool.stateAfter(89)).toBe('closed 2');
      expect(pool.stateAfter(1)).toBe('away 2');
    });

    it('a new target does not restart the wait', () => {
      const pool = poolWith(kind, [job(1), job(2)]);
      pool.after(0);
      pool.after(100);
      pool.newVersion().after(0);
      expect(pool.stateAfter(79)).toBe('closed 1');
      expect(pool.stateAfter(1)).toBe('away 1');
    });
  },
);

it('the jobs of hosts that ask for their update one by one wait at the same time', () => {
  const pool = poolWith('InPlacePool', [job(1), job(2)]);
  pool.updated.add(second);
  pool.after(0);
  pool.updated.delete(second);
  pool.after(30);
  updateFirstNode(pool);
  expect(pool.stateAfter(19)).toBe('closed 2');
  expect(pool.stateAfter(1)).toBe('away 2');
});

it('a node that no user has selected is not closed, and its job gets its time afterwards', () => {
  const select = { metadata: { labels: { [marks.selected]: 'true' } } };
  const pool = poolWith('manual InPlacePool', [job(1), job(2)]);
  pool.isAttended = false;
  expect(pool.stateAfter(0)).toBe('');

  expect(pool.change(first, select).stateAfter(0)).toBe('closed 1');
  updateFirstNode(pool);
  expect(pool.stateAfter(600)).toBe('');

  expect(pool.change(second, select).stateAfter(0)).toBe('closed 2');
  expect(pool.stateAfter(179)).toBe('closed 2');
  expect(pool.stateAfter(1)).toBe('away 2');
});

it('the forecast keeps a selected node behind one that is closed for its job', () => {
  const select = { metadata: { labels: { [marks.selected]: 'true' } } };
  const pool = poolWith('manual InPlacePool', [job(1)]);
  pool.isAttended = false;
  pool.after(0);
  pool.change(first, select).after(0);
  expect(pool.change(second, select).stateAfter(60)).toBe('closed 1');
  expect(pool.forecast().waves).toEqual([
    { afterMinutes: 120, nodes: [first] },
    { afterMinutes: 130, nodes: [second] },
  ]);
});

it('the record stays small beside 6,000 jobs, and the pool finishes', () => {
  const jobs = Array.from({ length: 6000 }, (_, index) =>
    pod(`job-${index}`, index % 2 === 0 ? first : second, {
      metadata: marked,
      spec: { restartPolicy: 'Never' },
    }),
  );
  const pool = poolWith('planNodes', jobs);
  pool.after(0);
  expect(pool.record().length).toBeLessThan(32_000);

  pool.pods = [];
  pool.update(first);
  pool.update(second);
  expect([...pool.updated]).toEqual(pool.nodes.map(nameOf));
});
