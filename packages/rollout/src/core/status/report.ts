// Builds the parts of a report that are the same for every kind of pool: the entry of each node,
// the pool's warnings, and the counts of its unavailable nodes.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { type Finding, holdsSlot, type Leader, type Phase } from '@gardener-inplace/node-state';
import type { Staging } from '@gardener-inplace/node-state/agent';
import { lint, stagingOf, taintedBy } from '@gardener-inplace/node-state/internal';
import { isMoving } from '../../drain/pods.js';
import { type AgentProblem, readAgentProblems } from '../../node/agent-problems.js';
import { closedBy } from '../../node/closed.js';
import { successTime } from '../../node/history.js';
import { type Blocker, formatCauseAndHelp } from '../../objects/blocker.js';
import { countWhere, groupBy, listed, nameOf, podName, zoneOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import { diagnosePod, isActiveAndReady, nothingStarts } from '../observe/pods.js';
import type { Starts } from '../outcome.js';
import { isWorkloadName, type SetAsideNodes, setAsideText } from '../record/set-aside.js';
import type { Budget, RolloutContext } from '../types.js';
import { type BlockerEvidence, type BlockerSubject, findPodError } from './evidence.js';
import type { PoolStatus } from './status.js';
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
  const blocker = evidence?.explained(facts.blocker, subject) ?? facts.blocker;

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

function describePodErrors(pods: readonly Pod[]): readonly string[] {
  const descriptions: string[] = [];
  for (const pod of pods) {
    const error = findPodError(pod);
    if (error !== undefined) descriptions.push(`pod ${podName(pod)} ${error}`);
  }
  return descriptions.sort();
}

/** Builds the entry of a node that does not exist. */
export function absentNodeReport(name: string, blocker: Blocker): NodeReport {
  return nodeReport(
    { metadata: { name } },
    { machine: '', phase: 'Idle', isUpdated: false, blocker, notes: [], pods: [] },
    undefined,
  );
}

/** A setting or state of a pool that needs attention. */
export interface PoolWarning {
  readonly code:
    /**
     * `maxUnavailable` and `maxSurge` both resolve to 0, so one node is updated at a time. Fix: Set
     * `maxUnavailable` to 1 or more, or to a larger percentage. To stop the updates, pause the
     * pool.
     */
    | 'BUDGET_RAISED'
    /**
     * No evicted pod has run on an updated node, so the canary has not tested your workloads. The
     * rollout continues. Fix: Add a check that tests your applications.
     */
    | 'CANARY_IDLE'
    /**
     * The policy has `drainTimeout` or `drainDespiteImpossibleBudgets` without `onDrainTimeout`, so
     * a drain deletes pods whose eviction is refused. Fix: Set `onDrainTimeout` to `give-back` or
     * `wait` to keep the pods, or to `force` to delete them.
     */
    | 'DELETES_PROTECTED_PODS'
    /**
     * No maintenance window is long enough for the grace period of a pod on some nodes. Fix: Widen
     * the window, or lower the grace period.
     */
    | 'FITS_NO_WINDOW'
    /** A field of the policy has no effect in this kind of pool. Fix: Remove the field. */
    | 'KEY_IGNORED'
    /**
     * `maxUnavailable` or `maxSurge` cannot be read, and counts as 0. Fix: Use an integer without
     * quotes, or a percentage.
     */
    | 'LIMIT_UNREADABLE'
    /**
     * An entry of `workloadNamespaces` matches no pod in the cluster. If it is mistyped, the
     * workloads that it was meant for cannot stop the rollout. Fix: Correct or remove the entry.
     * `prod-*` does not match `prod`.
     */
    | 'NAMESPACE_UNMATCHED'
    /**
     * No controller seems to be running for the pool. Fix: Check the controller's pods and their
     * logs.
     */
    | 'NOBODY_LEADS'
    /**
     * A rollout has tainted nodes `NoSchedule`, so that their jobs can finish. Fix: Wait for the
     * jobs. If the rollout has stopped, start it again or remove the taint
     * `inplace.gardener.cloud/closed`.
     */
    | 'NODE_CLOSED'
    /**
     * None of the pods that were scheduled on a node since its update has started. Fix: Check the
     * Events of the pods. If the update is the cause and the rollout is still running, stop it.
     */
    | 'NOTHING_STARTS'
    /**
     * The plugin does not know the controller's policy, or cannot read the policy that `roll` has
     * stored. Nodes may wait for reasons that are not shown. Fix: Pass the policy with `--policy`.
     * If the stored policy cannot be read, upgrade the plugin.
     */
    | 'POLICY_UNKNOWN'
    /**
     * A node has a request for an update that cannot run: it does not name a pool of the node, the
     * agent is too old, or the kubelet is newer than the pool's version. Fix: Follow the message,
     * or withdraw the request.
     */
    | 'REQUEST_IGNORED'
    /**
     * `roll` may not evict pods, so it only selects nodes. Gardener drains them, and deletes the
     * pods that it cannot evict in time. Fix: Grant `roll` the RBAC permissions that
     * `kubectl inplace manifests conductor` prints.
     */
    | 'SELECTS_ONLY'
    /** The rollout ignores a node or workload because of `kubectl inplace set-aside`. */
    | 'SET_ASIDE'
    /**
     * A user or a repair tool has requested the update of a node. The message says what it waits
     * for.
     */
    | 'UPDATE_REQUESTED'
    /**
     * A workload failed on an earlier version, and then had no pod, or failed on old nodes too, for
     * seven days. Later versions are rolled out without waiting for it.
     * Fix: If you deploy the workload again, check that it runs.
     */
    | 'WORKLOAD_GONE';
  readonly detail: string;
  readonly help: string;
  /** For `FITS_NO_WINDOW` and requests: all nodes that it is about. */
  readonly nodes?: readonly string[];
}

/** Warns about each node that is back from an update, and on which no new pod has started. */
export function nothingStartsWarnings(
  { nodes, podsOn, now }: RolloutContext,
  status: PoolStatus,
): readonly PoolWarning[] {
  const canBeStopped = isRolloutUnderWay(status);
  return nodes
    .filter(isBackFromUpdate)
    .flatMap((member) => startWarnings(member, podsOn(member.name), now, canBeStopped));
}

function isBackFromUpdate(member: RolloutNode): boolean {
  return member.isUpdated && member.phase === 'Idle' && Boolean(successTime(member.marks));
}

/** Whether the pool has a rollout that a user could still stop. */
export function isRolloutUnderWay({ state, blocker, nodes }: PoolStatus): boolean {
  if (state === 'done' || state === 'stopped' || blocker?.code === 'PAUSED') return false;

  // An unhealthy node stops the rollout some minutes before the pool raises an alert.
  return !nodes.some(({ isIll }) => isIll);
}

/**
 * Warns if no pod has started on an updated node. This needs only the objects, so the warning also
 * shows outside a rollout, and where none of our programs is running.
 */
export function startWarnings(
  { name, node }: Pick<RolloutNode, 'name' | 'node'>,
  pods: readonly Pod[],
  now: string,
  canBeStopped: boolean,
): readonly PoolWarning[] {
  // If some pod is ready on the node, a single failing workload is not blamed on the node.
  const minimumWorkloads = pods.some(isActiveAndReady) ? 2 : 1;
  if (!nothingStarts(pods, minimumWorkloads)) return [];
  if (!pods.some((pod) => hasPersistentProblem(pod, node, now))) return [];

  const newPods = `the pods that were scheduled to node ${name}`;
  const detail = `none of ${newPods} has started since its update`;
  const help = canBeStopped
    ? 'check their events, and stop the rollout if the update is the cause'
    : 'check their events';
  return [{ code: 'NOTHING_STARTS', detail, help }];
}

function hasPersistentProblem(pod: Pod, node: Node, now: string): boolean {
  const problem = diagnosePod(pod, Date.parse(now), node);
  return problem !== undefined && problem.stage !== 'starting';
}

/**
 * Warns about what is set aside and has no entry of its own in the report: accepted workloads, and
 * nodes that no longer exist.
 *
 * @param reportedNodes the names of the nodes that have an entry
 */
export function setAsideWarnings(
  setAside: SetAsideNodes,
  reportedNodes: readonly string[],
): readonly PoolWarning[] {
  const workloadWarnings = [...setAside.keys()].filter(isWorkloadName).map((name): PoolWarning => ({
    code: 'SET_ASIDE',
    detail: `the version is accepted although ${name} has failed on it`,
    help: `to stop the rollout again, undo the decision about ${name}`,
  }));

  const absentNodes = [...setAside]
    .filter(([name]) => !reportedNodes.includes(name) && !isWorkloadName(name))
    .map(([name, decision]) => ({ name, text: `${name}, ${setAsideText(decision)}` }));
  const [example] = absentNodes;
  if (example === undefined) return workloadWarnings;

  const nodeWarning: PoolWarning = {
    code: 'SET_ASIDE',
    detail: `set aside: ${absentNodes.map(({ text }) => text).join('; ')}`,
    help: `to stop showing ${example.name}, undo the decision about ${example.name}`,
  };
  return [...workloadWarnings, nodeWarning];
}

/**
 * Warns about the nodes that are closed to new pods, once for each owner of the taint. The objects
 * do not show whether that owner is still running, so a running one gets a warning too.
 */
export function closedWarnings(
  members: readonly { readonly node: Node }[],
): readonly PoolWarning[] {
  const byOwner = groupBy(members, ({ node }) => closedBy(node));
  return [...byOwner].map(([owner, closed]) => {
    const names = closed.map(({ node }) => nameOf(node)).sort();
    const remedy = `start it again or remove the taint ${marks.closed}`;
    return {
      code: 'NODE_CLOSED',
      detail: `tainted NoSchedule by ${owner || 'an unknown owner'}: ${listed(names)}`,
      help: `if that rollout is no longer running, ${remedy}`,
    };
  });
}

/**
 * Adds to the driver's counts what only the core knows. A node that is closed to new pods holds a
 * slot, and one that is degraded or lost counts as down.
 */
export function budgetWith(
  unreleasedSlots: Starts['unreleasedSlots'],
  { nodes, driver: { limit, missingCount = 0 } }: RolloutContext,
): Budget {
  // The driver's `down` already includes the nodes that are not working, and as many lost nodes as
  // `missingCount` says.
  const degraded = nodes.filter(({ name, isGoing }) => !isGoing && unreleasedSlots.has(name));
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
