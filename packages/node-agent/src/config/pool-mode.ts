import { dirname } from 'node:path';
import {
  type ClosableKubeClient,
  isKubeError,
  type ProgramContext,
} from '@gardener-inplace/kube-runtime';
import { defaultTimeouts, paths } from '@gardener-inplace/node-update';
import {
  errorDetail,
  messageOf,
  type PoolPorts,
  readText,
  repeat,
  runPoolAgent,
} from '@gardener-inplace/node-update/internal';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { belowRoot } from '../adapters/below-root.js';
import { createRunnerWith } from '../adapters/command-runner.js';
import { canSupervise } from '../adapters/command-trace.js';
import { checkDisk } from '../adapters/disk-check.js';
import { execute } from '../adapters/execute.js';
import { createPoolList } from '../adapters/pool-list.js';
import { systemClock } from '../adapters/system-clock.js';
import { layout } from '../install/layout.js';
import { type AgentConfig, defaultHealth } from './agent-config.js';
import { withKubeconfig } from './kubelet-kubeconfig.js';
import { openClient } from './ports-from-config.js';
import type { RunningProgram } from './start-periodic-tasks.js';

/**
 * The kubelet writes its kubeconfig only when the node joins. Resolves to nothing after the signal.
 */
export async function awaitClient(
  context: ProgramContext<AgentConfig>,
): Promise<readonly [ClosableKubeClient, AgentConfig] | []> {
  const { clientOptions, log, signal, defer } = context;
  let logged: string | undefined;
  while (!signal.aborted) {
    const config = (await withKubeconfig(context.config)) ?? context.config;
    try {
      const client = await openClient(config, clientOptions);
      defer('client', () => client.close());
      return [client, config];
    } catch (error) {
      if (!isKubeError(error) || config.server !== undefined) throw error;
      if (error.message !== logged) {
        log.info({ path: config.kubeconfig, detail: error.message }, 'waiting for the kubeconfig');
      }
      logged = error.message;
      await systemClock
        .sleep(2 * (config.timeouts.poll ?? defaultTimeouts.poll), signal)
        .catch(() => undefined);
    }
  }
  return [];
}

/**
 * Obeys InPlacePools until the signal aborts. Calls `restart` if the host's name or kubeconfig
 * changes.
 */
export async function obeyPools(program: RunningProgram, restart: () => void): Promise<void> {
  const { config, ports, signal } = program;
  const { root, nodeName, kubeconfig, findByHostName } = config;
  const timeouts = { ...defaultTimeouts, ...config.timeouts };
  // The client follows certificate files by itself, but not a new server or an embedded
  // certificate.
  const access = async () => kubeconfig && readText(ports.files, kubeconfig);
  const first = await access();
  const identity = async (): Promise<void> => {
    const isRenamed =
      findByHostName === true && (await ports.host.hostname()).toLowerCase() !== nodeName;
    if (isRenamed || ((await access()) ?? first) !== first) restart();
  };
  await Promise.all([
    repeat('disk', () => checkDisk(root, dirname(paths.journal)), defaultHealth.interval, program),
    repeat('identity', identity, defaultHealth.interval, program),
    runPoolAgent({ ports: poolPorts(program), nodeName, timeouts, signal }),
  ]);
}

function poolPorts({ config, client, ports, signal }: RunningProgram): PoolPorts {
  const { root, systemctl = ['systemctl'], commandPrefix = [], kubeletHealthURL } = config;
  const state = dirname(paths.journal);
  const files = {
    ...paths,
    commandOutput: `${state}/up-to-date.log`,
    commandTrace: `${state}/start-of-up-to-date.log`,
  };
  const onLine = (line: string): void =>
    ports.logger.info({ output: errorDetail(line).slice(0, 2000) }, 'output of the command');
  const ask = (verb: string) =>
    execute(systemctl, [verb], {
      deadlineMilliseconds: 60_000,
      environment: { INPLACE_ROOT: root },
    });
  return {
    ...ports,
    commands: createRunnerWith(paths, {
      root,
      prefix: commandPrefix,
      supervise: canSupervise(),
      onLine,
    }),
    // Below another root, this machine's kubelet is not the node's.
    kubelet: root === '/' || kubeletHealthURL !== undefined ? ports.kubelet : undefined,
    questions: createRunnerWith(files, {
      root,
      prefix: commandPrefix,
      supervise: false,
      isQuestion: true,
    }),
    listPools: createPoolList(client, signal),
    reboot: async () => {
      await ask('reboot');
    },
    // It prints the state, and fails unless that is `running`.
    isStopping: async () =>
      /\bstopping$/.test((await ask('is-system-running').catch(messageOf)).trim()),
    unlessInstalling: async (work) => {
      const lock = await acquireAgentLock(await belowRoot(root, layout.runtime, 'itself'));
      if (!lock.isHeld) return false;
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
