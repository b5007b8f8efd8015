import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Node } from '@gardener-inplace/api';
import { paths } from '@gardener-inplace/node-agent/internal';
import { startTestCluster, type TestCluster } from '@gardener-inplace/test-cluster';
import { ownChannel } from '../protocol.js';
import { Cluster, newNode, nodeName, tokenSecret } from './cluster.js';
import { Disk, type Tree } from './disk.js';
import { clusterCA, Host } from './host.js';

/** A machine that is switched off, with its Node. Every case starts from a copy. */
export interface Image {
  readonly files: Tree;
  readonly enabled: readonly string[];
  readonly node: Node;
}

export interface Machine {
  readonly disk: Disk;
  readonly host: Host;
  readonly cluster: Cluster;
  readonly server: TestCluster;
  readonly configFile: string;
  readonly ports: readonly number[];
  readonly image: () => Image;
  readonly remove: () => Promise<void>;
}

export const healthSeconds = 4;
export const updateCommand = '/opt/update-os';
export const agentKubeconfig = '/var/lib/gardener-node-agent/credentials/kubeconfig';
/** In an image, this replaces the URL of the case's API server. */
const anyServer = 'API-SERVER';

const kubeconfig = JSON.stringify({
  clusters: [{ name: 'test', cluster: { server: anyServer } }],
  users: [{ name: 'test', user: { token: 'first' } }],
  contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
  'current-context': 'test',
});

/** The command reports its progress like the probe does, so the machine can crash while it runs. */
const updateScript = `#!/bin/sh
for step in begin install; do
  printf '{"when":"after","verb":"command","args":["%s","%s"]}\\n' "$step" "$1" >&${ownChannel}
  read -r reply <&${ownChannel} || exit 1
done
`;

export const bareImage: Image = {
  files: new Map([
    ['/tmp', { mode: 0o755 }],
    [updateCommand, { mode: 0o755, content: updateScript }],
    [agentKubeconfig, { mode: 0o600, content: kubeconfig }],
    [paths.kubeletKubeconfig, { mode: 0o600, content: kubeconfig }],
    [paths.kubeletClientCertificate, { mode: 0o600, content: 'first certificate' }],
  ]),
  enabled: [],
  node: newNode,
};

/** Boots a copy of the image in a new folder, with an API server of its own. */
export async function createMachine(parent: string, image: Image): Promise<Machine> {
  const folder = mkdtempSync(join(parent, 'case-'));
  const server = await startTestCluster();
  const disk = new Disk(join(folder, 'root'), replaced(image.files, anyServer, server.url));
  const host = new Host(disk, image.enabled);
  const cluster = new Cluster(server, image.node);
  const health = createServer((_, response) =>
    response.writeHead(host.kubeletVersion === undefined ? 500 : 200).end(),
  );
  await once(health.listen(0, '127.0.0.1'), 'listening');
  const { port } = health.address() as AddressInfo;
  const configFile = join(folder, 'agent.json');
  writeFileSync(configFile, JSON.stringify(agentConfig(disk.root, port)));
  return {
    disk,
    host,
    cluster,
    server,
    configFile,
    ports: [port, Number(new URL(server.url).port)],
    image: () => ({
      files: replaced(disk.scan(), server.url, anyServer),
      enabled: [...host.enabled].sort(),
      node: cluster.node,
    }),
    remove: async () => {
      health.close().closeAllConnections();
      await server.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const agentConfig = (root: string, healthPort: number): object => ({
  nodeName,
  root,
  kubeconfig: agentKubeconfig,
  clusterCA,
  systemctl: ['test-systemctl'],
  ctr: ['test-ctr'],
  containerd: ['test-containerd'],
  kubeletHealthURL: `http://127.0.0.1:${healthPort}/healthz`,
  tokens: [{ secretName: tokenSecret, path: '/var/lib/log-shipper/credentials/token' }],
  health: { interval: `${healthSeconds}s` },
  timeouts: { osRetryPause: '1s', kubeletHealth: '20s', step: '20s', reboot: '20s' },
});

const replaced = (tree: Tree, from: string, to: string): Tree =>
  new Map(
    [...tree].map(([path, entry]) => [
      path,
      entry.content ? { ...entry, content: entry.content.replaceAll(from, to) } : entry,
    ]),
  );
