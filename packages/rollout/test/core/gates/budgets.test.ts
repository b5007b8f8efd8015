import { describe, expect, it } from '@jest/globals';
import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import type { Obstacle } from '@gardener-inplace/node-state/internal';
import {
  admitWithinBudgets,
  budgetBlocker,
  observeUpdates,
  otherHostsBlocker,
} from '../../../src/core/gates/budgets.js';
import {
  canceledDrainBlocker,
  describeCanceledDrain,
} from '../../../src/core/gates/canceled-drains.js';
import type { RolloutNode } from '../../../src/core/node.js';
import type { RolloutContext } from '../../../src/core/types.js';
import { createNodesRollout } from '../../../src/drivers/nodes/driver.js';
import { formatRefusal } from '../../../src/node/history.js';
import { nameOf } from '../../../src/objects/helpers.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { budget, candidate, node, ownedBy, pod } from '../../support/builders.js';
import { minutesAgo, now, specWith } from '../start-builders.js';

interface Pool {
  readonly nodes?: readonly Node[];
  readonly pods?: readonly Pod[];
  readonly budgets?: readonly PodDisruptionBudget[];
  readonly policy?: PoolPolicy;
}

const waiting = (name: string, annotations: Record<string, string> = {}): Node =>
  node(name, { labels: candidate, annotations });

const givenBack = (name: string, minutes: number, obstacle?: Obstacle, count = 1): Node =>
  waiting(name, {
    [marks.drainRefused]: `${minutesAgo(minutes)} ${formatRefusal(count, 'refused')}`,
    [marks.drain]: JSON.stringify({ obstacle }),
  });

const updatedUntil = (name: string, minutes: number): Node =>
  node(name, {
    annotations: {
      [marks.lastUpdate]: `v2@${minutesAgo(60)}`,
      [marks.attempt]: JSON.stringify({
        target: 'v2',
        bootID: 'b',
        started: minutesAgo(60),
        ended: minutesAgo(minutes),
      }),
    },
  });

const beingDrained = (name: string): Node =>
  node(name, {
    labels: candidate,
    cordoned: true,
    annotations: {
      [marks.target]: 'v2',
      [marks.selectedSince]: minutesAgo(20),
      [marks.cordonOwner]: 'gardener-inplace',
    },
  });

const open = budget(2, 1);
const usedUp = budget(1, 0);
const impossible = budget(2, 0);

/** The budget, with the time at which it last opened or closed. */
function changedAgo(minutes: number, base: PodDisruptionBudget): PodDisruptionBudget {
  const status = base.status?.disruptionsAllowed === 0 ? 'False' : 'True';
  const conditions = [
    { type: 'DisruptionAllowed', status, lastTransitionTime: minutesAgo(minutes) },
  ] as const;
  return { ...base, status: { ...base.status, conditions } };
}

const unplacedPod: Pod = { ...pod('none'), spec: {}, status: { phase: 'Pending' } };

/** By default, the nodes `a` and `b` wait, and each has a replica of `web`. */
function rolloutOf(pool: Pool): RolloutContext {
  const { nodes = [waiting('a'), waiting('b')], pods = [pod('a'), pod('b')] } = pool;
  const snapshot = { target: 'v2', record: undefined, nodes, pods, budgets: pool.budgets ?? [] };
  return createNodesRollout(snapshot, resolvePolicy(pool.policy ?? {}), now, {}).rollout;
}

const nodeA = ({ nodes }: RolloutContext) => nodes.find(({ name }) => name === 'a')!;

type Row = Pool & { rule: string; says: string | undefined };

const saying = (words: string | undefined) => words && expect.stringContaining(words);

describe('the drain of a node', () => {
  it.each<Row>([
    { rule: 'begins if no budget covers its pods', says: undefined },
    { rule: 'begins if its budget is open', budgets: [open], says: undefined },
    {
      rule: 'is tried despite a budget that refuses, if no other node is being updated',
      budgets: [impossible],
      says: undefined,
    },
    {
      rule: 'goes last if its budget refuses and another node is being updated',
      nodes: [waiting('a'), beingDrained('b')],
      budgets: [impossible],
      says: 'tried when no other node can be updated',
    },
    {
      rule: 'does not go last if the policy overrides that budget',
      nodes: [waiting('a'), beingDrained('b')],
      budgets: [impossible],
      policy: { drainDespiteImpossibleBudgets: ['shop/web'] },
      says: undefined,
    },
    {
      rule: 'goes last after two canceled drains, even if the obstacle is gone',
      nodes: [givenBack('a', 500, undefined, 2), beingDrained('b')],
      says: 'an earlier drain was canceled',
    },
    {
      rule: 'does not go last after one canceled drain whose obstacle is gone',
      nodes: [givenBack('a', 500), beingDrained('b')],
      says: undefined,
    },
    {
      rule: 'does not begin if the replacement pods can run nowhere else',
      nodes: [waiting('a')],
      pods: [pod('a'), pod('a', { metadata: { name: 'second' } })],
      budgets: [open],
      says: 'shop/web',
    },
    {
      rule: 'waits for a running drain that needs the same budget',
      nodes: [waiting('a'), beingDrained('b')],
      budgets: [open],
      says: 'while these nodes are updated: b',
    },
    {
      rule: 'waits for a budget that was used up during an update which has just ended',
      nodes: [waiting('a'), updatedUntil('b', 29)],
      budgets: [changedAgo(50, usedUp)],
      says: 'has not recovered from the update of b',
    },
    {
      rule: 'waits for that budget for no more than half an hour',
      nodes: [waiting('a'), updatedUntil('b', 30)],
      budgets: [changedAgo(50, usedUp)],
      says: undefined,
    },
    {
      rule: 'does not blame an update for a budget that was used up before it',
      nodes: [waiting('a'), updatedUntil('b', 29)],
      budgets: [changedAgo(90, usedUp)],
      says: undefined,
    },
    {
      rule: 'waits while a pod of its used-up budget has no node',
      pods: [pod('a'), unplacedPod],
      budgets: [usedUp],
      says: 'pod shop/web-none has no node yet',
    },
    {
      rule: 'does not wait for that pod if the drain ends by force',
      pods: [pod('a'), unplacedPod],
      budgets: [usedUp],
      policy: { onDrainTimeout: 'force' },
      says: undefined,
    },
  ])('$rule', ({ says, ...pool }) => {
    const rollout = rolloutOf(pool);
    expect(budgetBlocker(rollout, nodeA(rollout))?.cause).toEqual(saying(says));
  });
});

describe('a node that has a slot', () => {
  it.each<Pick<RolloutNode, 'state' | 'phase'> & { rule: string; running: readonly string[] }>([
    {
      rule: 'counts as running before its claim',
      state: 'updating',
      phase: 'Candidate',
      running: ['a'],
    },
    {
      rule: 'does not count while it still waits',
      state: 'waiting',
      phase: 'Candidate',
      running: [],
    },
    { rule: 'does not count once it has failed', state: 'failed', phase: 'Failed', running: [] },
  ])('$rule', ({ state, phase, running }) => {
    const rollout = rolloutOf({ nodes: [beingDrained('a')] });
    const nodes = [{ ...nodeA(rollout), state, phase }];
    expect(observeUpdates({ ...rollout, nodes }).running).toEqual(running);
  });
});

const atBudget: Obstacle = { pod: 'shop/web-b', budget: 'shop/web' };
const selfMade: Obstacle = { ...atBudget, isSelfMade: true };
const withoutRoom = (nodes: number): Obstacle => ({
  ...selfMade,
  room: { nodes, pods: 0, hash: 0 },
});
const afterB = (minutes: number, obstacle?: Obstacle, count = 1) => [
  waiting('a'),
  givenBack('b', minutes, obstacle, count),
];

describe('after a canceled drain, a node', () => {
  it.each<Row>([
    {
      rule: 'waits for the backoff if the same budget refuses its pod',
      nodes: afterB(29, atBudget),
      says: 'or after 2026-12-01T14:01:00Z',
    },
    {
      rule: 'then lets the node that was given back go first',
      nodes: afterB(30, atBudget),
      says: 'b is tried again first',
    },
    {
      rule: 'gets its turn after three canceled drains of the other node',
      nodes: afterB(500, atBudget, 3),
      says: undefined,
    },
    {
      rule: 'does not wait if its drain would never be canceled',
      nodes: afterB(5, atBudget),
      policy: { onDrainTimeout: 'wait' },
      says: undefined,
    },
    {
      rule: 'does not wait once the budget has opened',
      nodes: afterB(20, atBudget),
      budgets: [changedAgo(19, open)],
      says: undefined,
    },
    {
      rule: 'waits if the drain had used the budget up, and the uncordon has opened it',
      nodes: afterB(20, selfMade),
      budgets: [changedAgo(15, open)],
      says: 'the same reason as that of b',
    },
    {
      rule: 'does not wait if that budget opened too late to be due to the uncordon',
      nodes: afterB(20, selfMade),
      budgets: [changedAgo(14, open)],
      says: undefined,
    },
    {
      rule: 'waits despite such a late opening if two drains were canceled',
      nodes: afterB(20, selfMade, 2),
      budgets: [changedAgo(14, open)],
      says: 'the same reason as that of b',
    },
    {
      rule: 'does not wait if a pod has returned, and the budget lets all pods leave at once',
      nodes: afterB(20, selfMade),
      pods: [pod('a'), pod('b', { metadata: { creationTimestamp: minutesAgo(19) } })],
      budgets: [changedAgo(18, open)],
      says: undefined,
    },
    {
      rule: 'waits if it has a pod of the workload that did not leave',
      nodes: afterB(5, { pod: 'shop/web-b', workload: 'web' }),
      says: 'check the pod and what refused it',
    },
    {
      rule: 'does not wait for a pod of another workload',
      nodes: afterB(5, { pod: 'shop/web-b', workload: 'web' }),
      pods: [pod('a', { metadata: ownedBy('ReplicaSet', 'other') }), pod('b')],
      says: undefined,
    },
    { rule: 'does not wait for an unknown obstacle elsewhere', nodes: afterB(5), says: undefined },
    {
      rule: 'waits for an unknown obstacle of its own drain while a budget refuses',
      nodes: [givenBack('a', 5), waiting('b')],
      says: 'the drain was canceled at',
    },
    {
      rule: 'waits for room if the evicted pods found no node',
      nodes: afterB(5, withoutRoom(1)),
      says: 'add a node or make room',
    },
    {
      rule: 'does not wait once the cluster has another node',
      nodes: afterB(5, withoutRoom(0)),
      says: undefined,
    },
    {
      rule: 'goes on after the backoff if the capacity has changed in another way',
      nodes: afterB(30, withoutRoom(1)),
      says: undefined,
    },
  ])('$rule', ({ says, ...pool }) => {
    const rollout = rolloutOf({ budgets: [usedUp], ...pool });
    expect(canceledDrainBlocker(rollout, nodeA(rollout))?.detail).toEqual(saying(says));
  });
});

describe('a node that is given back stores', () => {
  it.each<Pool & { rule: string; stored: object }>([
    {
      rule: 'the workload of a pod that no budget refuses',
      stored: { message: 'refused', obstacle: { pod: 'shop/web-a', workload: 'web' } },
    },
    {
      rule: 'that its drain has used up the budget',
      budgets: [changedAgo(10, usedUp)],
      stored: { obstacle: { budget: 'shop/web', isSelfMade: true, room: undefined } },
    },
    {
      rule: 'that the budget was used up before its drain',
      budgets: [changedAgo(60, usedUp)],
      stored: { obstacle: { isSelfMade: false } },
    },
    {
      rule: 'the capacity of the other nodes if an evicted pod has found no node',
      pods: [pod('a'), pod('b'), unplacedPod],
      budgets: [usedUp],
      stored: { obstacle: { room: { nodes: 1, pods: 1 } } },
    },
    {
      rule: 'a count that includes the attempts of other nodes at the same budget',
      nodes: [beingDrained('a'), givenBack('b', 90, atBudget, 2)],
      budgets: [usedUp],
      stored: { message: 'asked 3 times: refused' },
    },
    {
      rule: 'a count that leaves out the attempts at other obstacles',
      nodes: [beingDrained('a'), givenBack('b', 90, { pod: 'shop/web-b' }, 2)],
      budgets: [usedUp],
      stored: { message: 'refused' },
    },
  ])('$rule', ({ stored, ...pool }) => {
    const rollout = rolloutOf({ nodes: [beingDrained('a'), waiting('b')], ...pool });
    const stuck = { pod: pod('a'), cause: '', eviction: rollout.disruptions.on('a')[0] };
    expect(describeCanceledDrain(rollout, nodeA(rollout), 'refused', stuck)).toMatchObject(stored);
  });
});

describe('of several candidates', () => {
  it.each<Pool & { rule: string; start: readonly string[] }>([
    { rule: 'all start if no budget covers their pods', start: ['a', 'b'] },
    { rule: 'only one starts if their budget allows one eviction', budgets: [open], start: ['a'] },
    {
      rule: 'one whose budget refuses does not start beside another',
      pods: [pod('a')],
      budgets: [impossible],
      start: ['b'],
    },
    {
      rule: 'one whose obstacle has gone starts first',
      nodes: afterB(5, atBudget),
      start: ['b', 'a'],
    },
    {
      rule: 'those that were given back start last, the earliest first',
      nodes: [givenBack('a', 5), givenBack('b', 9), waiting('c')],
      start: ['c', 'b', 'a'],
    },
  ])('$rule', ({ start, ...pool }) => {
    const rollout = rolloutOf(pool);
    expect([...admitWithinBudgets(rollout, rollout.nodes, () => true)].map(nameOf)).toEqual(start);
  });
});

describe('a node that goes last, in a pool whose hosts ask every five minutes', () => {
  it.each([
    { rule: 'is no canary until the others could ask', askedAt: minutesAgo(5), waits: true },
    { rule: 'may be the canary 30 seconds later', askedAt: minutesAgo(5.5), waits: false },
    { rule: 'does not wait for a time in the future', askedAt: minutesAgo(-1), waits: false },
    { rule: 'does not wait if it is unknown when it asked', askedAt: '', waits: false },
  ])('$rule', ({ askedAt, waits }) => {
    const nodes = [waiting('a', { [marks.waitingSince]: askedAt }), node('b')];
    const base = rolloutOf({ nodes, budgets: [impossible] });
    const rollout = { ...base, driver: { ...base.driver, spec: specWith() } };
    expect(otherHostsBlocker(rollout, nodeA(rollout)) !== undefined).toBe(waits);
  });
});
