import { basename } from 'node:path';
import { StartError } from '@gardener-inplace/kube-runtime';
import { type Journal, paths } from '@gardener-inplace/node-update';
import { defaultSettings } from '@gardener-inplace/node-update/internal';
import { beside, type Disk } from './disk.js';
import { isOurUnit, layout, ownScope, unitContent, unitName } from './layout.js';
import { isEntryOurs, originalConfigs, prepareOriginal, saveOriginal } from './original.js';
import { mirror, removeTemporaries, removeUnit, switchOver, type Target } from './switch-over.js';

/** What to install. */
export interface Release {
  /** A path of this process. */
  readonly executable: string;
  /**
   * Content of the config file. Default: the installed one, or else the settings of
   * gardener-node-agent.
   */
  readonly config?: string | undefined;
}

const staged = {
  executable: beside(layout.executable, 'staged'),
  config: beside(layout.config, 'staged'),
};

const takeoverConfig = `# The other settings come from the config file in ${layout.originalState}, which gardenlet keeps current.
kubeconfig: ${defaultSettings.agentKubeconfig}
commandPrefix: [${ownScope.join(', ')}]
`;

/**
 * After each step the unit starts a complete agent, the old or the new one. Like the other
 * commands, resolves to a line for the user.
 */
export async function install(target: Target, release: Release): Promise<string> {
  const { disk } = target;
  try {
    await stage(target, release);
    await requireOriginalIdle(target);
    await saveOriginal(disk);
    await switchOver(target, async () => {
      await switchFiles(target);
      await disk.write(layout.unit, unitContent, 0o644);
      await disk.symlink(basename(layout.executable), layout.entry);
    });
  } finally {
    await removeTemporaries(disk);
    if (!(await disk.has(layout.executable)) && !(await isInCharge(disk))) {
      await forgetOriginal(disk);
    }
  }
  return `Installed ${layout.executable}. ${describeUnitState(target)}`;
}

/** Like `install`, but never takes a node over, so it is safe to run on a whole fleet. */
export async function update(target: Target, release: Release): Promise<string> {
  if (!(await isInCharge(target.disk))) throw notInstalled(unitName);
  await install(target, release);
  return `Updated ${layout.executable}. ${describeUnitState(target)}`;
}

export const notInstalled = (unit: string): StartError =>
  new StartError('NOT_INSTALLED', {
    where: unit,
    detail: 'the agent is not installed',
    help: 'run install instead',
  });

/**
 * Hands the node back to gardener-node-agent if it has one. Credentials and everything that a
 * config put on the node stay.
 */
export async function uninstall(target: Target, force: boolean): Promise<string> {
  const { disk } = target;
  await removeTemporaries(disk);
  const isActive = await isInCharge(disk);
  if (!isActive && !(await disk.has(layout.executable))) {
    await forgetOriginal(disk);
    return 'The agent is not installed.';
  }
  if (isActive && !force) await requireIdle(disk);
  if (isActive || (await disk.has(layout.record))) {
    const restore = await prepareOriginal(target, force);
    // A pull can take minutes.
    if (isActive && !force) await requireIdle(disk);
    await (restore === undefined ? removeUnit(target) : switchOver(target, restore));
  }
  // gardener-node-agent may have had no unit to return to. Its executable is still not ours to
  // delete.
  if (await isEntryOurs(disk)) await mirror(disk, layout.savedOriginal, layout.entry);
  await forgetOriginal(disk);
  const warning = await target.leaveNode?.();
  await target.images?.removeMounts();
  await disk.remove(layout.state);
  // Last, so that an interrupted run can be repeated.
  await disk.remove(layout.executable);
  const result = (await disk.has(layout.unit))
    ? `Handed the node back to gardener-node-agent. ${describeUnitState(target)}`
    : 'Removed the agent.';
  return warning === undefined ? result : `${result}\n${warning}`;
}

/**
 * An older executable may not know all keys of the installed config, and a newer config may have
 * keys that are new.
 */
export async function switchFiles({ disk, check }: Target): Promise<void> {
  const isConfigFirst =
    !(await disk.has(layout.config)) ||
    (await check(staged.executable, layout.config)) !== undefined;
  const order = isConfigFirst
    ? (['config', 'executable'] as const)
    : (['executable', 'config'] as const);
  for (const file of order) await disk.hardLink(staged[file], layout[file]);
}

export async function stage({ disk, check }: Target, release: Release): Promise<void> {
  const config = release.config ?? (await disk.text(layout.config));
  if (config === undefined && (await originalConfigs(disk)).length === 0) {
    throw new StartError('CONFIG_MISSING', {
      where: layout.originalState,
      detail: 'no gardener-node-agent configuration was found',
      help: 'name a config file with --config',
    });
  }
  await disk.write(staged.config, config ?? takeoverConfig, 0o600);
  await disk.copyExecutable(release.executable, staged.executable);
  const complaint = await check(staged.executable, staged.config);
  if (complaint !== undefined) {
    throw new StartError('CHECK_FAILED', {
      where: layout.executable,
      detail: `the new executable failed its check, so nothing was changed: ${complaint}`,
      help: 'check the config, and that programs may run from this directory',
    });
  }
}

async function forgetOriginal(disk: Disk): Promise<void> {
  await disk.remove(layout.record);
  await disk.remove(layout.savedOriginal);
}

export const isInCharge = async (disk: Disk): Promise<boolean> =>
  (await isEntryOurs(disk)) || isOurUnit(await disk.text(layout.unit));

export const describeUnitState = ({ services, service }: Target): string =>
  `${service?.name ?? unitName} ${services === undefined ? 'starts at the next boot' : 'is running'}.`;

/**
 * gardener-node-agent runs the OS update command as its child, and leaves no sign of that on disk.
 */
async function requireOriginalIdle({ disk, services, findChildName }: Target): Promise<void> {
  if (!(await disk.has(layout.entry)) || (await isInCharge(disk))) return;
  const pid = (await services?.process?.(unitName))?.mainPID;
  const command = pid ? await findChildName?.(pid) : undefined;
  if (command !== undefined) {
    throw new StartError('UPDATE_IN_PROGRESS', {
      where: unitName,
      detail: `gardener-node-agent is running ${JSON.stringify(command)}, which may be an OS update`,
      help: 'wait until it has finished, or stop the unit first',
    });
  }
}

async function requireIdle(disk: Disk): Promise<void> {
  if (isBusy(await disk.text(paths.journal))) {
    throw new StartError('UPDATE_IN_PROGRESS', {
      where: paths.journal,
      detail: 'the agent is in the middle of applying a config',
      help: 'wait until it has finished, or add --force',
    });
  }
}

function isBusy(journal = '{}'): boolean {
  try {
    return (JSON.parse(journal) as Journal).run?.finished === false;
  } catch {
    // An agent with an unreadable journal does nothing.
    return false;
  }
}
