// Installs, updates and uninstalls the agent on a Gardener node, where it replaces
// gardener-node-agent. Each command resolves to a message for the user.
import { basename } from 'node:path';
import { StartError } from '@gardener-inplace/kube-runtime';
import type { Journal } from '@gardener-inplace/node-update';
import { defaultSettings, paths } from '@gardener-inplace/node-update/internal';
import { beside, type Disk } from './disk.js';
import { isOurUnit, layout, ownScope, unitContent, unitName } from './layout.js';
import { isEntryOurs, listOriginalConfigs, prepareRestore, saveOriginal } from './original.js';
import {
  mirrorFile,
  removeTemporaries,
  removeUnit,
  switchOver,
  type InstallTarget,
} from './switch-over.js';

/** What to install. */
export interface Release {
  /** The path under which this process finds the executable, not a path on the node. */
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
 * Takes the node over from gardener-node-agent, or replaces an installed agent. It may be
 * interrupted at any point: after each step, the unit starts either the old or the new agent.
 */
export async function install(target: InstallTarget, release: Release): Promise<string> {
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
    // If a first installation has failed, there is nothing for `uninstall` to restore.
    if (!(await disk.has(layout.executable)) && !(await isInCharge(disk))) {
      await forgetOriginal(disk);
    }
  }
  return `Installed ${layout.executable}. ${describeUnitState(target)}`;
}

/** Like `install`, but never takes a node over, so it is safe to run on a whole fleet. */
export async function update(target: InstallTarget, release: Release): Promise<string> {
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
export async function uninstall(
  target: InstallTarget,
  { force }: { readonly force: boolean },
): Promise<string> {
  const { disk } = target;
  await removeTemporaries(disk);
  const wasInCharge = await isInCharge(disk);
  if (!wasInCharge && !(await disk.has(layout.executable))) {
    await forgetOriginal(disk);
    return 'The agent is not installed.';
  }

  if (wasInCharge && !force) await requireIdle(disk);
  if (wasInCharge || (await disk.has(layout.record))) {
    const restore = await prepareRestore(target, force);
    // Pulling the image can take minutes, in which the agent may have begun to apply a config.
    if (wasInCharge && !force) await requireIdle(disk);
    await (restore === undefined ? removeUnit(target) : switchOver(target, restore));
  }

  // The entry still points to our executable if gardener-node-agent had no unit to restore. Its
  // executable is put back anyway, because we must not delete it.
  if (await isEntryOurs(disk)) await mirrorFile(disk, layout.savedOriginal, layout.entry);
  await forgetOriginal(disk);

  const warning = await target.leaveNode?.();
  await target.images?.removeMounts();
  await disk.remove(layout.state);
  // The executable is removed last, so that an interrupted run can be repeated.
  await disk.remove(layout.executable);

  const result = (await disk.has(layout.unit))
    ? `Handed the node back to gardener-node-agent. ${describeUnitState(target)}`
    : 'Removed the agent.';
  return warning === undefined ? result : `${result}\n${warning}`;
}

/**
 * Puts the staged executable and config in place. The order matters if the agent starts between the
 * two steps. The executable usually goes first, because the installed one may not know all keys of
 * the new config. The config goes first if there is none yet, or if the staged executable rejects
 * the installed config, as it may in a downgrade.
 */
export async function switchFiles({ disk, check }: InstallTarget): Promise<void> {
  const isConfigFirst =
    !(await disk.has(layout.config)) ||
    (await check(staged.executable, layout.config)) !== undefined;
  const order = isConfigFirst
    ? (['config', 'executable'] as const)
    : (['executable', 'config'] as const);
  for (const file of order) await disk.hardLink(staged[file], layout[file]);
}

/** Writes the new executable and config under temporary names, and checks that they work. */
export async function stage({ disk, check }: InstallTarget, release: Release): Promise<void> {
  const config = release.config ?? (await disk.text(layout.config));
  if (config === undefined && (await listOriginalConfigs(disk)).length === 0) {
    throw new StartError('CONFIG_MISSING', {
      where: layout.originalState,
      detail: 'no gardener-node-agent configuration was found',
      help: 'name a config file with --config',
    });
  }

  await disk.write(staged.config, config ?? takeoverConfig, 0o600);
  await disk.copyExecutable(release.executable, staged.executable);

  const checkFailure = await check(staged.executable, staged.config);
  if (checkFailure !== undefined) {
    throw new StartError('CHECK_FAILED', {
      where: layout.executable,
      detail: `the new executable failed its check, so nothing was changed: ${checkFailure}`,
      help: 'check the config, and that programs may run from this directory',
    });
  }
}

async function forgetOriginal(disk: Disk): Promise<void> {
  await disk.remove(layout.record);
  await disk.remove(layout.savedOriginal);
}

/** Whether the unit of gardener-node-agent starts our agent, directly or through the link. */
export const isInCharge = async (disk: Disk): Promise<boolean> =>
  (await isEntryOurs(disk)) || isOurUnit(await disk.text(layout.unit));

export function describeUnitState({ services, service }: InstallTarget): string {
  const state = services === undefined ? 'starts at the next boot' : 'is running';
  return `${service?.name ?? unitName} ${state}.`;
}

/**
 * Throws if gardener-node-agent has a child process, which may be the OS update command. Nothing on
 * disk shows whether that command is running.
 */
async function requireOriginalIdle({
  disk,
  services,
  findChildName,
}: InstallTarget): Promise<void> {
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

/** Throws if our own agent is in the middle of applying a config. */
async function requireIdle(disk: Disk): Promise<void> {
  if (hasUnfinishedRun(await disk.text(paths.journal))) {
    throw new StartError('UPDATE_IN_PROGRESS', {
      where: paths.journal,
      detail: 'the agent is in the middle of applying a config',
      help: 'wait until it has finished, or add --force',
    });
  }
}

function hasUnfinishedRun(journal = '{}'): boolean {
  try {
    return (JSON.parse(journal) as Journal).run?.finished === false;
  } catch {
    // An agent with an unreadable journal does nothing.
    return false;
  }
}
