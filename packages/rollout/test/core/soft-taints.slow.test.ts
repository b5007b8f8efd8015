import type { Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { lint } from '@gardener-inplace/node-state';
import {
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  planNodes,
  planPool,
} from '../../src/index.js';
import { nodeNamed, Pool } from '../drivers/nodes/pool.js';
import { candidate } from '../support/builders.js';
import { labelledPool, objectsOf } from '../support/explainers.js';
import { drive, type PoolDriver } from '../support/pool-driver.js';

const soft = {
  key: 'deployment.machine.sapcloud.io/prefer-no-schedule',
  value: 'True',
  effect: 'PreferNoSchedule',
};
const other = {
  key: 'example.com/burn-in',
  effect: 'NoSchedule',
  timeAdded: '2026-11-01T00:00:00Z',
};
const owner = 'inplace.gardener.cloud/tainted-by';
const withTaints = (...taints: readonly object[]) => ({ spec: { taints } });
const annotated = (annotations: Readonly<Record<string, string | null>>) => ({
  metadata: { annotations },
});
const held = annotated({ 'inplace.gardener.cloud/hold': '{}' });
const unlabelled = {
  metadata: { labels: { 'node.machine.sapcloud.io/candidate-for-update': null } },
};
const failedEarlier = {
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      { type: 'InPlaceUpdate', status: 'True', reason: 'UpdateFailed' },
    ],
  },
};

const marksOn = ({ metadata, spec }: Node) => ({
  taints: spec?.taints ?? [],
  owner: metadata?.annotations?.[owner],
});
const ours = { taints: [soft], owner: 'gardener-inplace' };
const clean = { taints: [], owner: undefined };
const suspended = { taints: [], owner: '' };

/** A pool of two nodes whose second waits, under either driver. */
interface Rolling {
  second(): Node;
  patch(patch: object): void;
  settle(): void;
  finish(): void;
  revert(): void;
  setAside(isSet: boolean): void;
}

const secondOf = ({ world }: PoolDriver): Node => world.snapshot().nodes[1]!;

function finish(pool: PoolDriver): void {
  for (pool.settle(); pool.selected().length > 0; pool.settle()) {
    pool.report(pool.selected()[0]!, 'successful');
  }
}

const firstInLine = { metadata: { labels: candidate } };

function withMachines(): Rolling {
  const pool = drive(labelledPool({ nodes: 2 }));
  pool.patchNode('node-01', firstInLine);
  const entry = JSON.stringify({ 'node-02': { as: 'repair', at: pool.now() } });
  return {
    second: () => secondOf(pool),
    patch: (patch) => pool.patchNode('node-02', patch),
    settle: () => pool.settle(),
    finish: () => finish(pool),
    revert: () => pool.useClass('metal-v1'),
    setAside: (isSet) =>
      pool.patchDeployment(annotated({ 'inplace.gardener.cloud/set-aside': isSet ? entry : null })),
  };
}

function withoutMachines(): Rolling {
  const pool = new Pool('ab')
    .patch('a', firstInLine)
    .patch('b', annotated({ 'inplace.gardener.cloud/reached-target': 'v1' }));
  return {
    second: () => pool.node('b'),
    patch: (patch) => pool.patch('b', patch),
    settle: () => pool.settle(),
    finish: () => pool.finish(),
    revert: () => {
      pool.target = 'v1';
    },
    setAside: (isSet) => {
      pool.facts = { setAside: isSet ? { b: { as: 'repair' } } : {} };
    },
  };
}

describe.each([
  ['with Machines', withMachines],
  ['without Machines', withoutMachines],
])('the taint of a waiting node %s', (_, create) => {
  const started = (before: object = {}): Rolling => {
    const pool = create();
    pool.patch(before);
    pool.settle();
    return pool;
  };

  const foreign = { ...soft, value: 'mine' };
  it.each<[string, object, object, object]>([
    ['comes and goes', {}, ours, clean],
    [
      'joins other taints',
      withTaints(other),
      { ...ours, taints: [other, soft] },
      { taints: [other] },
    ],
    [
      'stays if it was there before',
      withTaints(soft),
      { taints: [soft], owner: '' },
      { taints: [soft] },
    ],
    [
      'is not added beside one with another value',
      withTaints(foreign),
      { taints: [foreign], owner: '' },
      { taints: [foreign] },
    ],
    ['follows a patch of the condition, which cannot carry it', failedEarlier, ours, clean],
    [
      'is not added to a node that is a candidate already',
      { metadata: { labels: candidate } },
      clean,
      clean,
    ],
    [
      'goes if machine-controller-manager set it',
      { metadata: { labels: candidate }, ...withTaints(soft) },
      { taints: [soft] },
      clean,
    ],
    [
      'goes if an interrupted run left it',
      { ...annotated({ [owner]: ours.owner }), ...withTaints(soft) },
      ours,
      clean,
    ],
    ['is added although an old owner is on record', annotated({ [owner]: 'other' }), ours, clean],
  ])('%s', (__, before, waiting, after) => {
    const finished = started(before);
    const reverted = started(before);
    expect(marksOn(finished.second())).toEqual(waiting);
    expect(lint(finished.second())).toEqual([]);
    finished.finish();
    reverted.revert();
    reverted.settle();
    expect([finished.second(), reverted.second()].map(marksOn)).toEqual([after, after]);
  });

  it.each<[string, object, object]>([
    ['stays on a node that is held', held, ours],
    ['is not put back if someone removes it', withTaints(), { ...ours, taints: [] }],
    ['stays ours if someone removes the candidate label', unlabelled, ours],
  ])('%s', (__, patch, expected) => {
    const pool = started();
    pool.patch(patch);
    pool.settle();
    expect(marksOn(pool.second())).toEqual(expected);
  });

  it('goes after a revert, also if the candidate label is gone', () => {
    const pool = started();
    pool.patch(unlabelled);
    pool.revert();
    pool.settle();
    expect(marksOn(pool.second())).toEqual(clean);
  });
});

it.each([
  ['loses the taint in a pool without Machines', withoutMachines, suspended],
  [
    'keeps the taint in a pool with Machines, so that gardenlet does not wait for its config',
    withMachines,
    ours,
  ],
])('a node that is set aside %s', (_, create, aside) => {
  const pool = create();
  const after = (isSet: boolean) => {
    pool.setAside(isSet);
    pool.settle();
    return marksOn(pool.second());
  };
  expect([true, false, true].map(after)).toEqual([aside, ours, aside]);
});

describe('with Machines', () => {
  const started = (options: object = {}): PoolDriver => {
    const pool = drive(labelledPool({ nodes: 2, ...options }));
    pool.settle();
    return pool;
  };

  it('the taint costs no write, in the first rollout and in the next', () => {
    const pool = started();
    finish(pool);
    pool.useClass('metal-v3');
    finish(pool);
    const bodies = pool.writes.flatMap((write) =>
      write.verb === 'patch' && write.object.name === 'node-02' ? (write.body as Node) : [],
    );
    const labels = bodies
      .filter(({ spec }) => spec?.taints !== undefined)
      .map(({ metadata }) => metadata?.labels);
    expect(labels).toMatchObject([
      candidate,
      unlabelled.metadata.labels,
      candidate,
      unlabelled.metadata.labels,
    ]);
  });

  it('a taint that arrives between plan and write is not lost', () => {
    const pool = drive(labelledPool({ nodes: 2 }));
    while (
      !planPool(pool.world.snapshot(), {}, pool.now()).some(({ kind }) => kind === 'candidate')
    ) {
      pool.writeOnly(100);
    }
    const late = planPool(pool.world.snapshot(), {}, pool.now());
    pool.patchNode('node-02', withTaints(other));
    for (const { writes } of late) writes.every((write) => pool.world.perform(write, pool.now()));
    pool.settle();
    expect(marksOn(secondOf(pool))).toEqual({ ...ours, taints: [other, soft] });
  });

  it.each<[string, object, object]>([
    ['a pause keeps the taint', { spec: { paused: true } }, ours],
    ['a rollback removes it', { spec: { rollbackTo: { revision: 0 } } }, clean],
    [
      'deleting the deployment removes it',
      { metadata: { deletionTimestamp: '2026-11-30T12:00:00Z', finalizers: ['orphan'] } },
      suspended,
    ],
  ])('%s', (_, patch, expected) => {
    const pool = started();
    pool.patchDeployment(patch);
    pool.settle();
    expect(marksOn(secondOf(pool))).toEqual(expected);
  });

  it.each([
    ['loses our taint', {}, clean],
    ['keeps its own', withTaints(soft), { taints: [soft] }],
  ])('a node whose machine is gone %s', (_, before, expected) => {
    const first = drive(labelledPool({ nodes: 2 }));
    first.patchNode('node-02', before);
    first.settle();
    const pool = drive({
      ...first.world.snapshot(),
      machines: first.world.snapshot().machines.slice(0, 1),
    });
    pool.settle();
    expect(marksOn(secondOf(pool))).toEqual(expected);
  });

  it('a manual pool is tainted and reported alike, and a conductor writes no taint', () => {
    const pool = started({ orchestrationType: 'Manual' });
    const snapshot = pool.world.snapshot();
    const now = pool.now();
    for (const { nodes } of [
      explain(snapshot, {}, now),
      explainNodePool(nodePools(objectsOf(snapshot))[0]!, { now }),
    ]) {
      expect(nodes.map(({ taintedBy }) => taintedBy)).toEqual([
        'gardener-inplace',
        'gardener-inplace',
      ]);
    }
    const { writes } = planConductor(
      { ...objectsOf(snapshot), pool: 'gpu', lease: undefined },
      {},
      now,
    );
    expect(writes.map(({ purpose }) => purpose)).toContain('select');
    expect(JSON.stringify(writes)).not.toMatch(/"taints":\[\{|tainted-by/);
  });

  it('nothing is tainted while machine-controller-manager leads', () => {
    expect(
      planPool(
        { ...labelledPool({ nodes: 2 }), leader: 'machine-controller-manager' },
        {},
        '2026-11-30T12:00:00Z',
      ),
    ).toEqual([]);
  });
});

describe('without Machines', () => {
  const leaving = { metadata: { labels: { pool: 'other' } } };

  it.each(['b', 'ab'])(
    'the waiting nodes %s are given back when they leave the pool, even if a plan is lost',
    (names) => {
      const pool = new Pool(
        'ab',
        {},
        { gates: [() => ({ code: 'LATER', cause: 'not now' })] },
      ).settle();
      for (const name of names) pool.patch(name, leaving);
      pool.step(0);
      pool.settle();
      expect(pool.node('b').metadata?.annotations).toEqual({});
      expect([marksOn(pool.node('b')), pool.inPhase('Idle').join('')]).toEqual([clean, names]);
    },
  );

  it('so is a node that was set aside, after the rollout has ended without it', () => {
    const pool = new Pool('ab').patch('b', held);
    pool.finish();
    pool.facts = { setAside: { b: { as: 'repair' } } };
    pool.step(0);
    expect(marksOn(pool.patch('b', leaving).settle().node('b'))).toEqual(clean);
  });

  it('the rollout is not complete before that', () => {
    const pool = new Pool('ab').patch('b', held);
    pool.finish();
    expect([pool.patch('b', leaving).state(), pool.settle().state()]).toEqual([
      'AGENT',
      'complete',
    ]);
  });

  it('the candidates of a pool that began at the same time are left alone', () => {
    const theirs = new Pool('xy').settle();
    const otherNodes = theirs.all();
    const plan = (record?: string) =>
      planNodes(
        { nodes: [nodeNamed('a')], otherNodes, pods: [], budgets: [], target: 'v2', record },
        {},
        theirs.now(),
      );
    expect(plan(plan().record).decisions.map(({ subject }) => subject)).toEqual(['Node/a']);
  });
});
