import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Where Gardener keeps things on a node. They are not imported from our agent, so that a wrong path
 * there is noticed.
 */
export const nodePaths = {
  agentKubeconfig: '/var/lib/gardener-node-agent/credentials/kubeconfig',
  bootstrapToken: '/var/lib/gardener-node-agent/credentials/bootstrap-token',
  clusterCA: '/var/lib/gardener-node-agent/cluster-ca.crt',
  lastApplied: '/var/lib/gardener-node-agent/last-applied-osc.yaml',
  machineName: '/var/lib/gardener-node-agent/machine-name',
  kubeletBootstrap: '/var/lib/kubelet/kubeconfig-bootstrap',
  kubeletCertificate: '/var/lib/kubelet/pki/kubelet-client-current.pem',
  kubeletConfig: '/var/lib/kubelet/config/kubelet',
  kubeletKubeconfig: '/var/lib/kubelet/kubeconfig-real',
  token: '/var/lib/valitail/auth-token',
} as const;

/** The folder that serves as a node's file system. Paths are those on the node. */
export interface Disk {
  readonly root: string;
  has(path: string): boolean;
  /** Empty if the file does not exist. */
  read(path: string): string;
  /** The default mode is 0600. */
  write(path: string, text: string, mode?: number): void;
  /** All systemd jobs and update commands so far, such as `restart kubelet.service`. */
  jobs(): readonly string[];
  /** Output of all agents that ran on the node. */
  agentLog(): string;
}

export function diskAt(root: string): Disk {
  const read = (path: string): string => {
    try {
      return readFileSync(join(root, path), 'utf8');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
      throw error;
    }
  };
  return {
    root,
    read,
    has: (path) => existsSync(join(root, path)),
    write: (path, text, mode = 0o600) => {
      const file = join(root, path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
      chmodSync(file, mode);
    },
    jobs: () =>
      read('/run/systemctl.log')
        .replaceAll(/( --force)? -- /g, ' ')
        .split('\n')
        .slice(0, -1),
    agentLog: () => read('/var/log/node-agent.log'),
  };
}
