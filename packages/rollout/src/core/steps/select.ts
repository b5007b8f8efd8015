import { marks, type Node, resources } from '@gardener-inplace/api';
import { isControlPlaneNode, isMoment } from '@gardener-inplace/api/helpers';
import { holdsSlot, type Phase, transitionFor } from '@gardener-inplace/node-state';
import {
  isMarkedReadyByGardener,
  isUpdatedByGardenlet,
  poolNamedIn,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { closedBy } from '../../node/closed.js';
import { claimTime } from '../../node/history.js';
import { annotateNode, type Write } from '../../objects/write.js';
import { nameOf, own } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import { answerLifetime } from '../calls/checks.js';
import { controlPlaneBlocker } from '../gates/candidates.js';
import { winsTie } from '../gates/control-plane.js';
import { neighbourBlocker } from '../gates/neighbours.js';
import { requestGate, silenceBlocker } from '../gates/gates.js';
import { hasOnlyJobs } from '../gates/pod-marks.js';
import { outsideWindow } from '../gates/policy.js';
import { stagingFailure } from '../gates/staging.js';
import { missesWindow } from '../gates/window.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import { waitsForNextCanary } from '../proof/state.js';
import type { RolloutProgress } from '../record/progress.js';
import { type PoolRecord, type Slot, slotId } from '../record/record.js';
import type { Starts } from '../outcome.js';
import type { RolloutPool } from '../types.js';
import { isDrainedElsewhere, markNode, type UpdateContext } from './driver.js';

/** A slot that is granted now, with the write that claims its node. */
export interface Grant<N extends RolloutNode = RolloutNode> {
  readonly node: N;
  readonly slot: Slot;
  readonly writes: readonly Write[];
}

/**
 * What the driver has to store, and whom to claim afterwards. In that order, a crash leaves a slot
 * that the next plan takes up, and never a claim that no record knows.
 */
export interface Selection<N extends RolloutNode = RolloutNode> {
  /** Slots that may leave the record once their write has succeeded, by node name. */
  readonly closing: ReadonlyMap<string, Write>;
  /** The slots that stay, and the new ones. */
  readonly selected: PoolRecord['selected'];
  readonly progress: RolloutProgress | undefined;
  readonly grants: readonly Grant<N>[];
  /** Unreleased slots that become failures with this record. */
  readonly failures: readonly string[];
  readonly reliesOn: readonly string[];
}

/** @param mayGrant false to bring the record up to date and nothing else */
export function selectNodes<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  mayGrant = true,
): Selection<N> {
  const isGranting = mayGrant && !rollout.isPaused;
  const pending = isGranting
    ? rollout.nodes.map((each) => pendingGrant(rollout, each)).filter((each) => each !== undefined)
    : [];
  const unsafe = pending.filter(
    ({ node }) => !holdsSlot(node.phase) && controlPlaneBlocker(rollout, node) !== undefined,
  );
  const isWithdrawn = (granted: Grant<N>): boolean =>
    isTooLate(rollout, granted) || (unsafe.includes(granted) && !waitsOutTie(rollout, granted));
  const withdrawn = new Set(pending.filter(isWithdrawn).map(({ node }) => node));
  const starts = mayGrant && needsStarts(rollout) ? rollout.starts() : undefined;
  const added = isGranting ? nodesNamed(rollout, starts?.start ?? []) : [];
  const grants = [
    ...pending.filter((each) => !withdrawn.has(each.node) && !unsafe.includes(each)),
    ...added.map((each) => grant(rollout, each, claimTime(each.marks, rollout.now))),
  ];
  const peers = grants.some(({ node }) => isControlPlaneNode(node.node))
    ? rollout.controlPlane()!.keys()
    : [];
  const { kept, closing } = reviewSlots(rollout, withdrawn);
  return {
    closing,
    selected: Object.fromEntries([
      ...kept,
      ...grants.map(({ node, slot }) => [node.name, slot] as const),
    ]),
    progress: starts === undefined ? rollout.record?.progress : starts.progress,
    grants,
    failures: starts === undefined ? [] : newFailures(rollout, starts),
    reliesOn: [...new Set([...(starts?.reliesOn ?? []), ...peers])],
  };
}

const needsStarts = ({ record, nodes }: UpdateContext): boolean =>
  record?.progress !== undefined || nodes.some(({ phase }) => phase !== 'Idle');

function nodesNamed<N extends RolloutNode>(
  { nodes }: RolloutPool<N>,
  names: readonly string[],
): readonly N[] {
  if (names.length === 0) return [];
  const byName = new Map(nodes.map((each) => [each.name, each]));
  return names.map((name) => byName.get(name)).filter((each) => each !== undefined);
}

function phaseToResume<N extends RolloutNode>(rollout: UpdateContext<N>, member: N): Phase {
  // A drain that its controller has left starts again from the beginning.
  if (member.phase === 'Draining' && !isDrainedElsewhere(rollout, member)) return 'Selected';
  return member.phase === 'Updating' ? 'Ready' : member.phase;
}

function grant<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  member: N,
  since: string,
): Grant<N> {
  const claim = { target: member.target!, since };
  const phase = phaseToResume(rollout, member);
  const effects =
    transitionFor(phase, holdsSlot(phase) ? 'taken-over' : 'slot-granted', 'orchestrator')?.then ??
    [];
  const writes =
    own(rollout.cluster.unwritable, member.name) === undefined
      ? markNode(rollout, member, effects, { claim })
      : [];
  return { node: member, slot: { uid: member.node.metadata?.uid ?? '', ...claim }, writes };
}

/**
 * A slot that the record grants and the node does not show yet, or an update that another
 * orchestrator began.
 */
function pendingGrant<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  member: N,
): Grant<N> | undefined {
  const { name, node, marks: nodeMarks, phase } = member;
  // A success without a claim no longer needs one.
  if (phase === 'Idle' || phase === 'Succeeded' || nodeMarks.claim !== undefined) return undefined;
  if (
    member.isUpdated ||
    member.target === undefined ||
    member.isGoing ||
    isUpdatedByGardenlet(node)
  ) {
    return undefined;
  }
  const slot = own(rollout.record?.selected, name);
  const isRecorded =
    slot !== undefined &&
    slot.uid === node.metadata?.uid &&
    nodeMarks.lastUpdate !== slotId(slot) &&
    isUnused(rollout, member, slot);
  // A claim that is younger than the other orchestrator's ready mark would revoke it.
  const ordered =
    (phase === 'Ready' || phase === 'Updating') && isMarkedReadyByGardener(nodeMarks)
      ? nodeMarks.reasonSince
      : undefined;
  const isTakenUp = phase === 'Draining' || phase === 'Failed' || ordered !== undefined;
  if (!isTakenUp && (!isRecorded || holdsSlot(phase))) return undefined;
  return grant(
    rollout,
    member,
    ordered ??
      (slot !== undefined && isMoment(slot.since) ? slot.since : claimTime(nodeMarks, rollout.now)),
  );
}

/** A slot for a target that the driver does not know is a leftover. */
const isUnused = ({ driver }: UpdateContext, member: RolloutNode, { target }: Slot): boolean =>
  !member.isUpdated &&
  (target === member.target || driver.isKnownTarget?.(member, target) === true);

/**
 * A crash or a pause can leave a slot unused for hours. By then the node may be held or set aside,
 * the window closed or a check stale, or a marked job may have landed on it.
 */
function isTooLate(rollout: UpdateContext, { node: member, slot }: Grant): boolean {
  const { driver, cluster, policy, rules, setAside, podsOn, starts, now } = rollout;
  const { name, node, phase } = member;
  if (holdsSlot(phase)) return false;
  if (own(cluster.unwritable, name) !== undefined) return true;
  const others = new Map(
    [...rollout.away()].filter(([other]) => other !== name || !member.isAvailable),
  );
  if (
    (requestGate(node, { setAside, now }) ??
      neighbourBlocker({ policy, gates: driver.gates, podsOn, now }, node, others)) !== undefined
  ) {
    return true;
  }
  if ((stagingFailure(node, { policy, now }) ?? silenceBlocker(rollout, member)) !== undefined) {
    return true;
  }
  const { progress, blocker, drains } = starts();
  const isSpared = drains.fixes.includes(name) || drains.workloadTrial === name;
  if ((progress?.ill ?? drains.cancelReason) !== undefined && !isSpared) return true;
  if (
    progress !== undefined &&
    waitsForNextCanary(progress, name) &&
    !isSpared &&
    member.isOnRequest !== true
  ) {
    return true;
  }
  if (progress?.checks !== undefined && Date.parse(now) - Date.parse(slot.since) > answerLifetime) {
    return true;
  }
  if (hasManualSelection(member)) return false;
  const context = {
    rules: rules(),
    shootInfo: cluster.shootInfo,
    podsOn,
    now,
    time: Date.parse(now),
  };
  if (closedBy(node) === undefined && hasOnlyJobs(context, node)) return true;
  if (blocker?.code === 'CANARY_UNHEALTHY' || blocker?.code === 'CANARY_FAILED') {
    return !isSpared && !progress?.canaries.includes(name);
  }
  if (progress === undefined) return false;
  return (
    outsideWindow(context, progress) !== undefined ||
    missesWindow(context, progress, member, slot.since)
  );
}

/**
 * The slot stays unused until the other control plane nodes have lost theirs, which takes moments
 * unless their pool is paused.
 */
const waitsOutTie = ({ controlPlane, now }: UpdateContext, { node, slot }: Grant): boolean =>
  Date.parse(now) < Date.parse(slot.since) + minute && winsTie(controlPlane()!, node.name);

/**
 * A slot that is not in use leaves the record only after a write or a live read has shown that its
 * claim cannot arrive any more.
 */
function reviewSlots(rollout: UpdateContext, withdrawn: ReadonlySet<RolloutNode>) {
  const members = new Map(
    nodesNamed(rollout, [...rollout.slots.keys()]).map((each) => [each.name, each]),
  );
  const kept = new Map<string, Slot>();
  const closing = new Map<string, Write>();
  for (const [name, slot] of rollout.slots) {
    const member = members.get(name);
    const node = member?.node ?? rollout.cluster.nodes.find((each) => nameOf(each) === name);
    const claim = member === undefined && node ? readMarks(node).claim : undefined;
    const isInUse =
      member === undefined
        ? claim !== undefined
        : holdsSlot(member.phase) || isUnused(rollout, member, slot);
    // Another pool has taken the node over, or has made this claim and closes it.
    const isOthers =
      (claim?.target ?? slot.target) !== slot.target ||
      (!isInUse && poolNamedIn(slot.target) !== poolNamedIn(rollout.id));
    if (rollout.driver.isRecurring === true && isOthers && node !== undefined) continue;
    if (node === undefined) {
      closing.set(name, {
        store: 'target',
        resource: resources.nodes,
        object: { name },
        verb: 'check-gone',
        uid: slot.uid,
      });
    } else if (member !== undefined && withdrawn.has(member)) {
      closing.set(name, closeSlot(node, slot));
    } else if (node.metadata?.uid !== slot.uid) {
      continue;
    } else if (isInUse || isUpdatedByGardenlet(node)) {
      kept.set(name, slot);
    } else {
      closing.set(name, closeSlot(node, slot));
    }
  }
  return { kept, closing };
}

/** The claim may still be on its way from a former leader. Any write to the node makes it fail. */
const closeSlot = (node: Node, slot: Slot): Write =>
  annotateNode(node, { [marks.lastUpdate]: slotId(slot) });

function newFailures({ record }: RolloutPool, { unreleasedSlots }: Starts): readonly string[] {
  const known = new Set(
    record?.progress?.tracked?.filter(({ hasFailed }) => hasFailed).map(({ name }) => name),
  );
  const failed = [...unreleasedSlots].filter(
    ([name, { isFailed }]) => isFailed && !known.has(name),
  );
  return failed
    .slice(0, 3)
    .map(([name, unreleasedSlot]) => unreleasedSlotBlocker(name, unreleasedSlot).detail);
}
