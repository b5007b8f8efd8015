import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { gpus, nodeNamed, Pool } from '../drivers/nodes/pool.js';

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
