// Connects to the API server with a kubeconfig other than the one in use, to test its credentials
// or to request a certificate with them.
import {
  type ClosableKubeClient,
  createKubeClient,
  isKubeError,
  type KubeClientOptions,
} from '@gardener-inplace/kube-runtime';
import type { Clock, KubeconfigAccess } from '@gardener-inplace/node-update';
import { createCertificateRequester } from './certificate-requests.js';
import { createNodeApi } from './kube-node-api.js';
import { kubeconfigBelowRoot } from './rooted-kubeconfig.js';

/** The node whose kubeconfigs `createKubeconfigAccess` tests, and where its files are. */
export interface KubeconfigAccessOptions {
  /** Name of the Node object. */
  readonly nodeName: string;
  /** Directory with the node's files. Default: `/`. */
  readonly root?: string;
  /** Source of time and timers. */
  readonly clock: Clock;
}

/**
 * Tests and uses other kubeconfigs. Each call opens a new connection, so that it cannot reuse one
 * with different credentials.
 */
export const createKubeconfigAccess = ({
  nodeName,
  root = '/',
  clock,
}: KubeconfigAccessOptions): KubeconfigAccess => {
  const withClient = async <T>(
    kubeconfig: string,
    use: (client: ClosableKubeClient) => Promise<T>,
  ): Promise<T> => {
    const client = await openKubeconfig({ text: await kubeconfigBelowRoot(root, kubeconfig) });
    try {
      return await use(client);
    } finally {
      await client.close();
    }
  };
  return {
    refusalOf: async (kubeconfig, signal) => {
      try {
        await withClient(kubeconfig, (client) =>
          createNodeApi(client, { nodeName, clock, signal }).getNode(),
        );
        return undefined;
      } catch (error) {
        signal.throwIfAborted();
        // A 403 shows that the server has accepted the credentials, which is all that is tested.
        if (isKubeError(error) && error.code === 403) return undefined;
        return error instanceof Error ? error.message : String(error);
      }
    },
    request: (kubeconfig, subject, signal) =>
      withClient(kubeconfig, (client) =>
        createCertificateRequester(client, clock).request(subject, signal),
      ),
  };
};

export async function openKubeconfig(
  kubeconfig: { readonly path: string } | { readonly text: string },
  options: KubeClientOptions = { userAgent: programName, fieldManager: programName },
): Promise<ClosableKubeClient> {
  // The client takes a string without a line break for a path, and quotes it in errors. The added
  // line break keeps a malformed kubeconfig, which may hold credentials, out of those errors.
  const source = 'path' in kubeconfig ? kubeconfig.path : `${kubeconfig.text}\n`;
  return createKubeClient({ ...options, kubeconfig: source });
}

/** The name under which the agent appears as user agent and field manager. */
export const programName = 'gardener-inplace-node-agent';
