// The clock that says how long a pool has waited without progress. It is only a signal, so no
// decision reads it. Progress is a pod that leaves a draining node, the end of a drain or an
// update, a new rollout, or a decision to set something aside. A repeated drain, a soak that starts
// over and a restart of the program are not, or a pool that goes in circles would never be
// reported.
import { amount, flag, map, moment, object, text } from '@gardener-inplace/node-state/internal';
import { own } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';

/** The clock as a record stores it. */
export interface Stall {
  /** When it was stored, RFC 3339. */
  readonly at: string;
  /** Milliseconds that the pool had waited by then. */
  readonly waited: number;
  /** The clock has been stopped since then, because the wait is planned. */
  readonly isPlanned?: boolean | undefined;
  /** By node: the fewest pods that its drains have left so far. */
  readonly pods?: Readonly<Record<string, number>> | undefined;
  /** By node: why writes to it fail, for programs that only read. */
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
}

const stallShape = object(
  { at: moment, waited: amount, isPlanned: flag, pods: map(amount), unwritable: map(text) },
  ['at', 'waited'],
);

/** A damaged clock starts again. */
export const readStall = (value: unknown): Stall | undefined =>
  stallShape.fits(value) ? (value as Stall) : undefined;

/** How long a pool may wait without progress before it needs manual action. */
export const stuckMilliseconds = 60 * minute;

/**
 * Progress alone is stored this rarely. A pool also gets this long after a planned wait or an edit,
 * however long it waited before.
 */
const lagMilliseconds = 5 * minute;

/** What a plan sees of a pool that has work. */
export interface Activity extends Pick<Stall, 'pods' | 'unwritable'> {
  /**
   * `updating`: an update is within its timeout. Most end within minutes, so the clock is stopped
   * only for a longer one.
   */
  readonly wait: 'unplanned' | 'planned' | 'updating';
  /** The latest progress that the nodes show, in milliseconds. */
  readonly progressAt: number;
  readonly isNewRollout: boolean;
  readonly isEdited: boolean;
  /** The next plan stores a record anyway. */
  readonly isBeginning: boolean;
}

/**
 * The clock now. Store it with any other change of the record, and by itself only if it `isDue`.
 */
export interface Clock {
  readonly stall: Stall | undefined;
  readonly isDue: boolean;
  /** When it will be due if nothing changes, in milliseconds. */
  readonly dueAt?: number;
}

/** @param activity undefined if the pool has no work */
export function followStall(
  stored: Stall | undefined,
  activity: Activity | undefined,
  now: string,
): Clock {
  if (activity === undefined) return { stall: undefined, isDue: stored !== undefined };
  const { wait, progressAt, pods, unwritable, isEdited } = activity;
  const time = Date.parse(now);
  const at = Math.min(time, Date.parse(stored?.at ?? now));
  const wasPlanned = stored?.isPlanned === true;
  const hasDrained = Object.entries(pods ?? {}).some(
    ([name, left]) => left < (own(stored?.pods, name) ?? Infinity),
  );
  const sinceStored =
    (progressAt > at ? 0 : (stored?.waited ?? 0)) +
    (wasPlanned ? 0 : time - Math.max(at, progressAt));
  const longest =
    wait === 'unplanned' && !isEdited ? Infinity : stuckMilliseconds - lagMilliseconds;
  const waited =
    hasDrained || activity.isNewRollout || wait === 'updating' ? 0 : Math.min(longest, sinceStored);
  const isPlanned =
    wait === 'planned' ||
    (wait === 'updating' && (wasPlanned || sinceStored >= 2 * lagMilliseconds));
  const isEmpty =
    isPlanned && waited < lagMilliseconds && pods === undefined && unwritable === undefined;
  const stall = isEmpty
    ? undefined
    : { at: now, waited, isPlanned: isPlanned || undefined, pods, unwritable };
  if (stored === undefined) {
    return {
      stall,
      isDue: unwritable !== undefined || (wait === 'unplanned' && !activity.isBeginning),
    };
  }
  // Two replicas may disagree, and must not overwrite each other without a pause.
  const hasChanged =
    (wasPlanned && !isPlanned) || JSON.stringify(unwritable) !== JSON.stringify(stored.unwritable);
  const isNews =
    (isPlanned && !wasPlanned) ||
    Object.keys(unwritable ?? {}).some((name) => own(stored.unwritable, name) === undefined);
  const isBehind = hasDrained || (isEdited && waited < sinceStored);
  let dueAt = Infinity;
  if (isNews) dueAt = time;
  else if (hasChanged) dueAt = at + minute;
  else if (isBehind) dueAt = at + lagMilliseconds;
  return { stall, isDue: dueAt <= time, dueAt };
}

/**
 * The text of the next record.
 *
 * @param format writes the record with this clock
 * @param isStored whether the stored record has this text
 */
export function withClock(
  { stall, isDue }: Clock,
  stored: Stall | undefined,
  format: (stall: Stall | undefined) => string,
  isStored: (text: string) => boolean,
): string {
  const same = isDue ? undefined : format(stored);
  return same !== undefined && isStored(same) ? same : format(stall);
}
