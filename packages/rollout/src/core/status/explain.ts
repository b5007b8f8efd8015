import { holdsSlot } from '@gardener-inplace/node-state';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { summarizeRisks, findPodRisks } from '../../drain/check.js';
import { longestGraceMilliseconds } from '../../drain/force.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { podsToDrain, staysBecause } from '../../drain/pods.js';
import { hasShownLife } from '../../node/heartbeats.js';
import { taintWaitEnd } from '../../node/taints.js';
import {
  advice,
  blocked,
  type Blocker,
  hasTrait,
  needsManualAction,
} from '../../objects/blocker.js';
import { podName } from '../../objects/helpers.js';
import { reasons, refusedWrites } from '../../objects/reasons.js';
import { isoTime } from '../../objects/time.js';
import { whyDrainGoesLast } from '../gates/budgets.js';
import { nodeBlocker } from '../gates/candidates.js';
import { poolBlocker } from '../gates/gates.js';
import { nodeGroupOf, minReadyWait, slotHolders } from '../gates/limit.js';
import { isAboutHealth } from '../gates/policy.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { isFitForRelease } from '../observe/nodes.js';
import { isJustBack } from '../observe/unreleased-slots.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import { setAsideBlocker } from '../record/set-aside.js';
import { isDrainLeftToMachineController, type UpdateContext } from '../steps/driver.js';
import { findAwaitedTaint } from '../steps/release.js';
import type { Starts } from '../outcome.js';
import type { RolloutContext } from '../types.js';
import {
  doneReason,
  drainReason,
  notReadyReason,
  untilDrained,
  updateReasonIn,
  waitReason,
} from './reasons.js';
import { isAboutNodes, unwritableNodes } from './wait.js';

/**
 * Why the pool selects no node right now: the stable code of `PoolReport.selection`, and the
 * blocker behind it.
 */
export function selectionStop(
  rollout: RolloutContext,
): { readonly code: Blocker['code']; readonly blocker: Blocker } | undefined {
  const stop = rollout.selectionBlocker();
  const stopWithCode = stop && { code: stop.code, blocker: stop };
  if (stop !== undefined && stop.code !== 'NO_FREE_SLOT' && stop.code !== 'NOTHING_TO_SELECT') {
    return stopWithCode;
  }
  const { blocker, start, skipped } = rollout.starts();
  // A node that is still coming up counts as unavailable anyway.
  if (
    stop?.code === 'NO_FREE_SLOT' &&
    blocker?.code === 'NODE_WORSE' &&
    blocker.until !== undefined
  ) {
    return stopWithCode;
  }
  if (stop === undefined && (blocker as Blocker | undefined)?.code === 'PODS_NOT_STARTING') {
    return { code: blocker!.code, blocker: blocker! };
  }
  if (blocker !== undefined && (stop?.code !== 'NOTHING_TO_SELECT' || isAboutHealth(blocker))) {
    return { code: 'POLICY', blocker };
  }
  return (
    stopWithCode ??
    (start.length === 0 && skipped.size > 0
      ? { code: 'NOTHING_TO_SELECT', blocker: reasons.nothingToSelect }
      : undefined)
  );
}

/**
 * What the record and users' decisions say about a node, where that matters more than its phase.
 *
 * @param member undefined if the node does not exist
 */
export function recordedReason(
  rollout: RolloutContext,
  starts: Starts | undefined,
  name: string,
  member?: RolloutNode,
): Blocker | undefined {
  const unreleasedSlot = starts?.unreleasedSlots.get(name);
  const refused =
    member?.phase === 'Failed' || unreleasedSlot !== undefined
      ? undefined
      : refusedWrites(unwritableNodes(rollout), name);
  if (
    unreleasedSlot !== undefined &&
    (unreleasedSlot.isFailed || !holdsSlot(member?.phase ?? 'Idle')) &&
    !starts?.start.includes(name)
  ) {
    return unreleasedSlotBlocker(name, unreleasedSlot);
  }
  const isJudged =
    member?.phase === 'Idle' && member.isUpdated && starts?.reliesOn.includes(name) === true;
  // While nodes wait, their lines give the reason.
  const isLast =
    isJudged &&
    starts.unreleasedSlots.size === 0 &&
    rollout.nodes.every(({ isUpdated }) => isUpdated);
  const isUnhealthy = member?.state === 'done' && starts?.blocker?.action?.node === name;
  const proof =
    (isLast || isUnhealthy) && isAboutHealth(starts?.blocker) ? starts?.blocker : undefined;
  return setAsideBlocker(rollout.setAside, name) ?? refused ?? proof;
}

/**
 * What a node that we drive waits for, by its phase.
 *
 * @param stop the blocker of `selectionStop`
 */
export function phaseReason(
  rollout: UpdateContext,
  member: RolloutNode,
  stop: Blocker | undefined,
): Blocker {
  const { node, phase } = member;
  if (isUpdatedByGardenlet(node)) return reasons.gardenlet;
  // No step of an update is taken on such a node.
  if (member.isGoing && holdsSlot(phase)) return blocked('DELETION', 'the node is being deleted');
  const wait = minReadyWait(rollout, member);
  if (wait !== undefined) return wait;
  if (phase === 'Idle' && member.isUpdated) return doneReason(rollout, member);
  if (phase === 'Draining') {
    return isDrainLeftToMachineController(rollout, member)
      ? untilDrained(rollout, member, reasons.machineController)
      : drainReason(rollout, member);
  }
  if (phase === 'Ready' || phase === 'Updating' || phase === 'Failed') {
    return updateReasonIn(rollout, member);
  }
  return phase === 'Succeeded'
    ? releaseReason(rollout, member)
    : waitingReason(rollout, member, stop && waitReason(stop));
}

function waitingReason(
  rollout: UpdateContext,
  member: RolloutNode,
  stop: Blocker | undefined,
): Blocker {
  if (member.isLeaving) return blocked('DELETION', 'its deployment is being deleted');
  if (member.phase === 'Idle' && member.isPaused) return reasons.paused;
  const isPassedOver =
    member.phase === 'Idle' ||
    (!hasManualSelection(member) && (stop === undefined || isAboutNodes(stop)));
  const skipped =
    nodeBlocker(rollout, member) ??
    rollout.starts().skipped.get(member.name) ??
    (isPassedOver ? whyDrainGoesLast(rollout, member) : undefined);
  if (member.phase === 'Idle' && skipped === undefined) {
    return blocked('START', 'becomes a candidate next');
  }
  if (member.phase === 'Idle' && skipped !== undefined) {
    return blocked('START', `becomes a candidate next, but will then wait: ${skipped.cause}`, {
      help: skipped.help,
      until: skipped.until,
      action: skipped.action,
    });
  }
  return (
    skipped ??
    (hasManualSelection(member)
      ? manualReason(rollout, member)
      : slotReason(rollout, member, stop)) ??
    blocked('SLOT', 'is about to be selected')
  );
}

/** The limit of the node's group is named unless something else stops the whole pool. */
const slotReason = (
  rollout: RolloutContext,
  member: RolloutNode,
  stop: Blocker | undefined,
): Blocker | undefined =>
  (stop === undefined || stop.code === 'NO_FREE_SLOT'
    ? nodeGroupOf(rollout, member).blocker
    : undefined) ?? stop;

function manualReason(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const selectionBlocker = poolBlocker(rollout, undefined);
  if (member.phase === 'Candidate') {
    return selectionBlocker !== undefined && needsManualAction(selectionBlocker)
      ? selectionBlocker
      : reasons.manual;
  }
  const { start, unreleasedSlots, blocker } = rollout.starts();
  if (selectionBlocker !== undefined || start.includes(member.name)) return selectionBlocker;
  const { manualMaximumParallel: most = Infinity } = rollout.policy;
  const holders = [
    ...new Set([...slotHolders(rollout), ...unreleasedSlots.keys(), ...start]),
  ].sort();
  if (holders.length < most) {
    return hasTrait(blocker, 'call') || blocker?.code === 'CHECK_FAILED' ? blocker : undefined;
  }
  const isMoving =
    unreleasedSlots.size === 0 &&
    holders.length > 0 &&
    rollout.nodes.every(({ state }) => state !== 'failed');
  const cause = `manualMaximumParallel is ${most}, and these nodes are being updated: ${holders.join(', ')}`;
  return blocked('NO_FREE_SLOT', cause, { shownAs: isMoving ? 'QUEUED' : undefined });
}

function releaseReason(rollout: UpdateContext, member: RolloutNode): Blocker {
  if (rollout.driver.judgeSuccess(member).is !== 'confirmed') {
    return rollout.driver.whyUnconfirmed(member);
  }
  if (!member.isReady) return notReadyReason(member, rollout.now);
  const shownAs = isJustBack(member, Date.parse(rollout.now)) ? 'STARTING' : undefined;
  if (!hasShownLife(rollout.cluster.heartbeats, member.node, member.marks)) {
    return blocked('KUBELET_SILENT', 'updated, but its kubelet has not renewed its Lease since', {
      shownAs,
    });
  }
  if (!isFitForRelease(rollout, member)) {
    return blocked(
      'NODE_NOT_READY',
      'updated and Ready, but another condition is unhealthy, so it counts as unavailable',
      advice({ type: 'inspect', node: member.name }),
    );
  }
  const taint = findAwaitedTaint(rollout, member);
  return taint === undefined
    ? reasons.move
    : blocked(
        'NODE_TAINTED',
        `updated, but its new taint ${taint} keeps pods off, so it counts as unavailable`,
        {
          shownAs,
          until: isoTime(taintWaitEnd(member.marks)),
        },
      );
}

/** What to know about a node's pods before or during its drain. */
export function notesOn(
  { podsOn, policy, now }: RolloutContext,
  { name, marks: { claim }, isUpdated, settings }: RolloutNode,
  isDrainedByManager = false,
): readonly string[] {
  if (isUpdated && claim === undefined) return [];
  const pods = selectedPods(podsOn(name), policy.drainPodSelector);
  // The node's blocker covers budgets. Replicas and features cannot be judged from one pool.
  const risks = findPodRisks(podsToDrain(pods, claim?.since), {
    drainTimeoutMilliseconds: longestGraceMilliseconds(
      isDrainedByManager ? { ...policy, onDrainTimeout: 'force' } : policy,
      settings,
    ),
    now,
    budgetsOf: () => [],
    deadlockOf: () => undefined,
    isOverridden: () => false,
    replicasOf: () => undefined,
    localClaims: () => [],
    missingFeatures: () => [],
  });
  const returned = pods
    .filter((pod) => staysBecause(pod, claim?.since) === 'returned')
    .map(podName);
  return [
    ...summarizeRisks(risks),
    ...returned.map(
      (pod) =>
        `pod ${pod} tolerates the cordon (node.kubernetes.io/unschedulable) and came back, so it stays`,
    ),
  ];
}
