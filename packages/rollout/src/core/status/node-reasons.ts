// Gives a reason to the nodes of a status that are unhealthy or unavailable. A node that only waits
// gets none, so that a large pool costs no more than a small one.
import type { Blocker } from '../../objects/blocker.js';
import { isAboutHealth } from '../gates/policy.js';
import { hasWayBackCordon } from '../node.js';
import type { Starts } from '../outcome.js';
import { takesNoSlot } from '../record/set-aside.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { RolloutContext } from '../types.js';
import type { StatusLine } from './lines.js';

interface NodeReason {
  readonly reason: Blocker['code'];
  /** The node has been unhealthy since its update. */
  readonly isIll?: boolean;
}

/**
 * Only this many unavailable nodes get a reason. The reason of a drain is costly, and a user or an
 * outage can take a whole pool out of service at once.
 */
const maxUnavailableWithReason = 100;

/**
 * Returns the reasons by node name. The status ignores those of failed nodes, because it gives them
 * the reason of their failure.
 */
export function nodeReasons(
  rollout: RolloutContext,
  starts: Starts | undefined,
  lines: readonly StatusLine[],
): ReadonlyMap<string, NodeReason> {
  // Between two rollouts there is no progress, and `memory` lists the unhealthy nodes instead.
  const stored = starts?.progress ?? starts?.memory;
  const isUnhealthy = ({ name }: StatusLine): boolean => wasUnhealthy(stored, name);

  const reasons = new Map<string, NodeReason>();
  for (const line of lines.filter(isUnhealthy)) {
    reasons.set(line.name, { reason: whyUnhealthy(rollout, starts, line), isIll: true });
  }

  // Nodes that are being updated come first, so they are the last to go without a reason.
  const others = lines.filter((line) => line.state !== 'failed' && !isUnhealthy(line));
  const unavailable = [
    ...others.filter(({ state }) => state === 'updating'),
    ...others.filter(isUnavailableWithoutUpdate),
  ];
  for (const line of unavailable.slice(0, maxUnavailableWithReason)) {
    reasons.set(line.name, { reason: whyUnavailable(rollout, line) });
  }
  return reasons;
}

function whyUnhealthy(
  rollout: RolloutContext,
  starts: Starts | undefined,
  line: StatusLine,
): Blocker['code'] {
  const { name, state, member } = line;
  if (state === 'updating' || member?.isReady !== true) return whyUnavailable(rollout, line);

  // The pool's blocker names only one unhealthy node, so the others need a code of their own.
  const blocker = starts?.blocker;
  if (blocker?.action?.node === name && isAboutHealth(blocker)) return blocker.code;
  return rollout.silenceOn(name)?.code ?? 'PODS_NOT_STARTING';
}

function isUnavailableWithoutUpdate({ state, member, driverBlocker }: StatusLine): boolean {
  if (state === 'updating') return false;

  // A line without a member is either a Machine without a node, which is unavailable, or a node
  // that the pool leaves alone. Only the latter has a blocker from the driver.
  if (member === undefined) return driverBlocker === undefined;

  // A node that another pool has taken out of service is reported by that pool.
  if (member.isInOtherPool === true) return false;
  return !member.isReady || member.marks.cordoned;
}

function whyUnavailable(
  { setAside }: RolloutContext,
  { name, state, member, isStarting, reason }: StatusLine,
): Blocker['code'] {
  if (isStarting === true) return 'SLOT';
  if (state === 'updating' || member === undefined || takesNoSlot(setAside, name)) {
    return shownCode(reason());
  }

  // The line of any other node usually has the pool's reason, or says that the node is up to date.
  // Neither says why the node is unavailable.
  if (!member.isReady) return 'NOT_READY';

  // The node is cordoned. A cordon without an owner, or for the way back, is not part of an update.
  const isForeignCordon = member.marks.cordonOwner === undefined || hasWayBackCordon(member);
  return isForeignCordon ? 'FOREIGN_CORDON' : shownCode(reason());
}

function shownCode({ code, shownAs }: Blocker): Blocker['code'] {
  return shownAs ?? code;
}
