// Only time in which evictions were attempted counts toward a forced drain. A program that is down
// cannot record its downtime, so a running one regularly notes that it is evicting. Time that no
// note covers is a gap.
import type { Pod } from '@gardener-inplace/api';
import { type DrainNote, isAdmissionDenial } from '@gardener-inplace/node-state/internal';
import { evictionIntervalMilliseconds, hasDrainLimit } from '../../drain/force.js';
import { overriddenBudgets } from '../../drain/override.js';
import { type EvictionAnswer, whyLeaving } from '../../drain/plan.js';
import { own } from '../../objects/helpers.js';
import { isoTime, minute } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

/** Keeps the note small. */
const mostGaps = 8;

/** Times are milliseconds. */
interface Gap {
  readonly from: number;
  readonly to: number;
}

export interface EvictionAttempts {
  /** False while evictions fail before anything has decided about the pod. */
  readonly areEvictionsDecided: boolean;
  /** The last gap has not ended, so the time of force is not known. */
  readonly isInGap: boolean;
  /**
   * Moves a moment forward by the gaps since then, so that a timeout which starts there leaves them
   * out. In milliseconds.
   */
  readonly skipGaps: (moment: number) => number;
  /** What to note along with the next evictions, if a note is due. */
  readonly note?: Pick<DrainNote, 'askedAt' | 'gaps'>;
}

/** What the timeout of a drain depends on. */
interface DrainSoFar {
  /** When the first pod could be evicted, in milliseconds. */
  readonly begun: number;
  readonly note: DrainNote;
  readonly remaining: readonly Pod[];
  /** Milliseconds. */
  readonly timeout: number;
}

export function observeEvictionAttempts(
  { cluster, policy, now }: RolloutContext,
  member: RolloutNode,
  drain: DrainSoFar,
): EvictionAttempts {
  const { begun, note, remaining, timeout } = drain;
  const mayEndByForce =
    hasDrainLimit(policy, member.settings) || Boolean(overriddenBudgets(policy));
  if (!mayEndByForce) {
    return { areEvictionsDecided: true, isInGap: false, skipGaps: (moment) => moment };
  }

  const answers = remaining
    .flatMap((pod) =>
      whyLeaving(pod) === undefined ? (own(cluster.evictions, pod.metadata?.uid ?? '') ?? []) : [],
    )
    .filter(({ retryAt }) => Date.parse(retryAt) >= begun);
  const areEvictionsDecided = answers.every(isEvictionDecided);
  const time = Date.parse(now);
  const askedAt = note.askedAt === undefined ? begun : Math.max(begun, Date.parse(note.askedAt));
  // A note is due after half of this, so a change of leader or a slow plan leaves no gap.
  const tolerance = Math.min(Math.max(timeout / 2, minute), 2 * minute);
  // The evictions that went with the last note count as one attempt, so even a program that keeps
  // restarting reaches the timeout. There is no note yet if force was only just allowed, but this
  // process has counted its attempts.
  const recent = answers.filter(({ retryAt }) => Date.parse(retryAt) > time - tolerance);
  const attempts =
    note.askedAt === undefined
      ? Math.max(0, ...recent.map((answer) => (answer.attempts ?? 0) - 1))
      : 1;
  const from = askedAt + attempts * evictionIntervalMilliseconds;
  const isInGap =
    remaining.length > 0 && time > from && (!areEvictionsDecided || time - askedAt > tolerance);
  const noted = (note.gaps ?? []).map((gap) => ({
    from: Date.parse(gap.from),
    to: Date.parse(gap.to),
  }));
  const gaps = isInGap ? limitGaps([...noted, { from, to: time }]) : noted;
  const skipGaps = (moment: number): number =>
    gaps.reduce((sum, gap) => sum + Math.max(0, gap.to - Math.max(gap.from, moment)), moment);

  const isDue = remaining.length > 0 && areEvictionsDecided && time - askedAt >= tolerance / 2;
  if (!isDue) return { areEvictionsDecided, isInGap, skipGaps };
  const written = gaps.map((gap) => ({ from: isoTime(gap.from), to: isoTime(gap.to) }));
  return {
    areEvictionsDecided,
    isInGap,
    skipGaps,
    note: { askedAt: now, ...(isInGap && { gaps: written }) },
  };
}

/**
 * Whether a budget or admission control has decided about the pod, unlike with a missing right,
 * throttling, or an error of a proxy or the server. A webhook that is down refuses by its
 * `failurePolicy`, and may itself be waiting for the node.
 */
const isEvictionDecided = ({ outcome, detail }: EvictionAnswer): boolean =>
  ['accepted', 'blocked', 'several-budgets'].includes(outcome) ||
  isAdmissionDenial(detail) ||
  detail.includes('failed calling webhook');

/**
 * Joins the two oldest gaps if there are too many. Their time is kept and moved later, which can
 * only delay force.
 */
function limitGaps(gaps: readonly Gap[]): readonly Gap[] {
  const [first, second, ...rest] = gaps;
  if (gaps.length <= mostGaps || first === undefined || second === undefined) return gaps;
  return [{ from: second.from - Math.max(0, first.to - first.from), to: second.to }, ...rest];
}
