// Sends the writes of a plan for a caller who runs the planner in a controller of their own.
import { refuseMisspeltOptions } from '@gardener-inplace/api/internal';
import type { EvictionOutcome } from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { type ClusterConnection, resolveClient } from './cluster-connection.js';
import { interpretEvictionOutcome, type EvictionMemory } from './loop/eviction-memory.js';
import { performWrites, type WriteContext } from './loop/perform.js';

/** Options of {@link sendWrites}. */
export interface SendWritesOptions {
  /**
   * The cluster with the nodes and pods, if it is not the one with the Machines. Default: the same
   * cluster.
   */
  readonly target?: ClusterConnection | undefined;
  /** Records the eviction responses. Default: none, so every plan repeats a refused eviction. */
  readonly evictions?: EvictionMemory | undefined;
  /** Cancels the remaining writes; the promise then rejects. */
  readonly signal?: AbortSignal | undefined;
}

/** The result of {@link sendWrites}. */
export type SendWritesResult =
  | {
      /** The server accepted every write. */
      readonly applied: true;
    }
  | {
      /** The server refused a write. Other writes of the list may be stored. */
      readonly applied: false;
      /** Which write was refused and why, for a log. */
      readonly reason: string;
      /**
       * The snapshot was out of date, which is routine. Otherwise the server failed or denied a
       * request: back off.
       */
      readonly isConflict: boolean;
      /** How long to wait, if known. */
      readonly retryAfterSeconds?: number | undefined;
    };

/** `sendWrites` has no caches that could be behind, so it does not track its writes. */
const untrackedWrites: WriteContext['ownWrites'] = {
  trackWrite: async (_plural, _key, write) => {
    await write();
  },
  trackDeletion: (_plural, _key, _uid, write) => write(),
};

/**
 * Sends the writes of one decision of `planNodes` or `planPool`, those of `planConductor`, or the
 * patches of `transitionNode`, in order and with their preconditions and checks. Stops at the first
 * that is refused. A refused eviction is reported, but does not stop the other evictions. Never
 * send writes twice: read and plan again.
 *
 * @throws TypeError if `writes` is not a list of writes, or a cluster is not a
 *   {@link ClusterConnection}; KubeError if a `KubeConfig` is unusable. Nothing has been sent then.
 * @example
 * const result = await sendWrites(decision.writes, kubeConfig);
 * if (!result.applied && !result.isConflict) console.error(result.reason);
 */
export async function sendWrites(
  writes: readonly Write[],
  cluster: ClusterConnection,
  options: SendWritesOptions = {},
): Promise<SendWritesResult> {
  checkArguments(writes, options);
  const { signal = new AbortController().signal } = options;
  const control = await resolveClient(cluster);
  const target = await resolveClient(options.target ?? cluster);

  let firstRefusedEviction: SendWritesResult | undefined;
  const evictions: WriteContext['evictions'] = {
    remember(uid, outcome) {
      options.evictions?.remember(uid, outcome);
      firstRefusedEviction ??= describeRefusedEviction(outcome);
    },
  };
  const context = { control, target, ownWrites: untrackedWrites, evictions };
  const refusal = await performWrites(writes, context, signal);

  if (refusal === undefined) return firstRefusedEviction ?? { applied: true };
  return {
    applied: false,
    reason: refusal.why,
    isConflict: refusal.isConflictOrGone,
    retryAfterSeconds: refusal.retryAfterSeconds,
  };
}

/** Throws a TypeError for the mistakes that a JavaScript caller can make. */
function checkArguments(writes: readonly Write[], options: SendWritesOptions): void {
  if (!Array.isArray(writes) || !writes.every((write) => typeof write?.verb === 'string')) {
    throw new TypeError(
      'sendWrites: the first argument must be the `writes` of a plan or of a decision',
    );
  }
  refuseMisspeltOptions('sendWrites', options, ['target', 'evictions', 'signal']);
}

/** Returns the result for a refused eviction, or undefined if the eviction was accepted. */
function describeRefusedEviction(outcome: EvictionOutcome): SendWritesResult | undefined {
  const response = interpretEvictionOutcome(outcome);
  if (response.outcome === 'accepted') return undefined;
  return {
    applied: false,
    reason: `eviction refused: ${response.detail}`,
    isConflict: false,
    retryAfterSeconds: response.retryAfterSeconds,
  };
}
