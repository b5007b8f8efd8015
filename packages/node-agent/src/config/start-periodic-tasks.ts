// Starts the tasks that repeat beside the agent's main loop, such as the heartbeat and the health
// checks of the kubelet and containerd.
import { dirname } from 'node:path';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import {
  type Notifier,
  paths,
  publishProblems,
  repeat,
  runPeriodicTasks,
} from '@gardener-inplace/node-update/internal';
import { createContainerdProbe } from '../adapters/containerd-program.js';
import { checkDisk } from '../adapters/disk-check.js';
import { conditionWriter, heartbeat, heartbeatInterval } from '../adapters/health-reports.js';
import { type AgentConfig, defaultHealth } from './agent-config.js';
import type { ProgramPorts } from './ports-from-config.js';
import { buildSettings } from './build-settings.js';

/** What the parts of a connected agent share. The signal ends them all. */
export interface RunningProgram {
  readonly config: AgentConfig;
  readonly client: KubeClient;
  readonly ports: ProgramPorts;
  readonly signal: AbortSignal;
}

/**
 * Starts the periodic tasks that need neither the disk nor the agent's lock. Resolves once the
 * signal has ended them.
 */
export function startReporting(program: RunningProgram, changes: Notifier): Promise<unknown> {
  const { config, client, ports } = program;
  const health = { ...defaultHealth, ...config.health };

  const tasks = [publishProblems(ports.problems, changes, program)];
  if (health.heartbeat && config.inPlacePools !== true) {
    tasks.push(repeat('heartbeat', heartbeat(client, program), heartbeatInterval, program));
  }
  return Promise.all(tasks);
}

/** Starts the periodic tasks on the host. Resolves once the signal has ended them. */
export function startPeriodicTasks(
  { config, client, ports, signal }: RunningProgram,
  restart: () => void,
): Promise<void> {
  const { root, kubeletHealthURL, ctr } = config;
  // Below another root, the default address and socket are those of a different machine.
  const probes = {
    kubelet: root === '/' || kubeletHealthURL !== undefined ? ports.kubelet : undefined,
    containerd: root === '/' || ctr !== undefined ? createContainerdProbe(root, ctr) : undefined,
  };
  return runPeriodicTasks({
    ...buildSettings(config),
    ports: {
      ...ports,
      probes,
      checkDisk: () => checkDisk(root, dirname(paths.journal)),
      setCondition: conditionWriter(client, signal),
      restart,
    },
    hostName: config.findByHostName === true ? config.nodeName : undefined,
    health: { ...defaultHealth, ...config.health },
    signal,
  });
}
