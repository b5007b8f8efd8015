// When a drain is forced, so that it deletes pods instead of evicting them, and the limits on time
// and eviction attempts that lead there.
import type { Node } from '@gardener-inplace/api';
import { findCondition, isReady } from '../objects/helpers.js';
import { isTimeoutConfigured, minute, parseTimeout } from '../objects/time.js';
import type { ResolvedPolicy } from '../policy/policy.js';

/**
 * Why pods are deleted instead of evicted. `asked`: a user has labeled the Machine.
 * `out-of-service`: the node is not ready and has that taint. `deadline`: the drain has timed out.
 * `not-ready` and `read-only`: the node of a Machine has had that problem for five minutes.
 */
export type ForceReason = 'asked' | 'out-of-service' | 'deadline' | 'not-ready' | 'read-only';

/** What `forceReason` needs to know about a node and its drain. */
export interface ForceFacts {
  /** A user asked for a forced drain. */
  readonly isRequested: boolean;
  /** Gardener's rule applies, by which the conditions of a broken node force its drain. */
  readonly isForcedIfBroken: boolean;
  readonly node: Node;
  /** The start of the current drain, RFC 3339. */
  readonly since: string;
  /** The current time, RFC 3339. */
  readonly now: string;
  /** How long after its start the drain is forced. Pass `Infinity` for no timeout. */
  readonly timeoutMilliseconds: number;
  /**
   * Whether so many nodes are down that the cause must be elsewhere. No condition forces a drain
   * then.
   */
  readonly isMeltdown: boolean;
}

/** A node that has had a problem for longer than this is not expected to complete evictions. */
const toleratedProblemMilliseconds = 5 * minute;

/**
 * Decides whether a drain is forced, and why: a user asked for it, the drain timed out, or the node
 * has been broken for five minutes. An unreachable node is forced only if a user asks. Undefined if
 * the drain is not forced.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function forceReason(facts: ForceFacts): ForceReason | undefined {
  const { node, now } = facts;
  if (facts.isRequested) return 'asked';
  if (isOutOfService(node)) return 'out-of-service';
  if (isUnreachable(node)) return undefined;
  if (millisecondsBetween(facts.since, now) > facts.timeoutMilliseconds) return 'deadline';
  if (!facts.isForcedIfBroken || facts.isMeltdown) return undefined;

  const hasLasted = ({ since }: NodeProblem): boolean =>
    since !== undefined && millisecondsBetween(since, now) > toleratedProblemMilliseconds;
  return findNodeProblems(node).find(hasLasted)?.reason;
}

const millisecondsBetween = (from: string, to: string): number => Date.parse(to) - Date.parse(from);

/** Whether the state of the node forces its drain, now or if it lasts. */
export function hasForceCondition(
  node: Node,
  { isForcedIfBroken = false }: { readonly isForcedIfBroken?: boolean | undefined },
): boolean {
  if (isOutOfService(node)) return true;
  return isForcedIfBroken && !isUnreachable(node) && findNodeProblems(node).length > 0;
}

/**
 * Node taint, set by you or a fencing controller. Confirms that a node which is not ready is
 * powered off, so that its pods may be deleted.
 */
export const outOfServiceTaint = 'node.kubernetes.io/out-of-service';

/** A node that is ready is not powered off, so its taint is left over, or was set too early. */
function isOutOfService(node: Node): boolean {
  const hasTaint = node.spec?.taints?.some(({ key }) => key === outOfServiceTaint) === true;
  return hasTaint && !isReady(node);
}

/**
 * Whether the kubelet has stopped reporting and the node is not marked out of service. Its pods may
 * still be running, since the machine is not fenced. A force-deleted pod could then write to a
 * volume at the same time as its replacement.
 */
export function isUnreachable(node: Node): boolean {
  return findCondition(node, 'Ready')?.status === 'Unknown' && !isOutOfService(node);
}

/** Whether the kubelet still reports, and says that the node is not ready. */
export function reportsNotReady(node: Node): boolean {
  return findCondition(node, 'Ready')?.status === 'False';
}

/** Whether node-problem-detector has seen a read-only file system since the node booted. */
export function reportsReadOnly(node: Node): boolean {
  return findCondition(node, 'ReadonlyFilesystem')?.status === 'True';
}

/** A condition for which Gardener forces a drain once it has lasted. */
interface NodeProblem {
  readonly reason: ForceReason;
  /** The `lastTransitionTime` of the condition, RFC 3339. */
  readonly since: string | undefined;
}

function findNodeProblems(node: Node): readonly NodeProblem[] {
  // A node that is ready completes evictions. Its `ReadonlyFilesystem` may be days old, because
  // node-problem-detector keeps that condition until the next boot.
  if (isReady(node)) return [];

  const startOf = (type: string) => findCondition(node, type)?.lastTransitionTime;
  const problems: NodeProblem[] = [];
  if (reportsNotReady(node)) problems.push({ reason: 'not-ready', since: startOf('Ready') });
  if (reportsReadOnly(node)) {
    problems.push({ reason: 'read-only', since: startOf('ReadonlyFilesystem') });
  }
  return problems;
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
export interface MachineDrainSettings {
  readonly drainTimeout?: string | undefined;
  readonly maxEvictRetries?: number | undefined;
}

/**
 * Whether the node's Machine sets a timeout or a number of eviction attempts after which pods are
 * deleted. If `onDrainTimeout` is set, it decides about deletions instead, and the result is false.
 */
export function hasDrainLimit(
  policy: ResolvedPolicy,
  { drainTimeout, maxEvictRetries }: MachineDrainSettings,
): boolean {
  if (policy.onDrainTimeout !== undefined) return false;
  return isTimeoutConfigured(drainTimeout) || maxEvictRetries !== undefined;
}

/**
 * Computes the longest grace period that a drain respects, in milliseconds. That is the timeout
 * under `onDrainTimeout: force` or a Machine's limit, and `Infinity` otherwise.
 */
export function longestGraceMilliseconds(
  policy: ResolvedPolicy,
  machine: MachineDrainSettings = {},
): number {
  const deletesPods = policy.onDrainTimeout === 'force' || hasDrainLimit(policy, machine);
  if (!deletesPods) return Infinity;
  return parseTimeout(machine.drainTimeout, policy.drainTimeoutMilliseconds);
}
