import { signingRequest } from '@gardener-inplace-tests/cluster/control-plane';
import { eventually, unless } from '../../checks/eventually.js';
import { type Node, resources } from '@gardener-inplace/api';
import { createKubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { HostFacts } from '@gardener-inplace/simulation';
import { stringify } from 'yaml';
import { base64, fromBase64, type NodeCluster } from './cluster.js';
import { type Disk, nodePaths } from './disk.js';
import { serverOf, withEmbeddedAuthority } from './kubeconfig.js';

interface SigningRequest extends KubeObject {
  readonly spec: object;
  readonly status?: { readonly certificate?: string };
}

/**
 * Requests a client certificate with the given kubeconfig, and stores it and a kubeconfig where a
 * kubelet does.
 */
export async function bootstrapKubelet(
  cluster: NodeCluster,
  disk: Disk,
  name: string,
  kubeconfig: string,
): Promise<void> {
  const server = cluster.controlPlane.url;
  if (serverOf(kubeconfig) !== server) {
    throw new Error(`${nodePaths.kubeletBootstrap} is missing or does not name ${server}`);
  }
  const client = await createKubeClient({
    kubeconfig: withEmbeddedAuthority(disk, kubeconfig),
    userAgent: 'kubelet/1',
  });
  try {
    const { request, key } = await signingRequest({
      user: `system:node:${name}`,
      groups: ['system:nodes'],
    });
    const signerName = 'kubernetes.io/kube-apiserver-client-kubelet';
    const { metadata } = await client.create<SigningRequest>(resources.certificateSigningRequests, {
      metadata: { generateName: 'kubelet-' },
      spec: { request: base64(request), signerName, usages: ['digital signature', 'client auth'] },
    });
    const issued = async (): Promise<string> =>
      fromBase64(
        (
          await client.get<SigningRequest>(resources.certificateSigningRequests, {
            name: metadata?.name ?? '',
          })
        ).status?.certificate,
      );
    const { problems } = await eventually(
      '',
      async () => ({ problems: unless((await issued()) !== '', 'it is not signed') }),
      120,
    );
    if (problems.length > 0) {
      throw new Error(`the kubelet's certificate request failed: ${problems.join(', ')}`);
    }
    disk.write(nodePaths.kubeletKubeconfig, kubeconfigFor(server));
    disk.write(nodePaths.kubeletCertificate, `${await issued()}${key}`);
  } finally {
    await client.close();
  }
}

/** gardener-node-agent relies on these names when it turns this into a bootstrap kubeconfig. */
const kubeconfigFor = (server: string): string =>
  stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'default-context',
    contexts: [
      { name: 'default-context', context: { cluster: 'default-cluster', user: 'default-auth' } },
    ],
    clusters: [
      {
        name: 'default-cluster',
        cluster: { server, 'certificate-authority': nodePaths.clusterCA },
      },
    ],
    users: [
      {
        name: 'default-auth',
        user: {
          'client-certificate': nodePaths.kubeletCertificate,
          'client-key': nodePaths.kubeletCertificate,
        },
      },
    ],
  });

/**
 * Does what a starting kubelet does: gets a certificate if it has none, registers the Node and
 * reports its versions.
 */
export async function startKubelet(
  cluster: NodeCluster,
  disk: Disk,
  node: Node,
  facts: HostFacts,
): Promise<void> {
  const { client } = cluster;
  const name = node.metadata?.name ?? '';
  if (!disk.has(nodePaths.kubeletCertificate)) {
    await bootstrapKubelet(cluster, disk, name, disk.read(nodePaths.kubeletBootstrap));
  }
  if ((await client.list(resources.nodes)).items.length === 0) {
    await client.create(resources.nodes, node);
  }
  const nodeInfo = {
    bootID: facts.bootID,
    osImage: facts.osImage,
    kubeletVersion: `v${facts.kubeletVersion}`,
  };
  await client.patch(
    resources.nodes,
    { name },
    { type: 'merge', body: { status: { nodeInfo } } },
    { subresource: 'status' },
  );
}
