// Which nodes a status gives a reason: those that are unhealthy or unavailable. A node that only
// waits has none, so that a large pool costs no more than a small one.
import type { Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { hasWayBackCordon } from '../node.js';
import { isAboutHealth } from '../gates/policy.js';
import type { Starts } from '../outcome.js';
import { isLeftOut } from '../record/set-aside.js';
import type { RolloutContext } from '../types.js';
import type { Line } from './wait.js';

interface NodeReason {
  readonly reason: Blocker['code'];
  /** The node has been unhealthy since its update. */
  readonly isIll?: boolean;
}

/**
 * The reason of a drain is costly, and a user or an outage can take a whole pool out of service
 * at once.
 */
const mostUnavailable = 100;

/** By the name of the node. Failed nodes are left out, because they have a reason in any case. */
export function nodeReasons(
  rollout: RolloutContext,
  starts: Starts | undefined,
  lines: readonly Line[],
): ReadonlyMap<string, NodeReason> {
  const { ill } = starts?.progress ?? starts?.memory ?? {};
  const isUnhealthy = ({ name }: Line): boolean => own(ill, name) !== undefined;
  const others = lines.filter((line) => line.state !== 'failed' && !isUnhealthy(line));
  const unavailable = [
    ...others.filter(({ state }) => state === 'updating'),
    ...others.filter(isUnavailableWithoutUpdate),
  ];

  const reasons = new Map<string, NodeReason>();
  for (const line of lines.filter(isUnhealthy)) {
    reasons.set(line.name, { reason: whyUnhealthy(rollout, starts, line), isIll: true });
  }
  for (const line of unavailable.slice(0, mostUnavailable)) {
    reasons.set(line.name, { reason: whyUnavailable(rollout, line) });
  }
  return reasons;
}

/** Unavailable without being updated. A node that another pool has is reported by that pool. */
function isUnavailableWithoutUpdate({ state, member, doubt }: Line): boolean {
  if (state === 'updating') return false;
  // `doubt` is set for a node that the pool leaves alone, and not for a Machine without a node.
  if (member === undefined) return doubt === undefined;
  return member.isInOtherPool !== true && (!member.isReady || member.marks.cordoned);
}

const shownCode = ({ code, shownAs }: Blocker): Blocker['code'] => shownAs ?? code;

/**
 * The usual reason of a node that is not being updated is the pool's, or that it is up to date.
 * Neither says why it is unavailable.
 */
function whyUnavailable(
  { setAside }: RolloutContext,
  { name, state, member, isStarting, reason }: Line,
): Blocker['code'] {
  if (isStarting === true) return 'SLOT';
  if (state === 'updating' || member === undefined || isLeftOut(setAside, name)) {
    return shownCode(reason());
  }
  if (!member.isReady) return 'NOT_READY';
  return member.marks.cordonOwner === undefined || hasWayBackCordon(member)
    ? 'FOREIGN_CORDON'
    : shownCode(reason());
}

/** The pool's blocker names only one of its unhealthy nodes. */
function whyUnhealthy(
  rollout: RolloutContext,
  starts: Starts | undefined,
  line: Line,
): Blocker['code'] {
  const { name, state, member } = line;
  const blocker = starts?.blocker;
  if (state === 'updating' || member?.isReady !== true) return whyUnavailable(rollout, line);
  if (blocker?.action?.node === name && isAboutHealth(blocker)) return blocker.code;
  return rollout.silenceOn(name)?.code ?? 'PODS_NOT_STARTING';
}
