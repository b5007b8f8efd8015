// Lists the codes of the warnings about a pool, and builds the warnings that are the same for every
// kind of pool.
import { type Input, marks, type Node, type Pod } from '@gardener-inplace/api';
import { kindProblem } from '@gardener-inplace/api/internal';
import { listStrays, type NodeObjects } from '../../drain/cluster.js';
import { closedBy } from '../../node/closed.js';
import { successTime } from '../../node/history.js';
import type { BlockerAction } from '../../objects/blocker.js';
import { groupByNonEmptyKey, listed, nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import { diagnosePod, nothingStarts } from '../observe/pod-problems.js';
import { isActiveAndReady } from '../observe/pods.js';
import { isWorkloadName, type SetAsideNodes, setAsideText } from '../record/set-aside.js';
import type { RolloutContext } from '../types.js';
import type { PoolStatus } from './status.js';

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
     * The policy has `drainDespiteImpossibleBudgets` without `onDrainTimeout`, so a drain deletes
     * pods whose eviction is refused. Fix: Set `onDrainTimeout` to `give-back` or `wait` to keep
     * the pods, or to `force` to delete them.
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
     * No controller seems to be running for the pool. The plugin needs to read the controller's
     * Lease for this warning. It does not notice that `roll` has ended, or that a program with
     * `runNodeRollout` has ended between two updates. Fix: Check the controller's pods and their
     * logs. If you have turned `leaderElection` off, delete the old Lease.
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
     * A program has passed a planner something that is no node, pod or PodDisruptionBudget, such as
     * a watch event. The plan is made without it. Fix: Correct the list that the message names.
     */
    | 'OBJECT_SKIPPED'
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
  /** For `SET_ASIDE`: what `help` asks a user to do. */
  readonly action?: BlockerAction;
}

/** Warns about each node that is back from an update, and on which no new pod has started. */
export function nothingStartsWarnings(
  { nodes, podsOn, now }: RolloutContext,
  status: PoolStatus,
): readonly PoolWarning[] {
  const canBeStopped = isRolloutUnderWay(status);
  return nodes
    .filter(isBackFromUpdate)
    .flatMap((member) =>
      nothingStartsOnNodeWarnings(member, podsOn(member.name), now, canBeStopped),
    );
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
export function nothingStartsOnNodeWarnings(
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
    ...adviseUndoing({ workload: name, intro: 'to stop the rollout again,' }),
  }));

  const absentNodes = [...setAside]
    .filter(([name]) => !reportedNodes.includes(name) && !isWorkloadName(name))
    .map(([name, decision]) => ({ name, text: `${name}, ${setAsideText(decision)}` }));
  const [example] = absentNodes;
  if (example === undefined) return workloadWarnings;

  const nodeWarning: PoolWarning = {
    code: 'SET_ASIDE',
    detail: `set aside: ${absentNodes.map(({ text }) => text).join('; ')}`,
    ...adviseUndoing({ node: example.name, intro: `to stop showing ${example.name},` }),
  };
  return [...workloadWarnings, nodeWarning];
}

const adviseUndoing = (action: Omit<BlockerAction, 'type'>) => ({
  help: `${action.intro} undo the decision about ${action.workload ?? action.node}`,
  action: { type: 'undo-set-aside' as const, ...action },
});

/**
 * Warns about the nodes that are closed to new pods, once for each owner of the taint. The objects
 * do not show whether that owner is still running, so a running one gets a warning too.
 */
export function closedWarnings(
  members: readonly { readonly node: Node }[],
): readonly PoolWarning[] {
  const byOwner = groupByNonEmptyKey(members, ({ node }) => closedBy(node));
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

/** Names the first entry of each list that a planner has skipped, because it is of another kind. */
export function strayWarnings(objects: Input<NodeObjects>): readonly PoolWarning[] {
  const straysByList = groupByNonEmptyKey(listStrays(objects), ({ name }) => name);
  return [...straysByList.values()].map(([{ name, kind, position, entry }]) => {
    const expected = kindProblem(entry, kind) ?? `a ${kind}`;
    return {
      code: 'OBJECT_SKIPPED',
      detail: `${name}[${position}] is skipped: it must be ${expected}`,
      help: `pass only objects of the kind ${kind} as "${name}"`,
    } as const;
  });
}
