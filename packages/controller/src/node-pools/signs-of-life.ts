// Writes, renews and reads the notes with which a process shows other replicas that it is updating
// a node. `judgePreviousCall` of the rollout package says what a note means.
import type { Clock } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import {
  isRunningNote,
  judgePreviousCall,
  mustWriteBeforeRead,
  noteRenewalMilliseconds,
  type PreviousCall,
  reportRenewalMilliseconds,
  reportSilence,
  type Silence,
  type UpdateNote,
} from '@gardener-inplace/rollout/internal';
import { type Annotations, callKeysOf, type UpdatesLease } from './updates-lease.js';

/** Notes by node name. Null removes a note, once the outcome of its call is on the Node. */
type Notes = ReadonlyMap<string, UpdateNote | null>;

/** What a Node shows of its last attempt. */
interface LastAttempt {
  readonly started: string | undefined;
  readonly isUpdating: boolean;
}

/** The notes of this process. */
export class SignsOfLife {
  /** The notes that are still to be written. Those of running calls stay, to be renewed. */
  private readonly pendingNotes = new Map<string, UpdateNote | null>();
  /** Aborting it wakes `renew`. */
  private wakeUp = new AbortController();

  constructor(
    private readonly lease: UpdatesLease,
    private readonly clock: Clock,
  ) {}

  /** Writes the notes every few seconds until the signal aborts, and then once more. */
  async renew(signal: AbortSignal, onFailure: (error: unknown) => void): Promise<void> {
    signal.addEventListener('abort', () => this.wakeUp.abort());
    let isLastRound = false;
    while (!isLastRound) {
      await sleep(this.clock, noteRenewalMilliseconds, this.wakeUp.signal);
      isLastRound = signal.aborted;
      this.wakeUp = new AbortController();

      const notes = new Map(this.pendingNotes);
      try {
        if (notes.size > 0) await this.lease.write(annotateNotes(notes, this.clock.now()));
        this.forgetWrittenNotes(notes);
      } catch (error) {
        onFailure(error);
      }
    }
  }

  /**
   * Rejects until one write has succeeded. A process that cannot renew its notes must begin no
   * update, because other replicas would repeat it.
   */
  proveWritable(): Promise<void> {
    const hasWritten = this.lease.lastWriteAt !== -Infinity;
    return hasWritten ? Promise.resolve() : this.lease.write();
  }

  /** Writes the note of a call that is about to begin. `renew` repeats it from then on. */
  async announce(node: string, call: Pick<UpdateNote, 'timeout' | 'deaths'>): Promise<void> {
    const note = { runningAt: this.clock.now(), ...call };
    await this.lease.write(annotateNotes(new Map([[node, note]]), this.clock.now()));
    this.pendingNotes.set(node, note);
  }

  /** Replaces a node's note, or removes it with null. `renew` writes the change at once. */
  note(node: string, note: UpdateNote | null): void {
    this.pendingNotes.set(node, note);
    this.wakeUp.abort();
  }

  /** Begins to watch the note of a node that this process wants to update. */
  watch(node: string, timeoutMilliseconds: number, signal: AbortSignal): PreviousCallWatch {
    const { lease, pendingNotes, clock } = this;
    return new PreviousCallWatch({ node, timeoutMilliseconds, signal, lease, pendingNotes, clock });
  }

  private forgetWrittenNotes(written: Notes): void {
    for (const [node, note] of written) {
      const isUnchanged = this.pendingNotes.get(node) === note;
      if (isUnchanged && !isRunningNote(note)) this.pendingNotes.delete(node);
    }
  }
}

interface WatchOptions {
  readonly node: string;
  /** The policy's `updateTimeout`. */
  readonly timeoutMilliseconds: number;
  readonly signal: AbortSignal;
  readonly lease: UpdatesLease;
  /** The notes of this process that the Lease may not show yet. */
  readonly pendingNotes: Notes;
  readonly clock: Clock;
}

/** Finds out whether the previous call of `update` for one node is still running. */
export class PreviousCallWatch {
  /** For how long the earlier reads have shown no new sign of life. */
  private silence: Silence | undefined;
  /** The monotonic time at which the silence was last reported. */
  private lastReportAt = -Infinity;

  constructor(private readonly options: WatchOptions) {}

  /** Reads and judges the node's note. If its process is silent, reports that in the Lease. */
  async poll({ started, isUpdating }: LastAttempt): Promise<PreviousCall> {
    const { node, timeoutMilliseconds, signal, lease, pendingNotes, clock } = this.options;
    const keys = callKeysOf(node);
    const history = { silence: this.silence, lastWriteAt: lease.lastWriteAt };
    if (mustWriteBeforeRead(history, clock.monotonic())) await lease.write();

    // The pending note is taken first, because `renew` may write and forget it during the read.
    const ownNote = pendingNotes.get(node);
    const { metadata } = await lease.read(signal);
    const storedNote = metadata?.annotations?.[keys.note];

    const judgment = judgePreviousCall(
      this.silence,
      { storedNote, ownNote, lastAttempt: started, isUpdating, timeoutMilliseconds },
      clock.monotonic(),
    );
    this.silence = judgment.silence;

    const report = reportSilence(judgment, clock.now());
    const isReportDue = clock.monotonic() - this.lastReportAt >= reportRenewalMilliseconds;
    if (report !== undefined && isReportDue) {
      await lease.write({ [keys.report]: JSON.stringify(report) });
      this.lastReportAt = clock.monotonic();
    }
    return judgment.previousCall;
  }
}

/** A note that is written ends the silence, so it also removes the report of one. */
function annotateNotes(notes: Notes, now: number): Annotations {
  const annotations: Record<string, string | null> = {};
  for (const [node, note] of notes) {
    const keys = callKeysOf(node);
    annotations[keys.note] = serializeNote(note, now);
    annotations[keys.report] = null;
  }
  return annotations;
}

function serializeNote(note: UpdateNote | null, now: number): string | null {
  if (note === null) return null;
  return JSON.stringify(isRunningNote(note) ? { ...note, runningAt: now } : note);
}
