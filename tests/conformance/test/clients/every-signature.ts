// Never run. It compiles only if every function that takes a node or a pod takes those of
// client-node without a cast. The suite newer-node also compiles it against the tarballs, with both
// majors of client-node.
import * as handlers from '@gardener-inplace/admission-handlers';
import { annotationsOf, nameOf } from '@gardener-inplace/api/helpers';
import { controllerOf, isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import * as features from '@gardener-inplace/declared-features';
import * as nodeAgent from '@gardener-inplace/node-agent';
import { decodeNode, lint, transitionNode } from '@gardener-inplace/node-state';
import * as agent from '@gardener-inplace/node-state/agent';
import { conditionOf, encodeEffects, readMarks } from '@gardener-inplace/node-state/marks';
import * as rollout from '@gardener-inplace/rollout';
import * as conductor from '@gardener-inplace/rollout/conductor';
import * as drain from '@gardener-inplace/rollout/drain';
import * as machines from '@gardener-inplace/rollout/machines';
import * as plainNodes from '@gardener-inplace/rollout/nodes';
import * as reading from '@gardener-inplace/rollout/reading';
import * as simulation from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { reviewInPlacePool } from '@gardener-inplace/validation';
import type { V1Node, V1Pod, V1Secret } from '@kubernetes/client-node';

/** Stands for an argument that is neither a node nor a pod. */
declare const other: never;
declare const node: V1Node;
declare const pod: V1Pod;
declare const secret: V1Secret;
declare const index: features.NodeFeatureIndex<V1Node>;
declare const byName: Map<string, V1Node>;

/** The members of a function's argument that the call is not about. */
declare function rest<Argument, Given extends PropertyKey>(
  call: (argument: Argument, ...others: never[]) => unknown,
  ...given: Given[]
): Omit<Argument, Given>;

const nodes = [node];
const pods = [pod];
const objects = { nodes, pods, budgets: [] };
const pool = { ...objects, deployments: [], machineSets: [], machines: [] };
const conducted = { ...objects, otherNodes: nodes, pool: 'a', lease: undefined };
const plainPool = { ...objects, otherNodes: nodes, target: 'v2', record: undefined };
const inPlacePool = { ...rest(plainNodes.planInPlacePool, 'nodes', 'pods'), nodes, pods };

// api, validation and admission-handlers. The package admission exports the same handlers.
annotationsOf(node);
controllerOf(pod);
isControlPlaneNode(node);
nameOf(pod);
selectsNode(other, node);
reviewInPlacePool(other, { nodes });
handlers.declaredFeaturesHandler({ nodes: index, isReady: other, server: other });
handlers.declaredFeaturesHandler({ nodes: byName, isReady: other, server: other });
handlers.extenderRoute(other, index);
handlers.extenderRoute(other, byName);
handlers.inPlacePoolHandler(() => ({ nodes }));
handlers.judgeInPlacePool(other, { nodes });

// declared-features
features.admit(
  { operation: 'UPDATE', resource: 'pods', object: pod, oldObject: pod },
  { nodes: index },
  other,
);
features.admitPod(pod, other);
features.classifyNodeUpdate(node, node, other);
features.createNodeFeatureIndex(nodes).update(node);
features.extenderFilter({ Pod: pod, Nodes: { items: nodes } }, other, index);
features.feasibleNodes(pod, nodes, other);
features.filter(other, node, other);
features.isHelpful(other, node, node);
features.matchNode(other, node);
features.nodeQueueingHint(node, node);
features.nodeView(node, other);
features.podQueueingHint(pod, pod, pod, other);
features.podSignature(pod, other);
features.preFilter(pod, other);
features.preflight({ nodes, pods, change: other });
features.requiredForScheduling(pod, other);
features.requiredForUpdate(pod, pod, other);
features.strandedPods({ nodes, allNodes: nodes, podsOf: () => pods, kubernetesVersion: other });
features.updatePod(pod, pod, other);

// node-state
decodeNode(node);
lint(node);
transitionNode(node, 'drained', other);
conditionOf(node);
encodeEffects(node, other, other);
readMarks(node);
agent.assignmentOf(node, other);
agent.attemptPatch(node, other);
agent.hostReportOf(node);
agent.mayStart(node);
agent.orderOf(node, other);
agent.orderView(node, other);
agent.poolView(node, other);
agent.readiness(node);
agent.resultPatch(node, other, other);
agent.stagingOf(node);

// rollout
rollout.checkDrain(objects, other);
rollout.explain(pool, other, other);
rollout.explainNodePool(rollout.nodePools(objects)[0]!, other);
rollout.forecastPool({ ...plainPool, policy: {} }, other);
rollout.hasRelevantChange(node, node);
rollout.holdOf(node, other);
rollout.observeLeases(other, nodes, other, other);
rollout.planConductor(conducted, other, other);
rollout.planNodes(plainPool, other, other, {
  isUpdated: (candidate: V1Node) => candidate === node,
});
rollout.planPool(pool, other, other);
rollout.poolSnapshots(pool);
rollout.requeueAfter(pool, other);
rollout.retryWrite(node, other);
rollout.rolloutHistory(inPlacePool, other);
rollout.selectWrite(node, other);
rollout.setAsideWrite(inPlacePool, other, other, other);
conductor.withdrawalWrites(conducted);
drain.drainBlockers(pods, other);
drain.forceReason({ ...rest(drain.forceReason, 'node'), node });
drain.leftAttached(node, pods, other);
drain.planDrain({ ...rest(drain.planDrain, 'pods'), pods });
drain.podsToDrain(pods, other);
machines.agentSecretOf(pool);
machines.dueCalls(pool, other, other);
machines.isAwayForUpdate(node, other);
machines.readSnapshot(pool);
plainNodes.planInPlacePool(inPlacePool, other);
plainNodes.planOrphanedNodes(nodes, other, other);
reading.awaitedWorkloads(pool);
reading.createPodReader()(pod);
reading.readObject('Node', node);
reading.readObject('Pod', pod);

// node-agent, which exports these from node-update
const { ports, setNode } = nodeAgent.createMemoryNode({ node, pods });
const api = {
  ...ports.api,
  getNode: async () => node,
  patchNode: async () => node,
  watchedNode: () => node,
  listPods: async () => pods,
  getSecret: async () => secret,
};
setNode(() => node);
nodeAgent.decideNext({ ...rest(nodeAgent.decideNext, 'node'), node });
void nodeAgent.runNodeAgent({ ports: { ...ports, api }, nodeName: other, signal: other });

// simulation and test-cluster
declare const cluster: TestCluster;
simulation.startKubelets(other, other).join(node, other);
simulation.startMachineProvider(
  {
    ...rest(simulation.startMachineProvider, 'inventory'),
    inventory: [{ node, boot: other, release: other }],
  },
  other,
);
cluster.store.put(other, node);
cluster.store.put(other, pod);
