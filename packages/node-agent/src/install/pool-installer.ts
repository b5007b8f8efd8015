import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { StartError } from '@gardener-inplace/kube-runtime';
import { paths } from '@gardener-inplace/node-update';
import { parsePoolJournal, type PoolJournal } from '@gardener-inplace/node-update/internal';
import type { Disk } from './disk.js';
import { isInCharge, type Release, stage, describeUnitState, switchFiles } from './installer.js';
import { layout, poolService, unitContent } from './layout.js';
import { removeTemporaries, removeUnit, switchOver, type Target } from './switch-over.js';

/** Nothing was changed, and the same command will work later. */
export class TryLater extends StartError {}

/** 75 is `EX_TEMPFAIL`. */
export const exitCodeOf = (error: unknown): number => (error instanceof TryLater ? 75 : 1);

/**
 * Installs or upgrades an agent that obeys InPlacePools. The caller holds the installer's lock. The
 * agent takes that lock to begin work, so a journal that shows none stays so until the switch is
 * over.
 */
export async function installForPools(target: Target, release: Release): Promise<string> {
  const { disk } = target;
  if (await isInCharge(disk)) throw otherMode('applies an OperatingSystemConfig');
  const isSame = await isInstalled(disk, release);
  const isEnabled = await disk.has(poolService.enabled);
  if (isSame && isEnabled && (await target.services?.process?.(poolService.name))?.mainPID !== 0) {
    await removeTemporaries(disk, poolService);
    if (!(await disk.has(layout.switching))) {
      return `${layout.executable} is up to date. ${describeUnitState(target)}`;
    }
  }
  const { run, command } = await readPoolJournal(disk);
  // A result that waits for the API server may be waiting for a corrected config.
  if (!isSame && (command !== undefined || (run !== undefined && run.step !== 'report'))) {
    throw updateRuns('');
  }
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

/** With `force`, a command that is running goes on unattended. */
export async function uninstallForPools(target: Target, force: boolean): Promise<string> {
  const { disk } = target;
  const { run, command } = force ? {} : await readPoolJournal(disk);
  if (run !== undefined || command !== undefined) throw updateRuns(', or add --force');
  await removeTemporaries(disk, poolService);
  await removeUnit(target);
  const warning = await target.leaveNode?.();
  await disk.remove(layout.executable);
  // Last, because the config tells a repeated run what kind of installation this is.
  await disk.remove(layout.state);
  return warning === undefined ? 'Removed the agent.' : `Removed the agent.\n${warning}`;
}

/** Both kinds of installation use the same executable, config and journal. */
export const otherMode = (what: string): StartError =>
  new StartError('OTHER_MODE_INSTALLED', {
    where: layout.config,
    detail: `the installed agent ${what}, and the config differs in inPlacePools`,
    help: 'run uninstall first',
  });

const updateRuns = (alternative: string): StartError =>
  new TryLater('UPDATE_IN_PROGRESS', {
    where: paths.journal,
    detail: 'an update runs on this node, so nothing was changed',
    help: `try again when it has finished${alternative}`,
  });

async function readPoolJournal(disk: Disk): Promise<PoolJournal> {
  const text = await disk.text(paths.journal);
  // The agent replaces a damaged journal, and fails the run that it had.
  return parsePoolJournal(text === undefined ? undefined : Buffer.from(text))?.pool ?? {};
}

async function isInstalled(disk: Disk, { executable, config }: Release): Promise<boolean> {
  const installed = await disk.text(layout.config);
  if (
    installed === undefined ||
    (config ?? installed) !== installed ||
    (await disk.text(poolService.unit)) !== unitContent
  ) {
    return false;
  }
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
