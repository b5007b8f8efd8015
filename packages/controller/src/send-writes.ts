import { nearMisses } from '@gardener-inplace/api';
import {
  createKubeClient,
  type KubeClient,
  type KubeConfigShape,
  type KubeFetch,
} from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import { interpretEvictionOutcome, type EvictionMemory } from './loop/eviction-memory.js';
import { type Performer, performWrites } from './loop/perform.js';

/**
 * A `KubeConfig` of `@kubernetes/client-node` 1.x or 2.x, a function that sends an HTTP request, or
 * a client from `createKubeClient`.
 */
export type ClusterConnection = KubeConfigShape | KubeFetch | KubeClient;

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

/** The outcome of {@link sendWrites}. */
export type SendWritesResult =
  | {
      /** Whether the server accepted every write. If not, earlier writes may be stored. */
      readonly applied: true;
    }
  | {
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

const withoutCaches: Performer['ownWrites'] = {
  remember: async (_plural, _key, write) => {
    await write();
  },
  forget: (_plural, _key, _uid, write) => write(),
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
  if (!Array.isArray(writes) || !writes.every((write) => typeof write?.verb === 'string')) {
    throw new TypeError(
      'sendWrites: the first argument must be the `writes` of a plan or of a decision',
    );
  }
  const [misspelt] = nearMisses(options, ['target', 'evictions', 'signal'], 'option');
  if (misspelt !== undefined) throw new TypeError(`sendWrites: ${misspelt}`);
  const { signal = new AbortController().signal } = options;
  const control = await resolveClient(cluster);
  const target = await resolveClient(options.target ?? cluster);
  let refusedEviction: SendWritesResult | undefined;
  const remember: EvictionMemory['remember'] = (uid, outcome) => {
    options.evictions?.remember(uid, outcome);
    const answer = interpretEvictionOutcome(outcome);
    if (answer.outcome === 'accepted') return;
    refusedEviction ??= {
      applied: false,
      reason: `eviction refused: ${answer.detail}`,
      isConflict: false,
      retryAfterSeconds: answer.seconds,
    };
  };
  const refusal = await performWrites(
    { writes },
    { control, target, ownWrites: withoutCaches, evictions: { remember } },
    signal,
  );
  if (refusal === undefined) return refusedEviction ?? { applied: true };
  return {
    applied: false,
    reason: refusal.why,
    isConflict: refusal.isConflictOrGone,
    retryAfterSeconds: refusal.retryAfterSeconds,
  };
}

const userAgent = 'gardener-inplace';

/**
 * One client per KubeConfig, so that calls share its connections and its login. Idle connections do
 * not keep a process alive.
 */
const opened = new WeakMap<
  KubeConfigShape,
  { readonly identity: string; readonly client: Promise<KubeClient> }
>();

function resolveClient(connection: ClusterConnection): KubeClient | Promise<KubeClient> {
  if (typeof connection === 'function') return createKubeClient({ fetch: connection, userAgent });
  const methods: Partial<KubeClient & KubeConfigShape> | undefined = connection;
  if (typeof methods?.evict === 'function') return connection as KubeClient;
  if (typeof methods?.applyToHTTPSOptions !== 'function') {
    throw new TypeError(
      'sendWrites: a cluster must be a KubeConfig, a function like fetch, or a client from createKubeClient',
    );
  }
  const kubeconfig = connection as KubeConfigShape;
  // A client keeps the server and the login plugin of its start, but the caller may switch the
  // context.
  const identity = JSON.stringify([
    kubeconfig.getCurrentCluster(),
    kubeconfig.getCurrentUser()?.exec,
  ]);
  const known = opened.get(kubeconfig);
  if (known?.identity === identity) return known.client;
  const client = createKubeClient({ kubeconfig, userAgent });
  opened.set(kubeconfig, { identity, client });
  return client;
}
