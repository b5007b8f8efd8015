// A Node shows that an update has begun, but not whether its process still runs, and the Node may
// be deleted meanwhile. So that process keeps a note in a Lease, under the node's name.
import { createHash } from 'node:crypto';
import { isRecord, resources } from '@gardener-inplace/api';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type KubeObject,
  sleep,
} from '@gardener-inplace/kube-runtime';
import { measureSilence } from './silence.js';

/** The outcome of an update whose Node was gone. */
export interface Carried {
  readonly target: string;
  /** Undefined for a success. */
  readonly failure?: string | undefined;
  /** The machine's `systemUUID`. */
  readonly host?: string | undefined;
  /** The UID of the Node that was updated. */
  readonly uid?: string | undefined;
  /** Milliseconds since 1970. */
  readonly until: number;
}

/** What is known of a node's last call. Null once it is over, and its outcome is on the Node. */
type Note = {
  /** It is running. The value changes with every renewal. */
  readonly runningAt?: number;
  /** Milliseconds after which its process aborts it. */
  readonly timeout?: number;
  /** How many processes have died in this update before. */
  readonly deaths?: number;
  /** It has ended without a result on the Node. The value is the start of its attempt. */
  readonly stopped?: string;
  readonly carried?: Carried;
} | null;

/** What a process that wants to begin an update finds. */
interface Finding {
  /** No other call is at work on the node. */
  readonly isFree: boolean;
  /**
   * The other call's process has missed several renewals. It counts as dead once it has been silent
   * for this many milliseconds.
   */
  readonly silenceLimit: number | undefined;
  readonly carried: Carried | undefined;
  /** The note is about the attempt that the Node shows. */
  readonly isSameAttempt: boolean;
  /** How many processes have died in the node's update, if it is free. */
  readonly deaths: number;
}

const renewalMilliseconds = 4000;
/** One request that hangs must not use up the silence. */
const requestMilliseconds = 8000;
/** Several renewals fit into this, however short the timeout of an update is. */
const shortestSilenceMilliseconds = 20_000;

/**
 * Lease annotation, set by `runNodeRollout`. Followed by a hash of a node's name. Tells other
 * replicas about that node's update.
 */
const keyPrefix = 'inplace.gardener.cloud/update-';

const noteAnnotationKey = (node: string): string =>
  `${keyPrefix}${createHash('sha256').update(node).digest('hex').slice(0, 32)}`;
const isRunning = (note: Note | undefined): boolean => isRecord(note) && 'runningAt' in note;

/** One that cannot be read may be that of a running call. */
function parse(text: string | undefined): Note {
  try {
    const parsed: unknown = JSON.parse(text ?? 'null');
    if (
      parsed === null ||
      (isRecord(parsed) && ('stopped' in parsed || isRecord(parsed['carried'])))
    ) {
      return parsed;
    }
    const numberAt = (key: string): number =>
      isRecord(parsed) && typeof parsed[key] === 'number' ? parsed[key] : 0;
    return { runningAt: 0, timeout: numberAt('timeout'), deaths: numberAt('deaths') };
  } catch {
    return { runningAt: 0 };
  }
}

/** @param lease not the one with the record, whose writes would conflict with every renewal */
export function createSignsOfLife(
  client: KubeClient,
  lease: { readonly namespace: string; readonly name: string },
  clock: Clock,
) {
  /** What is still to write, by node name. Running calls stay. */
  const notes = new Map<string, Note>();
  let changed = new AbortController();
  let lastWrite = -Infinity;

  async function write(entries: readonly (readonly [string, Note])[]): Promise<void> {
    const serializeNote = (note: Note) =>
      note && JSON.stringify(isRunning(note) ? { ...note, runningAt: clock.now() } : note);
    const annotations = Object.fromEntries(
      entries.map(([node, note]) => [noteAnnotationKey(node), serializeNote(note)]),
    );
    // A patch that changes nothing succeeds even if the server's store is full.
    const renewTime = new Date(clock.now()).toISOString().replace('Z', '000Z');
    const body = { metadata: { annotations }, spec: { renewTime } };
    const options = { signal: AbortSignal.timeout(requestMilliseconds) };
    const send = () => client.patch(resources.leases, lease, { type: 'merge', body }, options);
    await send().catch((error: unknown) =>
      isKubeError(error, 'NotFound')
        ? client.create(resources.leases, { metadata: lease }, options).then(send)
        : Promise.reject(error as Error),
    );
    lastWrite = clock.monotonic();
  }

  /**
   * A 404 may come from a proxy, so it never passes for an empty Lease. If the Lease is really
   * gone, `prove` creates it again.
   */
  async function read(signal: AbortSignal): Promise<KubeObject> {
    try {
      return await client.get(resources.leases, lease, { signal });
    } catch (error) {
      lastWrite = -Infinity;
      throw error;
    }
  }

  return {
    /**
     * Rejects until one write has succeeded. A process that cannot renew its notes must begin
     * nothing: others would repeat it.
     */
    prove: (): Promise<void> => (lastWrite === -Infinity ? write([]) : Promise.resolve()),
    note(node: string, note: Note): void {
      notes.set(node, note);
      changed.abort();
    },
    /** Writes the note of a call that is about to begin, and renews it from then on. */
    async announce(
      node: string,
      call: Pick<NonNullable<Note>, 'timeout' | 'deaths'>,
    ): Promise<void> {
      const note = { runningAt: clock.now(), ...call };
      await write([[node, note]]);
      notes.set(node, note);
    },

    /** Writes until the signal aborts, and once more. */
    async renew(signal: AbortSignal, onFailure: (error: unknown) => void): Promise<void> {
      signal.addEventListener('abort', () => changed.abort());
      for (let isLast = false; !isLast;) {
        await sleep(clock, renewalMilliseconds, changed.signal);
        isLast = signal.aborted;
        changed = new AbortController();
        const sent = [...notes];
        try {
          if (sent.length > 0) await write(sent);
          for (const [node, note] of sent) {
            if (!isRunning(note) && notes.get(node) === note) notes.delete(node);
          }
        } catch (error) {
          onFailure(error);
        }
      }
    },

    /**
     * Returns a function that reads the node's note. It takes the start of the Node's last attempt,
     * and whether that shows as running.
     *
     * A silent process may have lost its connection and still be updating. It aborts its call at
     * the timeout, so we wait at least as long.
     */
    watch(node: string, timeoutMilliseconds: number, signal: AbortSignal) {
      const ownLimit = Math.max(timeoutMilliseconds, shortestSilenceMilliseconds);
      const observeSilence = measureSilence(clock, ownLimit);
      let silence = 0;
      return async (last: string | undefined, isUpdating: boolean): Promise<Finding> => {
        const started = isUpdating ? last : undefined;
        // A server may answer reads and refuse writes, so silence counts only while this process
        // can write.
        if (
          silence >= 2 * renewalMilliseconds &&
          clock.monotonic() - lastWrite >= renewalMilliseconds
        ) {
          await write([]);
        }
        const unwritten = notes.get(node);
        const text = (await read(signal)).metadata?.annotations?.[noteAnnotationKey(node)];
        const note = unwritten === undefined ? parse(text) : unwritten;
        const isSameAttempt = started !== undefined && note?.stopped === started;
        const isOver = started === undefined ? !isRunning(note) : isSameAttempt;
        silence = observeSilence(`${started} ${text}`);
        const limit = Math.max(ownLimit, note?.timeout ?? 0);
        const silenceLimit = !isOver && silence >= shortestSilenceMilliseconds ? limit : undefined;
        // The count outlasts the drain between two calls.
        const counted = last !== undefined && note?.stopped === last ? (note.deaths ?? 0) : 0;
        const deaths = isOver || started === undefined ? counted : (note?.deaths ?? 0) + 1;
        return {
          isFree: isOver || silence >= limit,
          silenceLimit,
          carried: note?.carried,
          isSameAttempt,
          deaths,
        };
      };
    },
  };
}
