// Decides whether another process is still updating a node. A Node shows that an update has begun,
// but not whether its process still runs, and the Node may be deleted meanwhile. So the process
// that calls `update` keeps a note about the node in a Lease, and renews it while the call runs.
import { isRecord } from '@gardener-inplace/api/internal';
import { measureSilence, type Silence } from './silence.js';

/** A process renews the notes of its running calls this often. */
export const noteRenewalMilliseconds = 4000;
/** Several renewals of a note fit into this, however short the timeout of an update is. */
export const shortestSilenceMilliseconds = 20_000;
/** An update that kills its process must not be repeated for ever. */
export const maxDeaths = 3;

/**
 * What is known about the last call of `update` for a node. It is stored as JSON, in two forms:
 * - The call is running: `runningAt`, with `timeout` and `deaths`.
 * - The call has ended, and the Node may not show that: `stopped`. It comes with `carried` if the
 *   outcome is known, or with `deaths` if the update is to be repeated.
 */
export interface UpdateNote {
  /** Present while the call runs: the time of the last renewal, by the clock of its process. */
  readonly runningAt?: number;
  /** The milliseconds after which the process aborts the call. */
  readonly timeout?: number;
  /** How many processes have died in this update before. */
  readonly deaths?: number;
  /** The call has ended without a result on the Node. The value is the start of its attempt. */
  readonly stopped?: string;
  readonly carried?: CarriedOutcome;
}

/** The outcome of a call that could not be written to its Node, as when the Node was gone. */
export interface CarriedOutcome {
  readonly target: string;
  /** Undefined for a success. */
  readonly failure?: string | undefined;
  /** The machine's `systemUUID`. */
  readonly host?: string | undefined;
  /** The UID of the Node that was updated. */
  readonly uid?: string | undefined;
  /** Until when the outcome counts for a Node that registers again, in milliseconds since 1970. */
  readonly until: number;
}

export interface NoteObservation {
  /** The node's note in the Lease, as JSON. */
  readonly storedNote: string | undefined;
  /**
   * A note that this process has yet to write or still renews. It takes the place of `storedNote`.
   * Null if this process is about to remove the note, and undefined if it has nothing to write.
   */
  readonly ownNote: UpdateNote | null | undefined;
  /** The start of the last attempt that the Node shows. */
  readonly lastAttempt: string | undefined;
  /** Whether the Node shows that attempt as running. */
  readonly isUpdating: boolean;
  /** The update timeout of this process. */
  readonly timeoutMilliseconds: number;
}

/** What a process that wants to update a node knows about the call before its own. */
export interface PreviousCall {
  /** Whether no other call is at work on the node, because it has ended or its process is dead. */
  readonly isFree: boolean;
  /**
   * Set if the call's process has missed several renewals. The process counts as dead once it has
   * been silent for this many milliseconds.
   */
  readonly silenceLimit: number | undefined;
  readonly carried: CarriedOutcome | undefined;
  /** Whether the note reports the end of the attempt that the Node still shows as running. */
  readonly isSameAttempt: boolean;
  /** How many processes have died in the node's update. Valid only if `isFree` is true. */
  readonly deaths: number;
}

export interface CallJudgment {
  /** Pass it with the next observation of the node. */
  readonly silence: Silence;
  readonly previousCall: PreviousCall;
}

/**
 * Judges from a node's note whether the previous call is over. Call it after each read of the note.
 *
 * A silent process may have lost its connection and still be updating. It aborts its call at its
 * timeout, so it counts as dead only after a silence that is at least as long.
 *
 * @param now in monotonic milliseconds
 */
export function judgePreviousCall(
  previousSilence: Silence | undefined,
  observation: NoteObservation,
  now: number,
): CallJudgment {
  const { storedNote, ownNote, lastAttempt, isUpdating, timeoutMilliseconds } = observation;
  const note = ownNote === undefined ? parseNote(storedNote) : ownNote;
  const runningAttempt = isUpdating ? lastAttempt : undefined;

  // If the Node shows a running attempt, only a note about the end of that attempt proves that its
  // call is over. Otherwise the call is over unless the note says that it is running.
  const isSameAttempt = runningAttempt !== undefined && note?.stopped === runningAttempt;
  const hasEnded = runningAttempt === undefined ? !isRunningNote(note) : isSameAttempt;

  // The other process may have a longer timeout than this one, so the longer of the two applies.
  const ownLimit = Math.max(timeoutMilliseconds, shortestSilenceMilliseconds);
  const limit = Math.max(ownLimit, note?.timeout ?? 0);
  const signOfLife = { sign: signOfCall(runningAttempt, storedNote), limitMilliseconds: ownLimit };
  const silence = measureSilence(previousSilence, signOfLife, now);
  const hasMissedRenewals = !hasEnded && silence.milliseconds >= shortestSilenceMilliseconds;

  // If the attempt has not ended, the node becomes free only once its process counts as dead. That
  // death is included in advance, which is why `deaths` is valid only with `isFree`.
  const endsByDeath = runningAttempt !== undefined && !hasEnded;
  const previousCall = {
    isFree: hasEnded || silence.milliseconds >= limit,
    silenceLimit: hasMissedRenewals ? limit : undefined,
    carried: note?.carried,
    isSameAttempt,
    deaths: endsByDeath ? (note?.deaths ?? 0) + 1 : countEarlierDeaths(note, lastAttempt),
  };
  return { silence, previousCall };
}

/** Returns a string that changes whenever the process of a call shows life. */
export const signOfCall = (
  runningAttempt: string | undefined,
  storedNote: string | undefined,
): string => `${runningAttempt} ${storedNote}`;

/**
 * Builds the note of an attempt that has ended without an outcome. It hands the count of deaths on
 * to the next attempt.
 */
export const noteStoppedAttempt = (started: string, deaths: number): UpdateNote => ({
  stopped: started,
  ...(deaths > 0 && { deaths }),
});

interface WriteHistory {
  /** The silence of the previous call so far. Undefined before the first read of its note. */
  readonly silence: Silence | undefined;
  /** When this process last wrote to the Lease with the notes, in monotonic milliseconds. */
  readonly lastWriteAt: number;
}

/**
 * Decides whether this process must write to the Lease before it reads a note again.
 *
 * A server may answer reads and refuse writes, so that a living process cannot renew its note. Once
 * a renewal is overdue, the silence therefore counts only while this process can write.
 *
 * @param now in monotonic milliseconds
 */
export function mustWriteBeforeRead({ silence, lastWriteAt }: WriteHistory, now: number): boolean {
  const isRenewalOverdue = (silence?.milliseconds ?? 0) >= 2 * noteRenewalMilliseconds;
  return isRenewalOverdue && now - lastWriteAt >= noteRenewalMilliseconds;
}

/** Whether a note says that its call is running, so that its process has to renew it. */
export const isRunningNote = (note: UpdateNote | null): boolean =>
  isRecord(note) && 'runningAt' in note;

/**
 * Reads the count from a note about the Node's last attempt. That is how the count outlasts the
 * drain between two calls. A note about another attempt belongs to an earlier update.
 */
function countEarlierDeaths(note: UpdateNote | null, lastAttempt: string | undefined): number {
  if (lastAttempt === undefined || note?.stopped !== lastAttempt) return 0;
  return note.deaths ?? 0;
}

/**
 * Parses a stored note, and returns null if there is none. A note that cannot be read counts as
 * running, because it may be.
 */
export function parseNote(json: string | undefined): UpdateNote | null {
  let parsed: unknown;
  try {
    parsed = JSON.parse(json ?? 'null');
  } catch {
    return { runningAt: 0 };
  }
  if (parsed === null) return null;
  if (!isRecord(parsed)) return { runningAt: 0 };

  const hasEnded = 'stopped' in parsed || isRecord(parsed['carried']);
  if (hasEnded) return parsed;
  return {
    runningAt: numberOrZero(parsed['runningAt']),
    timeout: numberOrZero(parsed['timeout']),
    deaths: numberOrZero(parsed['deaths']),
  };
}

const numberOrZero = (value: unknown): number => (typeof value === 'number' ? value : 0);
