// Writes, renews and reads the notes with which a process shows other replicas that it is updating
// a node. `judgePreviousCall` of the rollout package says what a note means.
import { resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';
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
import { callKeysOf } from './updates-lease.js';

/** A request that hangs must end well before other replicas take this process for dead. */
const requestMilliseconds = 8000;

/** The annotations of a merge patch. Null removes an annotation. */
type Annotations = Readonly<Record<string, string | null>>;

/** Notes by node name. Null removes a note, once the outcome of its call is on the Node. */
type Notes = ReadonlyMap<string, UpdateNote | null>;

/** What a Node shows of its last attempt. */
interface LastAttempt {
  readonly started: string | undefined;
  readonly isUpdating: boolean;
}

/** Reads the note of one node, and judges it together with the earlier reads. */
export type ReadPreviousCall = (lastAttempt: LastAttempt) => Promise<PreviousCall>;

export interface SignsOfLife {
  /**
   * Rejects until one write has succeeded. A process that cannot renew its notes must begin no
   * update, because other replicas would repeat it.
   */
  prove(): Promise<void>;
  /** Writes the note of a call that is about to begin. `renew` repeats it from then on. */
  announce(node: string, call: Pick<UpdateNote, 'timeout' | 'deaths'>): Promise<void>;
  /** Replaces a node's note, or removes it with null. `renew` writes the change at once. */
  note(node: string, note: UpdateNote | null): void;
  /** Writes the notes every few seconds until the signal aborts, and then once more. */
  renew(signal: AbortSignal, onFailure: (error: unknown) => void): Promise<void>;
  /**
   * Begins to watch the note of a node that this process wants to update. If the note's process is
   * silent, the watch reports that in the Lease.
   */
  watch(node: string, timeoutMilliseconds: number, signal: AbortSignal): ReadPreviousCall;
}

/** @param lease the result of `updatesLeaseOf` */
export function createSignsOfLife(
  client: KubeClient,
  lease: { readonly namespace: string; readonly name: string },
  clock: Clock,
): SignsOfLife {
  /** The notes that are still to be written. Those of running calls stay, to be renewed. */
  const pendingNotes = new Map<string, UpdateNote | null>();
  /** Aborting it wakes `renew`. */
  let wakeUp = new AbortController();
  /** The monotonic time of the last write. It is -Infinity at first, and after a failed read. */
  let lastWriteAt = -Infinity;

  async function write(annotations: Annotations = {}): Promise<void> {
    const body = buildLeasePatch(annotations, clock.now());
    const options = { signal: AbortSignal.timeout(requestMilliseconds) };
    const send = () => client.patch(resources.leases, lease, { type: 'merge', body }, options);
    await send().catch((error: unknown) =>
      isKubeError(error, 'NotFound')
        ? client.create(resources.leases, { metadata: lease }, options).then(send)
        : Promise.reject(error as Error),
    );
    lastWriteAt = clock.monotonic();
  }

  /**
   * Reads the Lease, and rejects on a 404 too. That may come from a proxy, so it must not count as
   * a Lease without notes. If the Lease is really gone, `prove` creates it again.
   */
  async function read(signal: AbortSignal): Promise<KubeObject> {
    try {
      return await client.get(resources.leases, lease, { signal });
    } catch (error) {
      lastWriteAt = -Infinity;
      throw error;
    }
  }

  function forgetWrittenNotes(written: Notes): void {
    for (const [node, note] of written) {
      const isUnchanged = pendingNotes.get(node) === note;
      if (isUnchanged && !isRunningNote(note)) pendingNotes.delete(node);
    }
  }

  async function renew(signal: AbortSignal, onFailure: (error: unknown) => void): Promise<void> {
    signal.addEventListener('abort', () => wakeUp.abort());
    let isLastRound = false;
    while (!isLastRound) {
      await sleep(clock, noteRenewalMilliseconds, wakeUp.signal);
      isLastRound = signal.aborted;
      wakeUp = new AbortController();

      const notes = new Map(pendingNotes);
      try {
        if (notes.size > 0) await write(annotateNotes(notes, clock.now()));
        forgetWrittenNotes(notes);
      } catch (error) {
        onFailure(error);
      }
    }
  }

  function watch(node: string, timeoutMilliseconds: number, signal: AbortSignal): ReadPreviousCall {
    const keys = callKeysOf(node);
    let silence: Silence | undefined;
    let lastReportAt = -Infinity;

    return async ({ started, isUpdating }) => {
      if (mustWriteBeforeRead({ silence, lastWriteAt }, clock.monotonic())) await write();

      // The pending note is taken first, because `renew` may write and forget it during the read.
      const ownNote = pendingNotes.get(node);
      const { metadata } = await read(signal);
      const storedNote = metadata?.annotations?.[keys.note];

      const judgment = judgePreviousCall(
        silence,
        { storedNote, ownNote, lastAttempt: started, isUpdating, timeoutMilliseconds },
        clock.monotonic(),
      );
      silence = judgment.silence;

      const report = reportSilence(judgment, clock.now());
      if (report !== undefined && clock.monotonic() - lastReportAt >= reportRenewalMilliseconds) {
        await write({ [keys.report]: JSON.stringify(report) });
        lastReportAt = clock.monotonic();
      }
      return judgment.previousCall;
    };
  }

  return {
    prove: () => (lastWriteAt === -Infinity ? write() : Promise.resolve()),
    async announce(node, call) {
      const note = { runningAt: clock.now(), ...call };
      await write(annotateNotes(new Map([[node, note]]), clock.now()));
      pendingNotes.set(node, note);
    },
    note(node, note) {
      pendingNotes.set(node, note);
      wakeUp.abort();
    },
    renew,
    watch,
  };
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

function buildLeasePatch(annotations: Annotations, now: number): object {
  // A patch that changes nothing succeeds even if the server's store is full, so every patch sets
  // `renewTime`. That field needs six digits after the second.
  const renewTime = new Date(now).toISOString().replace('Z', '000Z');
  return { metadata: { annotations }, spec: { renewTime } };
}

function serializeNote(note: UpdateNote | null, now: number): string | null {
  if (note === null) return null;
  return JSON.stringify(isRunningNote(note) ? { ...note, runningAt: now } : note);
}
