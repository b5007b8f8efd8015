// Installs and uninstalls an agent that obeys InPlacePools. Each command resolves to a message for
// the user.
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { StartError } from '@gardener-inplace/kube-runtime';
import { parsePoolJournal, paths, type PoolJournal } from '@gardener-inplace/node-update/internal';
import type { Disk } from './disk.js';
import { isInCharge, type Release, stage, describeUnitState, switchFiles } from './installer.js';
import { layout, poolService, unitContent } from './layout.js';
import { removeTemporaries, removeUnit, switchOver, type InstallTarget } from './switch-over.js';

/** A failure that has changed nothing, and after which the same command will work later. */
export class TryLater extends StartError {}

/** `EX_TEMPFAIL` of sysexits.h. */
const temporaryFailure = 75;

export const exitCodeOf = (error: unknown): number =>
  error instanceof TryLater ? temporaryFailure : 1;

/**
 * Installs or upgrades an agent that obeys InPlacePools. The caller must hold the installer's lock.
 * The agent needs that lock to begin work, so an idle agent stays idle until the switch is over.
 */
export async function installForPools(target: InstallTarget, release: Release): Promise<string> {
  const { disk } = target;
  if (await isInCharge(disk)) throw otherModeInstalled('applies an OperatingSystemConfig');

  const isSameRelease = await isReleaseInstalled(disk, release);
  const isEnabled = await disk.has(poolService.enabled);
  if (isSameRelease && isEnabled && !(await isUnitDown(target))) {
    await removeTemporaries(disk, poolService);
    if (!(await disk.has(layout.switching))) {
      return `${layout.executable} is up to date. ${describeUnitState(target)}`;
    }
  }

  const { run, command } = await readPoolJournal(disk);
  // A run that only has to report its result does not block the installation. The agent may need
  // a corrected config to reach the API server.
  const isUpdating = command !== undefined || (run !== undefined && run.step !== 'report');
  if (!isSameRelease && isUpdating) throw updateInProgress();
  try {
    await stage(target, release);
    await switchOver(target, async () => {
      await disk.write(layout.switching, '', 0o600);
      await switchFiles(target);
      await disk.write(poolService.unit, unitContent, 0o644);
    });
    await disk.remove(layout.switching);
  } finally {
    await removeTemporaries(disk, poolService);
  }
  return `Installed ${layout.executable}. ${describeUnitState(target)}`;
}

/**
 * Removes the agent. With `force` it does so even during an update, whose command keeps running.
 */
export async function uninstallForPools(
  target: InstallTarget,
  { force }: { readonly force: boolean },
): Promise<string> {
  const { disk } = target;
  const { run, command } = force ? {} : await readPoolJournal(disk);
  if (run !== undefined || command !== undefined) throw updateInProgress(', or add --force');
  await removeTemporaries(disk, poolService);
  await removeUnit(target);
  const warning = await target.leaveNode?.();
  await disk.remove(layout.executable);
  // The state directory is removed last, because its config tells a repeated run what kind of
  // installation this is.
  await disk.remove(layout.state);
  return warning === undefined ? 'Removed the agent.' : `Removed the agent.\n${warning}`;
}

/**
 * Builds the error for a config that changes `inPlacePools`. A node cannot have both kinds of
 * agent, because they use the same executable, config and journal.
 */
export const otherModeInstalled = (installedMode: string): StartError =>
  new StartError('OTHER_MODE_INSTALLED', {
    where: layout.config,
    detail: `the installed agent ${installedMode}, and the config differs in inPlacePools`,
    help: 'run uninstall first',
  });

const updateInProgress = (furtherHelp = ''): StartError =>
  new TryLater('UPDATE_IN_PROGRESS', {
    where: paths.journal,
    detail: 'an update runs on this node, so nothing was changed',
    help: `try again when it has finished${furtherHelp}`,
  });

/** Whether systemd reports that the unit has no process. */
async function isUnitDown({ services }: InstallTarget): Promise<boolean> {
  return (await services?.process?.(poolService.name))?.mainPID === 0;
}

async function readPoolJournal(disk: Disk): Promise<PoolJournal> {
  const text = await disk.text(paths.journal);
  // A damaged journal counts as empty: the agent replaces it, and fails the run that it held.
  return parsePoolJournal(text === undefined ? undefined : Buffer.from(text))?.pool ?? {};
}

async function isReleaseInstalled(disk: Disk, { executable, config }: Release): Promise<boolean> {
  const installedConfig = await disk.text(layout.config);
  if (installedConfig === undefined) return false;
  if (config !== undefined && config !== installedConfig) return false;
  if ((await disk.text(poolService.unit)) !== unitContent) return false;
  return (
    (await disk.has(layout.executable)) &&
    (await hashFile(executable)) === (await hashFile(await disk.locate(layout.executable)))
  );
}

async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}
