import { describe, expect, it } from '@jest/globals';
import { marks, resources } from '@gardener-inplace/api';
import { createPoolDisruptions, createRollout } from '../../../src/core/create.js';
import { dropConflictingDecisions, requeueDelay } from '../../../src/core/finish-plan.js';
import { computeLimitUse } from '../../../src/core/gates/limit.js';
import { type PoolKind, poolKinds } from '../../../src/core/kinds.js';
import type { RolloutNode } from '../../../src/core/node.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import type { ClusterFacts, Driver, NodeGroup, RolloutPool } from '../../../src/core/types.js';
import type { Decision } from '../../../src/objects/write.js';
import { type PoolPolicy, resolvePolicy } from '../../../src/policy/policy.js';
import { candidate, node, pod, selected, since } from '../../support/builders.js';
import { member, type MemberTraits, minutesAgo, now, progressWith } from '../start-builders.js';

interface Situation {
  /** Default: the candidates `a` and `b`. */
  readonly nodes?: readonly RolloutNode[];
  /** Default: 2. */
  readonly maxUnavailable?: number;
  readonly isPaused?: boolean;
  readonly policy?: PoolPolicy;
  readonly progress?: Partial<RolloutProgress>;
  readonly cluster?: Partial<ClusterFacts>;
  readonly kind?: PoolKind;
  readonly driver?: Partial<Driver>;
}

const waiting = (name: string, traits: MemberTraits = {}): RolloutNode =>
  member(name, 'waiting', {
    labels: candidate,
    ...traits,
    facts: { target: 'v2', ...traits.facts },
  });

function rolloutIn(situation: Situation) {
  const { nodes = [waiting('a'), waiting('b')], maxUnavailable = 2, isPaused = false } = situation;
  const policy = resolvePolicy({ owner: 'us', ...situation.policy });
  const progress = situation.progress && progressWith(situation.progress);
  const cluster = { nodes: nodes.map((each) => each.node), pods: [], ...situation.cluster };
  const pool: RolloutPool = {
    kind: situation.kind ?? poolKinds.nodes,
    nodes,
    size: nodes.length,
    isAuto: true,
    isPaused,
    record: { templateHash: 'v2', selected: {}, ...(progress && { progress }) },
    slots: new Map(),
    setAside: new Map(),
    cluster,
    podsOn: (name) => cluster.pods?.filter(({ spec }) => spec?.nodeName === name) ?? [],
  };
  const driver: Driver = {
    limit: computeLimitUse({ replicas: 9, available: 9, selected: 0, maxUnavailable }),
    gates: [],
    describeOutages: () => [],
    disruptions: createPoolDisruptions(pool, policy, undefined),
    followTargets: () => ({ progress }),
    classifyRemoval: () => undefined,
    staging: undefined,
    lostNodeDeadline: () => Infinity,
    ...situation.driver,
  };
  return createRollout(pool, driver, policy, now);
}

function inOneGroup(limits: Partial<NodeGroup>): Partial<Driver> {
  const group = { free: 9, remaining: 9, coversUnavailable: false, blocker: undefined, ...limits };
  return { groupOf: () => group };
}

const tracking = (name: string): Partial<RolloutProgress> => ({
  tracked: [{ name, uid: name, startedAt: since, state: 'waiting' }],
});

/** The kubelets of these nodes are silent, and those of the other nodes from `a` to `d` are not. */
const silent = (...names: string[]): Partial<ClusterFacts> => ({
  heartbeats: Object.fromEntries(
    ['a', 'b', 'c', 'd'].map((name) => [
      name,
      { renewTime: since, seenAt: since, readAt: now, isSilent: names.includes(name) },
    ]),
  ),
});

const byUser = waiting('u', { labels: selected, facts: { selection: 'by-user' } });
const unavailable = waiting('a', { facts: { isAvailable: false, isWorking: false } });
const limitUsedByOne = {
  limit: computeLimitUse({ replicas: 2, available: 1, selected: 0, maxUnavailable: 1 }),
};
const justUpdated = member('done', 'done', {
  facts: {
    marks: { ...waiting('done').marks, lastUpdate: `v2@${minutesAgo(1)}` },
    settings: { minReadySeconds: 600 },
  },
});

describe('the nodes that start', () => {
  it.each<Situation & { rule: string; start: string[]; blocker?: string }>([
    { rule: 'candidates take the free slots', start: ['a', 'b'] },
    { rule: "the pool's limit holds", maxUnavailable: 1, start: ['a'] },
    { rule: "a group's limit holds", driver: inOneGroup({ free: 1 }), start: ['a'] },
    {
      rule: 'a group updates only what it needs',
      driver: inOneGroup({ remaining: 1 }),
      start: ['a'],
    },
    { rule: 'a full group starts no node', driver: inOneGroup({ free: 0 }), start: [] },
    {
      rule: 'a node that already runs the configuration goes last',
      driver: { appliedConfiguration: ({ name }) => (name === 'a' ? 'stale' : undefined) },
      start: ['b', 'a'],
    },
    {
      rule: 'an unavailable node needs no free slot',
      nodes: [unavailable, waiting('b')],
      driver: limitUsedByOne,
      start: ['a'],
    },
    {
      rule: 'a pause stops even an unavailable node',
      nodes: [unavailable],
      driver: limitUsedByOne,
      isPaused: true,
      start: [],
    },
    {
      rule: 'none starts while the target is changing',
      driver: { followTargets: () => ({ changing: { since } }) },
      start: [],
    },
    {
      rule: 'none starts until a tracked node has become a candidate again',
      nodes: [waiting('a', { labels: {} }), waiting('b')],
      progress: tracking('a'),
      start: [],
    },
    {
      rule: 'a tracked node that refuses writes is not waited for',
      nodes: [waiting('a', { labels: {} }), waiting('b')],
      progress: tracking('a'),
      cluster: { unwritable: { a: 'denied' } },
      start: ['b'],
    },
    {
      rule: "a user's node needs no slot of ours",
      nodes: [byUser],
      maxUnavailable: 0,
      start: ['u'],
    },
    { rule: "a pause stops a user's node", nodes: [byUser], isPaused: true, start: [] },
    {
      rule: 'an updated node uses a slot during minReadySeconds',
      nodes: [waiting('a'), justUpdated],
      maxUnavailable: 1,
      policy: { waitMinReadySeconds: true },
      start: [],
      blocker: 'MIN_READY',
    },
    {
      rule: 'it frees that slot when minReadySeconds are over',
      nodes: [waiting('a'), { ...justUpdated, settings: { minReadySeconds: 60 } }],
      maxUnavailable: 1,
      policy: { waitMinReadySeconds: true },
      start: ['a'],
    },
    {
      rule: 'the other slots stay free during minReadySeconds',
      nodes: [waiting('a'), waiting('b'), justUpdated],
      policy: { waitMinReadySeconds: true },
      start: ['a'],
    },
    {
      rule: 'a spent failureBudget stops the pool',
      nodes: [waiting('a'), member('b', 'failed', { facts: { phase: 'Failed' } })],
      policy: { failureBudget: 0 },
      start: [],
      blocker: 'TOO_MANY_FAILURES',
    },
  ])('$rule', ({ start, blocker, ...situation }) => {
    const starts = rolloutIn(situation).starts();
    expect({ start: starts.start, blocker: starts.blocker?.code }).toEqual({ start, blocker });
  });
});

describe('a progress', () => {
  it.each<Situation & { rule: string; isStored: boolean }>([
    { rule: 'is not stored while no node is tracked', isStored: false },
    { rule: 'is not by an InPlacePool either', kind: poolKinds.inPlacePool, isStored: false },
    { rule: 'is stored once a node starts', maxUnavailable: 1, isStored: true },
    { rule: 'is stored if the policy needs a history', policy: { canary: 1 }, isStored: true },
    { rule: 'is stored by a conductor', kind: poolKinds.conductor, isStored: true },
  ])('$rule', ({ isStored, ...situation }) => {
    const { progress } = rolloutIn({ maxUnavailable: 0, ...situation }).starts();
    expect(progress !== undefined).toBe(isStored);
  });
});

describe('a waiting node', () => {
  const handedOver = { selection: 'handed-over' } as const;
  const startingTaint = 'node.gardener.cloud/critical-components-not-ready';
  const skipping = { skipForeignCordons: true };

  it.each<Situation & { rule: string; node?: MemberTraits; code?: string }>([
    { rule: 'has no obstacle by default' },
    { rule: 'waits if it is not ready', node: { ready: false }, code: 'NOT_READY' },
    {
      rule: 'need not be ready if a user selects it',
      node: { ready: false, facts: { selection: 'by-user' } },
    },
    { rule: 'may be cordoned', node: { cordoned: true }, policy: { skipForeignCordons: false } },
    {
      rule: 'waits behind a foreign cordon if the policy says so',
      node: { cordoned: true },
      policy: skipping,
      code: 'FOREIGN_CORDON',
    },
    {
      rule: 'never waits behind our own cordon',
      node: { cordoned: true, annotations: { [marks.cordonOwner]: 'us' } },
      policy: skipping,
    },
    {
      rule: 'waits behind any cordon under a conductor',
      node: { cordoned: true, facts: handedOver },
      code: 'FOREIGN_CORDON',
    },
    {
      rule: 'waits for its critical components under a conductor',
      node: { taint: startingTaint, facts: handedOver },
      code: 'NODE_TAINTED',
    },
    {
      rule: 'does not wait for them if its last update may be the cause',
      node: { taint: startingTaint, facts: handedOver },
      progress: tracking('a'),
    },
    {
      rule: "shows the caller's gate before its own state",
      node: { ready: false },
      driver: { gates: [() => ({ code: 'BACKUP', cause: 'a backup is running' })] },
      code: 'BACKUP',
    },
    { rule: 'waits while its kubelet is silent', cluster: silent('a'), code: 'KUBELET_SILENT' },
    { rule: 'goes on while half of the kubelets are silent', cluster: silent('b', 'c') },
    { rule: 'waits while most are', cluster: silent('b', 'c', 'd'), code: 'KUBELET_SILENT' },
    {
      rule: 'is repaired if it is silent and empty',
      cluster: silent('a'),
      progress: tracking('a'),
    },
    {
      rule: 'is not repaired if it is silent and has pods',
      cluster: { ...silent('a'), pods: [pod('a')] },
      progress: tracking('a'),
      code: 'KUBELET_SILENT',
    },
  ])('$rule', ({ node: traits, code, ...situation }) => {
    const subject = waiting('a', traits);
    expect(rolloutIn({ nodes: [subject], ...situation }).obstacleOf(subject)?.code).toBe(code);
  });
});

describe('a meltdown', () => {
  const down = (name: string, phase: RolloutNode['phase'] = 'Idle') =>
    waiting(name, { ready: false, facts: { phase } });

  it.each([
    { rule: 'is never a single node', nodes: [down('a')], is: false },
    { rule: 'is more nodes than the limit', nodes: [down('a'), down('b', 'Draining')], is: true },
    {
      rule: 'leaves out a node that may restart',
      nodes: [down('a'), down('b', 'Ready')],
      is: false,
    },
  ])('$rule', ({ nodes, is }) => {
    expect(rolloutIn({ nodes, maxUnavailable: 0 }).isMeltdown).toBe(is);
  });
});

describe('the next plan', () => {
  it.each([
    { rule: 'is not due in a quiet pool', isBusy: false, delay: undefined },
    { rule: 'is due soon in a busy pool', isBusy: true, delay: 15_000 },
    { rule: 'is due when a delay ends first', isBusy: true, end: minutesAgo(-0.1), delay: 6000 },
    { rule: 'is not due for a delay that ends now', isBusy: false, end: now, delay: undefined },
  ])('$rule', ({ isBusy, end, delay }) => {
    const annotations = end === undefined ? {} : { [marks.drainNotBefore]: end };
    expect(requeueDelay({ nodes: [node('a', { annotations })] }, isBusy, now)).toBe(delay);
  });
});

describe('after a decision that patches node a, another decision', () => {
  const decision = (name: string, verb = 'patch', kind = 'select') =>
    ({
      kind,
      subject: `Node/${name}`,
      writes: [{ verb, resource: resources.nodes, object: { name } }],
    }) as unknown as Decision;
  const cluster = {
    nodes: [node('gardenlet', { annotations: { [marks.gardenletNeedsDrain]: 'true' } })],
    unwritable: { refusing: 'denied' },
  };

  it.each([
    { rule: 'may patch another node', next: decision('b'), isKept: true },
    { rule: 'may not patch the same node', next: decision('a'), isKept: false },
    { rule: 'may read the same node', next: decision('a', 'check-unchanged'), isKept: true },
    { rule: 'may not be about a node of gardenlet', next: decision('gardenlet'), isKept: false },
    { rule: 'may not patch a node that refuses', next: decision('refusing'), isKept: false },
    { rule: 'may close a slot there', next: decision('refusing', 'patch', 'record'), isKept: true },
  ])('$rule', ({ next, isKept }) => {
    expect(
      dropConflictingDecisions(rolloutIn({ cluster }), [decision('a'), next]).includes(next),
    ).toBe(isKept);
  });
});
