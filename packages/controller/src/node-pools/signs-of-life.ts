// A Node shows that an update has begun, but not whether its process still runs, and the Node may be deleted meanwhile. So that process
// keeps a note in a Lease, under the node's name.
import { createHash } from 'node:crypto';
import { isRecord, resources } from '@gardener-inplace/api';
import { type Clock, isKubeError, type KubeClient, sleep } from '@gardener-inplace/kube-runtime';
import { find } from '../loop/live-nodes.js';

/** The outcome of an update whose Node was gone. */
export interface Carried {
  readonly target: string;
  /** Undefined for a success. */
  readonly failure?: string | undefined;
  /** The machine's `systemUUID`. */
  readonly host?: string | undefined;
  /** Milliseconds since 1970. */
  readonly until: number;
}

/** What is known of a node's last call: it is running, was interrupted after it had `started`, has left an outcome, or is over. */
type Note = { readonly runningAt: number } | { readonly stopped: string } | { readonly carried: Carried } | null;

const renewalMilliseconds = 4000;
/** One request that hangs must not use up the silence. */
const timeoutMilliseconds = 8000;
/** Measured by the reader's own clock, and only while it can read, so that neither a wrong clock nor an outage passes for a crash. */
const silenceMilliseconds = 20_000;

const keyOf = (node: string): string => `inplace.gardener.cloud/update-${createHash('sha256').update(node).digest('hex').slice(0, 32)}`;
const isRunning = (note: Note | undefined): boolean => isRecord(note) && 'runningAt' in note;

/** One that cannot be read may be that of a running call. */
function parse(text: string | undefined): Note {
  try {
    const found: unknown = JSON.parse(text ?? 'null');
    return found === null || (isRecord(found) && ('stopped' in found || isRecord(found['carried']))) ? (found as Note) : { runningAt: 0 };
  } catch {
    return { runningAt: 0 };
  }
}

/** @param lease not the one with the record, whose writes would conflict with every renewal */
export function createSignsOfLife(client: KubeClient, lease: { readonly namespace: string; readonly name: string }, clock: Clock) {
  /** What is still to write, by node name. Running calls stay. */
  const notes = new Map<string, Note>();
  let changed = new AbortController();
  let hasWritten = false;

  async function write(entries: readonly (readonly [string, Note])[]): Promise<void> {
    const textOf = (note: Note) => note && JSON.stringify(isRunning(note) ? { runningAt: clock.now() } : note);
    const body = { metadata: { annotations: Object.fromEntries(entries.map(([node, note]) => [keyOf(node), textOf(note)])) } };
    const options = { signal: AbortSignal.timeout(timeoutMilliseconds) };
    const send = () => client.patch(resources.leases, lease, { type: 'merge', body }, options);
    await send().catch((error: unknown) =>
      isKubeError(error, 'NotFound')
        ? client.create(resources.leases, { metadata: lease }, options).then(send)
        : Promise.reject(error as Error),
    );
    hasWritten = true;
  }

  return {
    /** Rejects until one write has succeeded. A process that cannot renew its notes must begin nothing: others would repeat it. */
    prove: (): Promise<void> => (hasWritten ? Promise.resolve() : write([])),
    note(node: string, note: Note): void {
      notes.set(node, note);
      changed.abort();
    },

    /** Writes until the signal aborts, and once more. */
    async renew(signal: AbortSignal, onFailure: (error: unknown) => void): Promise<void> {
      signal.addEventListener('abort', () => changed.abort());
      for (let isLast = false; !isLast;) {
        await sleep(clock, renewalMilliseconds, changed.signal);
        [isLast, changed] = [signal.aborted, new AbortController()];
        const sent = [...notes];
        try {
          if (sent.length > 0) await write(sent);
          for (const [node, note] of sent) if (!isRunning(note) && notes.get(node) === note) notes.delete(node);
        } catch (error) {
          onFailure(error);
        }
      }
    },

    /**
     * Returns a function that says whether no other call is at work on the node. Make a new one after it has rejected.
     * It takes the start of the attempt that the Node shows as running, if any.
     */
    watch(node: string, signal: AbortSignal) {
      let last = { sign: '', since: 0 };
      return async (started: string | undefined): Promise<{ readonly isFree: boolean; readonly carried?: Carried | undefined }> => {
        const unwritten = notes.get(node);
        const text = (await find(client, resources.leases, lease, signal))?.metadata?.annotations?.[keyOf(node)];
        const [note, sign] = [unwritten === undefined ? parse(text) : unwritten, `${started} ${text}`];
        if (sign !== last.sign) last = { sign, since: clock.monotonic() };
        const isOver = started === undefined ? !isRunning(note) : note !== null && 'stopped' in note && note.stopped === started;
        const carried = note !== null && 'carried' in note ? note.carried : undefined;
        return { isFree: isOver || clock.monotonic() - last.since >= silenceMilliseconds, carried };
      };
    },
  };
}
