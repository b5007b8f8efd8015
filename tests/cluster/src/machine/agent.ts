import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { marks, type Node } from '@gardener-inplace/api';
import { stringify } from 'yaml';
import { type Ground, settingOf } from '../landscape/ground.js';
import { programOf } from '../landscape/programs.js';

/** A machine as its agent finds it. */
interface AgentPlace {
  readonly node: Node;
  /** The directory that is the machine's file system. */
  readonly root: string;
}

/** The program on a machine that updates it. */
export interface MachineAgent {
  /** Writes what the program reads and the machine lacks; called before each start. */
  prepare(
    place: AgentPlace,
  ): Promise<{ readonly program: string; readonly args: readonly string[] }>;
}

interface OwnAgentOptions {
  readonly ground: Ground;
  /** Program that replaces systemctl. */
  readonly systemctl: string;
  /** Program that replaces containerd. Only a config with settings for containerd needs it. */
  readonly containerd?: string;
  readonly healthURL: (nodeName: string) => string;
}

const configFile = 'etc/node-agent.yaml';
const kubeconfigFile = '/etc/node-agent.kubeconfig';

/** Our node agent, as its package publishes it. */
export const ownAgent = ({
  ground,
  systemctl,
  containerd,
  healthURL,
}: OwnAgentOptions): MachineAgent => ({
  prepare: async ({ node, root }) => {
    const config = join(root, configFile);
    const start = { program: programOf('node-agent'), args: ['--config', config] };
    // The agent itself may have renewed its access since.
    if (existsSync(config)) return start;
    const { setting, file } = settingOf(ground, kubeconfigFile, () =>
      ground.kubeconfig('node-agent'),
    );
    if (file !== undefined) await writeFile(join(root, kubeconfigFile), file, { mode: 0o600 });
    const nodeName = node.metadata?.name ?? '';
    const text = stringify({
      nodeName,
      root,
      ...setting,
      secretName: node.metadata?.labels?.[marks.nodeAgentSecretName],
      systemctl: [systemctl],
      ...(containerd !== undefined && { containerd: [containerd] }),
      kubeletHealthURL: healthURL(nodeName),
      timeouts: { poll: 0.1, osRetryPause: 1 },
    });
    await writeFile(config, text);
    return start;
  },
});
