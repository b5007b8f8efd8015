import type { Pod } from '@gardener-inplace/api';
import type { EvictionAnswer } from '../pool/snapshot.js';
import { own } from '../readable/own.js';
import type { DrainLimits, ForceReason } from './force.js';
import { type DrainTime, hasHadItsTime, isDeletedForGood, isEndOverdue, isTimeToEnd } from './grace.js';
import { isMoving, podName, podsToDrain } from './pods.js';

export interface DrainInput {
  /** The node's pods. */
  readonly pods: readonly Pod[];
  /** By pod uid. */
  readonly evictions: Readonly<Record<string, EvictionAnswer>>;
  /** Why pods are deleted instead of evicted, if so: `forceReason`. */
  readonly force: ForceReason | undefined;
  /** `drainLimits`. */
  readonly limits: DrainLimits;
  /** RFC 3339. */
  readonly now: string;
  readonly maximumParallel: number;
  /** Volumes of pods that left, still attached: `leftAttached`. */
  readonly volumes?: readonly string[];
  /** Start and length of this drain. With it pods get their grace periods before it is over, and pods that came back stay. */
  readonly time?: DrainTime;
  /** Whoever carries the plan out keeps no answers to evictions. Default false. */
  readonly isForgetful?: boolean;
  /** Pods that a disruption budget keeps for now, by `namespace/name`. */
  readonly held?: ReadonlyMap<string, Hold>;
}

/** How a budget's refusal is taken. */
export interface Hold {
  /** The deadline of the drain does not override the budget. */
  readonly isGuarded: boolean;
  /** The budget allowed nothing before the drain began: until it does the other pods are left alone, since the node may be given back. */
  readonly isAskedFirst: boolean;
}

export interface DrainPlan {
  readonly isDrained: boolean;
  /** Pods are deleted without grace instead of evicted. */
  readonly force: ForceReason | undefined;
  readonly limits: DrainLimits;
  readonly evict: readonly Pod[];
  /**
   * Deleted with their own grace period, so that it is over before the drain is. Whoever leaves that out finds them in `evict` or `remove`
   * once the grace period after the deadline is over.
   */
  readonly end: readonly Pod[];
  /** Deleted without grace: by force, or because they outlasted the evictions they were asked by. */
  readonly remove: readonly Pod[];
  readonly waiting: readonly WaitingPod[];
  /** Volumes that must be detached before the node is told that it is empty. */
  readonly volumes: readonly string[];
  /** Why the node is to be given back: its pods can't leave. */
  readonly givenUp?: string;
  /** Until when a pod is asked whose disruption budget allows nothing, RFC 3339; then the node is given back. */
  readonly asksUntil?: string;
  /** The node does not answer: nothing is done to its pods, since they may still run. */
  readonly isUnreachable?: boolean;
}

export interface WaitingPod {
  /** `namespace/name`. */
  readonly pod: string;
  readonly why: string;
  /** What it answers to an eviction for now; undefined where it was not asked or is on its way out. */
  readonly answer: EvictionAnswer['outcome'] | undefined;
}

type Step = 'evict' | 'end' | 'remove' | Omit<WaitingPod, 'pod'>;

/**
 * What to do next to empty a node: evict what may be asked for now, wait for what is on its way out or was refused for a while, delete
 * what must go by force.
 *
 * @source machine-controller-manager, drain.go
 */
export function planDrain(input: DrainInput): DrainPlan {
  const { pods, force, limits, maximumParallel, volumes = [], time } = input;
  const remaining = podsToDrain(pods, time?.since);
  const nothing = { isDrained: false, force, limits, evict: [], end: [], remove: [], waiting: [], volumes };
  if (remaining.length === 0) return { ...nothing, isDrained: volumes.length === 0 };

  const first = remaining.filter((pod) => whyLeaving(pod) === undefined && input.held?.get(podName(pod))?.isAskedFirst === true);
  const steps = remaining.map((pod) => [pod, stepFor(pod, input, first)] as const);
  const podsFor = (step: Step): readonly Pod[] => steps.filter(([, each]) => each === step).map(([pod]) => pod);
  const waiting = steps.flatMap(([pod, step]) => (typeof step === 'string' ? [] : [{ pod: podName(pod), ...step }]));
  // A pod that terminates costs the API nothing more; one that its own controller moves does (for example a migration).
  const free = Math.max(0, maximumParallel - remaining.filter((pod) => !isTerminating(pod) && isMoving(pod)).length);
  return {
    ...nothing,
    evict: podsFor('evict').slice(0, free),
    end: podsFor('end'),
    remove: podsFor('remove'),
    waiting: [...waiting.filter(({ answer }) => answer !== undefined), ...waiting.filter(({ answer }) => answer === undefined)],
  };
}

function stepFor(pod: Pod, input: DrainInput, first: readonly Pod[]): Step {
  const { evictions, force, limits, now, time, held } = input;
  const answer = own(evictions, pod.metadata?.uid ?? '');
  if (isDeletedForGood(pod)) return { why: whyLeaving(pod)!, answer: undefined };
  if (force !== undefined && (force !== 'deadline' || time === undefined)) return 'remove';
  const isOver = force !== undefined;
  if (isTerminating(pod) ? !(isOver && hasHadItsTime(pod, now, time)) : isMoving(pod) && !isOver)
    return { why: whyLeaving(pod)!, answer: undefined };
  if (isTerminating(pod) || isMoving(pod)) return 'remove';

  const isGuarded = held?.get(podName(pod))?.isGuarded === true || first.some((each) => held?.get(podName(each))?.isGuarded === true);
  if (isOver && !isGuarded) {
    if (answer !== undefined) return 'remove';
    if (!isEndOverdue(pod, now, time)) return 'end';
    // Asked once, a pod is removed the next time; without a memory there is no next time.
    return input.isForgetful === true ? 'remove' : 'evict';
  }
  if (!isGuarded && isTimeToEnd(pod, now, time)) return 'end';
  if (first.length > 0 && !first.includes(pod)) return { why: `stays until pod ${podName(first[0]!)} may leave`, answer: undefined };
  if (answer === undefined) return 'evict';
  if (Date.parse(now) < Date.parse(answer.retryAt)) return { why: answer.detail, answer: answer.outcome };
  // A server that has too much to do, or fails, has not said no to the pod.
  const isAnswered = answer.outcome === 'blocked' || answer.outcome === 'accepted';
  return isAnswered && (answer.attempts ?? 0) >= limits.evictions && !isGuarded ? 'remove' : 'evict';
}

const isTerminating = ({ metadata }: Pod): boolean => metadata?.deletionTimestamp !== undefined;

function whyLeaving(pod: Pod): string | undefined {
  if (!isTerminating(pod)) return isMoving(pod) ? 'its own controller moves it away' : undefined;
  const { finalizers = [] } = pod.metadata ?? {};
  if (finalizers.length === 0) return 'terminating';
  return `${isDeletedForGood(pod) ? 'deleted, and kept' : 'terminating, and kept afterwards'} by its finalizer ${finalizers.join(', ')}, which has to be removed by its owner`;
}
