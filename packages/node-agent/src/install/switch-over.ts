// Switches a systemd unit to a new set of files, and rolls back if the agent does not keep running.
import { StartError } from '@gardener-inplace/kube-runtime';
import type { ImageExtractor, ServiceManager, UnitState } from '@gardener-inplace/node-update';
import { isBusy, messageOf, UnitBusy } from '@gardener-inplace/node-update/internal';
import { beside, type Disk } from './disk.js';
import { gardenerService, type Service } from './layout.js';

/** The machine that the installer works on. */
export interface InstallTarget {
  readonly disk: Disk;
  /** Default: the unit of gardener-node-agent. */
  readonly service?: Service;
  /** Absent if the machine is not running, such as an image that is being built. */
  readonly services: ServiceManager | undefined;
  readonly images: (ImageExtractor & { readonly removeMounts: () => Promise<void> }) | undefined;
  /** Runs an executable on the node with `--check`. Resolves to the error message if that fails. */
  readonly check: (executable: string, config: string) => Promise<string | undefined>;
  /** Removes the agent's annotations from the Node. Resolves to a warning if it cannot. */
  readonly leaveNode?: (() => Promise<string | undefined>) | undefined;
  /** Gives the executable its SELinux label. */
  readonly relabel?: (() => Promise<unknown>) | undefined;
  /** Finds the name of a child of the process. Absent if the machine's processes cannot be seen. */
  readonly findChildName?: ((pid: number) => Promise<string | undefined>) | undefined;
  readonly sleep: (milliseconds: number) => Promise<void>;
}

/** How long a restarted agent must keep its process ID, and how many chances it gets to do so. */
const probationMilliseconds = 5000;
const probationAttempts = 5;

const jobPollMilliseconds = 1000;

/**
 * Changes the agent's files, restarts the unit, and puts the files back if it does not stay up. The
 * unit is never stopped beforehand, so an interrupted installer leaves an agent running.
 */
export async function switchOver(
  target: InstallTarget,
  change: () => Promise<void>,
): Promise<void> {
  const { disk, service = gardenerService } = target;
  for (const path of service.switched) await mirrorFile(disk, path, beside(path, 'previous'));
  try {
    await change();
    await target.relabel?.();
    await enableAndRestart(target);
    await requireStable(target);
  } catch (error) {
    const outcome = await rollBack(target).then(
      () => 'the previous state was restored',
      (failure: unknown) => `restoring the previous state failed too (${messageOf(failure)})`,
    );
    const help = `see journalctl -u ${service.name}, then run the command again`;
    throw new StartError('SWITCH_FAILED', {
      where: service.name,
      detail: `${messageOf(error)}; ${outcome}`,
      help,
    });
  } finally {
    await removeTemporaries(disk, service);
  }
}

export async function removeTemporaries(disk: Disk, service = gardenerService): Promise<void> {
  for (const path of service.switched) {
    for (const purpose of ['staged', 'previous', 'inplace-new'] as const) {
      await disk.remove(beside(path, purpose));
    }
  }
}

export async function removeUnit(target: InstallTarget): Promise<void> {
  const { disk, services, service = gardenerService } = target;
  if (await disk.has(service.unit)) await runServiceCommand('stop', target);
  await disk.remove(service.enabled);
  await disk.remove(service.unit);
  await services?.daemonReload();
}

/** Makes `to` the same file as `from`, or removes it if there is no such file. */
export const mirrorFile = async (disk: Disk, from: string, to: string): Promise<void> =>
  (await disk.has(from)) ? disk.hardLink(from, to) : disk.remove(to);

/** Restores the previous files. Restarts the unit if there was one before, or else removes it. */
async function rollBack(target: InstallTarget): Promise<void> {
  const { disk, service = gardenerService } = target;
  const hadUnit = await disk.has(beside(service.unit, 'previous'));
  try {
    if (!hadUnit) await removeUnit(target);
  } finally {
    for (const path of service.switched) await mirrorFile(disk, beside(path, 'previous'), path);
  }
  if (hadUnit) await enableAndRestart(target);
}

async function enableAndRestart(target: InstallTarget): Promise<void> {
  const { disk, services, service = gardenerService } = target;
  // On a machine that is not running, the link makes systemd start the unit at the next boot.
  if (services === undefined) return disk.symlink(service.unit, service.enabled);
  await services.daemonReload();
  await services.enable(service.name);
  await runServiceCommand('restart', target);
}

/**
 * Stops or restarts the unit, and waits for the job even if it is slow. `requireStable` checks
 * afterwards whether a restarted agent stays up.
 */
async function runServiceCommand(
  verb: 'stop' | 'restart',
  { services, sleep, service = gardenerService }: InstallTarget,
): Promise<void> {
  try {
    await services?.[verb](service.name);
  } catch (error) {
    if (!(error instanceof UnitBusy)) throw error;

    let state: UnitState | undefined = error.state;
    while (state !== undefined && isBusy(state)) {
      await sleep(jobPollMilliseconds);
      [state] = (await services?.states?.([service.name])) ?? [];
    }

    const isDown = state?.activeState === 'inactive' || state?.activeState === 'failed';
    const isAsRequested = verb === 'stop' ? isDown : !isDown;
    if (state === undefined || !isAsRequested) {
      throw new Error(`the ${verb} of ${service.name} did not succeed`, { cause: error });
    }
  }
}

/**
 * Throws unless the unit keeps one process running. Our agent and gardener-node-agent both exit on
 * purpose after changing their own files, so a single exit is not yet a failure.
 */
async function requireStable({
  services,
  sleep,
  service = gardenerService,
}: InstallTarget): Promise<void> {
  let previousProcess = await services?.process?.(service.name);
  if (previousProcess === undefined) return;

  for (let attempt = 1; attempt <= probationAttempts; attempt += 1) {
    await sleep(probationMilliseconds);
    const currentProcess = await services?.process?.(service.name);
    // systemd reports the process ID 0 for a unit that has no process.
    const isRunning = currentProcess !== undefined && currentProcess.mainPID !== 0;
    if (isRunning && currentProcess.mainPID === previousProcess?.mainPID) return;
    previousProcess = currentProcess;
  }
  throw new Error('the agent does not keep running');
}
