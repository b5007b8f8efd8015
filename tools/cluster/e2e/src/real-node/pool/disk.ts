import { marks, type Node } from '@gardener-inplace/api';
import type { ControlPlane } from '@gardener-inplace-tools/control-plane';
import { parse, stringify } from 'yaml';
import type { DiskFile } from '../machines/machine.js';

/** Group of the agents; their Roles are bound to it. Renewed certificates name it too. */
export const agentGroup = 'gardener.cloud:node-agents';
export const agentUnit = 'gardener-node-agent.service';

export interface DiskOptions {
  readonly controlPlane: Pick<ControlPlane, 'kubeconfigFor'>;
  readonly node: Node;
  /** Nodes are counted from 0; ports and addresses follow. */
  readonly index: number;
  readonly os: string;
  readonly secretName: string;
}

const agent = '/opt/agent/packages/node-agent/dist/bin.js';
const agentConfig = '/etc/node-agent.yaml';
const agentKubeconfig = '/var/lib/gardener-node-agent/credentials/kubeconfig';

const unit = `[Unit]
Description=gardener-inplace-node-agent
After=containerd.service
[Service]
ExecStart=/usr/bin/node ${agent} --config ${agentConfig}
Restart=always
RestartSec=1
KillMode=process
[Install]
WantedBy=multi-user.target
`;

/** Installs the operating system's next version, which is a name in a file here, and reboots into it. */
const updateOS = `#!/bin/sh
set -e
printf 'ID=test\\nPRETTY_NAME="Test Linux %s"\\n' "$1" >/etc/os-release
systemctl reboot
sleep "$2"
`;

/** What a machine has when it boots for the first time: our agent, and credentials for it and for the kubelet that it will install. */
export async function diskOf({ controlPlane, node, index, os, secretName }: DiskOptions): Promise<Readonly<Record<string, DiskFile>>> {
  const name = node.metadata?.name ?? '';
  const bootstrap = await controlPlane.kubeconfigFor({ user: 'system:bootstrap:nodes', groups: ['system:bootstrappers'] });
  const authority = authorityOf(bootstrap);
  const healthPort = 10_300 + index;
  const config = {
    nodeName: name,
    kubeconfig: agentKubeconfig,
    secretName,
    commandPrefix: ['systemd-run', '--scope', '--quiet'],
    kubeletHealthURL: `http://127.0.0.1:${healthPort}/healthz`,
    timeouts: { kubeletHealth: 60 },
  };
  const labels = Object.entries({ ...node.metadata?.labels, [marks.nodeAgentSecretName]: secretName }).map((entry) => entry.join('='));
  const flags = [
    `--node-ip=10.99.0.${index + 1}`,
    `--port=${10_400 + index}`,
    `--healthz-port=${healthPort}`,
    `--node-labels=${labels.join()}`,
  ];
  return {
    '/etc/hostname': { content: `${name}\n`, mode: 0o644 },
    '/etc/os-release': { content: `ID=test\nPRETTY_NAME="Test Linux ${os}"\n`, mode: 0o644 },
    '/opt/bin/update-os': { content: updateOS, mode: 0o755 },
    [`/etc/systemd/system/${agentUnit}`]: { content: unit, mode: 0o644 },
    [agentConfig]: { content: stringify(config) },
    [agentKubeconfig]: {
      content: await controlPlane.kubeconfigFor({ user: `gardener.cloud:node-agent:machine:${name}`, groups: [agentGroup] }),
    },
    '/var/lib/gardener-node-agent/cluster-ca.crt': { content: authority, mode: 0o644 },
    '/var/lib/kubelet/ca.crt': { content: authority, mode: 0o644 },
    '/var/lib/kubelet/kubeconfig-bootstrap': { content: bootstrap },
    '/etc/kubelet.env': { content: `KUBELET_FLAGS=${flags.join(' ')}\n` },
  };
}

function authorityOf(kubeconfig: string): string {
  const { clusters } = parse(kubeconfig) as { readonly clusters: readonly { readonly cluster: Readonly<Record<string, string>> }[] };
  return Buffer.from(clusters[0]?.cluster['certificate-authority-data'] ?? '', 'base64').toString('utf8');
}
