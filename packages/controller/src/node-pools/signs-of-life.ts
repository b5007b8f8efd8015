// Writes, renews and reads the notes with which a process shows other replicas that it is updating
// a node. `judgePreviousCall` of the rollout package says what a note means.
import { createHash } from 'node:crypto';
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
  type Silence,
  type UpdateNote,
} from '@gardener-inplace/rollout/internal';

/** A request that hangs must end well before other replicas take this process for dead. */
const requestMilliseconds = 8000;

/**
 * Lease annotation, set by `runNodeRollout`. Followed by a hash of a node's name. Tells other
 * replicas about that node's update.
 */
const keyPrefix = 'inplace.gardener.cloud/update-';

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
  /** Begins to watch the note of a node that this process wants to update. */
  watch(node: string, timeoutMilliseconds: number, signal: AbortSignal): ReadPreviousCall;
}

/**
 * @param lease must not be the Lease with the record, whose writes would conflict with every
 *   renewal
 */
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

  async function write(notes: Notes): Promise<void> {
    const body = buildLeasePatch(notes, clock.now());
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
        if (notes.size > 0) await write(notes);
        forgetWrittenNotes(notes);
      } catch (error) {
        onFailure(error);
      }
    }
  }

  function watch(node: string, timeoutMilliseconds: number, signal: AbortSignal): ReadPreviousCall {
    let silence: Silence | undefined;

    return async ({ started, isUpdating }) => {
      if (mustWriteBeforeRead({ silence, lastWriteAt }, clock.monotonic())) await write(new Map());

      // The pending note is taken first, because `renew` may write and forget it during the read.
      const ownNote = pendingNotes.get(node);
      const { metadata } = await read(signal);
      const storedNote = metadata?.annotations?.[noteAnnotationKey(node)];

      const judgment = judgePreviousCall(
        silence,
        { storedNote, ownNote, lastAttempt: started, isUpdating, timeoutMilliseconds },
        clock.monotonic(),
      );
      silence = judgment.silence;
      return judgment.previousCall;
    };
  }

  return {
    prove: () => (lastWriteAt === -Infinity ? write(new Map()) : Promise.resolve()),
    async announce(node, call) {
      const note = { runningAt: clock.now(), ...call };
      await write(new Map([[node, note]]));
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

function buildLeasePatch(notes: Notes, now: number): object {
  const annotations = Object.fromEntries(
    [...notes].map(([node, note]) => [noteAnnotationKey(node), serializeNote(note, now)]),
  );
  // A patch that changes nothing succeeds even if the server's store is full, so every patch sets
  // `renewTime`. That field needs six digits after the second.
  const renewTime = new Date(now).toISOString().replace('Z', '000Z');
  return { metadata: { annotations }, spec: { renewTime } };
}

function serializeNote(note: UpdateNote | null, now: number): string | null {
  if (note === null) return null;
  return JSON.stringify(isRunningNote(note) ? { ...note, runningAt: now } : note);
}

/** Hashes the node's name, which may be too long for the key of an annotation. */
function noteAnnotationKey(node: string): string {
  const hash = createHash('sha256').update(node).digest('hex');
  return keyPrefix + hash.slice(0, 32);
}
