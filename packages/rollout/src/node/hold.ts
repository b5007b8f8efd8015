import { type Input, type Node, requireTime, timeOf } from '@gardener-inplace/api';
import { warnOfKind } from '@gardener-inplace/api/helpers';
import { advice, blocked, type Blocker } from '../objects/blocker.js';
import { nameOf } from '../objects/helpers.js';
import { shownTime, timestamp } from '../objects/time.js';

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
 * The hold on a node; undefined if there is none or it has expired. An annotation that cannot be
 * read holds the node until it is released, with its text as the reason: a typing error must not
 * restart a node that someone wanted to protect.
 *
 * @example holdOf(node, new Date()) // { until: '2026-12-02T12:00:00Z', reason: 'exam' }
 */
export function holdOf(node: Input<Node>, now: string | Date): Hold | undefined {
  const time = requireTime(now, 'holdOf: now');
  warnOfKind(node, 'Node');
  const text = node?.metadata?.annotations?.[holdAnnotation];
  if (typeof text !== 'string') return undefined;
  const hold = parseHold(text) ?? { reason: text.slice(0, maximumHoldReasonLength) };
  return hold.until !== undefined && Date.parse(hold.until) <= time ? undefined : hold;
}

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
 * The merge patch that holds a node, or releases it if `hold` is undefined.
 *
 * @example holdPatch({ until: '2026-12-02T12:00:00Z', reason: 'exam' })
 */
export function holdPatch(hold: Input<Hold> | undefined): {
  readonly metadata: { readonly annotations: Readonly<Record<string, string | null>> };
} {
  const until =
    hold?.until === undefined ? undefined : timestamp(requireTime(hold.until, 'holdPatch: until'));
  const text =
    hold === undefined
      ? null
      : JSON.stringify({ until, reason: hold.reason, cancelDrain: hold.cancelDrain || undefined });
  return { metadata: { annotations: { [holdAnnotation]: text } } };
}

/** Most nodes have no hold, and `holdOf` checks its arguments. */
const holdOn = (node: Node, now: string): Hold | undefined =>
  node.metadata?.annotations?.[holdAnnotation] === undefined ? undefined : holdOf(node, now);

export const cancelsDrain = (node: Node, now: string): boolean =>
  holdOn(node, now)?.cancelDrain === true;

export function holdBlocker(node: Node, now: string): Blocker<'HELD'> | undefined {
  const hold = holdOn(node, now);
  if (hold === undefined) return undefined;
  const { until, reason } = hold;
  const cause = `held until ${until === undefined ? 'it is released' : shownTime(until)}${reason ? ` (${reason})` : ''}`;
  return blocked('HELD', cause, {
    ...advice({ type: 'release', node: nameOf(node), intro: 'to end the hold,' }),
    until,
  });
}
