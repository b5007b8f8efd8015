import { dirname } from 'node:path';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import { createContainerdProbe } from '../adapters/containerd-program.js';
import { checkDisk } from '../adapters/disk-check.js';
import type { Notifier } from '../agent/notifier.js';
import { type Duty, repeat } from '../duties/duty.js';
import { heartbeat, heartbeatInterval } from '../duties/heartbeat.js';
import { createNodeState } from '../duties/node-state.js';
import { publishProblems } from '../duties/publish-problems.js';
import { requestedRestarts } from '../duties/requested-restarts.js';
import { requireSecretLabel } from '../duties/secret-label.js';
import { supervise } from '../duties/supervision.js';
import { unitCheck } from '../duties/unit-check.js';
import { readJournal } from '../journal/journal-file.js';
import { kubeletUnit, paths } from '../paths.js';
import type { KubeletProbe } from '../ports.js';
import { defaultSettings } from '../settings.js';
import { type AgentConfig, defaultHealth } from './agent-config.js';
import type { ProgramPorts } from './ports-from-config.js';

export interface RunningProgram {
  readonly config: AgentConfig;
  readonly client: KubeClient;
  readonly ports: ProgramPorts;
  readonly signal: AbortSignal;
}

/** Starts the duties that need neither the disk nor the agent's lock. Resolves once the signal has ended them. */
export function startReporting(program: RunningProgram, changes: Notifier): Promise<unknown> {
  const { config, client, ports } = program;
  const health = { ...defaultHealth, ...config.health };
  return Promise.all([
    publishProblems(ports.problems, changes, program),
    ...(health.heartbeat && config.inPlacePools !== true
      ? [repeat('heartbeat', heartbeat(client, program), heartbeatInterval, program)]
      : []),
  ]);
}

/** Starts the duties on the host. Each has a loop of its own, so that one that hangs does not hold up the others. */
export function startDuties(program: RunningProgram, restart: () => void): Promise<unknown> {
  const { config, client, ports } = program;
  const { root, ownUnit = defaultSettings.ownUnit, unmanagedUnits = [] } = config;
  const unmanaged = [ownUnit, defaultSettings.ownUnit, ...unmanagedUnits];
  const { units, supervision, interval, restartAfter } = { ...defaultHealth, ...config.health };
  const state = createNodeState(ports.files);
  // Below another root, the default address and socket are those of a different machine.
  const supervised = (unit: string, probe: KubeletProbe, setting: unknown): Duty | false =>
    supervision &&
    !unmanaged.includes(unit) &&
    (root === '/' || setting !== undefined) &&
    supervise({ unit, probe, restartAfter }, ports.services, state, program);
  const duties: Readonly<Record<string, Duty | false>> = {
    tokens: ports.tokens.keep,
    disk: () => checkDisk(root, dirname(paths.journal)),
    // An idle agent may not open its journal for minutes. The report changes the Node, which wakes it for the repair.
    journal: async () => void (await readJournal(ports.files)),
    secretName: config.secretName === undefined && requireSecretLabel(program),
    units: units && unitCheck(client, state, unmanaged, program),
    kubelet: supervised(kubeletUnit, ports.kubelet, config.kubeletHealthURL),
    containerd: supervised('containerd.service', createContainerdProbe(root, config.ctr), config.ctr),
    // A new machine may get its name from DHCP after the agent has started.
    hostname:
      config.findByHostName === true &&
      (async () => {
        if ((await ports.host.hostname()).toLowerCase() !== config.nodeName) restart();
      }),
    restarts: supervision && requestedRestarts(state, { unit: ownUnit, restart }, program),
  };
  return Promise.all(Object.entries(duties).flatMap(([name, duty]) => (duty ? [repeat(name, duty, interval, program)] : [])));
}
