import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { MachineAgent } from '@gardener-inplace-tests/cluster';
import { releaseOf } from '@gardener-inplace-tests/oracle/gardener-programs';
import { marks } from '@gardener-inplace/api';
import type { OperatingSystemExtension } from '@gardener-inplace/simulation';

export interface OriginalAgentOptions {
  /** The program that `buildGardenerProgram('node-agent')` built. */
  readonly file: string;
  readonly kubeconfig: string;
  /** Stands in for systemctl. */
  readonly systemctl: string;
  /** Stands in for containerd. */
  readonly containerd: string;
  readonly healthURL: (nodeName: string) => string;
  /** Of the machines that are made. */
  readonly kubernetesVersion: string;
}

const home = '/var/lib/gardener-node-agent';
const kubeconfigFile = `${home}/credentials/kubeconfig`;
/** gardener-node-agent reads the settings that are named after its version. */
export const agentConfigFile = `${home}/config-${releaseOf('github.com/gardener/gardener')}.yaml`;

/** The agent's settings, as gardenlet writes them for each pool. */
const configOf = (secretName: string, kubernetesVersion: string): string =>
  JSON.stringify({
    apiVersion: 'nodeagent.config.gardener.cloud/v1alpha1',
    kind: 'NodeAgentConfiguration',
    controllers: { operatingSystemConfig: { secretName, kubernetesVersion, syncPeriod: '10m0s' } },
  });

/** Gardener's own node agent on a machine whose file system is a directory. */
export const originalAgent = ({
  file,
  kubeconfig,
  systemctl,
  containerd,
  healthURL,
  kubernetesVersion,
}: OriginalAgentOptions): MachineAgent => ({
  prepare: async ({ node, root }) => {
    const name = node.metadata?.name ?? '';
    const write = async (path: string, text: string): Promise<void> => {
      if (existsSync(join(root, path))) return;
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), text, { mode: 0o600 });
    };
    await mkdir(join(root, 'etc/systemd/system'), { recursive: true });
    await write(kubeconfigFile, kubeconfig);
    await write(`${home}/machine-name`, name);
    await write(
      agentConfigFile,
      configOf(node.metadata?.labels?.[marks.nodeAgentSecretName] ?? '', kubernetesVersion),
    );
    const settings = {
      root,
      'host-name': name,
      systemctl,
      containerd,
      kubeconfig: join(root, kubeconfigFile),
      'kubelet-health': healthURL(name),
    };
    return {
      program: file,
      args: Object.entries(settings).map(([key, value]) => `--${key}=${value}`),
    };
  },
});

/**
 * Adds what gardenlet puts into every config: the agent's own unit and settings, so that the agent
 * starts anew for a new Kubernetes version.
 */
export const withOriginalAgent =
  (system: OperatingSystemExtension): OperatingSystemExtension =>
  (osc, pool, shoot) => {
    const { extensionFiles = [], extensionUnits = [], ...status } = system(osc, pool, shoot);
    const version = pool.kubernetes?.version ?? shoot.spec.kubernetes.version;
    const data = configOf(`gardener-node-agent-${pool.name}`, version);
    return {
      ...status,
      extensionFiles: [
        ...extensionFiles,
        { path: agentConfigFile, permissions: 0o600, content: { inline: { encoding: '', data } } },
      ],
      extensionUnits: [
        ...extensionUnits,
        {
          name: 'gardener-node-agent.service',
          enable: true,
          content: '[Service]\nExecStart=/opt/bin/gardener-node-agent\n',
          filePaths: [agentConfigFile],
        },
      ],
    };
  };
