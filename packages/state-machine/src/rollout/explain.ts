import { notesOf, risksOf } from '../drain/check.js';
import { podsToDrain, staysBecause } from '../drain/pods.js';
import { isUpdatedByGardenlet } from '../node/marks.js';
import { holdsSlot } from '../node/phase.js';
import { taintWaitEnd } from '../node/taints.js';
import { advice, blocked, type Blocker } from '../objects/blocker.js';
import { podName } from '../objects/helpers.js';
import { isoTime, timeoutOf } from '../objects/time.js';
import { budgetBlocker } from './budget-gate.js';
import { quorumBlocker } from './control-plane.js';
import { poolBlocker } from './gates.js';
import { verdictBlocker } from './health/tracks.js';
import { groupOf, minReadyWait } from './limit.js';
import { isAboutHealth } from './policy-gates.js';
import { doneReason, drainReason, reasons, updateReasonIn, waitReason } from './reasons.js';
import { setAsideBlocker } from './set-aside.js';
import type { Starts } from './start-types.js';
import { awaitedTaint, isFitForRelease } from './steps/release.js';
import { controlPlaneBlocker, startable } from './steps/starts.js';
import type { RolloutContext, RolloutNode } from './types.js';

/** Why the pool selects no node right now: the stable code of `PoolReport.selection`, and the blocker behind it. */
export function selectionStop(rollout: RolloutContext): { readonly code: Blocker['code']; readonly blocker: Blocker } | undefined {
  const stop = poolBlocker(rollout, startable(rollout));
  const found = stop && { code: stop.code, blocker: stop };
  if (stop !== undefined && stop.code !== 'NO_FREE_SLOT' && stop.code !== 'NOTHING_TO_SELECT') return found;
  const { blocker, start, skipped } = rollout.starts();
  // A node that is still coming up counts as away anyway.
  if (stop?.code === 'NO_FREE_SLOT' && blocker?.code === 'NODE_WORSE' && blocker.until !== undefined) return found;
  if (blocker !== undefined && (stop?.code !== 'NOTHING_TO_SELECT' || isAboutHealth(blocker))) return { code: 'POLICY', blocker };
  return found ?? (start.length === 0 && skipped.size > 0 ? { code: 'NOTHING_TO_SELECT', blocker: reasons.nothingToSelect } : undefined);
}

/**
 * What the record and people's decisions say about a node, where that matters more than its phase.
 *
 * @param each undefined if the node does not exist
 */
export function recordedReason(rollout: RolloutContext, starts: Starts | undefined, name: string, each?: RolloutNode): Blocker | undefined {
  const verdict = starts?.verdicts.get(name);
  if (verdict !== undefined && (verdict.isFailed || !holdsSlot(each?.phase ?? 'Idle')) && !starts?.start.includes(name))
    return verdictBlocker(name, verdict);
  const isJudged = each?.phase === 'Idle' && each.isUpdated && starts?.reliesOn.includes(name) === true;
  // While nodes wait, their lines give the reason.
  const isLast = isJudged && starts.verdicts.size === 0 && rollout.nodes.every(({ isUpdated }) => isUpdated);
  return setAsideBlocker(rollout.setAside, name) ?? (isLast && isAboutHealth(starts.blocker) ? starts.blocker : undefined);
}

/**
 * What a node that we drive waits for, by its phase.
 *
 * @param stop the blocker of `selectionStop`
 */
export function phaseReason(rollout: RolloutContext, each: RolloutNode, stop: Blocker | undefined): Blocker {
  const { node, phase } = each;
  if (isUpdatedByGardenlet(node)) return reasons.gardenlet;
  // No step of an update is taken on such a node.
  if (each.isGoing && holdsSlot(phase)) return blocked('DELETION', 'the node is being deleted');
  const wait = minReadyWait(rollout, each);
  if (wait !== undefined) return wait;
  if (phase === 'Idle' && each.isUpdated) return doneReason(rollout, each);
  if (phase === 'Draining') {
    const reason = drainReason(rollout, each);
    return reason.code === 'READY' ? (quorumBlocker(rollout, each) ?? reason) : reason;
  }
  if (phase === 'Ready' || phase === 'Updating' || phase === 'Failed') return updateReasonIn(rollout, each);
  return phase === 'Succeeded' ? releaseReason(rollout, each) : waitingReason(rollout, each, stop && waitReason(stop));
}

function waitingReason(rollout: RolloutContext, each: RolloutNode, stop: Blocker | undefined): Blocker {
  if (each.isLeaving) return blocked('DELETION', 'its deployment is being deleted');
  if (each.phase === 'Idle' && each.isPaused) return reasons.paused;
  const skipped = rollout.obstacleOf(each) ?? budgetBlocker(rollout, each) ?? rollout.starts().skipped.get(each.name);
  if (each.phase === 'Idle' && skipped === undefined) return blocked('START', 'becomes a candidate next');
  if (each.phase === 'Idle' && skipped !== undefined)
    return blocked('START', `becomes a candidate next, but will then wait: ${skipped.cause}`, {
      help: skipped.help,
      until: skipped.until,
      action: skipped.action,
    });
  return (
    skipped ??
    (each.isAuto ? slotReason(rollout, each, stop) : (manualReason(rollout, each, stop) ?? controlPlaneBlocker(rollout, each))) ??
    blocked('SLOT', 'gets a slot next')
  );
}

/** The limit of the node's group is named unless something else stops the whole pool. */
const slotReason = (rollout: RolloutContext, each: RolloutNode, stop: Blocker | undefined): Blocker | undefined =>
  (stop === undefined || stop.code === 'NO_FREE_SLOT' ? groupOf(rollout, each).blocker : undefined) ?? stop;

function manualReason({ slots, policy }: RolloutContext, { phase }: RolloutNode, stop: Blocker | undefined): Blocker | undefined {
  if (stop?.code === 'UNREADABLE' || stop?.code === 'PAUSED') return stop;
  if (phase === 'Candidate') return reasons.manual;
  const { manualMaximumParallel: most = Infinity } = policy;
  if (slots.size < most) return undefined;
  return blocked(
    'NO_FREE_SLOT',
    `manualMaximumParallel is ${most}, and these nodes are being updated: ${[...slots.keys()].sort().join(', ')}`,
  );
}

function releaseReason(rollout: RolloutContext, each: RolloutNode): Blocker {
  if (rollout.driver.judgeSuccess(each).is !== 'confirmed') return rollout.driver.whyUnconfirmed(each);
  if (!each.isReady) return reasons.notReady;
  if (!isFitForRelease(rollout, each))
    return blocked(
      'NODE_NOT_READY',
      'updated and Ready, but another condition is unhealthy, so it keeps its slot',
      advice({ type: 'inspect', node: each.name }),
    );
  const taint = awaitedTaint(rollout, each);
  return taint === undefined
    ? reasons.move
    : blocked('NODE_TAINTED', `updated, but its new taint ${taint} keeps pods off, so it keeps its slot`, {
        until: isoTime(taintWaitEnd(each.marks)),
      });
}

/** What to know about a node's pods before or during its drain. */
export function notesOn(
  { podsOn, policy, now }: RolloutContext,
  { name, marks: { claim }, isUpdated, settings }: RolloutNode,
): readonly string[] {
  if (isUpdated && claim === undefined) return [];
  const pods = podsOn(name);
  // The node's blocker covers budgets. Replicas and features cannot be judged from one pool.
  const risks = risksOf(podsToDrain(pods, claim?.since), {
    drainTimeoutMilliseconds: timeoutOf(settings.drainTimeout, policy.drainTimeoutMilliseconds),
    now,
    budgetsOf: () => [],
    deadlockOf: () => undefined,
    replicasOf: () => undefined,
    localClaims: () => [],
    missingFeatures: () => [],
  });
  const returned = pods.filter((pod) => staysBecause(pod, claim?.since) === 'returned').map(podName);
  return [
    ...notesOf(risks),
    ...returned.map((pod) => `pod ${pod} tolerates the cordon (node.kubernetes.io/unschedulable) and came back, so it stays`),
  ];
}
