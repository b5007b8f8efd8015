import type { ControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import {
  createKubeClient,
  type ClosableKubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';

/**
 * Something that has to hold on the real server alone: it breaks that server on purpose, or asks
 * what test-cluster has not. Throws where it does not.
 */
export interface Check {
  readonly title: string;
  readonly run: (plane: ControlPlane) => Promise<void>;
}

export const configMaps = {
  group: '',
  version: 'v1',
  plural: 'configmaps',
  kind: 'ConfigMap',
  namespaced: true,
} as const;
const namespaces = {
  group: '',
  version: 'v1',
  plural: 'namespaces',
  kind: 'Namespace',
  namespaced: false,
} as const;

/** For `until`: these checks ask a server that may be down. */
export const amidOutages = { mayThrow: true };

export function demand(condition: boolean, what: string): asserts condition {
  if (!condition) throw new Error(what);
}

/** A client of an administrator, and a namespace for what is written. */
export async function withNamespace(
  plane: ControlPlane,
  name: string,
  work: (client: ClosableKubeClient, namespace: string) => Promise<void>,
): Promise<void> {
  const client = await createKubeClient({
    kubeconfig: plane.kubeconfig(),
    userAgent: 'server-conformance/1.0.0',
  });
  try {
    await client.create<KubeObject>(namespaces, { metadata: { name } });
    await work(client, name);
  } finally {
    await client.close();
  }
}

export const configMap = (
  name: string,
  namespace: string,
  data: Readonly<Record<string, string>> = {},
): KubeObject & { readonly data: object } => ({
  metadata: { name, namespace },
  data,
});
