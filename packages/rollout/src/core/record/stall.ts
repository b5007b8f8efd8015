// The clock that says how long a pool has waited without progress. It only raises an alert, and no
// decision reads it. Progress is a pod that leaves a draining node, the end of a drain or an
// update, a new rollout, or a decision to set something aside. A repeated drain, a restarted soak
// and a restart of the program do not count, or a pool that goes in circles would go unreported.
import { amount, flag, map, moment, object, text } from '@gardener-inplace/node-state/internal';
import { own } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';

/**
 * The clock as it is stored in `PoolRecord.stall`. `followStall` computes it, and each driver
 * writes it with its record. It is removed when the pool has no work left, and when the clock is
 * stopped with nothing to remember.
 */
export interface Stall {
  /** When the clock was stored, RFC 3339. `followStall` sets it anew for each write. */
  readonly at: string;
  /** The milliseconds that the pool had waited by then. `followStall` resets them on progress. */
  readonly waited: number;
  /**
   * The clock has been stopped since `at`. `followStall` sets this during a planned wait or a long
   * update, and removes it when the clock runs again.
   */
  readonly isPlanned?: boolean | undefined;
  /**
   * By node name: the fewest pods that its drains have left on it so far. `status/activity.ts` adds
   * a node when it starts, and keeps it if it is given back. The entry is removed once the node is
   * neither being drained nor waiting.
   */
  readonly pods?: Readonly<Record<string, number>> | undefined;
  /**
   * By node name: why writes to the node fail. `status/activity.ts` copies this from the snapshot,
   * so that programs which only read can report it. An entry is removed once the snapshot lacks it.
   */
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
}

/** What a plan sees of a pool that has work. */
export interface Activity extends Pick<Stall, 'pods' | 'unwritable'> {
  /**
   * What the pool waits for. The clock runs during an `unplanned` wait, and is stopped during a
   * `planned` one, such as a closed window. `updating`: an update is within its timeout.
   */
  readonly wait: 'unplanned' | 'planned' | 'updating';
  /** The time of the latest progress that the objects show, in milliseconds. 0 if there is none. */
  readonly progressAt: number;
  /** The pool has a new target. */
  readonly isNewRollout: boolean;
  /** A user has changed the pool since its record was stored. */
  readonly isEdited: boolean;
  /**
   * The pool only waits for a node to become a candidate, so the next plan stores a record anyway.
   */
  readonly isBeginning: boolean;
}

/** The clock as it is now. Store it with any other change of the record, or if it `isDue`. */
export interface StallClock {
  /** Undefined if the record needs no clock. */
  readonly stall: Stall | undefined;
  /** The record has to be written for the sake of the clock alone. */
  readonly isDue: boolean;
  /**
   * When a stored clock is due if nothing changes, in milliseconds, or Infinity for never. Absent
   * if no clock is stored, or the pool has no work.
   */
  readonly dueAt?: number;
}

/** How long a pool may wait without progress before it needs manual action. */
export const stuckMilliseconds = 60 * minute;

/** After a planned wait or an edit, a pool gets this long, however long it had waited before. */
const graceMilliseconds = 5 * minute;

/** Progress alone is stored at most this often. */
const progressWriteInterval = 5 * minute;

/** A shorter wait is forgotten when the clock stops. */
const shortWaitMilliseconds = 5 * minute;

/** Most updates end within minutes. To save writes, the clock stops only for a longer one. */
const longUpdateMilliseconds = 10 * minute;

/** What has happened since the clock was stored. Times are milliseconds. */
interface Elapsed {
  readonly time: number;
  /** When the clock was stored, but no later than `time`. */
  readonly storedAt: number;
  /** The wait that the stored clock implies, counted from the latest progress with a known time. */
  readonly waited: number;
  /** A drain has begun, or has left fewer pods on its node than any drain before. */
  readonly hasDrainAdvanced: boolean;
}

/**
 * Brings the clock up to date, and decides when it has to be stored.
 *
 * @param activity undefined if the pool has no work
 */
export function followStall(
  stored: Stall | undefined,
  activity: Activity | undefined,
  now: string,
): StallClock {
  if (activity === undefined) return { stall: undefined, isDue: stored !== undefined };

  const elapsed = measureElapsed(stored, activity, now);
  const current: Stall = {
    at: now,
    waited: countWait(activity, elapsed),
    isPlanned: isClockStopped(stored, activity, elapsed) ? true : undefined,
    pods: activity.pods,
    unwritable: activity.unwritable,
  };
  const stall = isWorthStoring(current) ? current : undefined;

  if (stored === undefined) return { stall, isDue: needsFirstWrite(activity) };

  const dueAt = nextWriteTime(stored, current, activity, elapsed);
  return { stall, isDue: dueAt <= elapsed.time, dueAt };
}

function measureElapsed(stored: Stall | undefined, activity: Activity, now: string): Elapsed {
  const { progressAt, pods = {} } = activity;
  const time = Date.parse(now);

  // An earlier leader's clock may have been ahead of ours.
  const storedAt = Math.min(time, Date.parse(stored?.at ?? now));

  // Progress after the last write resets the stored wait. A stopped clock has added nothing since.
  const waitedBefore = progressAt > storedAt ? 0 : (stored?.waited ?? 0);
  const waitedSince = stored?.isPlanned === true ? 0 : time - Math.max(storedAt, progressAt);

  const hasDrainAdvanced = Object.entries(pods).some(([name, podsLeft]) => {
    const fewest = own(stored?.pods, name);
    return fewest === undefined || podsLeft < fewest;
  });
  return { time, storedAt, waited: waitedBefore + waitedSince, hasDrainAdvanced };
}

function countWait({ wait, isNewRollout, isEdited }: Activity, elapsed: Elapsed): number {
  if (elapsed.hasDrainAdvanced || isNewRollout || wait === 'updating') return 0;

  const getsGrace = wait === 'planned' || isEdited;
  if (getsGrace) return Math.min(stuckMilliseconds - graceMilliseconds, elapsed.waited);

  return elapsed.waited;
}

/** The clock stops for a planned wait, and for an update once that has turned out to be long. */
function isClockStopped(stored: Stall | undefined, { wait }: Activity, elapsed: Elapsed): boolean {
  if (wait !== 'updating') return wait === 'planned';
  return stored?.isPlanned === true || elapsed.waited >= longUpdateMilliseconds;
}

/** A stopped clock is dropped if it has counted only a short wait, and names no node. */
function isWorthStoring({ isPlanned, waited, pods, unwritable }: Stall): boolean {
  if (isPlanned !== true || pods !== undefined || unwritable !== undefined) return true;
  return waited >= shortWaitMilliseconds;
}

function needsFirstWrite({ wait, unwritable, isBeginning }: Activity): boolean {
  return unwritable !== undefined || (wait === 'unplanned' && !isBeginning);
}

/** When the stored clock has to be replaced, in milliseconds. Infinity if it is good as it is. */
function nextWriteTime(
  stored: Stall,
  current: Stall,
  { isEdited }: Activity,
  elapsed: Elapsed,
): number {
  const wasStopped = stored.isPlanned === true;
  const isStopped = current.isPlanned === true;

  const hasNewUnwritableNode = Object.keys(current.unwritable ?? {}).some(
    (name) => own(stored.unwritable, name) === undefined,
  );

  // A clock that stops and a node that becomes unwritable are stored at once.
  if ((isStopped && !wasStopped) || hasNewUnwritableNode) return elapsed.time;

  // The opposite changes wait for a minute. Two replicas may disagree, and must not overwrite each
  // other without a pause.
  const hasUnwritableChanged =
    JSON.stringify(current.unwritable) !== JSON.stringify(stored.unwritable);
  if ((wasStopped && !isStopped) || hasUnwritableChanged) return elapsed.storedAt + minute;

  const wasSetBackByEdit = isEdited && current.waited < elapsed.waited;
  if (elapsed.hasDrainAdvanced || wasSetBackByEdit) return elapsed.storedAt + progressWriteInterval;

  return Infinity;
}

/**
 * Returns the text of the next record. It keeps the stored clock if the clock is not due and
 * nothing else has changed, so that the passing of time causes no write.
 *
 * @param format returns the text of the next record with this clock
 * @param isStored whether the stored record has this text
 */
export function formatWithStallClock(
  { stall, isDue }: StallClock,
  stored: Stall | undefined,
  format: (stall: Stall | undefined) => string,
  isStored: (text: string) => boolean,
): string {
  if (isDue) return format(stall);

  const withStoredClock = format(stored);
  return isStored(withStoredClock) ? withStoredClock : format(stall);
}

const stallShape = object(
  { at: moment, waited: amount, isPlanned: flag, pods: map(amount), unwritable: map(text) },
  ['at', 'waited'],
);

/** Undefined if the clock is absent or damaged. It then starts again. */
export const readStall = (value: unknown): Stall | undefined =>
  stallShape.fits(value) ? (value as Stall) : undefined;
