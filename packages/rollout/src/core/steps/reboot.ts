// Answers the agent of a control plane node that asks for permission to reboot. Another control
// plane node may have failed since the update began, and etcd could then lose its quorum.
//
// Both sides write the annotation `marks.reboot`. Its values are, in order:
//   ask        We write this with the ready mark.
//   asked      The agent writes this before it reboots, and waits.
//   seen TIME  We have seen the request. The other control plane nodes must be alive after TIME.
//   agreed     They are alive, so the agent may reboot.
import { marks } from '@gardener-inplace/api';
import { isMoment } from '@gardener-inplace/api/internal';
import { isAgentUpdatingHost } from '@gardener-inplace/node-state/internal';
import { leaderClockSkewMilliseconds } from '../../objects/time.js';
import { annotateNode, type Decision } from '../../objects/write.js';
import { rebootBlocker, rebootRequest } from '../gates/control-plane.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** Writes our next answer to the node's agent. Returns undefined if no answer is due now. */
export function answerRebootRequest(
  rollout: RolloutContext,
  member: RolloutNode,
): Decision | undefined {
  const request = rebootRequest(member);
  if (request === undefined || !isAgentUpdatingHost(member)) return undefined;

  // `request` is the word `asked` until we have seen it, and afterwards the TIME of `seen TIME`.
  const seenAt = request === 'asked' ? undefined : request;
  if (seenAt === undefined || !isUsableTime(seenAt, rollout.now)) return markSeen(rollout, member);

  if (rebootBlocker(rollout, member) !== undefined) return undefined;
  return permitReboot(rollout, member);
}

/** Whether the node's agent has asked to reboot, and has no permission yet. */
export function isWaitingToReboot(member: RolloutNode): boolean {
  return rebootRequest(member) !== undefined;
}

/**
 * Whether the TIME of `seen TIME` is well formed and not far in the future. The reboot has to wait
 * until the other control plane nodes have renewed their Leases after that time.
 */
function isUsableTime(seenAt: string, now: string): boolean {
  if (!isMoment(seenAt)) return false;

  const isInFuture = Date.parse(seenAt) > Date.parse(now) + leaderClockSkewMilliseconds;
  return !isInFuture;
}

/** Writes `seen TIME` with the current time, in place of `asked` or an unusable time. */
function markSeen({ now }: RolloutContext, member: RolloutNode): Decision {
  return {
    kind: 'configure',
    subject: `Node/${member.name}`,
    why: 'its agent asks to reboot',
    writes: [annotateNode(member.node, { [marks.reboot]: `seen ${now}` })],
  };
}

function permitReboot(rollout: RolloutContext, member: RolloutNode): Decision {
  const annotations: Record<string, string> = { [marks.reboot]: 'agreed' };

  // The wait may have been long and is not the update's fault, so `updateTimeout` starts again.
  if (member.marks.readySince) annotations[marks.readySince] = rollout.now;

  return {
    kind: 'configure',
    subject: `Node/${member.name}`,
    why: 'the other control plane nodes are alive, so it may reboot',
    writes: [annotateNode(member.node, annotations)],
    reliesOn: [...(rollout.controlPlane()?.keys() ?? [])],
  };
}
