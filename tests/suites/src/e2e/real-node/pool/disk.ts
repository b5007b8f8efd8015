import { marks, type Node } from '@gardener-inplace/api';
import { stringify } from 'yaml';
import { tokenSecret } from '../credentials.js';
import type { Drive } from '../machines/drive.js';
import { stageCommand } from './operating-system.js';

/** Paths on a node. */
export const onNode = {
  download: '/opt/download/agent',
  userConfig: '/var/lib/user-data/agent.yaml',
  kubeletFlags: '/var/lib/user-data/kubelet.env',
  agent: '/opt/bin/gardener-inplace-node-agent',
  agentState: '/var/lib/gardener-inplace-node-agent',
  bootstrapToken: '/var/lib/gardener-node-agent/credentials/bootstrap-token',
  clusterCA: '/var/lib/gardener-node-agent/cluster-ca.crt',
  token: '/var/lib/log-shipper/token',
  imageArchive: '/opt/image.tar',
} as const;

export interface UserData {
  readonly node: Node;
  /** Nodes share a network, so each gets its ports and address from this number. Starts at 0. */
  readonly index: number;
  readonly apiServer: string;
  readonly authorities: string;
  readonly bootstrapToken: string;
  readonly secretName: string;
}

/** What a provider puts on a new machine. The only credential is a bootstrap token. */
export async function writeUserData(
  drive: Drive,
  { node, index, apiServer, authorities, bootstrapToken, secretName }: UserData,
): Promise<void> {
  const healthPort = 10_248 + index;
  const config = {
    nodeName: node.metadata?.name,
    kubeconfig: '/var/lib/gardener-node-agent/credentials/kubeconfig',
    apiServer,
    secretName,
    tokens: [{ secretName: tokenSecret, path: onNode.token }],
    osStageCommand: [stageCommand],
    kubeletHealthURL: `http://127.0.0.1:${healthPort}/healthz`,
    // Shorter than the defaults, because scenes wait for them.
    timeouts: { kubeletHealth: '45s', osRetryPause: '15s' },
    health: { interval: '5s', restartAfter: '20s' },
  };
  const labels = Object.entries({
    ...node.metadata?.labels,
    [marks.nodeAgentSecretName]: secretName,
  }).map((entry) => entry.join('='));
  const flags = `--node-ip=10.99.0.${index + 1} --port=${10_400 + index} --healthz-port=${healthPort} --node-labels=${labels.join()}`;
  await drive.write(onNode.userConfig, stringify(config));
  await drive.write(onNode.kubeletFlags, `KUBELET_FLAGS=${flags}\n`);
  await drive.write(onNode.clusterCA, authorities);
  await drive.write(onNode.bootstrapToken, bootstrapToken, 0o600);
}
