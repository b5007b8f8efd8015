import type { Node } from '@gardener-inplace/api';
import { isTimeoutConfigured, parseTimeout } from '../objects/time.js';
import type { ResolvedPolicy } from '../policy/policy.js';

/** Why pods are deleted instead of evicted. */
export type ForceReason = 'asked' | 'deadline' | 'not-ready' | 'read-only';

/** What `forceReason` needs to know about a node and its drain. */
export interface ForceFacts {
  /** A user asked for a forced drain. */
  readonly isRequested: boolean;
  readonly node: Node;
  /** Start of the current drain, RFC 3339. */
  readonly since: string;
  /** RFC 3339. */
  readonly now: string;
  readonly timeoutMilliseconds: number;
  /**
   * Whether so many nodes are down that the cause must be elsewhere. An unhealthy node is then not
   * drained by force.
   */
  readonly isMeltdown: boolean;
}

/** A node that has been unhealthy for longer than this is not expected to complete evictions. */
const unhealthyMilliseconds = 5 * 60_000;

/**
 * Whether the kubelet has stopped reporting and the node is not marked out of service. Its pods may
 * still be running, since the machine is not fenced. A force-deleted pod could then write to a
 * volume at the same time as its replacement.
 */
export const isUnreachable = ({ spec, status }: Node): boolean =>
  status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'Unknown') === true &&
  spec?.taints?.some(({ key }) => key === outOfServiceTaint) !== true;

/**
 * Node taint, set by you or a fencing controller. Confirms that an unreachable node is powered off,
 * so that its pods may be deleted.
 */
const outOfServiceTaint = 'node.kubernetes.io/out-of-service';

/**
 * Why a drain is forced: a user asked for it, the drain timed out, or the node has been unhealthy
 * for five minutes. An unreachable node is forced only on request. Undefined if the drain is not
 * forced.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function forceReason({
  isRequested,
  node,
  since,
  now,
  timeoutMilliseconds,
  isMeltdown,
}: ForceFacts): ForceReason | undefined {
  if (isRequested) return 'asked';
  if (isUnreachable(node)) return undefined;
  const elapsed = (moment: string | undefined): number =>
    moment === undefined ? 0 : Date.parse(now) - Date.parse(moment);
  if (elapsed(since) > timeoutMilliseconds) return 'deadline';
  if (isMeltdown) return undefined;
  return findForceConditions(node).find((failure) => elapsed(failure.since) > unhealthyMilliseconds)
    ?.reason;
}

/** Whether the node's health ends its drain by force, if it stays as it is. */
export const hasForceCondition = (node: Node): boolean => findForceConditions(node).length > 0;

/**
 * The conditions that lead to force once they have lasted. `Ready=Unknown` counts only for a node
 * that is marked out of service.
 */
function findForceConditions(
  node: Node,
): readonly { readonly reason: ForceReason; readonly since: string | undefined }[] {
  if (isUnreachable(node)) return [];
  const failing = (reason: ForceReason, type: string, statuses: readonly string[]) =>
    (node.status?.conditions ?? [])
      .filter((each) => each.type === type && statuses.includes(each.status ?? ''))
      .map(({ lastTransitionTime }) => ({ reason, since: lastTransitionTime }));
  return [
    ...failing('not-ready', 'Ready', ['False', 'Unknown']),
    ...failing('read-only', 'ReadonlyFilesystem', ['True']),
  ];
}

/** The limits of one drain. */
export interface DrainLimits {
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
const forced: DrainLimits = { attemptMilliseconds: 60_000, evictions: 1 };

/**
 * The limits of a drain. A forced drain gets short ones, unless it was forced because the node is
 * unhealthy. Without `maxEvictRetries` the timeout alone counts.
 */
export const drainLimits = (
  reason: ForceReason | undefined,
  timeoutMilliseconds: number,
  maxEvictRetries = Infinity,
): DrainLimits =>
  reason === 'asked' || reason === 'deadline'
    ? forced
    : {
        attemptMilliseconds: timeoutMilliseconds,
        evictions: Math.min(
          maxEvictRetries,
          Math.max(1, Math.trunc(timeoutMilliseconds / evictionIntervalMilliseconds)),
        ),
      };

/** The drain limits that are configured for a machine. */
interface ConfiguredDrainLimits {
  readonly drainTimeout?: string | undefined;
  readonly maxEvictRetries?: number | undefined;
}

/**
 * Without `onDrainTimeout`, a configured timeout or number of evictions means that pods are deleted
 * after it.
 */
export const hasDrainLimit = (
  policy: ResolvedPolicy,
  { drainTimeout, maxEvictRetries }: ConfiguredDrainLimits,
): boolean =>
  policy.onDrainTimeout === undefined &&
  (policy.isDrainTimeoutStated === true ||
    isTimeoutConfigured(drainTimeout) ||
    maxEvictRetries !== undefined);

/** The longest grace period that a drain respects, in milliseconds. */
export const longestGrace = (
  policy: ResolvedPolicy,
  configured: ConfiguredDrainLimits = {},
): number =>
  policy.onDrainTimeout === 'force' || hasDrainLimit(policy, configured)
    ? parseTimeout(configured.drainTimeout, policy.drainTimeoutMilliseconds)
    : Infinity;
