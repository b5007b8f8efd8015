// Runs the agent with `inPlacePools: true`. It then uses the kubelet's credentials and runs the
// commands of InPlacePools, instead of applying an OperatingSystemConfig.
import { dirname } from 'node:path';
import { commandLogs } from '@gardener-inplace/api/internal';
import {
  type ClosableKubeClient,
  isKubeError,
  type ProgramContext,
} from '@gardener-inplace/kube-runtime';
import {
  defaultTimeouts,
  paths,
  type PoolPorts,
  readText,
  repeat,
  runPoolAgent,
} from '@gardener-inplace/node-update/internal';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { belowRoot } from '../adapters/below-root.js';
import { createCommandRunner, createQuestionRunner } from '../adapters/command-runner.js';
import { checkDisk } from '../adapters/disk-check.js';
import { execute, outputOf } from '../adapters/execute.js';
import { createPoolList } from '../adapters/pool-list.js';
import { systemClock } from '../adapters/system-clock.js';
import { keepingOutputOfEachPool } from '../adapters/up-to-date-log.js';
import { layout } from '../install/layout.js';
import { type AgentConfig, defaultHealth } from './agent-config.js';
import { withExistingKubeconfig } from './kubelet-kubeconfig.js';
import { openClient } from './ports-from-config.js';
import type { RunningProgram } from './start-periodic-tasks.js';

/** An open client, and the config with everything that was found out while connecting. */
export interface Connection {
  readonly client: ClosableKubeClient;
  readonly config: AgentConfig;
}

/**
 * Opens a client with the kubelet's kubeconfig. It waits for that file, which the kubelet writes
 * only when the node joins the cluster. Resolves to undefined if the signal aborts first.
 */
export async function awaitConnection(
  context: ProgramContext<AgentConfig>,
): Promise<Connection | undefined> {
  const { clientOptions, log, signal, defer } = context;
  let lastLoggedError: string | undefined;
  while (!signal.aborted) {
    const config = (await withExistingKubeconfig(context.config)) ?? context.config;
    try {
      const client = await openClient(config, clientOptions);
      defer('client', () => client.close());
      return { client, config };
    } catch (error) {
      if (!isKubeError(error) || config.server !== undefined) throw error;
      if (error.message !== lastLoggedError) {
        log.info({ path: config.kubeconfig, detail: error.message }, 'waiting for the kubeconfig');
      }
      lastLoggedError = error.message;
      await systemClock
        .sleep(2 * (config.timeouts.poll ?? defaultTimeouts.poll), signal)
        .catch(() => undefined);
    }
  }
  return undefined;
}

/**
 * Obeys InPlacePools until the signal aborts. Calls `restart` if the host's name or kubeconfig
 * changes.
 */
export async function obeyPools(program: RunningProgram, restart: () => void): Promise<void> {
  const { config, ports, signal } = program;
  const { root, nodeName, kubeconfig, findByHostName } = config;
  const timeouts = { ...defaultTimeouts, ...config.timeouts };

  // The client reloads certificate files by itself. A new server or a new embedded certificate in
  // the kubeconfig takes effect only after a restart.
  const readKubeconfig = async () => kubeconfig && readText(ports.files, kubeconfig);
  const initialKubeconfig = await readKubeconfig();
  const restartIfIdentityChanged = async (): Promise<void> => {
    const isRenamed =
      findByHostName === true && (await ports.host.hostname()).toLowerCase() !== nodeName;
    if (isRenamed) return restart();

    const currentKubeconfig = await readKubeconfig();
    if (currentKubeconfig !== undefined && currentKubeconfig !== initialKubeconfig) restart();
  };
  await Promise.all([
    repeat('disk', () => checkDisk(root, dirname(paths.journal)), defaultHealth.interval, program),
    repeat('identity', restartIfIdentityChanged, defaultHealth.interval, program),
    runPoolAgent({ ports: createPoolPorts(program), nodeName, timeouts, signal }),
  ]);
}

function createPoolPorts({ config, client, ports, signal }: RunningProgram): PoolPorts {
  const { root, systemctl = ['systemctl'], commandPrefix = [], kubeletHealthURL } = config;
  const stateDirectory = dirname(paths.journal);
  const upToDateFiles = {
    ...paths,
    commandOutput: commandLogs.upToDate,
    commandTrace: `${stateDirectory}/start-of-up-to-date.log`,
  };

  const questions = createQuestionRunner(upToDateFiles, { root, prefix: commandPrefix });

  const runSystemctl = (verb: string) =>
    execute(systemctl, [verb], {
      deadlineMilliseconds: 60_000,
      environment: { INPLACE_ROOT: root },
    });

  return {
    ...ports,
    commands: createCommandRunner({ root, prefix: commandPrefix }),
    // Below another root, this machine's kubelet is not the node's.
    kubelet: root === '/' || kubeletHealthURL !== undefined ? ports.kubelet : undefined,
    questions: keepingOutputOfEachPool(questions, root),
    listPools: createPoolList(client, signal),
    reboot: async () => {
      await runSystemctl('reboot');
    },
    // `is-system-running` exits with an error unless the state is `running`.
    isStopping: async () =>
      /\bstopping$/.test((await runSystemctl('is-system-running').catch(outputOf)).trim()),
    unlessInstalling: async (work) => {
      const lock = await acquireAgentLock(await belowRoot(root, layout.runtime, 'itself'));
      if (!lock.isAcquired) return false;
      try {
        await work();
      } finally {
        // The journal has announced the work, so it goes ahead even if the lock cannot be removed.
        await lock.release().catch(() => undefined);
      }
      return true;
    },
  };
}
