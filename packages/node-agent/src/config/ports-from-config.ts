// Creates the adapters and the API client that the agent's config describes.
import { dirname, resolve } from 'node:path';
import {
  type ClosableKubeClient,
  createKubeClient,
  type KubeClientOptions,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import { readTextFile } from '@gardener-inplace/kube-runtime/internal';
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

/** The agent's ports, with the list of problems that it publishes on its Node. */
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

  // Below another root, this machine's containerd is not the node's.
  const hasContainerd = root === '/' || config.containerd !== undefined;
  const probesRegistries = config.probeRegistries ?? root === '/';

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
    images: withPullProblems(
      createContainerdImages({ root, ...(config.ctr && { program: config.ctr }) }),
    ),
    ...(hasContainerd && {
      containerd: createContainerdProgram(root, config.containerd),
    }),
    ...(probesRegistries && { registries: createRegistryProbe(files) }),
    tokens: createTokenKeeper(
      config.tokens,
      () => readGardenerConfig(root),
      {
        api,
        files,
        clock: systemClock,
      },
      config.secretName,
    ),
    // Without a kubeconfig there is no certificate of the agent to renew.
    ...(config.kubeconfig !== undefined && {
      certificates: createCertificateRequester(client, systemClock),
    }),
    authorities: gardenerAuthorities(root),
    access: createKubeconfigAccess({ root, nodeName, clock: systemClock }),
  };
}

/** Creates the ports that a new machine needs to get its first kubeconfig. */
export const portsWithoutClient = ({ root, nodeName }: AgentConfig, logger: Logger) => ({
  files: createRootedFiles(root),
  access: createKubeconfigAccess({ root, nodeName, clock: systemClock }),
  authorities: gardenerAuthorities(root),
  clock: systemClock,
  logger,
});

/**
 * Whether the agent finds its Node by the label `kubernetes.io/hostname`. An agent for InPlacePools
 * never does: it has the kubelet's credentials, which may read the Node only by name.
 */
export const isFoundByLabel = ({ findByHostName, inPlacePools }: AgentConfig): boolean =>
  findByHostName === true && inPlacePools !== true;

/** Wraps the extractor so that a failure becomes `IMAGE_PULL_FAILED` and names the image. */
const withPullProblems = (images: ImageExtractor): ImageExtractor => ({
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

/** Creates a client for the config's `server`, or else from its `kubeconfig`. */
export async function openClient(
  { root, kubeconfig = '', server }: AgentConfig,
  options: KubeClientOptions,
): Promise<ClosableKubeClient> {
  if (server !== undefined) return createKubeClient({ server: { url: server }, ...options });

  const path = await belowRoot(root, kubeconfig, 'followed');
  // The client gets the path instead of the content whenever possible, so that its errors name the
  // file. Below another root, the paths inside the kubeconfig have to be rewritten first.
  const text = root === '/' ? undefined : await readTextFile(path).catch(() => undefined);
  if (text === undefined) return openKubeconfig({ path }, options);

  const directory = dirname(resolve('/', kubeconfig));
  return openKubeconfig({ text: await kubeconfigBelowRoot(root, text, directory) }, options);
}
