import { basename, dirname, resolve } from 'node:path';
import type { Disk } from '../../src/install/disk.js';
import type { Release } from '../../src/install/installer.js';
import type { InstallTarget } from '../../src/install/switch-over.js';

export const unit = '/etc/systemd/system/gardener-node-agent.service';
export const entry = '/opt/bin/gardener-node-agent';
export const agentConfig = '/var/lib/gardener-inplace-node-agent/agent.yaml';

export const gardenletUnit = (version: string): string =>
  `# ${version}\n[Service]\nExecStart=${entry} --config-dir=/var/lib/gardener-node-agent`;

/** What either agent writes for a config of this Gardener version. */
export const applied = (version: string): Record<string, string> => ({
  [`/var/lib/gardener-node-agent/config-${version}.yaml`]: 'kind: NodeAgentConfiguration',
  '/var/lib/gardener-node-agent/last-applied-osc.yaml': JSON.stringify({
    apiVersion: 'extensions.gardener.cloud/v1alpha1',
    kind: 'OperatingSystemConfig',
    spec: {
      files: [
        {
          path: entry,
          content: {
            imageRef: { image: `original:${version}`, filePathInImage: '/gardener-node-agent' },
          },
        },
      ],
      units: [
        {
          name: 'gardener-node-agent.service',
          content: gardenletUnit(version),
          dropIns: [{ name: `${version}.conf`, content: '[Service]' }],
        },
      ],
    },
  }),
});

export const shootNode = (version: string): Record<string, string> => ({
  ...applied(version),
  [entry]: `original:${version}`,
  [unit]: gardenletUnit(version),
  [`${unit}.d/${version}.conf`]: '[Service]',
  '/var/lib/gardener-node-agent/credentials/kubeconfig': 'credentials',
});

/**
 * A disk in memory with a stand-in for systemd. An executable is a file that contains its name, and
 * a link is `-> TARGET`.
 */
export function createMachine(initial: Record<string, string> = {}) {
  const stored = new Map<string, string>();
  const raw = (path: string): string => {
    if (!stored.has(path)) throw new Error(`${path} does not exist`);
    return stored.get(path)!;
  };
  const targetOf = (path: string): string | undefined =>
    /^-> (.*)/.exec(stored.get(path) ?? '')?.[1];
  const read = (path: string): string => raw(resolve(dirname(path), targetOf(path) ?? path));
  const write = (files: Record<string, string>): void =>
    Object.entries(files).forEach(([path, text]) => stored.set(path, text));
  const below = (path: string): string[] =>
    [...stored.keys()].filter((file) => `${file}/`.startsWith(`${path}/`));
  const disk: Disk = {
    locate: async (path) => path,
    has: async (path) => below(path).length > 0,
    text: async (path) => stored.get(path),
    list: async (path) => below(path).map((file) => basename(file)),
    linkTarget: async (path) => targetOf(path),
    write: async (path, text) => write({ [path]: text }),
    copyExecutable: async (name, path) => write({ [path]: name }),
    hardLink: async (existing, path) => write({ [path]: raw(existing) }),
    symlink: async (to, path) => write({ [path]: `-> ${to}` }),
    remove: async (path) => below(path).forEach((file) => stored.delete(file)),
  };
  write(initial);
  /** The executable that the unit on disk would start. */
  const started = (): string => read(/ExecStart=(\S+)/.exec(read(unit))![1]!);
  const state = { running: initial[entry], crashing: 'nothing', pid: 1, isRegistryUp: true };
  const idle = async (): Promise<void> => undefined;
  const target: InstallTarget = {
    disk,
    sleep: idle,
    // Each version reads the configs of earlier ones.
    check: async (executable, config) =>
      read(config).startsWith('needs ours') && read(config) > `needs ${read(executable)}`
        ? 'unknown key'
        : undefined,
    services: {
      daemonReload: idle,
      enable: idle,
      disable: idle,
      stop: async () => {
        state.running = undefined;
      },
      restart: async () => {
        state.running = started();
      },
      process: async () => {
        if (state.running === state.crashing) state.pid += 1;
        return { mainPID: state.pid, restartMilliseconds: 5000 };
      },
    },
    images: {
      removeMounts: idle,
      extract: ({ image, destination, mode }) =>
        state.isRegistryUp
          ? disk.write(destination, image, mode)
          : Promise.reject(new Error('no route')),
    },
  };
  const release = (executable: string, config?: string): Release => ({ executable, config });
  const files = (): Record<string, string> => Object.fromEntries(stored);
  return { target, state, read, write, started, release, files };
}

export type Machine = ReturnType<typeof createMachine>;

/**
 * Runs a command whose change number `at` never happens, nor anything after it. Resolves to false
 * if the command has fewer changes.
 */
export function interrupt(
  target: InstallTarget,
  at: number,
  command: (target: InstallTarget) => Promise<unknown>,
): Promise<boolean> {
  let changes = 0;
  return new Promise((resolve, reject) => {
    const counted =
      <Args extends unknown[]>(change: (...args: Args) => Promise<void>) =>
      (...args: Args): Promise<void> => {
        changes += 1;
        return changes === at ? new Promise(() => resolve(true)) : change(...args);
      };
    const { disk, services } = target;
    command({
      ...target,
      services: { ...services!, restart: counted((name: string) => services!.restart(name)) },
      disk: {
        ...disk,
        write: counted(disk.write),
        copyExecutable: counted(disk.copyExecutable),
        hardLink: counted(disk.hardLink),
        symlink: counted(disk.symlink),
        remove: async (path) => ((await disk.has(path)) ? counted(disk.remove)(path) : undefined),
      },
    }).then(() => resolve(false), reject);
  });
}
