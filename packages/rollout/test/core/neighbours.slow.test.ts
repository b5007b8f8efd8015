import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import {
  checkPolicy,
  forecastPool,
  type Gate,
  planNodes,
  type PoolPolicy,
} from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { matrix } from '../support/matrix.js';
import { first, fourth, gpus, notReady, type Rollout, second, third } from './health/rollouts.js';

const perRack = { maxUnavailable: 3, maxUnavailablePer: { rack: 1 } };

/** The first two nodes are in rack a, and the others in rack b. */
function racked(kind: Kind, policy: PoolPolicy = perRack): Rollout {
  const pool = kinds[kind](policy, 4);
  for (const [index, name] of [first, second, third, fourth].entries()) {
    pool.change(name, { metadata: { labels: { rack: index < 2 ? 'a' : 'b' } } });
  }
  return pool;
}

describe.each(matrix(Object.keys(kinds) as readonly Kind[]))(
  'one node per rack, in %s',
  (kind, it) => {
    it('takes one of each, says why the others wait, and finishes', () => {
      const pool = racked(kind);
      pool.after(0);
      expect(pool.started).toEqual([first, third]);
      expect(pool.said()).toContain(
        `${second} LIMIT_PER_LABEL: maxUnavailablePer (1) for rack=a is used up by ${first}`,
      );
      expect([pool.update(third), pool.started.at(-1), pool.update(first)]).toEqual([3, fourth, 4]);
      for (const name of [second, fourth]) pool.update(name);
      expect(pool.report().isComplete).toBe(true);
    });

    it('counts a node that is back but degraded', () => {
      const pool = racked(kind);
      expect([pool.update(first, gpus('0')), pool.said()]).toEqual([
        2,
        expect.stringContaining('rack=a is used up'),
      ]);
    });

    it('counts a node that has failed', () => {
      const pool = racked(kind);
      pool.after(0);
      pool.fail(first).after(1);
      pool.update(third);
      expect(pool.started).toEqual([first, third, fourth]);
    });

    it('counts a lost node in every rack, until it is set aside', () => {
      const pool = racked(kind);
      pool.after(0);
      pool.removeNode(first).after(1);
      expect([pool.update(third), pool.said()]).toEqual([
        2,
        expect.stringContaining('lost, so its labels are unknown'),
      ]);
      pool.setAside(first, { as: 'gone' });
      expect(pool.after(0)).toBe(4);
    });

    it('takes nodes without the label for one rack', () => {
      const pool = racked(kind, { ...perRack, maxUnavailablePer: { rak: 1 } });
      expect([pool.after(0), pool.said()]).toEqual([
        1,
        expect.stringContaining('nodes without the label rak'),
      ]);
    });

    if (!kind.startsWith('manual')) {
      it('does not end the turn of a zone', () => {
        const pool = racked(kind, { ...perRack, order: 'zone-by-zone' });
        for (const name of [third, fourth]) {
          pool.change(name, { metadata: { labels: { 'topology.kubernetes.io/zone': 'z' } } });
        }
        pool.after(0);
        expect(pool.fail(first).after(1)).toBe(1);
      });
    }

    if (!kind.startsWith('manual')) {
      it('counts a node that is down', () => {
        const pool = racked(kind).change(second, notReady);
        pool.after(0);
        expect(pool.started).toEqual([third]);
      });
    }
  },
);

it('a Machine that has lost its Node counts in every rack', () => {
  expect(racked('Machines').removeNode(second).after(0)).toBe(0);
});

describe('a pool of 3 racks with 4 nodes each', () => {
  const now = '2026-12-01T12:00:00Z';
  const nodes = ['a', 'b', 'c'].flatMap((rack) =>
    [1, 2, 3, 4].map((place): Node => ({
      metadata: {
        name: `${rack}${place}`,
        uid: `${rack}${place}`,
        labels: { rack, 'node.machine.sapcloud.io/candidate-for-update': 'true' },
      },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    })),
  );
  const snapshot = { nodes, pods: [], budgets: [], target: 'v2', record: undefined };

  it('a gate is asked again after each grant, and learns which nodes start', () => {
    const gateCalls: string[] = [];
    const gate: Gate = (node, { away = [] }) => {
      if (away.length > 0) gateCalls.push(`${nameOf(node)}: ${away.map(nameOf).join()}`);
      return away.some(
        (other) => other.metadata?.labels?.['rack'] === node.metadata?.labels?.['rack'],
      )
        ? { code: 'RACK', cause: 'busy' }
        : undefined;
    };
    const { decisions } = planNodes(snapshot, { maxUnavailable: 2 }, now, { gates: [gate] });
    expect(decisions.filter(({ kind }) => kind === 'select').map(({ subject }) => subject)).toEqual(
      ['Node/a1', 'Node/b1'],
    );
    expect(gateCalls).toEqual(['a2: a1', 'a3: a1', 'a4: a1', 'b1: a1']);
  });

  it.each([
    [undefined, ['a1 a2 a3 a4 b1 b2', 'b3 b4 c1 c2 c3 c4']],
    [{ rack: 1 }, ['a1 b1 c1', 'a2 b2 c2', 'a3 b3 c3', 'a4 b4 c4']],
    [{ rack: 2 }, ['a1 a2 b1 b2 c1 c2', 'a3 a4 b3 b4 c3 c4']],
  ])('the forecast for %j has the waves %j', (maxUnavailablePer, waves) => {
    const policy = { maxUnavailable: 6, ...(maxUnavailablePer && { maxUnavailablePer }) };
    const { rollout } = forecastPool({ ...snapshot, policy }, { now });
    expect(rollout.waves.map((wave) => wave.nodes.toSorted().join(' '))).toEqual(waves);
  });
});

it.each([
  [{ rack: 0 }],
  [{ rack: '1' }],
  [{ 'rack=a': 1 }],
  [{ '': 1 }],
  ['rack'],
  [[{ rack: 1 }]],
])('maxUnavailablePer: %j is refused', (value) => {
  expect(checkPolicy({ maxUnavailablePer: value })).toMatchObject({
    errors: [{ field: expect.stringContaining('maxUnavailablePer') }],
  });
});
