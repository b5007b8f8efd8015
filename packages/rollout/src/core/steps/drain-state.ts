// Gathers what one plan knows about the drain of a node: which pods are left, what the timeout will
// do, and whether pods are deleted instead of evicted.
import type { Pod } from '@gardener-inplace/api';
import { type ForceReason, forceReason } from '../../drain/force.js';
import type { PodHold } from '../../drain/pod-holds.js';
import { podsToDrain, selectedPods } from '../../drain/pods.js';
import { isoTime } from '../../objects/time.js';
import type { StuckPod } from '../gates/canceled-drains.js';
import { describeHoldingPod } from '../gates/holding-pods.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import { type DrainClock, observeClock } from './drain-clock.js';
import { listDrainHolds } from './drain-holds.js';
import { findStuckPods } from './drain-stuck-pods.js';
import {
  computeDeadlines,
  type Deadlines,
  decideTimeoutAction,
  findAllowedDeletion,
  type RemainingPods,
  type TimeoutAction,
} from './drain-timeout.js';

/** What one plan knows about the drain of a node. */
export interface DrainState {
  readonly member: RolloutNode;
  /** When the drain began, RFC 3339. */
  readonly since: string;
  readonly clock: DrainClock;
  /** The node's pods that match `drainPodSelector`, including those that never have to leave. */
  readonly selected: readonly Pod[];
  readonly remaining: RemainingPods;
  /** The holds of the remaining pods that the drain skips. Empty if the drain is forced. */
  readonly holds: readonly PodHold[];
  /** The remaining pods that the timeout must not delete. */
  readonly protectedPods: ReadonlySet<Pod>;
  readonly onTimeout: TimeoutAction;
  readonly deadlines: Deadlines;
  /**
   * When a timeout that deletes pods begins to count, RFC 3339. That is the start of the drain,
   * moved forward by the time in which no evictions were attempted.
   */
  readonly timeoutStart: string;
  /** Why pods are deleted instead of evicted. Undefined if they are not. */
  readonly force: ForceReason | undefined;
}

/** Observes the drain that began at `since` (RFC 3339). */
export function observeDrain(
  rollout: RolloutContext,
  member: RolloutNode,
  since: string,
): DrainState {
  const selected = selectedPods(rollout.podsOn(member.name), rollout.disruptions.facts.podSelector);
  const holds = listDrainHolds(rollout, member);
  const heldPods = holds.map(({ pod }) => pod);
  const leaving = podsToDrain(selected, since).filter((pod) => !heldPods.includes(pod));
  const pods = [...leaving, ...heldPods];

  const clock = observeClock(rollout, member, since, pods);
  const stuck = [...findStuckPods(rollout, member, leaving, clock), ...holds.map(asSkippedPod)];
  const remaining = { all: pods, stuck };

  const onTimeout = decideTimeoutAction(rollout, member, remaining, clock);
  const deletion = findAllowedDeletion(onTimeout, clock);
  const deletablePods = deletion?.pods ?? [];

  const timeoutStart = isoTime(clock.evictionAttempts.skipGaps(clock.startedAt));
  const force = forceReason({
    isRequested: member.settings.isDrainForced === true,
    isForcedIfBroken: member.settings.isForcedIfBroken === true,
    node: member.node,
    since: timeoutStart,
    now: rollout.now,
    // A timeout that may not delete pods never forces the drain.
    timeoutMilliseconds: deletion === undefined ? Infinity : clock.timeout,
    isMeltdown: rollout.isMeltdown,
  });

  return {
    member,
    since,
    clock,
    selected,
    remaining,
    holds: force === undefined ? holds : [],
    protectedPods: new Set(pods.filter((pod) => !deletablePods.includes(pod))),
    onTimeout,
    deadlines: computeDeadlines(onTimeout, clock),
    timeoutStart,
    force,
  };
}

function asSkippedPod(hold: PodHold): StuckPod {
  return { pod: hold.pod, cause: describeHoldingPod(hold), isSkipped: true };
}

/** Whether a user asked for force or a Machine's node is broken. No pod is protected then. */
export function isForcedUnconditionally({ force }: DrainState): boolean {
  return force !== undefined && force !== 'deadline';
}
