import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type ClosableKubeClient, createKubeClient, type KubeClientOptions, type Logger } from '@gardener-inplace/kube-runtime';
import { belowRoot } from '../adapters/below-root.js';
import { createCertificateRequester } from '../adapters/certificate-requests.js';
import { createCommandRunner } from '../adapters/command-runner.js';
import { createContainerdImages } from '../adapters/containerd-images.js';
import { createContainerdProgram } from '../adapters/containerd-program.js';
import { createHostInfo } from '../adapters/host-info.js';
import { createNodeApi } from '../adapters/kube-node-api.js';
import { createKubeletProbe } from '../adapters/kubelet-probe.js';
import { createKubeconfigAccess, openKubeconfig } from '../adapters/kubeconfig-access.js';
import { registryProbe } from '../adapters/registry-probe.js';
import { createRootedFiles } from '../adapters/rooted-files.js';
import { kubeconfigBelowRoot } from '../adapters/rooted-kubeconfig.js';
import { createTokenSync } from '../adapters/secret-tokens.js';
import { systemClock } from '../adapters/system-clock.js';
import { createSystemctl } from '../adapters/systemctl.js';
import type { Ports } from '../ports.js';
import type { AgentConfig } from './agent-config.js';

/** Creates the agent's adapters for the real machine, or for the directory in `root`. */
export function portsFromConfig(config: AgentConfig, client: ClosableKubeClient, logger: Logger, signal: AbortSignal): Ports {
  const { nodeName, root, bootIdPath } = config;
  const files = createRootedFiles(root);
  const api = createNodeApi(client, { nodeName, clock: systemClock, signal });
  return {
    files,
    api,
    logger,
    clock: systemClock,
    services: createSystemctl({ root, ...(config.systemctl && { program: config.systemctl }) }),
    commands: createCommandRunner({ root, ...(config.commandPrefix && { prefix: config.commandPrefix }) }),
    host: createHostInfo(files, { root, nodeName, ...(bootIdPath !== undefined && { bootIdPath }) }),
    kubelet: createKubeletProbe(config.kubeletHealthURL),
    images: createContainerdImages({ root, ...(config.ctr && { program: config.ctr }) }),
    ...((root === '/' || config.containerd !== undefined) && { containerd: createContainerdProgram(root, config.containerd) }),
    ...((config.probeRegistries ?? root === '/') && { registries: registryProbe }),
    tokens: createTokenSync(config.tokens, api, files, logger),
    // Without a kubeconfig there is no certificate of the agent to renew.
    ...(config.kubeconfig !== undefined && { certificates: createCertificateRequester(client, systemClock) }),
    access: createKubeconfigAccess({ root, nodeName, clock: systemClock }),
  };
}

export async function openClient({ root, kubeconfig = '', server }: AgentConfig, options: KubeClientOptions): Promise<ClosableKubeClient> {
  if (server !== undefined) return createKubeClient({ server: { url: server }, ...options });
  const path = await belowRoot(root, kubeconfig, 'followed');
  // By its path where that will do: the client's errors name it.
  const text = root === '/' ? undefined : await readFile(path, 'utf8').catch(() => undefined);
  return openKubeconfig(
    text === undefined ? { path } : { text: await kubeconfigBelowRoot(root, text, dirname(resolve('/', kubeconfig))) },
    options,
  );
}
