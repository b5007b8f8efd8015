// The webhook for a cluster with InPlacePools. Pools are written rarely, so it reads the cluster
// for each request and keeps no cache.
import { inPlacePoolHandler } from '@gardener-inplace/admission-handlers';
import { type InPlacePool, type Node, resources } from '@gardener-inplace/api';
import {
  type AccessRule,
  type KubeClient,
  listAll,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import { loggingReviewRoute } from './routes.js';
import { selfSignedName } from './self-signed.js';
import { buildClientConfig } from './webhook-configuration.js';
import type { WebhookPlace } from './webhook-options.js';
import type { Webhook } from './webhook.js';

const { group, version, plural } = resources.inPlacePools;
const path = `/validate/${plural}`;

/** Within the server's deadline of 4 s. */
const listTimeoutMilliseconds = 3000;

export const poolWebhookAccess: readonly AccessRule[] = [
  { apiGroups: [''], resources: ['nodes'], verbs: ['list'] },
  { apiGroups: [group], resources: [plural], verbs: ['list'] },
];

const trimNodeForPools = ({ metadata: { name = '', labels = {} } = {}, status }: Node): Node => ({
  metadata: { name, labels },
  status: { nodeInfo: { kubeletVersion: status?.nodeInfo?.kubeletVersion ?? '' } },
});

export function poolRoutes(
  client: KubeClient,
  log: Logger,
  controllerNamespace?: string,
): Webhook['routes'] {
  const handler = inPlacePoolHandler(async () => {
    const signal = AbortSignal.timeout(listTimeoutMilliseconds);
    try {
      const [nodes, pools] = await Promise.all([
        listAll<Node>(client, resources.nodes, { signal, transform: trimNodeForPools }),
        listAll<InPlacePool>(client, resources.inPlacePools, { signal }),
      ]);
      return { nodes: nodes.items, pools: pools.items, namespace: controllerNamespace };
    } catch (err) {
      log.warn({ err }, 'Nodes and pools could not be read');
      return undefined;
    }
  });
  return { [path]: loggingReviewRoute(log, handler) };
}

/** @param authority undefined if the pods make their own certificates */
export const poolWebhookConfiguration = (at: WebhookPlace, authority: string | undefined) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: authority === undefined ? selfSignedName : 'gardener-inplace-pools' },
  webhooks: [
    {
      name: `${plural}.inplace.gardener.cloud`,
      clientConfig: {
        ...buildClientConfig(at, path),
        ...(authority && { caBundle: Buffer.from(authority).toString('base64') }),
      },
      // The controller applies the same rules, and the webhook may be down because of the rollout
      // that someone wants to stop.
      failurePolicy: 'Ignore',
      rules: [
        {
          apiGroups: [group],
          apiVersions: [version],
          operations: ['CREATE', 'UPDATE'],
          resources: [plural],
        },
      ],
      matchPolicy: 'Equivalent',
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      timeoutSeconds: 5,
    },
  ],
});
