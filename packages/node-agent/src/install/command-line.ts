// Runs the agent's commands `install`, `update` and `uninstall`. This file reads the arguments and
// the config, and then calls the installer for a Gardener node or the one for InPlacePools.
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { readConfigFile, StartError } from '@gardener-inplace/kube-runtime';
import { messageOf } from '@gardener-inplace/node-update/internal';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { createContainerdImages, removeImageMounts } from '../adapters/containerd-images.js';
import { execute } from '../adapters/execute.js';
import { createSystemctl } from '../adapters/systemctl.js';
import type { AgentConfig } from '../config/agent-config.js';
import { refuseControlPlane } from '../config/control-plane.js';
import {
  kubeadmKubeconfig,
  listKubeconfigPaths,
  withExistingKubeconfig,
} from '../config/kubelet-kubeconfig.js';
import { parseAgentConfig, readAgentConfigFile } from '../config/read-agent-config.js';
import { findChildName } from './child-process.js';
import { createDisk, type Disk } from './disk.js';
import { install, notInstalled, type Release, uninstall, update } from './installer.js';
import { layout, poolService, unitName } from './layout.js';
import { leaveNode } from './leave-node.js';
import {
  installForPools,
  otherModeInstalled,
  TryLater,
  uninstallForPools,
} from './pool-installer.js';
import type { InstallTarget } from './switch-over.js';

const commands = ['install', 'update', 'uninstall'] as const;
type Command = (typeof commands)[number];

export const isInstallerCommand = (word: string): word is Command =>
  commands.some((command) => command === word);

export const commandsHelp = `Commands:
  install [--config FILE]   install this executable as ${unitName}, replacing gardener-node-agent
  update [--config FILE]    replace the installed agent with this executable
  uninstall [--force]       remove the agent and hand the node back to gardener-node-agent
  licenses                  print the licenses of the bundled software

The first three accept --root DIR, to work on a machine image instead of this machine.
With --force, uninstall proceeds during an update, or if gardener-node-agent cannot be pulled.
A config with inPlacePools installs ${poolService.name} instead, and replaces nothing.
While an update of a pool runs, these commands change nothing and exit with 75.`;

const options = {
  config: { type: 'string' },
  root: { type: 'string' },
  force: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h' },
} as const;

/** Builds the error for a command line that cannot be used. */
export const badArguments = (detail: string, help = 'see --help'): StartError =>
  new StartError('ARGUMENTS_INVALID', { where: 'command line', detail, help });

/** The deadline for `restorecon`, and for the agent's check of its config. */
const programDeadlineMilliseconds = 60_000;

/** The agent either replaces gardener-node-agent, or runs the updates of InPlacePools. */
type Mode = 'gardener' | 'pools';

/** A command with everything that it needs to run. */
interface Invocation {
  readonly command: Command;
  readonly force: boolean;
  readonly config: AgentConfig | undefined;
  readonly target: InstallTarget;
  readonly release: Release;
}

interface LoadedConfig {
  /** The config that `--config` names, or else the installed one, if there is any. */
  readonly config: AgentConfig | undefined;
  /** The content of the file that `--config` names. */
  readonly text?: string;
}

/**
 * Runs a command, and resolves to the text to print. Rejects with an error for
 * `describeStartFailure`.
 */
export async function runInstaller(
  command: Command,
  args: readonly string[],
  executable: string,
): Promise<string> {
  const { values: flags } = parseArgs({ args: [...args], options });
  if (flags.help) return commandsHelp;

  const unsupportedFlag = command === 'uninstall' ? 'config' : 'force';
  if (flags[unsupportedFlag]) throw badArguments(`${command} has no option --${unsupportedFlag}`);

  const root = await resolveRoot(flags.root);
  const disk = createDisk(root);
  try {
    if (command !== 'uninstall') await refuseControlPlane(root);

    const { config, text } = await loadConfig(command, flags.config, disk);
    const invocation: Invocation = {
      command,
      force: flags.force,
      config,
      target: createInstallTarget(root, disk, config),
      release: { executable, config: text },
    };

    const mode = await chooseMode(invocation);
    return await (mode === 'pools' ? runForPools(invocation) : runForGardener(invocation));
  } catch (error) {
    throw explainSystemError(error, root);
  }
}

/** Returns the absolute path of the directory that `--root` names. */
async function resolveRoot(directory = '/'): Promise<string> {
  // The check comes first, because `resolve` would turn an empty value, as from an unset shell
  // variable, into the current directory.
  const stats = await stat(directory).catch(() => undefined);
  if (!stats?.isDirectory()) throw badArguments('--root must be an existing directory');
  return resolve(directory);
}

async function loadConfig(
  command: Command,
  file: string | undefined,
  disk: Disk,
): Promise<LoadedConfig> {
  if (file === undefined) return { config: await readInstalledConfig(command, disk) };

  // The file may be a pipe, which can be read only once, so its text is kept for the installer.
  const text = await readConfigFile(file);
  return { config: await parseAgentConfig(text, file), text };
}

async function readInstalledConfig(command: Command, disk: Disk): Promise<AgentConfig | undefined> {
  if (!(await disk.has(layout.config))) return undefined;

  const installed = readAgentConfigFile(await disk.locate(layout.config));
  // A broken config must not prevent the agent's removal.
  return command === 'uninstall' ? installed.catch(() => undefined) : installed;
}

/** Decides which installer runs the command. Rejects if the config does not fit the machine. */
async function chooseMode({ command, config, target }: Invocation): Promise<Mode> {
  const hasPoolUnit = await target.disk.has(poolService.unit);

  if (config?.inPlacePools === true) {
    if (command === 'update' && !hasPoolUnit) throw notInstalled(poolService.name);
    return 'pools';
  }
  if (!hasPoolUnit) return 'gardener';

  // An agent for InPlacePools is installed, but the config is missing, broken or not for pools.
  if (command === 'uninstall') return 'pools';
  throw otherModeInstalled('obeys InPlacePools');
}

function runForGardener({ command, force, target, release }: Invocation): Promise<string> {
  return withInstallerLock(target.disk, 'gardener', () => {
    switch (command) {
      case 'install':
        return install(target, release);
      case 'update':
        return update(target, release);
      case 'uninstall':
        return uninstall(target, { force });
    }
  });
}

async function runForPools(invocation: Invocation): Promise<string> {
  const { command, force, config, release } = invocation;
  const target = { ...invocation.target, service: poolService };
  if (command === 'uninstall') {
    return withInstallerLock(target.disk, 'pools', () => uninstallForPools(target, { force }));
  }

  const isMachineRunning = target.services !== undefined;
  if (isMachineRunning && config !== undefined) await requireKubeconfig(config, target.disk);
  return withInstallerLock(target.disk, 'pools', () => installForPools(target, release));
}

/**
 * Rejects if the host has no kubeconfig, because the installed agent would wait for one and say so
 * only in its log. A host that has yet to run `kubeadm join` is accepted, because it gets its
 * kubeconfig later.
 */
async function requireKubeconfig(config: AgentConfig, disk: Disk): Promise<void> {
  const willJoin =
    (await disk.has('/usr/bin/kubeadm')) && !(await disk.has('/var/lib/kubelet/pods'));
  const hasKubeconfig = (await withExistingKubeconfig(config)) !== undefined;
  const willGetKubeconfig = willJoin && config.kubeconfig === kubeadmKubeconfig;
  if (hasKubeconfig || willGetKubeconfig) return;

  throw new StartError('KUBECONFIG_NOT_FOUND', {
    where: 'kubeconfig',
    detail: `nothing was installed, because there is no kubeconfig at ${listKubeconfigPaths(config).join(', ')}`,
    help: "set kubeconfig in the agent's config, or agent.kubeconfig in the chart, to the file of the kubelet's flag --kubeconfig",
  });
}

/**
 * Runs `work` while no other installer can run. The lock is of the same kind as the agent's, but in
 * a directory of its own.
 */
async function withInstallerLock(
  disk: Disk,
  mode: Mode,
  work: () => Promise<string>,
): Promise<string> {
  const lock = await acquireAgentLock(await disk.locate(layout.runtime));
  if (!lock.isAcquired) {
    const where = `process ${lock.pid}`;
    const help = 'wait for it to end';
    if (mode === 'pools') {
      // An agent for InPlacePools also takes this lock when it begins an update.
      const detail = 'another installer is running, or the agent is beginning an update';
      throw new TryLater('INSTALLER_RUNNING', { where, detail, help });
    }
    const detail = 'another installer is running';
    throw new StartError('INSTALLER_RUNNING', { where, detail, help });
  }

  try {
    return await work();
  } finally {
    await lock.release();
  }
}

/** Turns a failed system call into `FILE_UNWRITABLE`. Any other error is returned as it is. */
function explainSystemError(error: unknown, root: string): unknown {
  const { syscall, path = root } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return error;

  return new StartError('FILE_UNWRITABLE', {
    where: path,
    detail: messageOf(error),
    help: 'run the command as root, and check that the file system is writable and has space',
  });
}

/**
 * Connects the installer to the machine below `root`. For any root but `/`, it never uses this
 * machine's systemd and containerd, only the replacements that a config for that root names.
 */
function createInstallTarget(
  root: string,
  disk: Disk,
  config: AgentConfig | undefined,
): InstallTarget {
  const configuredRoot = resolve(config?.root ?? '/');
  if (configuredRoot !== '/' && configuredRoot !== root) {
    throw badArguments(
      `the config is for the root ${configuredRoot}`,
      'name that directory with --root',
    );
  }

  const isThisMachine = root === '/';
  // If the roots differ, `root` holds a machine image, whose agent starts only after a boot.
  const isRunning = configuredRoot === root;
  const { systemctl, ctr } = config ?? {};
  const hasContainerd = isThisMachine || Boolean(ctr);
  const images = {
    ...createContainerdImages({ root, program: ctr }),
    removeMounts: () => removeImageMounts({ root, program: ctr }),
  };

  return {
    disk,
    sleep,
    findChildName: isThisMachine ? findChildName : undefined,
    relabel: isThisMachine ? relabelExecutable : undefined,
    leaveNode: isRunning ? () => leaveNode(config) : undefined,
    services: isRunning
      ? createSystemctl({ root, ...(systemctl && { program: systemctl }) })
      : undefined,
    images: isRunning && hasContainerd ? images : undefined,
    check: (executable, configFile) => checkConfig(disk, executable, configFile),
  };
}

/**
 * Gives the executable its SELinux label. systemd starts only files that are labeled as programs,
 * and a newly created /opt/bin lacks that label. A failure is ignored, because hosts without
 * SELinux have no `restorecon`.
 */
function relabelExecutable(): Promise<unknown> {
  return execute(['restorecon'], [dirname(layout.executable), layout.executable], {
    deadlineMilliseconds: programDeadlineMilliseconds,
  }).catch(() => undefined);
}

/** Runs an executable with `--check` on a config. Resolves to the error message if that fails. */
async function checkConfig(
  disk: Disk,
  executable: string,
  configFile: string,
): Promise<string | undefined> {
  const program = await disk.locate(executable);
  const args = ['--config', await disk.locate(configFile), '--check'];
  try {
    await execute([program], args, { deadlineMilliseconds: programDeadlineMilliseconds });
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}
