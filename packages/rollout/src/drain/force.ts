// When a drain is forced, so that it deletes pods instead of evicting them, and the limits on time
// and eviction attempts that lead there.
import type { Node } from '@gardener-inplace/api';
import { isTimeoutConfigured, minute, parseTimeout } from '../objects/time.js';
import type { ResolvedPolicy } from '../policy/policy.js';

/**
 * Why pods are deleted instead of evicted. `asked`: a user has requested it. `deadline`: the drain
 * has timed out. `not-ready` and `read-only`: the node has had that problem for five minutes.
 */
export type ForceReason = 'asked' | 'deadline' | 'not-ready' | 'read-only';

/** What `forceReason` needs to know about a node and its drain. */
export interface ForceFacts {
  /** A user asked for a forced drain. */
  readonly isRequested: boolean;
  readonly node: Node;
  /** The start of the current drain, RFC 3339. */
  readonly since: string;
  /** The current time, RFC 3339. */
  readonly now: string;
  /** How long after its start the drain is forced. Pass `Infinity` for no timeout. */
  readonly timeoutMilliseconds: number;
  /**
   * Whether so many nodes are down that the cause must be elsewhere. An unhealthy node is then not
   * drained by force.
   */
  readonly isMeltdown: boolean;
}

/** A node that has had a problem for longer than this is not expected to complete evictions. */
const toleratedProblemMilliseconds = 5 * minute;

/**
 * Decides whether a drain is forced, and why: a user asked for it, the drain timed out, or the node
 * has been unhealthy for five minutes. An unreachable node is forced only on request. Undefined if
 * the drain is not forced.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function forceReason(facts: ForceFacts): ForceReason | undefined {
  const { node, now } = facts;
  if (facts.isRequested) return 'asked';
  if (isUnreachable(node)) return undefined;
  if (millisecondsBetween(facts.since, now) > facts.timeoutMilliseconds) return 'deadline';
  if (facts.isMeltdown) return undefined;

  const hasLasted = ({ since }: NodeProblem): boolean =>
    since !== undefined && millisecondsBetween(since, now) > toleratedProblemMilliseconds;
  return findNodeProblems(node).find(hasLasted)?.reason;
}

const millisecondsBetween = (from: string, to: string): number => Date.parse(to) - Date.parse(from);

/** Whether the node has a condition that will force its drain if it lasts. */
export function hasForceCondition(node: Node): boolean {
  return !isUnreachable(node) && findNodeProblems(node).length > 0;
}

/**
 * Node taint, set by you or a fencing controller. Confirms that an unreachable node is powered off,
 * so that its pods may be deleted.
 */
const outOfServiceTaint = 'node.kubernetes.io/out-of-service';

/**
 * Whether the kubelet has stopped reporting and the node is not marked out of service. Its pods may
 * still be running, since the machine is not fenced. A force-deleted pod could then write to a
 * volume at the same time as its replacement.
 */
export function isUnreachable(node: Node): boolean {
  const isKubeletSilent = node.status?.conditions?.some(
    ({ type, status }) => type === 'Ready' && status === 'Unknown',
  );
  if (!isKubeletSilent) return false;
  return !node.spec?.taints?.some(({ key }) => key === outOfServiceTaint);
}

/** A node condition that forces a drain once it has lasted. */
interface ForceCondition {
  readonly reason: ForceReason;
  readonly type: string;
  readonly statuses: readonly string[];
}

/**
 * If a node has both conditions, the first is reported. `Ready=Unknown` takes effect only on a node
 * that is marked out of service, because the node is unreachable otherwise.
 */
const forceConditions: readonly ForceCondition[] = [
  { reason: 'not-ready', type: 'Ready', statuses: ['False', 'Unknown'] },
  { reason: 'read-only', type: 'ReadonlyFilesystem', statuses: ['True'] },
];

/** One of the `forceConditions` that a node has now. */
interface NodeProblem {
  readonly reason: ForceReason;
  /** The `lastTransitionTime` of the condition, RFC 3339. */
  readonly since: string | undefined;
}

function findNodeProblems(node: Node): readonly NodeProblem[] {
  const conditions = node.status?.conditions ?? [];
  return forceConditions.flatMap(({ reason, type, statuses }) =>
    conditions
      .filter((each) => each.type === type && statuses.includes(each.status ?? ''))
      .map(({ lastTransitionTime }) => ({ reason, since: lastTransitionTime })),
  );
}

/** The limits of one drain. */
export interface DrainLimits {
  /**
   * The time for one attempt to drain the node. It is the drain timeout, or one minute if the drain
   * is forced by a user's request or by its timeout.
   */
  readonly attemptMilliseconds: number;
  /** Number of eviction attempts before a pod is deleted. */
  readonly evictions: number;
}

/**
 * Minimum time between two evictions that count as separate attempts, in milliseconds. Faster
 * retries do not use up the attempts.
 *
 * @source machine-controller-manager, drain.go
 */
export const evictionIntervalMilliseconds = 20_000;

/**
 * As in machine-controller-manager (machine_util.go), these limits apply after a user's request or
 * a timeout, but not to an unhealthy node.
 */
const forcedDrainLimits: DrainLimits = { attemptMilliseconds: minute, evictions: 1 };

/**
 * Computes the limits of a drain. A forced drain gets short ones, unless it was forced because the
 * node is unhealthy. Otherwise a pod gets as many eviction attempts as fit into the timeout, but no
 * more than `maxEvictRetries`, if that is given.
 */
export function drainLimits(
  reason: ForceReason | undefined,
  timeoutMilliseconds: number,
  maxEvictRetries = Infinity,
): DrainLimits {
  if (reason === 'asked' || reason === 'deadline') return forcedDrainLimits;

  const intervals = Math.trunc(timeoutMilliseconds / evictionIntervalMilliseconds);
  const attemptsUntilTimeout = Math.max(1, intervals);
  return {
    attemptMilliseconds: timeoutMilliseconds,
    evictions: Math.min(maxEvictRetries, attemptsUntilTimeout),
  };
}

/** The drain settings of a node's Machine. */
interface MachineDrainSettings {
  readonly drainTimeout?: string | undefined;
  readonly maxEvictRetries?: number | undefined;
}

/**
 * Whether a user has set a timeout or a number of eviction attempts after which pods are deleted.
 * If `onDrainTimeout` is set, it decides about deletions instead, and the result is false.
 */
export function hasDrainLimit(
  policy: ResolvedPolicy,
  { drainTimeout, maxEvictRetries }: MachineDrainSettings,
): boolean {
  if (policy.onDrainTimeout !== undefined) return false;

  const hasTimeout = policy.isDrainTimeoutStated === true || isTimeoutConfigured(drainTimeout);
  return hasTimeout || maxEvictRetries !== undefined;
}

/**
 * Computes the longest grace period that a drain respects, in milliseconds. That is the timeout
 * under `onDrainTimeout: force` or a configured limit, and `Infinity` otherwise.
 */
export function longestGraceMilliseconds(
  policy: ResolvedPolicy,
  machine: MachineDrainSettings = {},
): number {
  const deletesPods = policy.onDrainTimeout === 'force' || hasDrainLimit(policy, machine);
  if (!deletesPods) return Infinity;
  return parseTimeout(machine.drainTimeout, policy.drainTimeoutMilliseconds);
}
