import 'reflect-metadata';
import { X509CertificateGenerator } from '@peculiar/x509';
import {
  createMemoryNode,
  type KubeconfigAccess,
  type MemoryNode,
  type MemoryNodeOptions,
  type Ports,
} from '../../src/index.js';
import { paths } from '../../src/paths.js';
import { config, osRelease, plainNode, runUntilIdle, secretOf } from '../fixture.js';

export const agentKubeconfig = '/var/lib/gardener-node-agent/credentials/kubeconfig';
export const clusterCA = '/var/lib/gardener-node-agent/cluster-ca.crt';
export const day = 86_400_000;
/** When time begins on a node in memory. */
export const begin = Date.UTC(2026, 0, 1);

/** A self-signed certificate, good for these days of a node in memory. */
export async function certificateOf(fromDay: number, toDay: number): Promise<string> {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const certificate = await X509CertificateGenerator.createSelfSigned({
    name: 'CN=test',
    notBefore: new Date(begin + fromDay * day),
    notAfter: new Date(begin + toDay * day),
    signingAlgorithm: algorithm,
    keys: await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify']),
  });
  return certificate.toString('pem');
}

export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export const kubeconfigOf = (user: object, cluster: object = {}): string =>
  JSON.stringify({
    clusters: [{ name: 'c', cluster: { server: 'https://api', ...cluster } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });

export const kubeconfigWith = (certificate: string): string =>
  kubeconfigOf({
    'client-certificate-data': base64(certificate),
    'client-key-data': base64('key'),
  });

/** Cluster and user of a kubeconfig on the node, with their data readable. */
export function readKubeconfig(memory: MemoryNode, path: string): Readonly<Record<string, string>> {
  const { clusters, users } = JSON.parse(memory.files.get(path)?.content ?? '') as {
    readonly clusters: readonly { readonly cluster: object }[];
    readonly users: readonly { readonly user: object }[];
  };
  const fields = Object.entries({ ...clusters[0]?.cluster, ...users[0]?.user } as Readonly<
    Record<string, string>
  >);
  return Object.fromEntries(
    fields.map(([name, value]) => [
      name,
      name.endsWith('-data') ? Buffer.from(value, 'base64').toString('utf8') : value,
    ]),
  );
}

/** A node that has applied its config, with these files. */
export async function nodeWith(
  files: Readonly<Record<string, string>>,
  options: MemoryNodeOptions = {},
): Promise<MemoryNode> {
  const memory = createMemoryNode({
    node: plainNode,
    secrets: [secretOf(config())],
    osRelease: osRelease('1.0.0'),
    files,
    ...options,
  });
  await restarted(memory);
  return memory;
}

/** Runs the agent, as its supervisor does, until it has nothing to do. */
export async function restarted(memory: MemoryNode, ports: Partial<Ports> = {}): Promise<number> {
  for (let restarts = 0; restarts < 5; restarts += 1) {
    if ((await runUntilIdle({ ...memory, ports: { ...memory.ports, ...ports } })) === 'idle') {
      return restarts;
    }
  }
  throw new Error('the agent restarts for ever');
}

/** An API server that takes only kubeconfigs of which this is true. */
export const accessOf = (
  isGood: (kubeconfig: string) => boolean,
  request?: KubeconfigAccess['request'],
): KubeconfigAccess => ({
  refusalOf: async (kubeconfig) => (isGood(kubeconfig) ? undefined : '401 Unauthorized'),
  request: request ?? (() => Promise.reject(new Error('nobody signs'))),
});

export const kubelet = {
  kubeconfig: paths.kubeletKubeconfig,
  certificate: paths.kubeletClientCertificate,
  bootstrap: paths.kubeletBootstrapKubeconfig,
} as const;
