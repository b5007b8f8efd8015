import type { Pod } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { isCritical } from '../../drain/critical-pods.js';
import { longestGraceMilliseconds } from '../../drain/force.js';
import { defaultGraceMilliseconds, graceMillisecondsOf } from '../../drain/grace.js';
import { selectedPods } from '../../policy/pod-selector.js';
import { staysBecause } from '../../drain/pods.js';
import { blocked } from '../../objects/blocker.js';
import { lazy, listed, nameOf, podName } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import { resolvePolicy } from '../../policy/policy.js';
import {
  isAlwaysOpen,
  longestWindow,
  nextOpening,
  windowOpenSince,
  windowBlocker,
  windowTime,
} from '../../policy/windows.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy, WindowWarning } from '../outcome.js';
import type { StartContext } from '../types.js';
import { estimateNodeDuration } from './policy.js';

// The pool's gate (`windowClosed`) allows for the time that any node takes. This one adds the grace
// periods of each node's pods.

type WindowContext = Pick<
  StartContext,
  'rules' | 'shootInfo' | 'now' | 'time' | 'podsOn' | 'isBlocked'
>;
type WindowSubject = Pick<RolloutNode, 'node' | 'settings'>;

/** For this long after a window has opened, a node that fits no window may start. */
const openingMilliseconds = 15 * minute;
/** A window with less to spare could be missed every time. */
const spareMilliseconds = minute;

/**
 * How long the pods of a node may take to stop, and the slowest of them. Undefined without windows,
 * or if no pod is slower than usual.
 */
export function graceOn(
  { rules: { policy }, podsOn, time }: WindowContext,
  member: WindowSubject,
): { time: number; pod: Pod } | undefined {
  if (isAlwaysOpen(policy)) return undefined;
  const timeFor = (pod: Pod): number =>
    Math.min(
      graceMillisecondsOf(pod),
      (Date.parse(pod.metadata?.deletionTimestamp ?? '') || Infinity) - time,
    );
  const slow = selectedPods(podsOn(nameOf(member.node)), policy.drainPodSelector)
    .filter((pod) => timeFor(pod) > defaultGraceMilliseconds && staysBecause(pod) === undefined)
    .sort((a, b) => timeFor(b) - timeFor(a));
  if (slow.length === 0) return undefined;
  // Critical pods begin to stop once the others are gone.
  const inTurn = [slow.find((pod) => !isCritical(pod)), slow.find(isCritical)].reduce(
    (sum, pod) => sum + (pod ? timeFor(pod) : 0),
    0,
  );
  const timeout =
    member.settings.isDrainForced === true
      ? 0
      : longestGraceMilliseconds(resolvePolicy(policy), member.settings);
  return timeout > 0 ? { time: Math.min(inTurn, timeout), pod: slow[0]! } : undefined;
}

const graceText = (pod: Pod): string =>
  `pod ${podName(pod)} has a grace period of ${durationText(graceMillisecondsOf(pod))}`;

/**
 * Judges single nodes against the windows. Nodes with the same grace period share one look at the
 * calendar.
 */
function judgeWindows(context: WindowContext, progress: RolloutProgress) {
  const estimate = lazy(() => estimateNodeDuration(context, progress));
  const longest = lazy(() => longestWindow(context));
  const opened = lazy(() => windowOpenSince(context));
  const next = lazy(() => nextOpening(context, estimate()));
  const known = new Map<number, ReturnType<typeof windowBlocker> | 'never'>();
  const fit = (grace: number) => {
    if (!known.has(grace)) {
      const misfit =
        estimate() + grace + spareMilliseconds > longest()
          ? 'never'
          : windowBlocker(context, estimate() + grace);
      known.set(
        grace,
        misfit !== 'never' && misfit?.code === 'WINDOW_TOO_SHORT' ? 'never' : misfit,
      );
    }
    return known.get(grace);
  };
  return {
    fitsNone(member: WindowSubject): boolean {
      const grace = graceOn(context, member);
      return grace !== undefined && fit(grace.time) === 'never';
    },
    /**
     * @param isDue whether a node that fits no window may start although this one has been open for
     *   a while
     */
    blockerOf(
      member: WindowSubject,
      isDue: (openedAt: number) => boolean,
    ): BlockerOfPolicy | undefined {
      const grace = graceOn(context, member);
      const misfit = grace && fit(grace.time);
      if (grace === undefined || misfit === undefined) return undefined;
      const at = opened();
      if (
        misfit === 'never' &&
        at !== undefined &&
        (context.time < at + openingMilliseconds || isDue(at))
      ) {
        return undefined;
      }
      const until = misfit === 'never' ? next() : misfit.until;
      const needs = `${graceText(grace.pod)}, so node ${nameOf(member.node)} may take ${durationText(estimate() + grace.time)}`;
      const cause = `${needs}, ${misfit === 'never' ? 'which fits no window' : 'and no window is open for that long'}`;
      const when = misfit === 'never' ? 'it starts when the next one opens,' : 'it can start';
      return blocked('WINDOW_CLOSED', cause, {
        help: until && `${when} at ${windowTime(context, Date.parse(until))}`,
        until,
      });
    },
  };
}

/**
 * Whether the window no longer allows a node to begin that got its slot at `since`, or that has
 * kept it.
 */
export const missesWindow = (
  context: WindowContext,
  progress: RolloutProgress,
  member: WindowSubject,
  since = '',
): boolean =>
  judgeWindows(context, progress).blockerOf(
    member,
    () => context.time < Date.parse(since) + openingMilliseconds,
  ) !== undefined;

const wasPassedOver =
  ({ lateSince = '' }: RolloutProgress) =>
  (openedAt: number): boolean =>
    Date.parse(lateSince) < openedAt;

/** Why the grace periods of its pods keep a waiting node from starting now. */
export const windowWait = (
  context: WindowContext,
  progress: RolloutProgress,
  member: WindowSubject,
): BlockerOfPolicy | undefined =>
  judgeWindows(context, progress).blockerOf(member, wasPassedOver(progress));

/**
 * Which of the nodes the windows let start now. One that fits no window goes first when a window
 * opens. The pool may be busy at every opening, so once it has been passed over for a free slot
 * (`lateSince`), it takes the first free slot of a later window.
 */
export function windowTurns(
  context: WindowContext,
  progress: RolloutProgress,
  nodes: readonly RolloutNode[],
) {
  const { fitsNone, blockerOf } = judgeWindows(context, progress);
  const isDue = wasPassedOver(progress);
  const refused = new Map<RolloutNode, BlockerOfPolicy>();
  for (const member of nodes) {
    const blocker = blockerOf(member, isDue);
    if (blocker !== undefined) refused.set(member, blocker);
  }
  const tooLong = nodes.filter(fitsNone);
  const startable = nodes.filter(({ node }) => !context.isBlocked?.(node));
  const waits = startable.map((each) => refused.get(each)).filter((each) => each !== undefined);
  const passed = nodes.filter((each) => !refused.has(each));
  const opening = tooLong.filter((each) => !refused.has(each));
  return {
    passed,
    /** A node with marked jobs may get its turn without having passed, but not ahead of these. */
    first: new Set((opening.length > 0 ? opening : passed).map(({ node }) => node)),
    skipped: new Map([...refused].map(([{ node }, blocker]) => [nameOf(node), blocker])),
    /** The shortest wait, if every node that could start has one. */
    blocker:
      waits.length < startable.length
        ? undefined
        : waits.sort((a, b) => Date.parse(a.until ?? '') - Date.parse(b.until ?? ''))[0],
    /** The value to store, given how many nodes could start and how many do. */
    lateSince(room: number, started: number): string | undefined {
      if (started > 0 || tooLong.length === 0) return undefined;
      const isPassedOver =
        room > 0 && tooLong.some((each) => !context.isBlocked?.(each.node) && refused.has(each));
      return progress.lateSince ?? (isPassedOver ? context.now : undefined);
    },
  };
}

/** One warning for all nodes that fit no window, until their drain is over. */
export function windowWarnings(
  context: StartContext,
  progress: RolloutProgress,
): readonly WindowWarning[] {
  const { fitsNone } = judgeWindows(context, progress);
  const nodes = context.nodes
    .filter((each) => (each.state === 'waiting' || each.isUntouched === true) && fitsNone(each))
    .sort((a, b) => (nameOf(a.node) < nameOf(b.node) ? -1 : 1));
  if (nodes[0] === undefined) return [];
  const names = nodes.map(({ node }) => nameOf(node));
  const outcome = `${names.length === 1 ? 'it' : 'each'} starts when one opens, and may still be unavailable when it closes`;
  return [
    {
      code: 'FITS_NO_WINDOW',
      detail: `no window is long enough for ${listed(names, 3)} (${graceText(graceOn(context, nodes[0])!.pod)}), so ${outcome}`,
      help: 'widen the window, or lower the grace period',
      nodes: names,
    },
  ];
}
