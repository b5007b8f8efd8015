import { type Machine, marks, type Node } from '@gardener-inplace/api';

/** Why pods are deleted instead of evicted. */
export type ForceReason = 'asked' | 'deadline' | 'not-ready' | 'read-only';

/** What `forceReason` needs to know about a node and its drain. */
export interface ForceInput {
  readonly machine: Machine;
  readonly node: Node;
  /** Start of the current drain, RFC 3339. */
  readonly since: string;
  /** RFC 3339. */
  readonly now: string;
  readonly timeoutMilliseconds: number;
  /** Whether so many nodes are down that the cause must be elsewhere. An unhealthy node is then not drained by force. */
  readonly isMeltdown: boolean;
}

/** A node that has been ill for longer than this answers no eviction. */
const illnessMilliseconds = 5 * 60_000;

/**
 * Whether nobody knows what runs on a node: its kubelet has stopped answering, and no one has said that the machine is off. Its machine
 * is kept and not fenced, so a pod deleted by force may go on writing to a volume beside its successor.
 */
export const isUnreachable = ({ spec, status }: Node): boolean =>
  status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'Unknown') === true &&
  spec?.taints?.some(({ key }) => key === outOfServiceTaint) !== true;

/** Set by a person, or by what fences machines, once a node is off for certain. */
const outOfServiceTaint = 'node.kubernetes.io/out-of-service';

/**
 * Why a drain is forced, if it is: a person asked, its deadline passed, or the node has been ill for five minutes. On a node that does
 * not answer only a person's word counts.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function forceReason({ machine, node, since, now, timeoutMilliseconds, isMeltdown }: ForceInput): ForceReason | undefined {
  if (machine.metadata?.labels?.[marks.forceDrain]?.toLowerCase() === 'true') return 'asked';
  if (isUnreachable(node)) return undefined;
  const elapsed = (moment: string | undefined): number => (moment === undefined ? 0 : Date.parse(now) - Date.parse(moment));
  if (elapsed(since) > timeoutMilliseconds) return 'deadline';
  if (isMeltdown) return undefined;
  const isIll = (type: string, well: string): boolean =>
    node.status?.conditions?.some(
      (each) => each.type === type && each.status !== well && elapsed(each.lastTransitionTime) > illnessMilliseconds,
    ) === true;
  if (isIll('Ready', 'True')) return 'not-ready';
  return isIll('ReadonlyFilesystem', 'False') ? 'read-only' : undefined;
}

/** The limits of one drain. */
export interface DrainLimits {
  readonly attemptMilliseconds: number;
  /** Number of eviction attempts before a pod is deleted. */
  readonly evictions: number;
}

/**
 * Minimum time between two evictions that count as separate attempts, in milliseconds. Faster retries do not use up the attempts.
 *
 * @source machine-controller-manager, drain.go
 */
export const evictionIntervalMilliseconds = 20_000;
const forced: DrainLimits = { attemptMilliseconds: 60_000, evictions: 1 };

/**
 * The limits of a drain. A forced drain gets short ones, unless it was forced because the node is unhealthy. Without `maxEvictRetries`
 * the timeout alone counts.
 */
export const drainLimits = (reason: ForceReason | undefined, timeoutMilliseconds: number, maxEvictRetries = Infinity): DrainLimits =>
  reason === 'asked' || reason === 'deadline'
    ? forced
    : {
        attemptMilliseconds: timeoutMilliseconds,
        evictions: Math.min(maxEvictRetries, Math.max(1, Math.trunc(timeoutMilliseconds / evictionIntervalMilliseconds))),
      };
