import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import {
  type ClosableKubeClient,
  createKubeClient,
  type KubeClientOptions,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import type { ImageExtractor } from '@gardener-inplace/node-update';
import {
  createTokenKeeper,
  errorDetail,
  ProblemError,
  type ProblemList,
  type SharedPorts,
  shareServices,
} from '@gardener-inplace/node-update/internal';
import { belowRoot } from '../adapters/below-root.js';
import { createCertificateRequester } from '../adapters/certificate-requests.js';
import { createCommandRunner } from '../adapters/command-runner.js';
import { createContainerdImages } from '../adapters/containerd-images.js';
import { createContainerdProgram } from '../adapters/containerd-program.js';
import { createHostInfo } from '../adapters/host-info.js';
import { createNodeApi } from '../adapters/kube-node-api.js';
import { createKubeletProbe } from '../adapters/kubelet-probe.js';
import { createKubeconfigAccess, openKubeconfig } from '../adapters/kubeconfig-access.js';
import { createRegistryProbe } from '../adapters/registry-probe.js';
import { createAgentFiles, createRootedFiles } from '../adapters/rooted-files.js';
import { kubeconfigBelowRoot } from '../adapters/rooted-kubeconfig.js';
import { systemClock } from '../adapters/system-clock.js';
import { createSystemctl } from '../adapters/systemctl.js';
import type { AgentConfig } from './agent-config.js';
import { gardenerAuthorities, readGardenerConfig } from './gardener-config.js';

export interface ProgramPorts extends SharedPorts {
  readonly problems: ProblemList;
}

/** Creates the agent's adapters for the real machine, or for the directory in `root`. */
export function portsFromConfig(
  config: AgentConfig,
  client: ClosableKubeClient,
  logger: Logger,
  signal: AbortSignal,
  problems: ProblemList,
): ProgramPorts {
  const { nodeName, root, bootIdPath } = config;
  const findByHostName = isFoundByLabel(config);
  const files = createAgentFiles(root);
  const api = createNodeApi(client, {
    nodeName,
    findByHostName,
    clock: systemClock,
    signal,
    problems,
    logger,
  });
  return {
    files,
    api,
    logger,
    problems,
    clock: systemClock,
    services: shareServices(
      createSystemctl({ root, signal, ...(config.systemctl && { program: config.systemctl }) }),
      systemClock,
    ),
    commands: createCommandRunner({
      root,
      ...(config.commandPrefix && { prefix: config.commandPrefix }),
    }),
    host: createHostInfo(files, {
      root,
      nodeName,
      ...(bootIdPath !== undefined && { bootIdPath }),
    }),
    kubelet: createKubeletProbe(config.kubeletHealthURL),
    images: namingTheImage(
      createContainerdImages({ root, ...(config.ctr && { program: config.ctr }) }),
    ),
    ...((root === '/' || config.containerd !== undefined) && {
      containerd: createContainerdProgram(root, config.containerd),
    }),
    ...((config.probeRegistries ?? root === '/') && { registries: createRegistryProbe(files) }),
    tokens: createTokenKeeper(config.tokens, () => readGardenerConfig(root), {
      api,
      files,
      clock: systemClock,
    }),
    // Without a kubeconfig there is no certificate of the agent to renew.
    ...(config.kubeconfig !== undefined && {
      certificates: createCertificateRequester(client, systemClock),
    }),
    authorities: gardenerAuthorities(root),
    access: createKubeconfigAccess({ root, nodeName, clock: systemClock }),
  };
}

/** What a new machine needs to get its first kubeconfig. */
export const portsWithoutClient = ({ root, nodeName }: AgentConfig, logger: Logger) => ({
  files: createRootedFiles(root),
  access: createKubeconfigAccess({ root, nodeName, clock: systemClock }),
  authorities: gardenerAuthorities(root),
  clock: systemClock,
  logger,
});

/** A kubelet may read its Node only by name. */
export const isFoundByLabel = ({ findByHostName, inPlacePools }: AgentConfig): boolean =>
  findByHostName === true && inPlacePools !== true;

const namingTheImage = (images: ImageExtractor): ImageExtractor => ({
  ...images,
  extract: (file, signal) =>
    images.extract(file, signal).catch((cause: unknown) => {
      signal.throwIfAborted();
      const help = `check that the node can pull the image, and that it contains ${file.filePathInImage}`;
      throw new ProblemError(
        { code: 'IMAGE_PULL_FAILED', place: file.image, detail: errorDetail(cause), help },
        { cause },
      );
    }),
});

export async function openClient(
  { root, kubeconfig = '', server }: AgentConfig,
  options: KubeClientOptions,
): Promise<ClosableKubeClient> {
  if (server !== undefined) return createKubeClient({ server: { url: server }, ...options });
  const path = await belowRoot(root, kubeconfig, 'followed');
  // By its path where that will do: the client's errors name it.
  const text = root === '/' ? undefined : await readFile(path, 'utf8').catch(() => undefined);
  return openKubeconfig(
    text === undefined
      ? { path }
      : { text: await kubeconfigBelowRoot(root, text, dirname(resolve('/', kubeconfig))) },
    options,
  );
}
