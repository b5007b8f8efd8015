// A pod that holds its node may come after the node has got its slot. The drain then protects it.
import { marks, type Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import { podsToDrain } from '../../../src/drain.js';
import type { PoolPolicy } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { first, type Rollout } from '../../stories/world.js';
import { pod } from '../../support/pool-builder.js';
import { marked } from '../jobs.js';

// The test server keeps its responses by the name of the pod, and the planner by its UID.
const web = pod('web', first, { metadata: { uid: 'web' } });
const job = pod('job', first, { metadata: marked, spec: { restartPolicy: 'Never' } });
const service = pod('service', first, { metadata: marked });
const mount = pod('mount', first, {
  metadata: {
    ownerReferences: [],
    annotations: { 'cluster-autoscaler.kubernetes.io/daemonset-pod': 'true' },
  },
});
const claim = { name: 'data', persistentVolumeClaim: { claimName: 'data' } };
const toleratingJob: Pod = {
  ...job,
  metadata: { ...job.metadata, creationTimestamp: '2026-11-30T12:01:00Z' },
  spec: { ...job.spec, tolerations: [{ operator: 'Exists' }], volumes: [claim] },
};

/** Plans until the node is cordoned, and no further. */
function cordon(pool: Rollout): void {
  for (let plans = 0; plans < 20 && !pool.node(first).spec?.unschedulable; plans += 1) pool.step();
}

/** A pool of one node, on which these pods appear together with the cordon. */
function boundLate(kind: Kind, pods: readonly Pod[], policy: PoolPolicy = {}): Rollout {
  const pool = kinds[kind](policy, 1);
  pool.evictions = {};
  cordon(pool);
  pool.pods = pods;
  pool.after(0);
  return pool;
}

const stateOf = (pool: Rollout) => ({
  pods: pool.pods.map(nameOf),
  isDrained: pool.drained().includes(first),
});

const drainingKinds = [
  'Machines',
  'conductor',
  'planNodes',
  'InPlacePool',
  'manual InPlacePool',
] as const;

describe.each(drainingKinds)('a drain (%s)', (kind) => {
  it.each([
    ['was bound just before the cordon', job],
    ['tolerates the cordon and came after it', toleratingJob],
  ])('skips a job that %s, and ends after it', (_, late) => {
    const pool = boundLate(kind, [web, late]).run(100);
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: false });
    expect(pool.said()).toContain('HELD_BY_POD: pod default/job has the annotation');
    expect(pool.report().poolStatus.needsPerson).toBeUndefined();

    pool.setPhase('job', 'Succeeded').after(1);
    expect(pool.drained()).toEqual([first]);
  });

  it('gives the node back at its timeout, and updates it once the job has ended', () => {
    const pool = boundLate(kind, [job]).run(124);
    expect(pool.state()).toBe('closed 1');
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: false });

    // A node that a user has selected needs no second selection.
    pool.isAttended = false;
    pool.setPhase('job', 'Succeeded').after(1);
    expect(pool.drained()).toEqual([first]);
  });

  it('goes on waiting under onDrainTimeout: wait, and asks for a user after some hours', () => {
    const pool = boundLate(kind, [job], { onDrainTimeout: 'wait' });
    for (let hours = 0; hours < 8; hours += 1) pool.after(60);
    expect(pool.state()).toBe('away 1');
    expect(pool.report().poolStatus.needsPerson).toMatchObject({ code: 'HELD_BY_POD' });

    pool.setPhase('job', 'Succeeded').after(1);
    expect(pool.drained()).toEqual([first]);
  });

  it('ends the job at its timeout under onDrainTimeout: force', () => {
    const pool = boundLate(kind, [job], { onDrainTimeout: 'force', drainTimeout: '10m' }).run(8);
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: false });
    expect(stateOf(pool.run(8))).toEqual({ pods: [], isDrained: true });
  });

  it.each<[string, Pod, PoolPolicy]>([
    ['a job for podHoldTimeout', job, { podHoldTimeout: '1h' }],
    ['a marked service for an hour', service, {}],
  ])('waits for %s', (_, late, policy) => {
    const pool = boundLate(kind, [late], policy).run(58);
    expect(stateOf(pool)).toEqual({ pods: [nameOf(late)], isDrained: false });
    expect(stateOf(pool.run(4))).toEqual({ pods: [], isDrained: true });
  });

  it('evicts the job that it has waited out, and skips the one that came with the cordon', () => {
    const pool = kinds[kind]({ podHoldTimeout: '1h' }, 1);
    pool.evictions = {};
    pool.pods = [pod('early', first, { metadata: marked, spec: { restartPolicy: 'Never' } })];
    pool.after(0);
    pool.pods = [...pool.pods, service];
    pool.after(0);
    pool.minute += 60;
    cordon(pool);
    pool.pods = [...pool.pods, job];
    pool.after(0);
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: false });
  });

  it('keeps a critical pod beside a skipped job that tolerates the cordon', () => {
    const critical = pod('dns', first, { spec: { priority: 2_000_000_000 } });
    const pool = boundLate(kind, [toleratingJob, critical]).run(40);
    expect(stateOf(pool)).toEqual({ pods: ['job', 'dns'], isDrained: false });

    pool.setPhase('job', 'Succeeded').after(1);
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: true });
  });

  it('keeps a mount pod for as long as a skipped pod remains', () => {
    const pool = boundLate(kind, [job, mount]).run(100);
    expect(stateOf(pool)).toEqual({ pods: ['job', 'mount'], isDrained: false });

    pool.setPhase('job', 'Succeeded').after(1);
    expect(stateOf(pool)).toEqual({ pods: ['job'], isDrained: true });
  });

  it.each([
    ['leaves a mount pod beside a returned pod with a volume', [claim], ['job', 'mount']],
    ['evicts a mount pod beside a returned pod without one', [], ['job']],
  ])('%s, and ends', (_, volumes, pods) => {
    const returned = {
      ...toleratingJob,
      metadata: { ...toleratingJob.metadata, annotations: {} },
      spec: { ...toleratingJob.spec, volumes },
    };
    const pool = boundLate(kind, [web, returned, mount]).run(2);
    expect(stateOf(pool)).toEqual({ pods, isDrained: true });
  });

  it('keeps a mount pod beside a pod whose eviction is refused, however long that takes', () => {
    const pool = kinds[kind]({}, 1);
    pool.evictions = {};
    pool.pods = [web, mount];
    pool.refusal = (name) => (name === 'web' ? 'no' : undefined);
    expect(stateOf(pool.run(100))).toEqual({ pods: ['web', 'mount'], isDrained: false });

    pool.refusal = () => undefined;
    expect(stateOf(pool.run(4))).toEqual({ pods: [], isDrained: true });
  });
});

it.each<[PoolPolicy['onDrainTimeout'], readonly string[]]>([
  ['give-back', [first]],
  ['wait', [first]],
  ['force', []],
])('under onDrainTimeout: %s, a forecast with a skipped job leaves %j', (onDrainTimeout, left) => {
  const pool = boundLate('InPlacePool', [job], { onDrainTimeout: onDrainTimeout! });
  expect(pool.forecast().left).toEqual(left);
});

describe('a drain skips no pod', () => {
  it("in a Shoot's manual pool", () => {
    expect(stateOf(boundLate('manual Machines', [job]))).toEqual({ pods: [], isDrained: true });
  });

  it("on a node that a user selects in a Shoot's automatic pool", () => {
    const pool = kinds.Machines({}, 1);
    pool.pods = [job];
    pool.after(0);
    pool.change(first, { metadata: { labels: { [marks.selected]: 'true' } } }).after(0);
    expect(stateOf(pool)).toEqual({ pods: [], isDrained: true });
  });

  it.each(['Machines', 'planNodes', 'InPlacePool'] as const)(
    'on a half-updated node (%s)',
    (kind) => {
      const pool = boundLate(kind, []);
      pool.fail(first).after(1);
      pool.pods = [job];
      pool.retry(first).after(1);
      expect(stateOf(pool)).toEqual({ pods: [], isDrained: true });
    },
  );

  it('on a node that is out of service', () => {
    const pool = boundLate('planNodes', [job]);
    pool.change(first, {
      spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] },
      status: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
    });
    pool.after(1);
    expect(pool.pods).toEqual([]);
  });
});

it.each<[string, Pod, string | undefined]>([
  ['a pod that has come back', toleratingJob, undefined],
  ['a pod that drainPodSelector leaves', web, 'app=mount'],
])('a drain waits for a terminating mount pod beside %s', (_, other, selector) => {
  const metadata = { labels: { app: 'mount' }, deletionTimestamp: '2026-11-30T12:02:00Z' };
  const ending = { ...mount, metadata: { ...mount.metadata, ...metadata } };
  const leaving = podsToDrain([other, ending], '2026-11-30T12:00:00Z', selector);
  expect(leaving.map(nameOf)).toEqual(['mount']);
});

it.each<[string, readonly Pod[], readonly string[]]>([
  ['stays beside a pod that drainPodSelector leaves', [web, mount], ['web', 'mount']],
  ['leaves if the selector leaves no pod', [mount], []],
])('a mount pod %s', (_, pods, expected) => {
  const labelled = pods.map((each) => ({
    ...each,
    metadata: { ...each.metadata, labels: { app: nameOf(each) } },
  }));
  const pool = boundLate('planNodes', labelled, { drainPodSelector: 'app!=web' });
  expect(stateOf(pool)).toEqual({ pods: expected, isDrained: true });
});
