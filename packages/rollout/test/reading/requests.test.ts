import {
  type LabelSelector,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type PodQuery, type PodQuestion, readNeededPods } from '../../src/reading/needed-pods.js';
import type { PoolPolicy } from '../../src/index.js';
import {
  budget,
  candidate,
  node,
  type NodeTraits,
  ownedBy,
  pod,
  selected,
  since,
} from '../support/builders.js';
import { labelledPool } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';
import { podServer } from './pod-server.js';

interface World {
  readonly nodes?: Readonly<Record<string, NodeTraits>>;
  readonly pods?: readonly Pod[];
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly now?: string;
  readonly showsWorkloads?: boolean;
}

const textOf = ({
  namespace,
  labelSelector,
  fieldSelector,
  limit,
  resourceVersion,
}: PodQuery): string =>
  [namespace, labelSelector, fieldSelector, limit && `limit ${limit}`, resourceVersion && 'cached']
    .filter(Boolean)
    .join(' ') || 'all';

/** The lists that a question causes among 100 nodes. */
async function listsFor(
  question: Omit<PodQuestion, 'now'>,
  { nodes: traits = {}, pods = [], budgets = [], now = since, ...rest }: World = {},
) {
  const nodes = Array.from({ length: 100 }, (_, index): Node =>
    node(`n${index}`, traits[`n${index}`]),
  );
  const { source, queries } = podServer(pods, rest);
  await readNeededPods(
    { deployments: [], machineSets: [], machines: [], nodes, budgets },
    { ...question, now },
    source,
  );
  return queries.map(textOf);
}

const web = (nodeName: string, status: Pod['status'] = {}): Pod =>
  pod(nodeName, {
    metadata: {
      labels: { app: 'web', 'pod-template-hash': 'a1' },
      ...ownedBy('ReplicaSet', 'web-a1'),
    },
    status,
  });
const selecting = (
  matchLabels: Record<string, string>,
  base = budget(2, 1),
): PodDisruptionBudget => ({
  ...base,
  metadata: { ...base.metadata, name: Object.values(matchLabels).join() },
  spec: { selector: { matchLabels } },
});
const withExpressions: LabelSelector = {
  matchExpressions: [
    { key: 'app', operator: 'Exists' },
    { key: 'canary', operator: 'DoesNotExist' },
    { key: 'tier', operator: 'NotIn', values: ['a', 'b'] },
  ],
};
const waiting = { labels: candidate };
const updated = { reason: 'UpdateSuccessful' };
const unready = { conditions: [{ type: 'Ready', status: 'False' as const }] };
const many = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`n${index}`, waiting]));
const apps = 'abcdefgh'.split('');
const onEach = (nodes: number, pods: number) =>
  Array.from({ length: nodes * pods }, (_, index) =>
    pod(`n${index % nodes}`, { metadata: { name: `web-${index}` } }),
  );
const cached = (indexes: readonly (number | string)[]) =>
  indexes.map((index) => `spec.nodeName=n${index} cached`);
const elsewhere = 'shop app=web spec.nodeName!=n1,status.phase=Running';
const pending = 'status.phase=Pending,spec.nodeName!=';
const later = '2026-12-03T00:00:00Z';

describe('the reasons of a pool need', () => {
  it.each<[string, World, string[]]>([
    [
      'no pod while nothing happens',
      { pods: [web('n1')], budgets: [selecting({ app: 'web' }), selecting({ app: 'db' })] },
      [],
    ],
    [
      'the pods of a budget that allows nothing',
      { budgets: [selecting({ app: 'web' }, budget(2, 0))] },
      ['shop app=web'],
    ],
    [
      'one list for many such budgets',
      { budgets: apps.map((app) => selecting({ app }, budget(2, 0))) },
      [`app in (${apps.join()})`],
    ],
    [
      'a list in one namespace for a single large budget',
      { budgets: [{ ...selecting({ app: 'web' }), status: { expectedPods: 20 } }] },
      ['shop app=web'],
    ],
    [
      'the pods that the expressions of a budget select',
      { budgets: [{ ...budget(2, 0), spec: { selector: withExpressions } }] },
      ['shop app,!canary,tier notin (a,b)'],
    ],
    [
      'the pods under two budgets',
      { budgets: [selecting({ app: 'web' }), selecting({ tier: 'front' })] },
      ['shop app=web,tier=front'],
    ],
    [
      'the pods of the nodes in a rollout',
      { nodes: { n1: waiting, n2: { labels: selected } } },
      ['spec.nodeName=n1', 'spec.nodeName=n2'],
    ],
    [
      'the cache of the server for many nodes',
      { nodes: many(6) },
      Object.keys(many(6)).map((name) => `spec.nodeName=${name} cached`),
    ],
    ['one list for more than a third of the nodes', { nodes: many(34) }, ['all']],
    [
      'one list for fewer nodes if their lists are too short to be compressed',
      { nodes: many(20), pods: onEach(20, 4) },
      [...cached([0, 1, 10, 11, 12]), 'all'],
    ],
    [
      'a list per node if they are long',
      { nodes: many(20), pods: onEach(20, 16) },
      cached(
        Object.keys(many(20))
          .sort()
          .map((name) => name.slice(1)),
      ),
    ],
    ['the pods of a node that was updated today', { nodes: { n1: updated } }, ['spec.nodeName=n1']],
    [
      'only pending pods after an older update',
      { nodes: { n1: updated }, pods: [web('n1')], now: later },
      [pending],
    ],
    [
      'the node of such a pod',
      { nodes: { n1: updated }, pods: [web('n1', { phase: 'Pending' })], now: later },
      [pending, 'spec.nodeName=n1'],
    ],
  ])('%s', async (_, world, expected) => {
    expect(await listsFor({ about: 'reasons' }, world)).toEqual(expected);
  });
});

it('a drain check needs all pods, even for one node', async () => {
  expect(await listsFor({ about: 'drains', subject: 'n1' })).toEqual(['all']);
});

describe('reports about a node need its pods, and', () => {
  it.each<[string, World, string[]]>([
    [
      'one replica elsewhere',
      { pods: [web('n1'), web('n2'), web('n3')] },
      [`${elsewhere} limit 1`],
    ],
    [
      'a few more if that one is not ready',
      { pods: [web('n1'), web('n2', unready), web('n3')] },
      [`${elsewhere} limit 1`, `${elsewhere} limit 3`],
    ],
    [
      'no pod twice if there is none',
      { pods: [web('n1')] },
      [`${elsewhere} limit 1`, `${elsewhere} limit 3`, elsewhere],
    ],
    [
      'the namespace if the workload cannot be read',
      { pods: [web('n1')], showsWorkloads: false },
      [`${elsewhere} limit 1`, `${elsewhere} limit 3`, 'shop'],
    ],
    ['no other waiting node while its own pods can go', { nodes: many(50) }, []],
  ])('%s', async (_, world, expected) => {
    expect(await listsFor({ about: 'reports', subject: 'n1' }, world)).toEqual([
      'spec.nodeName=n1',
      ...expected,
    ]);
  });
});

it('a node with a marked pod needs other waiting nodes until one can go first', async () => {
  const marked = (name: string) =>
    pod(name, {
      metadata: { ownerReferences: [], annotations: { 'karpenter.sh/do-not-disrupt': 'true' } },
    });
  const lists = await listsFor(
    { about: 'reports', subject: 'n9' },
    { nodes: many(50), pods: ['n9', 'n0', 'n1'].map(marked) },
  );
  expect(lists).toEqual([9, 0, 1, 10, 11, 12, 13].map((index) => `spec.nodeName=n${index}`));
});

it('a node that waits for a pod of podHoldSelector needs all waiting nodes', async () => {
  const names = ['node-01', 'node-02', 'node-03'];
  const pods = names.map((name) =>
    pod(name, { metadata: { labels: { app: 'ci' } }, spec: { restartPolicy: 'Never' } }),
  );
  const pool = drive({ ...labelledPool({ nodes: 3 }), pods }, { podHoldSelector: 'app=ci' });
  pool.settle();
  const { deployments, machineSets, machines, nodes } = pool.world.snapshot();
  const others = Array.from({ length: 100 }, (_, index) => node(`other-${index}`));

  const read = await readNeededPods(
    { deployments, machineSets, machines, nodes: [...nodes, ...others], budgets: [] },
    { about: 'reasons', subject: 'node-01', now: pool.now() },
    podServer(pods).source,
  );
  expect(read.map(({ spec }) => spec?.nodeName)).toEqual(names);
});

it('a node with a marked pod needs the waiting nodes of its own zone first', async () => {
  const inZone = { labels: { ...candidate, [marks.zone]: 'b' } };
  const marked = pod('n9', {
    metadata: { ownerReferences: [], annotations: { 'karpenter.sh/do-not-disrupt': 'true' } },
  });
  const lists = await listsFor(
    { about: 'reasons', subject: 'n9' },
    { nodes: { ...many(50), n8: inZone, n9: inZone }, pods: [marked] },
  );
  expect(lists).toEqual(['spec.nodeName=n9', 'spec.nodeName=n8']);
});

it.each(['reports', 'drains'] as const)(
  '%s about a large pool need all pods, and read none twice',
  async (about) => {
    const nodes = Object.fromEntries(
      Object.keys(many(10)).map((name) => [name, { labels: { [marks.pool]: 'db' } }]),
    );
    expect(await listsFor({ about, subject: 'db' }, { nodes })).toEqual(['all']);
  },
);

it.each(['a b', 'a,b', '-a', 'a.', 'a'.repeat(64)])(
  'a selector with the invalid value %s is widened, so that no pod is lost',
  async (value) => {
    const selector = {
      matchLabels: { app: 'web', tier: value },
      matchExpressions: [{ key: 'role', operator: 'NotIn' as const, values: [value] }],
    };
    const budgets = [{ ...budget(2, 0), spec: { selector } }];
    expect(await listsFor({ about: 'reasons' }, { budgets })).toEqual(['shop app=web']);
  },
);

describe('a waiting node depends on an updated one', () => {
  const unrelatedNodes = Array.from({ length: 100 }, (_, index): Node => ({
    metadata: { name: `other-${index}` },
  }));

  it.each<[string, PoolPolicy, number, boolean]>([
    ['for as long as the rollout runs', {}, 2000, true],
    ['while that is a canary', { canary: 1, soak: '2h' }, 90, true],
  ])('%s', async (_, policy, minutes, isRead) => {
    const pool = drive(labelledPool({ nodes: 4 }), policy);
    pool.settle();
    pool.report('node-01', 'successful');
    pool.settle();
    pool.pass(minutes);
    const { deployments, machineSets, machines, nodes } = pool.world.snapshot();
    const { source, queries } = podServer([]);
    const objects = {
      deployments,
      machineSets,
      machines,
      nodes: [...nodes, ...unrelatedNodes],
      budgets: [],
    };
    await readNeededPods(
      objects,
      { about: 'reports', subject: 'node-04', now: pool.now() },
      source,
    );
    expect(queries.map(textOf).includes('spec.nodeName=node-01')).toBe(isRead);
  });
});
