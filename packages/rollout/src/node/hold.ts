// Reads and writes a hold: the annotation with which a user leaves a node out of rollouts.
import type { Input, Node } from '@gardener-inplace/api';
import { requireKind, requireKnownKeys, requireTime, timeOf } from '@gardener-inplace/api/internal';
import { advice, blocked, type Blocker } from '../objects/blocker.js';
import { nameOf } from '../objects/helpers.js';
import { formatTime, timestamp } from '../objects/time.js';

/**
 * Node annotation, set by you. Leaves the node out of rollouts, as `kubectl inplace hold` does. The
 * value is JSON with an optional `until` (RFC 3339), `reason` and `cancelDrain` (a boolean). Any
 * other value holds the node until you release it.
 */
export const holdAnnotation = 'inplace.gardener.cloud/hold';

const maximumHoldReasonLength = 500;

/** A request to leave a node out of rollouts. It does not stop an update that has begun. */
export interface Hold {
  /** RFC 3339. Default: until it is released. */
  readonly until?: string;
  /** Shown wherever the hold is, up to 500 characters. */
  readonly reason?: string;
  /**
   * Also cancels a running drain, unless the update has been ordered or has begun before, or
   * Gardener drains the node. Default: false.
   */
  readonly cancelDrain?: boolean;
}

/**
 * Returns the hold on a node, or undefined if there is none or it has expired. An annotation that
 * cannot be read holds the node until it is released, with its text as the reason: a typing error
 * must not restart a node that someone wanted to protect.
 *
 * @example holdOf(node, new Date()) // { until: '2026-12-02T12:00:00Z', reason: 'exam' }
 */
export function holdOf(node: Input<Node>, now: string | Date): Hold | undefined {
  const time = requireTime(now, 'holdOf: now');
  requireKind(node, 'Node');

  const text = node.metadata?.annotations?.[holdAnnotation];
  if (typeof text !== 'string') return undefined;

  const hold = parseHold(text) ?? { reason: text.slice(0, maximumHoldReasonLength) };
  const hasExpired = hold.until !== undefined && Date.parse(hold.until) <= time;
  return hasExpired ? undefined : hold;
}

/** Returns undefined if the text is not JSON, or its `until` is not a time. */
function parseHold(text: string): Hold | undefined {
  try {
    const { until, reason, cancelDrain } = JSON.parse(text) as Record<string, unknown>;
    const end = typeof until === 'string' ? timeOf(until) : undefined;
    if (until !== undefined && end === undefined) return undefined;

    return {
      ...(end !== undefined && { until: timestamp(end) }),
      ...(typeof reason === 'string' && { reason: reason.slice(0, maximumHoldReasonLength) }),
      ...(cancelDrain === true && { cancelDrain }),
    };
  } catch {
    return undefined;
  }
}

/**
 * Returns the merge patch that holds a node, or releases it if `hold` is undefined.
 *
 * @example holdPatch({ until: '2026-12-02T12:00:00Z', reason: 'exam' })
 */
export function holdPatch(hold: Input<Hold> | undefined): {
  readonly metadata: { readonly annotations: Readonly<Record<string, string | null>> };
} {
  if (hold !== undefined) requireKind(hold, 'hold');
  requireKnownKeys(hold, ['until', 'reason', 'cancelDrain'], 'key');

  const until =
    hold?.until === undefined ? undefined : timestamp(requireTime(hold.until, 'holdPatch: until'));
  const text =
    hold === undefined
      ? null
      : JSON.stringify({ until, reason: hold.reason, cancelDrain: hold.cancelDrain || undefined });
  return { metadata: { annotations: { [holdAnnotation]: text } } };
}

/** Whether the node has a hold that also cancels a running drain. */
export function cancelsDrain(node: Node, now: string): boolean {
  return findHold(node, now)?.cancelDrain === true;
}

/** Returns the blocker of a node that has a hold. */
export function holdBlocker(node: Node, now: string): Blocker<'HELD'> | undefined {
  const hold = findHold(node, now);
  if (hold === undefined) return undefined;

  const { until, reason } = hold;
  const end = until === undefined ? 'it is released' : formatTime(until);
  const remark = reason ? ` (${reason})` : '';
  return blocked('HELD', `held until ${end}${remark}`, {
    ...advice({ type: 'release', node: nameOf(node), intro: 'to end the hold,' }),
    until,
  });
}

/** Like `holdOf`, but skips the checks of its arguments for the many nodes that have no hold. */
function findHold(node: Node, now: string): Hold | undefined {
  const hasAnnotation = node.metadata?.annotations?.[holdAnnotation] !== undefined;
  return hasAnnotation ? holdOf(node, now) : undefined;
}
