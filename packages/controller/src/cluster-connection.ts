// Turns each form in which a caller may pass a cluster to `sendWrites` into a client.
import {
  createKubeClient,
  type KubeClient,
  type KubeConfigShape,
  type KubeFetch,
} from '@gardener-inplace/kube-runtime';

/**
 * A `KubeConfig` of `@kubernetes/client-node` 1.x or 2.x, a function that sends an HTTP request, or
 * a client from `createKubeClient`.
 */
export type ClusterConnection = KubeConfigShape | KubeFetch | KubeClient;

interface CachedClient {
  /** The cluster and the login plugin for which the client was created, as JSON. */
  readonly identity: string;
  readonly client: Promise<KubeClient>;
}

const userAgent = 'gardener-inplace';

/**
 * Each KubeConfig has one client, so that calls share its connections and its login. Idle
 * connections do not keep a process alive.
 */
const cachedClients = new WeakMap<KubeConfigShape, CachedClient>();

/**
 * Returns a client for the cluster.
 *
 * @throws TypeError if the argument is not a {@link ClusterConnection}.
 */
export function resolveClient(connection: ClusterConnection): KubeClient | Promise<KubeClient> {
  if (typeof connection === 'function') return createKubeClient({ fetch: connection, userAgent });
  if (isKubeClient(connection)) return connection;
  if (isKubeConfig(connection)) return clientForKubeConfig(connection);
  throw new TypeError(
    'sendWrites: a cluster must be a KubeConfig, a function like fetch, or a client from createKubeClient',
  );
}

function clientForKubeConfig(kubeconfig: KubeConfigShape): Promise<KubeClient> {
  // A client keeps the server and the login plugin that it was created with, but the caller may
  // switch the context.
  const identity = JSON.stringify([
    kubeconfig.getCurrentCluster(),
    kubeconfig.getCurrentUser()?.exec,
  ]);
  const cached = cachedClients.get(kubeconfig);
  if (cached?.identity === identity) return cached.client;

  const client = createKubeClient({ kubeconfig, userAgent });
  cachedClients.set(kubeconfig, { identity, client });
  return client;
}

/** Recognizes a client from `createKubeClient`. A JavaScript caller may pass any value. */
function isKubeClient(value: unknown): value is KubeClient {
  return typeof (value as Partial<KubeClient> | undefined)?.evict === 'function';
}

function isKubeConfig(value: unknown): value is KubeConfigShape {
  return typeof (value as Partial<KubeConfigShape> | undefined)?.applyToHTTPSOptions === 'function';
}
