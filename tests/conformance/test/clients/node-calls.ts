import * as features from '@gardener-inplace/declared-features';
import { states } from './entries.js';
import { type Calls, now as since, type Objects, plain, snapshotOf } from './objects.js';

const attempt = { bootID: 'b', started: since };
const context = { vocabulary: 'shipped', owner: 'us', claim: { target: 't', since } } as const;
const limits = states.drainLimits(undefined, 60_000);
const policy = { replaceUnhealthy: true, taintAfterUpdate: true, waitMinReadySeconds: true };

export const stateMachineCalls: Calls<typeof states> = {
  readiness: ({ node }) => states.readiness(node),
  conditionOf: ({ node }) => states.conditionOf(node),
  decodeNode: ({ node }) => states.decodeNode(node),
  lint: ({ node }) => states.lint(node),
  readMarks: ({ node }) => states.readMarks(node),
  attemptPatch: ({ node }) => states.attemptPatch(node, attempt),
  resultPatch: ({ node }) => states.resultPatch(node, 'shipped', { result: 'successful', attempt }),
  mergeCondition: ({ node }) =>
    states.mergeCondition(node?.status?.conditions?.[0], { type: 'Ready', status: 'True' }),
  encodeEffects: ({ node, now }) =>
    states.transitions.map(({ then }) => states.encodeEffects(node, then, { ...context, now })),
  hasRelevantChange: ({ node }) => states.hasRelevantChange(plain.node, node),
  drainBlockers: ({ pod, budget }) => states.drainBlockers([pod], [budget, budget]),
  isImpossible: ({ budget }) => states.isImpossible(budget),
  forceReason: ({ node, machine, now }) =>
    states.forceReason({
      machine,
      node,
      since,
      now,
      timeoutMilliseconds: 60_000,
      isMeltdown: false,
    }),
  planDrain: ({ pod, now }) =>
    states.planDrain({
      pods: [pod],
      evictions: {},
      force: undefined,
      limits,
      now,
      maximumParallel: 1,
    }),
  podsToDrain: ({ pod, now }) => states.podsToDrain([pod], now),
  exclusiveClaims: ({ pod }) => states.exclusiveClaims([pod]),
  leftAttached: ({ node, pod }) => states.leftAttached(node, [pod], { 'default/data': 'disk' }),
  isAwayForUpdate: ({ node, machine }) => states.isAwayForUpdate(node, machine),
  deletionOrder: ({ deployment, machine, now }) =>
    states.deletionOrder([machine, plain.machine], now, deployment),
  leadersOf: ({ lease, now }) => states.leadersOf([lease], now),
  agentSecretOf: (all) => states.agentSecretOf(snapshotOf(all)),
  needsChecksum: (all) => states.needsChecksum(snapshotOf(all)),
  poolSnapshots: (all) => states.poolSnapshots(snapshotOf(all)),
  viewPool: (all) => states.viewPool(snapshotOf(all)).members,
  rehearse: (all) => states.rehearse(snapshotOf(all)).snapshot(),
  explain: (all) => states.explain(snapshotOf(all), policy, all.now),
  planPool: (all) => states.planPool(snapshotOf(all), policy, all.now),
  requeueAfter: (all) => states.requeueAfter(snapshotOf(all), all.now),
  planNodeDrain: (all) => states.planNodeDrain(snapshotOf(all), policy, all.now, 'node-1'),
  planRollout: (all) => states.planRollout(snapshotOf(all), {}, { now: all.now, maximumRounds: 1 }),
  poolNameOf: ({ deployment }) => states.poolNameOf(deployment),
  readRecord: ({ deployment }) => states.readRecord(deployment),
  templateHashOf: ({ deployment }) => states.templateHashOf(deployment),
  poolRecordOf: ({ deployment }) => states.poolRecordOf([deployment]),
  recordedNodes: ({ deployment }) => states.recordedNodes([deployment]),
  recordHolder: ({ deployment }) => states.recordHolder([deployment]),
};

const component = { version: '1.36.1', declaredFeatures: [] };
const required = ['UserNamespacesHostNetworkSupport'];
const readsTime = features.createRegistry([
  {
    name: 'OldPods',
    requirements: { featureGates: [] },
    isDeclaredBy: () => true,
    isNeededToRun: ({ metadata }) => metadata?.creationTimestamp?.startsWith('2026') === true,
  },
]);

const callsOfFeatures: Calls<typeof features> = {
  requiredForScheduling: ({ pod }) => [
    features.requiredForScheduling(pod, '1.36.1'),
    features.requiredForScheduling(pod, '1.36.1', readsTime),
  ],
  requiredForUpdate: ({ pod }) => features.requiredForUpdate(plain.pod, pod, '1.36.1'),
  matchNode: ({ node }) => features.matchNode(required, node),
  createNodeFeatureIndex: ({ node }) =>
    features.createNodeFeatureIndex([node]).explain(required).message,
  strandedPods: ({ node, pod }) =>
    features.strandedPods({
      nodes: [node],
      allNodes: [node],
      podsOf: () => [pod],
      kubernetesVersion: '1.36.1',
    }),
  preflight: ({ node, pod }) =>
    features.preflight({ nodes: [node], pods: [pod], change: { kubeletVersion: '1.37.0' } }),
  preFilter: ({ pod }) => features.preFilter(pod, component),
  podSignature: ({ pod }) => features.podSignature(pod, component),
  admitPod: ({ pod }) => features.admitPod(pod, component),
  feasibleNodes: ({ node, pod }) => features.feasibleNodes(pod, [node], component).length,
  filter: ({ node }) => features.filter(required, node, component),
  nodeView: ({ node }) => features.nodeView(node, component),
  classifyNodeUpdate: ({ node }) => features.classifyNodeUpdate(plain.node, node, component),
  isHelpful: ({ node }) => features.isHelpful(required, plain.node, node),
  nodeQueueingHint: ({ node }) => features.nodeQueueingHint(plain.node, node),
  podQueueingHint: ({ pod }) => features.podQueueingHint(pod, plain.pod, pod, component),
  extenderFilter: ({ node, pod }) =>
    [pod, {}].map((Pod) =>
      features.extenderFilter(
        { Pod, Nodes: { items: [node] } },
        component,
        new Map([['node-1', node]]),
      ),
    ),
  admit: ({ node, pod }) =>
    features.admit(
      { operation: 'UPDATE', resource: 'pods', object: pod, oldObject: plain.pod },
      { nodes: new Map([['node-1', node]]) },
      component,
    ),
  updatePod: ({ pod }) => features.updatePod(plain.pod, pod, component),
};

/**
 * Refusals have their own tests. So the node's status is made plain, because client-node 1 drops
 * its features, and a node that has lost its name or kind counts as answered.
 */
const withoutRefusals = (call: (objects: Objects) => unknown) => (objects: Objects) => {
  const { node, pod } = objects;
  try {
    return call({
      ...plain,
      pod,
      node: Object.assign({}, node, { status: Object.assign({}, node.status) }),
    });
  } catch (error) {
    if (/^TypeError: expected a (Node|Pod)/.test(String(error))) return undefined;
    throw error;
  }
};

export const featureCalls: Calls<typeof features> = Object.fromEntries(
  Object.entries(callsOfFeatures).map(([name, call]) => [name, withoutRefusals(call)]),
);
