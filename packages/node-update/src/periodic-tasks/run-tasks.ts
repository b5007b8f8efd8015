import { readJournal } from '../journal/journal-file.js';
import { kubeletUnit } from '../paths.js';
import type { KubeletProbe, Ports } from '../ports.js';
import { defaultSettings, type Settings } from '../settings.js';
import { type PeriodicTask, repeat } from './task.js';
import { createNodeState } from './node-state.js';
import { requestedRestarts } from './requested-restarts.js';
import { requireSecretLabel } from './secret-label.js';
import { type SharedServices, supervise } from './supervision.js';
import type { TokenKeeper } from './tokens.js';
import { type SetCondition, unitCheck } from './unit-check.js';

/**
 * The ports that the periodic tasks share with `runNodeAgent`. Both have to get the same `services`
 * and `tokens`.
 */
export interface SharedPorts extends Ports {
  readonly services: SharedServices;
  readonly tokens: TokenKeeper;
}

interface PeriodicTaskPorts extends SharedPorts {
  /** A unit without a probe is not supervised. */
  readonly probes: Readonly<Record<'kubelet' | 'containerd', KubeletProbe | undefined>>;
  /** Rejects if the journal's disk is full or read-only. */
  readonly checkDisk: () => Promise<void>;
  readonly setCondition: SetCondition;
  /** Ends the agent, so that systemd starts it again. */
  readonly restart: () => void;
}

interface PeriodicTaskOptions extends Partial<
  Pick<Settings, 'secretName' | 'ownUnit' | 'unmanagedUnits'>
> {
  readonly ports: PeriodicTaskPorts;
  /** The host's name in lower case, if the Node is found by it. */
  readonly hostName: string | undefined;
  /** As in the agent's config file, with times in milliseconds. */
  readonly health: {
    readonly units: boolean;
    readonly supervision: boolean;
    readonly interval: number;
    readonly restartAfter: number;
  };
  readonly signal: AbortSignal;
}

/**
 * Runs the periodic tasks on the host until the signal aborts. Each has a loop of its own, so that
 * one that hangs does not hold up the others.
 */
export async function runPeriodicTasks(options: PeriodicTaskOptions): Promise<void> {
  const {
    ports,
    secretName,
    hostName,
    ownUnit = defaultSettings.ownUnit,
    unmanagedUnits = [],
  } = options;
  const { units, supervision, interval, restartAfter } = options.health;
  const unmanaged = [ownUnit, defaultSettings.ownUnit, ...unmanagedUnits];
  const state = createNodeState(ports.files);
  const supervised = (unit: string, probe: KubeletProbe | undefined): PeriodicTask | false => {
    const isWanted = supervision && !unmanaged.includes(unit);
    return (
      isWanted &&
      probe !== undefined &&
      supervise({ unit, probe, restartAfter }, ports.services, state, options)
    );
  };
  // A new machine may get its name from DHCP after the agent has started.
  const followHostName: PeriodicTask = async () => {
    if ((await ports.host.hostname()).toLowerCase() !== hostName) ports.restart();
  };
  const tasks: Readonly<Record<string, PeriodicTask | false>> = {
    tokens: ports.tokens.keep,
    disk: ports.checkDisk,
    // An idle agent may not open its journal for minutes. The report changes the Node, which wakes
    // it for the repair.
    journal: async () => {
      await readJournal(ports.files);
    },
    secretName: secretName === undefined && requireSecretLabel(options),
    units: units && unitCheck(ports.setCondition, state, unmanaged, options),
    kubelet: supervised(kubeletUnit, ports.probes.kubelet),
    containerd: supervised('containerd.service', ports.probes.containerd),
    hostname: hostName !== undefined && followHostName,
    restarts:
      supervision && requestedRestarts(state, { unit: ownUnit, restart: ports.restart }, options),
  };
  await Promise.all(
    Object.entries(tasks).flatMap(([name, task]) =>
      task ? [repeat(name, task, interval, options)] : [],
    ),
  );
}
