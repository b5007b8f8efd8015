// Says whether a pod's problem is the version's fault. A workload has a regression on an updated
// node if it fails there, and was healthy before or is healthy on the pool's old nodes. Nothing
// shows which version the nodes of other pools have, so their pods are only counted.
import type { Pod } from '@gardener-inplace/api';
import { lazy, memoized } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { PoolMemory } from '../record/progress.js';
import type { Track } from '../record/track.js';
import type { StartContext } from '../types.js';
import { findLastUpdateTime, isIgnored, podsToJudge } from './ignored-pod-problems.js';
import type { PodProblem } from './pod-problems.js';
import {
  isMissed,
  parseEarlierProblems,
  rememberWorkloads,
  type WorkloadMemory,
} from './workload-memory.js';
import {
  createPeerFinder,
  failsOnOldNodes,
  groupOldPodsByTemplate,
  type HealthContext,
  type KnownVersions,
  type ProblemKind,
} from './workload-peers.js';
import {
  compareWithPeers,
  findPodRegressions,
  type PodRegression,
  versionRunsApplications,
} from './workload-regressions.js';

/** The questions that a plan can ask about pods. A `track` is that of the pod's node. */
export interface WorkloadHealth extends KnownVersions {
  /**
   * Whether the problem is not the update's fault: the pod had such a problem before, its workload
   * has it on old nodes too or is proven, or a user has allowed it.
   */
  isIgnored(pod: Pod, kind: ProblemKind, track?: Track): boolean;
  /** Why such a problem of the pod would be the version's fault. Undefined if it would not. */
  compareWithPeers(pod: Pod, kind: ProblemKind, track?: Track): string | undefined;
  /**
   * Whether at least half of the pods with this template key on old nodes have had such a problem
   * for minutes.
   */
  failsOnOldNodes(key: string, kind: PodProblem['kind']): boolean;
  /** Whether a drain has moved the pod's workload, which now has fewer ready pods than before. */
  isMissed(pod: Pod): boolean;
  /** The regressions of the node's pods, the most serious first. */
  regressionsOn(node: string, track?: Track): readonly PodRegression[];
  /** The pods on a node, without those rejected pods whose rejection is ignored. */
  podsToJudge(node: string, track?: Track): readonly Pod[];
  /** What to remember when these nodes begin their updates. */
  remember(nodes: readonly string[]): WorkloadMemory;
}

/** What is wrong on a recently updated node. Only the stage `failed` makes the node unhealthy. */
export interface Finding
  extends Partial<Omit<PodRegression, 'stage' | 'cause'>>, Pick<PodRegression, 'stage' | 'cause'> {
  readonly node: RolloutNode;
  /** What has degraded, if it is not a pod. */
  readonly subjects?: readonly string[] | undefined;
}

/** Creates the `WorkloadHealth` of one plan. It reads no pod until it is asked a question. */
export function createWorkloadHealth(
  context: StartContext,
  memory: PoolMemory,
  versions: KnownVersions,
): WorkloadHealth {
  const health = createHealthContext(context, memory, versions);

  return {
    ...versions,
    isIgnored: (pod, kind, track) => isIgnored(health, pod, kind, track),
    failsOnOldNodes: (key, kind) => failsOnOldNodes(health, key, kind),
    isMissed: (pod) => isMissed(health, pod),
    compareWithPeers: (pod, kind, track) => compareWithPeers(health, pod, kind, track),
    regressionsOn: (node, track) => findPodRegressions(health, node, track),
    podsToJudge: (node, track) => podsToJudge(health, node, track),
    remember: (nodes) => rememberWorkloads(health, nodes),
  };
}

function createHealthContext(
  context: StartContext,
  memory: PoolMemory,
  versions: KnownVersions,
): HealthContext {
  const members = context.realPool?.members ?? context.nodes;

  return {
    context,
    memory,
    versions,
    members,
    earlierProblems: parseEarlierProblems(memory),
    findPeers: createPeerFinder(context, versions),
    oldPodsByTemplate: lazy(() => groupOldPodsByTemplate(context, versions)),
    lastUpdateTime: lazy(() => findLastUpdateTime(members)),
    runsApplications: memoized((scope) =>
      versionRunsApplications({ context, memory, members }, scope),
    ),
  };
}
