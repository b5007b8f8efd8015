import { X509Certificate } from 'node:crypto';
import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { parse as parseToml } from 'smol-toml';
import { parse, stringify } from 'yaml';
import { fromBase64 } from '../test-node/cluster.js';
import { type Disk, nodePaths } from '../test-node/disk.js';
import { clientCertificateOf, serverOf } from '../test-node/kubeconfig.js';
import { nodeName, type TestNode } from '../test-node/test-node.js';

/**
 * What an agent did, as values under keys such as `file /etc/a`, `mode /etc/a`,
 * `job restart a.service` and `label a`.
 */
export type NodeState = ReadonlyMap<string, string>;
type Entry = readonly [string, string];

/** The files of the stand-ins, and each agent's private record of unfinished work. */
const uncompared = [
  /^\/(images|tmp|var\/log)$/,
  /^\/run\/(?!kubernetes-version)/,
  /^\/var\/lib\/gardener-inplace-node-agent$/,
  /^\/var\/lib\/gardener-node-agent\/(tmp|last-computed-osc-changes\.yaml)$/,
];

const canonical = (value: unknown): string =>
  stringify(value, { sortMapEntries: true, lineWidth: 0 });

/** Keys differ between nodes, so certificates are compared by their subjects. */
const subjectOf = (pem: string): string => new X509Certificate(pem).subject;

/**
 * Go omits some empty fields and adds others. Contents are decoded so that the cluster's address
 * and CA can be masked.
 */
const reviveConfig = (mask: (text: string) => string) => (key: unknown, value: unknown) => {
  if (value === '' || JSON.stringify(value) === (key === 'metadata' ? '{}' : '[]')) {
    return undefined;
  }
  if (key !== 'inline') return value;
  const { encoding, data } = value as { readonly encoding?: string; readonly data?: string };
  return { encoding, data: encoding === 'b64' ? mask(fromBase64(data)) : data };
};

/** Files that the agents serialize themselves are compared by meaning, all others by their text. */
function contentOf({ cluster, disk }: TestNode, path: string): string {
  const mask = (text: string): string =>
    text.replaceAll(cluster.controlPlane.url, 'SERVER').replaceAll(cluster.authority, 'CA');
  const text = disk.read(path);
  if (text === '') return text;
  if (path.endsWith('.toml')) return canonical(parseToml(text));
  if (path === nodePaths.lastApplied) return canonical(parse(text, reviveConfig(mask)));
  if (path === nodePaths.kubeletCertificate) return subjectOf(text);
  if (path === nodePaths.agentKubeconfig) {
    return mask(`${serverOf(text)}\n${subjectOf(clientCertificateOf(text))}`);
  }
  return path === nodePaths.kubeletBootstrap ? 'credentials' : mask(text);
}

function filesOf(node: TestNode, folder: string): readonly Entry[] {
  return readdirSync(join(node.disk.root, folder)).flatMap((name): readonly Entry[] => {
    const path = join(folder, name);
    const stats = lstatSync(join(node.disk.root, path), { throwIfNoEntry: false });
    if (stats === undefined || uncompared.some((pattern) => pattern.test(path))) return [];
    const mode: Entry = [`mode ${path}`, (stats.mode & 0o7777).toString(8)];
    return stats.isDirectory()
      ? [mode, ...filesOf(node, path)]
      : [mode, [`file ${path}`, contentOf(node, path)]];
  });
}

/**
 * gardener-node-agent runs its jobs in parallel, so they are counted and their order is not
 * compared. Reloads are not counted: it repeats one whenever it starts during a change, to no
 * effect.
 */
function jobsOf(disk: Disk, skipped: number): readonly Entry[] {
  const jobs = disk.jobs().slice(skipped);
  return jobs.map((job) => [
    `job ${job}`,
    job === 'daemon-reload' ? 'done' : String(jobs.filter((other) => other === job).length),
  ]);
}

/**
 * The checksum depends on the cluster's address. Each step has already checked it against the
 * Secret.
 */
const marksOf = ({ metadata, spec }: Node): readonly Entry[] => [
  ...Object.entries(metadata?.labels ?? {}).map(([key, value]): Entry => [`label ${key}`, value]),
  ...Object.entries(metadata?.annotations ?? {}).map(([key, value]): Entry => [
    `annotation ${key}`,
    key === marks.appliedChecksum ? 'set' : value,
  ]),
  ['node spec', canonical(spec)],
];

interface Lease extends KubeObject {
  readonly spec?: { readonly holderIdentity?: string; readonly leaseDurationSeconds?: number };
}

async function objectsOf({ cluster: { client } }: TestNode): Promise<readonly Entry[]> {
  const [pods, requests, { metadata, spec }] = await Promise.all([
    client.list(resources.pods),
    client.list(resources.certificateSigningRequests),
    client.get<Lease>(resources.leases, {
      namespace: 'kube-system',
      name: `gardener-node-agent-${nodeName}`,
    }),
  ]);
  return [
    ['pods', String(pods.items.length)],
    ['certificate requests', String(requests.items.length)],
    [
      'heartbeat',
      canonical([
        spec?.holderIdentity,
        spec?.leaseDurationSeconds,
        metadata?.ownerReferences?.map(({ name }) => name),
      ]),
    ],
  ];
}

/** @param earlierJobs number of jobs that belong to earlier steps */
export async function stateOf(node: TestNode, earlierJobs: number): Promise<NodeState> {
  const inCluster = [...marksOf((await node.get()) ?? {}), ...(await objectsOf(node))];
  return new Map([...inCluster, ...filesOf(node, '/'), ...jobsOf(node.disk, earlierJobs)]);
}
