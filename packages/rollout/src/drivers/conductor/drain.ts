// Continues a conductor's drains, and hands the drained nodes over to Gardener. A selection cannot
// be taken back, and Gardener ends its own drain by force. So the label that selects a node comes
// last, after the slot, the cordon and the evictions.
import { marks } from '@gardener-inplace/api';
import {
  type DrainNote,
  drainNoteOf,
  hasLostExclusion,
} from '@gardener-inplace/node-state/internal';
import { quorumBlocker } from '../../core/gates/control-plane.js';
import { userRequestGate } from '../../core/gates/gates.js';
import { whyCanceled } from '../../core/steps/cancel-drain.js';
import { type Drain, planDrainStep } from '../../core/steps/drain.js';
import { drainedNodeBlocker, suspectedFailureBlocker } from '../../core/steps/drained-node.js';
import { planExclusionAfterDrain } from '../../core/steps/load-balancers.js';
import { buildDrainedCheck, buildDrainWrites } from '../../drain/writes.js';
import { conductedSince } from '../../node/other-programs.js';
import { minute } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import { selectedPods } from '../../drain/pods.js';
import type { ConductedNode } from './conducted-nodes.js';
import { isGardenerUpdating, releaseWrites, timedOutDrainWrite } from './cordon.js';
import type { ConductorRollout } from './driver.js';
import { observeNode } from './observe.js';
import type { ConductorWrite, DrainingWrite } from './types.js';
import type { ConductorView } from './view.js';
import { nodeWrite } from './writes.js';

/** How long a conductor that may not evict leaves another one to take the next step of a drain. */
const otherConductorGraceMilliseconds = minute;

/** Returns the next writes for the pool's drains, and for nodes that have left with our cordon. */
export function planDrainWrites(
  view: ConductorView,
  rollout: ConductorRollout,
): readonly DrainingWrite[] {
  if (!view.stored.ok) return [];

  const departedNodes = view.otherNodes
    .filter(({ metadata }) => metadata?.annotations?.[marks.cordonOwner] === view.owner)
    .map(observeNode);
  return [
    ...rollout.nodes.flatMap((member) => planNodeWrites(view, rollout, member)),
    ...departedNodes.flatMap((observed) => releaseWrites(observed, view.owner)),
  ];
}

/** Returns the next writes for one node of the pool. Most nodes need none. */
function planNodeWrites(
  view: ConductorView,
  rollout: ConductorRollout,
  member: ConductedNode,
): readonly DrainingWrite[] {
  const repair = removeStaleAnnotations(member);
  if (repair !== undefined) return [repair];

  const isOurs = member.marks.cordonOwner === view.owner;
  const isHandedOver = isOurs && isGardenerUpdating(member);
  if (isHandedOver && mayEvict(rollout)) {
    return withPurpose('note', planExclusionAfterDrain(rollout, member));
  }

  const since = conductedSince(member.node);
  if (since === undefined || !isOurs) return releaseWrites(member, view.owner);
  if (isDrainCanceled(view, rollout, member)) return releaseWrites(member, view.owner);
  return continueDrain(view, rollout, member, since);
}

/** Removes the annotations that no longer apply to the node, if it has any. */
function removeStaleAnnotations(member: ConductedNode): ConductorWrite | undefined {
  const hasTimeoutReason = member.node.metadata?.annotations?.[marks.drainRefused] !== undefined;
  const needsNoDrain = member.marks.cordonOwner === undefined && !member.isCandidate;
  if (hasTimeoutReason && needsNoDrain) {
    const annotations = { [marks.drain]: null, [marks.drainRefused]: null };
    return nodeWrite('note', member, { annotations });
  }

  // The other drivers make this repair in `core/steps/repair.ts`, which a conductor does not run.
  if (hasLostExclusion(member.node)) {
    return nodeWrite('note', member, { annotations: { [marks.excludedByUs]: null } });
  }
  return undefined;
}

/** A caller lets the conductor evict pods by passing `evictions` in the snapshot. */
const mayEvict = ({ cluster }: ConductorRollout): boolean => cluster.evictions !== undefined;

/** Whether a drain ends early, because of a user, a change of the pool, a stop or a trial. */
function isDrainCanceled(
  view: ConductorView,
  rollout: ConductorRollout,
  member: ConductedNode,
): boolean {
  if (userRequestGate(member.node, rollout) !== undefined) return true;

  // After a change of the pool, the node has to pass the gates again: it may have to wait for a new
  // canary.
  if (view.started.get(member.name)?.isSuperseded === true) return true;

  return whyCanceled(rollout, member) !== undefined;
}

/** Evicts the next pods of a node, gives the node back, or hands it over. */
function continueDrain(
  { owner }: ConductorView,
  rollout: ConductorRollout,
  member: ConductedNode,
  since: string,
): readonly DrainingWrite[] {
  const { now } = rollout;
  // The core plans a step for every node that has a `conductedSince`.
  const drain = planDrainStep(rollout, member)!;

  if (!mayEvict(rollout)) {
    const waitUntil = endOfWaitForOtherConductor(rollout, member, drain, since);
    return Date.parse(now) < waitUntil ? [] : releaseWrites(member, owner);
  }

  const isUnreachableForTooLong = drain.plan.isUnreachable && Date.parse(now) > drain.deadline;
  if (isUnreachableForTooLong) return releaseWrites(member, owner);
  if (drain.canceledDrain !== undefined) {
    return [timedOutDrainWrite(member, drain.canceledDrain, now)];
  }

  switch (decideHandOver(rollout, member, drain)) {
    case 'not-yet':
      return evictionWrites(drain, now);
    case 'empty':
      return [...emptinessCheck(rollout, member, since), handOverWrite(member)];
    case 'forced':
      return [handOverWrite(member)];
  }
}

/**
 * Returns when a conductor that may not evict gives back a draining node, in milliseconds since the
 * epoch. Until then, a conductor that may evict could be at work on the node. If a pod is
 * protected, only the timeout of that drain shows that no such conductor is running.
 */
function endOfWaitForOtherConductor(
  { policy }: ConductorRollout,
  { node }: ConductedNode,
  { stuck, holds, refusal }: Drain,
  since: string,
): number {
  const isBlockedByBudget = stuck.some(({ eviction }) => eviction !== undefined);
  const isEvictionRefused = refusal !== undefined && refusal.outcome !== 'forbidden';
  const isPodProtected = isBlockedByBudget || isEvictionRefused || holds.length > 0;
  if (!isPodProtected) return Date.parse(since) + otherConductorGraceMilliseconds;

  const lastProgress = Date.parse(drainNoteOf(node).at ?? since);
  return lastProgress + policy.drainTimeoutMilliseconds + otherConductorGraceMilliseconds;
}

/**
 * Whether and how a node goes to Gardener.
 *
 * - `not-yet`: the conductor keeps the node, and goes on evicting.
 * - `empty`: the node's pods have left.
 * - `forced`: the remaining pods have to be deleted, and Gardener does that.
 */
type HandOver = 'not-yet' | 'empty' | 'forced';

/**
 * Decides whether Gardener gets the node with this plan. Even an empty node is kept during its
 * trial, while it is being removed, and while etcd cannot spare it. It may also have to wait for a
 * workload that has begun to fail on an updated node.
 */
export function decideHandOver(
  rollout: ConductorRollout,
  member: ConductedNode,
  drain: Drain,
): HandOver {
  const isForced = mayLeaveForceToGardener(rollout, member, drain);
  const isDrainOver = drain.plan.isDrained
    ? drainedNodeBlocker(rollout, member) === undefined
    : isForced;

  if (!isDrainOver) return 'not-yet';
  if (member.isBeingRemoved) return 'not-yet';
  if (quorumBlocker(rollout, member) !== undefined) return 'not-yet';
  return isForced ? 'forced' : 'empty';
}

/**
 * Whether the node may go to Gardener with pods that are due to be deleted. A conductor may not
 * delete pods, so it leaves that to machine-controller-manager, which spares none of them and then
 * updates the node. So no running pod may be protected from deletion, and the update must not have
 * to wait for a workload that has begun to fail.
 */
function mayLeaveForceToGardener(
  rollout: ConductorRollout,
  member: ConductedNode,
  { plan, hasProtectedPod }: Drain,
): boolean {
  const hasPodsToDelete = plan.end.length + plan.remove.length > 0;
  if (!hasPodsToDelete || hasProtectedPod) return false;
  return suspectedFailureBlocker(rollout, member) === undefined;
}

/** Returns the drain's evictions and its writes to the node, but none of its deletions. */
function evictionWrites({ plan, before, after }: Drain, now: string): readonly DrainingWrite[] {
  const { writes: evictions } = buildDrainWrites({ ...plan, end: [], remove: [] }, now);
  return [
    ...withPurpose('note', before),
    ...withPurpose('drain', evictions),
    ...withPurpose('note', after),
  ];
}

/** Asks the API server whether the node is still empty. Pods that the drain leaves do not count. */
function emptinessCheck(
  rollout: ConductorRollout,
  { name }: ConductedNode,
  since: string,
): readonly DrainingWrite[] {
  const pods = rollout.podsOn(name);
  const { podSelector } = rollout.disruptions.facts;
  const leavesPods = selectedPods(pods, podSelector).length < pods.length;
  return withPurpose('drain', buildDrainedCheck(name, since, leavesPods ? podSelector : undefined));
}

/** Selects the node. The note lets `cordon.ts` tell later who has updated the node since then. */
function handOverWrite(member: ConductedNode): ConductorWrite {
  const { reasonSince, lastUpdate } = member.marks;
  const note: DrainNote = { handedOver: { reasonSince, lastUpdate } };
  return nodeWrite('select', member, {
    labels: { [marks.selected]: 'true' },
    annotations: { [marks.drain]: JSON.stringify(note), [marks.drainRefused]: null },
  });
}

/**
 * Adds a purpose to writes of the core, whose type does not show their verbs. Use `note` for
 * patches of the node, and `drain` for evictions and checks.
 */
const withPurpose = (
  purpose: 'note' | 'drain',
  writes: readonly Write[],
): readonly DrainingWrite[] => writes.map((write) => ({ ...write, purpose }) as DrainingWrite);
