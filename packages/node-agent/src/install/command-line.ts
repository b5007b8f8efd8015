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
import {
  kubeadmKubeconfig,
  listKubeconfigPaths,
  withKubeconfig,
} from '../config/kubelet-kubeconfig.js';
import { parseAgentConfig, readAgentConfigFile } from '../config/read-agent-config.js';
import { findChildName } from './child-process.js';
import { createDisk, type Disk } from './disk.js';
import { install, notInstalled, uninstall, update } from './installer.js';
import { layout, poolService, unitName } from './layout.js';
import { leaveNode } from './leave-node.js';
import { installForPools, otherMode, TryLater, uninstallForPools } from './pool-installer.js';
import type { Target } from './switch-over.js';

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

export const badArguments = (detail: string, help = 'see --help'): StartError =>
  new StartError('ARGUMENTS_INVALID', { where: 'command line', detail, help });

/** Resolves to what is printed. Rejects with an error for `describeStartFailure`. */
export async function runInstaller(
  command: Command,
  args: readonly string[],
  executable: string,
): Promise<string> {
  const { values } = parseArgs({ args: [...args], options });
  if (values.help) return commandsHelp;
  const foreign = command === 'uninstall' ? 'config' : 'force';
  if (values[foreign]) throw badArguments(`${command} has no option --${foreign}`);
  // Checked before it is resolved: an empty value, as from an unset variable, must not mean the
  // current directory.
  if (!(await stat(values.root ?? '/').catch(() => undefined))?.isDirectory()) {
    throw badArguments('--root must be an existing directory');
  }
  const root = resolve(values.root ?? '/');
  const disk = createDisk(root);
  try {
    // Read once, because the file may be a pipe.
    const given =
      values.config === undefined
        ? undefined
        : { file: values.config, text: await readConfigFile(values.config) };
    const config = await (given
      ? parseAgentConfig(given.text, given.file)
      : installedConfig(command, disk));
    const target = createInstallTarget(root, disk, config);
    const release = { executable, config: given?.text };
    const hasPoolUnit = await disk.has(poolService.unit);
    if (config?.inPlacePools !== true && hasPoolUnit && command !== 'uninstall') {
      throw otherMode('obeys InPlacePools');
    }
    if (config?.inPlacePools !== true && !hasPoolUnit) {
      return await locked(disk, StartError, () =>
        command === 'uninstall'
          ? uninstall(target, values.force)
          : { install, update }[command](target, release),
      );
    }
    if (command === 'update' && !hasPoolUnit) throw notInstalled(poolService.name);
    if (command !== 'uninstall' && config !== undefined && target.services !== undefined) {
      await requireKubeconfig(config, disk);
    }
    const forPools = { ...target, service: poolService };
    return await locked(disk, TryLater, () =>
      command === 'uninstall'
        ? uninstallForPools(forPools, values.force)
        : installForPools(forPools, release),
    );
  } catch (error) {
    const { syscall, path = root } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const help =
      'run the command as root, and check that the file system is writable and has space';
    throw new StartError('FILE_UNWRITABLE', { where: path, detail: messageOf(error), help });
  }
}

/**
 * An agent without one would wait in silence. A host that kubeadm has yet to join gets its file
 * later.
 */
async function requireKubeconfig(config: AgentConfig, disk: Disk): Promise<void> {
  const willJoin =
    (await disk.has('/usr/bin/kubeadm')) && !(await disk.has('/var/lib/kubelet/pods'));
  if ((await withKubeconfig(config)) || (config.kubeconfig === kubeadmKubeconfig && willJoin)) {
    return;
  }
  throw new StartError('KUBECONFIG_NOT_FOUND', {
    where: 'kubeconfig',
    detail: `nothing was installed, because there is no kubeconfig at ${listKubeconfigPaths(config).join(', ')}`,
    help: "set kubeconfig in the agent's config, or agent.kubeconfig in the chart, to the file of the kubelet's flag --kubeconfig",
  });
}

async function installedConfig(command: Command, disk: Disk): Promise<AgentConfig | undefined> {
  if (!(await disk.has(layout.config))) return undefined;
  const installed = readAgentConfigFile(await disk.locate(layout.config));
  // A broken config must not block the way back.
  return command === 'uninstall' ? installed.catch(() => undefined) : installed;
}

/**
 * With SELinux, systemd starts only a file with the label of a program, which a new /opt/bin lacks.
 * Other hosts have no restorecon.
 */
const relabel = (): Promise<unknown> =>
  execute(['restorecon'], [dirname(layout.executable), layout.executable], {
    deadlineMilliseconds: 60_000,
  }).catch(() => undefined);

/**
 * Below another root, this machine's systemd and containerd are never used: only the replacements
 * that a config for that root names.
 */
function createInstallTarget(root: string, disk: Disk, config: AgentConfig | undefined): Target {
  const configured = resolve(config?.root ?? '/');
  if (configured !== '/' && configured !== root) {
    throw badArguments(
      `the config is for the root ${configured}`,
      'name that directory with --root',
    );
  }
  const isRunning = configured === root;
  const { systemctl, ctr } = config ?? {};
  const images = {
    ...createContainerdImages({ root, program: ctr }),
    removeMounts: () => removeImageMounts({ root, program: ctr }),
  };
  return {
    disk,
    sleep,
    findChildName: root === '/' ? findChildName : undefined,
    relabel: root === '/' ? relabel : undefined,
    leaveNode: isRunning ? () => leaveNode(config) : undefined,
    services: isRunning
      ? createSystemctl({ root, ...(systemctl && { program: systemctl }) })
      : undefined,
    images: isRunning && (root === '/' || ctr) ? images : undefined,
    check: async (executable, file) =>
      execute([await disk.locate(executable)], ['--config', await disk.locate(file), '--check'], {
        deadlineMilliseconds: 60_000,
      }).then(() => undefined, messageOf),
  };
}

/** The same kind of lock as the agent's, in a directory of its own. */
async function locked(
  disk: Disk,
  Refusal: typeof StartError,
  work: () => Promise<string>,
): Promise<string> {
  const lock = await acquireAgentLock(await disk.locate(layout.runtime));
  if (!lock.isHeld) {
    throw new Refusal('INSTALLER_RUNNING', {
      where: `process ${lock.pid}`,
      detail: `another installer is running${Refusal === TryLater ? ', or the agent is beginning an update' : ''}`,
      help: 'wait for it to end',
    });
  }
  try {
    return await work();
  } finally {
    await lock.release();
  }
}
