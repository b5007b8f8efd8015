// Builds the parts of a report that are the same for every kind of pool: the entry of each node,
// the notes on its drain, and the counts of the pool's unavailable nodes.
import type { Node, Pod } from '@gardener-inplace/api';
import type { Finding, Leader, Phase } from '@gardener-inplace/node-state';
import type { Staging } from '@gardener-inplace/node-state/agent';
import { holdsSlot, lint, stagingOf, taintedBy } from '@gardener-inplace/node-state/internal';
import { findPodRisks, summarizeRisks } from '../../drain/check.js';
import { longestGraceMilliseconds } from '../../drain/force.js';
import { isMoving, podsToDrain, selectedPods, staysBecause } from '../../drain/pods.js';
import { type AgentProblem, readAgentProblems } from '../../node/agent-problems.js';
import { closedBy } from '../../node/closed.js';
import { type Blocker, formatCauseAndHelp } from '../../objects/blocker.js';
import { countWhere, nameOf, podName, zoneOf } from '../../objects/helpers.js';
import { listHoldsInRollout } from '../gates/holding-pods.js';
import type { RolloutNode } from '../node.js';
import type { Starts } from '../outcome.js';
import { listSkippedHolds } from '../steps/drain.js';
import type { Budget, RolloutContext } from '../types.js';
import { type BlockerEvidence, type BlockerSubject, describePodErrors } from './evidence.js';
import { type NodeVersions, readNodeVersions } from './versions.js';

/** The state of one node and what it is waiting for. */
export interface NodeReport {
  readonly node: string;
  /** The node that the machine names, if its Node object was not found; `node` is then empty. */
  readonly missingNode?: string;
  readonly machine: string;
  readonly zone: string;
  readonly phase: Phase;
  readonly isUpdated: boolean;
  /** The kubelet, operating system and kernel that it runs. Absent if it reports none. */
  readonly versions?: NodeVersions;
  /** Stable code of what it waits for. Later releases may add codes. */
  readonly waitsFor: Blocker['code'];
  /** The cause and the help of `blocker` in one sentence. */
  readonly detail: string;
  /** What it waits for, in parts. */
  readonly blocker: Blocker;
  /**
   * Only from `explainNodePool`: the agent has not reported within the policy's `updateTimeout`, so
   * the update may be retried.
   */
  readonly isTimedOut?: boolean;
  /**
   * Pods, as `namespace/name`, that their own controllers are still moving although the node is not
   * being drained.
   */
  readonly evacuations: readonly string[];
  /**
   * The node's pods that crash or cannot start, one phrase each, whether or not they stop the
   * rollout. Absent if there are none.
   */
  readonly podProblems?: readonly string[];
  readonly findings: readonly Finding[];
  /** What the node's agent reports as wrong. Absent if there is nothing. */
  readonly agentProblems?: readonly AgentProblem[];
  /**
   * The policy's `owner`, while the node has our `PreferNoSchedule` taint. New pods avoid such a
   * node until it is updated.
   */
  readonly taintedBy?: string;
  /**
   * Whether the agent has fetched what the update needs, and who asked it to. Absent if the Node
   * says nothing about that.
   */
  readonly staging?: Staging;
  /**
   * Warnings about pods that a drain would disrupt or wait for. `checkDrain` returns them as data.
   */
  readonly notes: readonly string[];
}

/** What the driver knows about a node beyond the Node object. */
interface ReportFacts
  extends
    Pick<NodeReport, 'machine' | 'phase' | 'isUpdated' | 'blocker' | 'notes'>,
    Omit<BlockerSubject, 'node'> {
  readonly leader?: Leader | undefined;
}

/** @param evidence adds facts to the blocker. Without it, the blocker is reported as it is. */
export function nodeReport(
  node: Node,
  facts: ReportFacts,
  evidence: BlockerEvidence | undefined,
): NodeReport {
  const { machine, phase, isUpdated, notes, pods, problemConditions, leader } = facts;
  const subject = { node, pods, problemConditions };
  const blocker = evidence?.addEvidence(facts.blocker, subject) ?? facts.blocker;

  const versions = readNodeVersions(node);
  const podProblems = describePodErrors(pods);
  const agentProblems = readAgentProblems(node);
  const taintOwner = taintedBy(node);
  const staging = stagingOf(node);
  const hasStaging = staging.report !== undefined || staging.request !== undefined;

  return {
    node: nameOf(node),
    machine,
    zone: zoneOf(node),
    phase,
    isUpdated,
    ...(versions !== undefined && { versions }),
    waitsFor: blocker.code,
    detail: formatCauseAndHelp(blocker),
    blocker,
    evacuations: holdsSlot(phase) ? [] : pods.filter(isMoving).map(podName),
    ...(podProblems.length > 0 && { podProblems }),
    findings: lint(node, leader),
    ...(agentProblems.length > 0 && { agentProblems }),
    ...(taintOwner !== undefined && { taintedBy: taintOwner }),
    ...(hasStaging && { staging }),
    notes,
  };
}

/** Builds the entry of a node that does not exist. */
export function absentNodeReport(name: string, blocker: Blocker): NodeReport {
  return nodeReport(
    { metadata: { name } },
    { machine: '', phase: 'Idle', isUpdated: false, blocker, notes: [], pods: [] },
    undefined,
  );
}

/**
 * Turns off the risks that a node's notes leave out. The node's blocker covers disruption budgets,
 * and replicas and features cannot be judged from one pool.
 */
const withoutClusterRisks = {
  budgetsOf: () => [],
  deadlockOf: () => undefined,
  isOverridden: () => false,
  replicasOf: () => undefined,
  localClaims: () => [],
  missingFeatures: () => [],
};

/**
 * Lists what users should know about a node's pods before or during its drain.
 *
 * @param isDrainedByManager whether machine-controller-manager drains the node. It deletes the
 *   remaining pods at the timeout, whatever the policy says.
 */
export function listDrainNotes(
  rollout: RolloutContext,
  member: RolloutNode,
  isDrainedByManager = false,
): readonly string[] {
  const { podsOn, policy, now } = rollout;
  const { name, isUpdated, settings } = member;
  const { claim } = member.marks;
  if (isUpdated && claim === undefined) return [];

  const listHolds = claim === undefined ? listHoldsInRollout : listSkippedHolds;
  const holds = isDrainedByManager ? [] : listHolds(rollout, member);
  const holdOf = (pod: Pod) => holds.find((hold) => hold.pod === pod);
  const pods = selectedPods(podsOn(name), policy.drainPodSelector);
  const drainPolicy = isDrainedByManager ? { ...policy, onDrainTimeout: 'force' as const } : policy;
  const risks = findPodRisks(podsToDrain(pods, claim?.since), {
    drainTimeoutMilliseconds: longestGraceMilliseconds(drainPolicy, settings),
    now,
    holdOf,
    ...withoutClusterRisks,
  });

  const returnedPods = pods.filter(
    (pod) => staysBecause(pod, claim?.since) === 'returned' && holdOf(pod) === undefined,
  );
  const whyItStays =
    'tolerates the cordon (node.kubernetes.io/unschedulable) and arrived after it, so it stays';
  return [
    ...summarizeRisks(risks),
    ...returnedPods.map((pod) => `pod ${podName(pod)} ${whyItStays}`),
  ];
}

/**
 * Adds to the driver's counts what only the core knows. A node that is closed to new pods holds a
 * slot, and one that is degraded or lost counts as down.
 */
export function countUnavailableNodes(
  unreleasedSlots: Starts['unreleasedSlots'],
  { nodes, driver: { limit, missingCount = 0 } }: RolloutContext,
): Budget {
  // The driver's `down` already includes each node that is out of service (not `isWorking`), and as
  // many lost nodes as `missingCount` says. An unreleased slot belongs to a degraded node if that
  // node exists and is not being deleted, and counts as that of a lost node otherwise.
  const degraded = nodes.filter(
    ({ name, isBeingDeleted }) => !isBeingDeleted && unreleasedSlots.has(name),
  );
  const uncountedDegraded = countWhere(degraded, ({ isWorking }) => isWorking);
  const uncountedLost = Math.max(0, unreleasedSlots.size - degraded.length - missingCount);
  const down = uncountedDegraded + uncountedLost;

  const closed = countWhere(
    nodes,
    ({ name, node, isWorking }) =>
      isWorking && !unreleasedSlots.has(name) && closedBy(node) !== undefined,
  );
  return {
    ...limit,
    selected: limit.selected + closed,
    down: limit.down + down,
    free: Math.max(0, limit.free - down - closed),
  };
}
