import { StartError } from '@gardener-inplace/kube-runtime';
import type { ImageExtractor, ServiceManager, UnitState } from '@gardener-inplace/node-update';
import { isBusy, messageOf, UnitBusy } from '@gardener-inplace/node-update/internal';
import { beside, type Disk } from './disk.js';
import { gardenerService, type Service } from './layout.js';

/** The machine that the installer works on. */
export interface Target {
  readonly disk: Disk;
  /** Default: the unit of gardener-node-agent. */
  readonly service?: Service;
  /** Absent if the machine is not running, such as an image that is being built. */
  readonly services: ServiceManager | undefined;
  readonly images: (ImageExtractor & { readonly removeMounts: () => Promise<void> }) | undefined;
  /** Runs an executable on the node with `--check`. Resolves to its complaint, if any. */
  readonly check: (executable: string, config: string) => Promise<string | undefined>;
  /** Removes the agent's annotations from the Node. Resolves to a warning if it cannot. */
  readonly leaveNode?: (() => Promise<string | undefined>) | undefined;
  /** Gives the executable its SELinux label. */
  readonly relabel?: (() => Promise<unknown>) | undefined;
  /** The name of a child of that process. Absent if the machine's processes cannot be seen. */
  readonly findChildName?: ((pid: number) => Promise<string | undefined>) | undefined;
  readonly sleep: (milliseconds: number) => Promise<void>;
}

const probationMilliseconds = 5000;

/**
 * Changes the agent's files, restarts the unit, and puts the files back if it does not stay up. The
 * unit is never stopped beforehand, so an interrupted installer leaves an agent running.
 */
export async function switchOver(target: Target, change: () => Promise<void>): Promise<void> {
  const { disk, service = gardenerService } = target;
  for (const path of service.switched) await mirror(disk, path, beside(path, 'previous'));
  try {
    await change();
    await target.relabel?.();
    await start(target);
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

export async function removeUnit(target: Target): Promise<void> {
  const { disk, services, service = gardenerService } = target;
  if (await disk.has(service.unit)) await runServiceCommand('stop', target);
  await disk.remove(service.enabled);
  await disk.remove(service.unit);
  await services?.daemonReload();
}

/** Makes `to` the same file as `from`, or removes it if there is no such file. */
export const mirror = async (disk: Disk, from: string, to: string): Promise<void> =>
  (await disk.has(from)) ? disk.hardLink(from, to) : disk.remove(to);

async function rollBack(target: Target): Promise<void> {
  const { disk, service = gardenerService } = target;
  const hadUnit = await disk.has(beside(service.unit, 'previous'));
  try {
    if (!hadUnit) await removeUnit(target);
  } finally {
    for (const path of service.switched) await mirror(disk, beside(path, 'previous'), path);
  }
  if (hadUnit) await start(target);
}

async function start(target: Target): Promise<void> {
  const { disk, services, service = gardenerService } = target;
  if (services === undefined) return disk.symlink(service.unit, service.enabled);
  await services.daemonReload();
  await services.enable(service.name);
  await runServiceCommand('restart', target);
}

/** Follows a slow job to its end. Whether a restarted agent stays up is checked afterwards. */
async function runServiceCommand(
  verb: 'stop' | 'restart',
  { services, sleep, service = gardenerService }: Target,
): Promise<void> {
  try {
    await services?.[verb](service.name);
  } catch (error) {
    if (!(error instanceof UnitBusy)) throw error;
    let state: UnitState | undefined = error.state;
    while (state !== undefined && isBusy(state)) {
      await sleep(1000);
      [state] = (await services?.states?.([service.name])) ?? [];
    }
    const isDown = state?.activeState === 'inactive' || state?.activeState === 'failed';
    if (state === undefined || isDown !== (verb === 'stop')) {
      throw new Error(`the ${verb} of ${service.name} did not succeed`, { cause: error });
    }
  }
}

/**
 * Both agents exit on purpose after applying a change to their own files, so one process that ends
 * is not yet a failure.
 */
async function requireStable({
  services,
  sleep,
  service = gardenerService,
}: Target): Promise<void> {
  let before = await services?.process?.(service.name);
  if (before === undefined) return;
  for (let look = 1; look <= 5; look += 1) {
    await sleep(probationMilliseconds);
    const now = await services?.process?.(service.name);
    if (now !== undefined && now.mainPID !== 0 && now.mainPID === before?.mainPID) return;
    before = now;
  }
  throw new Error('the agent does not keep running');
}
