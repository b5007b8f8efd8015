import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Node, Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { gpus, nodeNamed, Pool } from '../drivers/nodes/pool.js';
import { Plain } from '../stories/plain-pools.js';
import { first } from '../stories/world.js';

/**
 * Each file holds the `record` and the nodes of a `Pool` at 12:01 or before. Never edit one: every
 * later release must open it.
 */
function open(name: string): Pool {
  const text = readFileSync(
    join(import.meta.dirname, `record-without-id/${name}.golden.json`),
    'utf8',
  );
  const { record, nodes } = JSON.parse(text) as {
    readonly record: string;
    readonly nodes: readonly Node[];
  };
  return Object.assign(new Pool(nodes, { canary: 1, soak: '1h' }), { record, minute: 2 });
}

describe('a record of planNodes without id, stall and wasReady', () => {
  it.each<[string, string, (pool: Pool) => unknown]>([
    ['slot-granted', 'AGENT', (pool) => pool.update('a')],
    ['updating', 'AGENT', (pool) => pool.event('a', 'update-succeeded')],
    ['failed', 'FAILED', (pool) => pool.event('a', 'retry-requested').finish()],
    ['worse', 'NODE_WORSE', (pool) => pool.patch('a', gpus(8))],
    ['lost', 'NODE_LOST', (pool) => pool.add(nodeNamed('a')).finish()],
  ])('%s: the canary waits with %s, and the others follow after its soak', (name, code, mend) => {
    const pool = open(name).settle();
    expect([pool.blockerOf('a')?.code, pool.inPhase('Candidate')]).toEqual([code, ['b', 'c']]);
    mend(pool);
    expect([pool.finish(), pool.settle(60).finish(), pool.state()]).toEqual([
      [],
      ['b', 'c'],
      'complete',
    ]);
  });

  it('soaking: the soak ends at its stored time', () => {
    const pool = open('soaking');
    expect([pool.settle(58).finish(), pool.settle(1).finish(), pool.state()]).toEqual([
      [],
      ['b', 'c'],
      'complete',
    ]);
  });
});

describe('a progress with unproven, whose workload failed on the canary and moved away', () => {
  /** The file also has the pods. The canary has soaked, and it is 12:21. */
  function openWithPods(): Plain {
    const path = join(import.meta.dirname, 'progress-with-unproven/moved-away.golden.json');
    const { record, nodes, pods } = JSON.parse(readFileSync(path, 'utf8')) as {
      readonly record: string;
      readonly nodes: readonly Node[];
      readonly pods: readonly Pod[];
    };
    const pool = new Plain({ canary: 1, soak: '10m', maxUnavailable: 3 });
    pool.updated.add(first);
    return Object.assign(pool, { nodes, pods, minute: 21 }).setRecord(record);
  }

  const progressOf = (pool: Plain) => (JSON.parse(pool.record()) as { progress: object }).progress;

  it('becomes a stop of that workload, and no node starts', () => {
    const pool = openWithPods();
    expect(pool.after(1)).toBe(0);
    expect(progressOf(pool)).toMatchObject({
      failedWorkloads: [{ lastingName: 'apps/web', nodes: [first], stands: true }],
    });
    expect(progressOf(pool)).not.toHaveProperty('unproven');
  });

  it('is forgotten if the workload has no pod any more', () => {
    const pool = openWithPods();
    pool.pods = [];
    expect(pool.after(1)).toBe(3);
    expect(progressOf(pool)).not.toHaveProperty('unproven');
  });
});
