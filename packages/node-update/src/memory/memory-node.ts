import type { Input, InputOptions, Node, Pod, Secret } from '@gardener-inplace/api';
import type { CommandRequest, CommandResult, CommandTrace, Ports, UnitProcess } from '../ports.js';
import { kubeletUnit } from '../paths.js';
import { createMemoryApi } from './memory-api.js';
import { createMemoryFiles, type MemoryFile } from './memory-files.js';
import { startMemoryKubelet } from './memory-kubelet.js';

/** What a node in memory starts with. Everything has a harmless default. */
export interface MemoryNodeOptions {
  /** The Node object. Default: the machine has not registered yet. */
  readonly node?: Node | undefined;
  /** Pods in the cluster. Default: none. */
  readonly pods?: readonly Pod[];
  /** Secrets with configs and tokens. Default: none. */
  readonly secrets?: readonly Secret[];
  /** Initial files, as contents by absolute path. Default: none. */
  readonly files?: Readonly<Record<string, string>>;
  /** Default: `node-1`. */
  readonly hostName?: string;
  /** Content of /etc/os-release. Default: the file is missing. */
  readonly osRelease?: string | undefined;
  /** ID of the current boot. Default: `boot-1`. */
  readonly bootID?: string;
  /** Simulates the OS update command. Default: it succeeds without changing anything. */
  readonly command?: (
    request: CommandRequest,
    node: MemoryNode,
  ) => CommandResult | Promise<CommandResult>;
  /** Simulates the kubelet's health check. Default: healthy. */
  readonly kubelet?: () => { readonly healthy: boolean; readonly detail: string };
  /**
   * Simulates the process of kubelet.service. Default: one stable process with a restart delay of 5
   * seconds.
   */
  readonly kubeletProcess?: () => UnitProcess | undefined;
  /** Whether a kubelet that is bootstrapped gets its certificate. Default true. */
  readonly signsKubelet?: boolean;
  /** Called before every change to the node or the cluster. Throw to prevent the change. */
  readonly beforeEffect?: (effect: string) => void;
  /** Units that cannot be restarted. */
  readonly failingUnits?: readonly string[];
}

/**
 * A node, its host and its API server in memory: every port of the agent, with time that passes
 * only in sleep.
 */
export interface MemoryNode {
  /** Pass these to `runNodeAgent`. */
  readonly ports: Ports;
  /** The current files, by absolute path. */
  readonly files: ReadonlyMap<string, MemoryFile>;
  /** The pods that the agent has not deleted. */
  readonly pods: ReadonlyMap<string, Pod>;
  /** What was asked of the init system, in order: `restart kubelet.service`. */
  readonly jobs: readonly string[];
  /** The OS update commands that were run, in order. */
  readonly commands: readonly CommandRequest[];
  /** The agent's log, a line for each entry. */
  readonly log: readonly string[];
  /** How often the agent has fetched its tokens. */
  readonly tokenSyncs: () => number;
  /** The current Node object. Undefined if it does not exist. */
  readonly node: () => Node | undefined;
  /** Changes the Node, as an orchestrator or a user would. */
  readonly setNode: (change: (node: Node | undefined) => Node | undefined) => void;
  /** Creates or replaces a Secret, for example to deliver a new config. */
  readonly setSecret: (secret: Secret) => void;
  /** Replaces /etc/os-release. */
  readonly setOsRelease: (text: string | undefined) => void;
  /** Changes the boot ID. It does not stop a running agent. */
  readonly reboot: (bootID: string) => void;
  /** Milliseconds since the epoch. */
  readonly now: () => number;
}

/** A {@link MemoryNode} that also takes a Node as a client provides it. */
type NewMemoryNode = MemoryNode & {
  /** Changes the Node, as an orchestrator or a user would. */
  readonly setNode: (change: (node: Node | undefined) => Input<Node> | undefined) => void;
};

/**
 * Creates a machine and an API server in memory, to run the agent without touching anything. Waits
 * take no real time.
 *
 * @example const { ports } = createMemoryNode({ node, secrets: [nodeAgentSecretOf(config)] });
 */
export function createMemoryNode(
  options: InputOptions<MemoryNodeOptions, 'node' | 'pods'> = {},
): NewMemoryNode {
  const effect = options.beforeEffect ?? (() => undefined);
  const { files, port, put } = createMemoryFiles(options.files ?? {}, effect);
  const api = createMemoryApi(options, effect);
  const jobs: string[] = [];
  const commands: CommandRequest[] = [];
  const log: string[] = [];
  const traces = new Map<string, CommandTrace>();
  let time = Date.UTC(2026, 0, 1);
  let osRelease = options.osRelease;
  let bootID = options.bootID ?? 'boot-1';
  let tokenSyncs = 0;

  const job = async (verb: string, unit?: string): Promise<void> => {
    const text = unit === undefined ? verb : `${verb} ${unit}`;
    effect(text);
    jobs.push(text);
    if (verb === 'restart' && unit !== undefined && options.failingUnits?.includes(unit)) {
      throw new Error(`the job "${text}" failed`);
    }
    if (text === `restart ${kubeletUnit}` && options.signsKubelet !== false) {
      await startMemoryKubelet(files, put);
    }
  };

  const note = (fields: object, message: string): void => {
    log.push(Object.keys(fields).length === 0 ? message : `${message} ${JSON.stringify(fields)}`);
  };

  const ports: Ports = {
    files: port,
    api: api.port,
    services: {
      daemonReload: () => job('daemon-reload'),
      enable: (unit) => job('enable', unit),
      disable: (unit) => job('disable', unit),
      stop: (unit) => job('stop', unit),
      restart: (unit) => job('restart', unit),
      process: async () =>
        options.kubeletProcess === undefined
          ? { mainPID: 1, restartMilliseconds: 5000 }
          : options.kubeletProcess(),
    },
    commands: {
      run: async (request) => {
        effect(`run ${request.command}`);
        commands.push(request);
        traces.set(request.attempt, {});
        const result = (await options.command?.(request, memory)) ?? { exitCode: 0, output: '' };
        traces.set(request.attempt, { result });
        return result;
      },
      traceOf: async (attempt) => traces.get(attempt),
      isRunning: async () => false,
      stop: async () => undefined,
    },
    clock: {
      now: () => time,
      monotonic: () => time,
      sleep: async (milliseconds, signal) => {
        signal.throwIfAborted();
        time += milliseconds;
        // Others get their turn, as in real time.
        await new Promise((resolve) => setImmediate(resolve));
        signal.throwIfAborted();
      },
    },
    host: {
      osRelease: async () => osRelease,
      hostname: async () => options.hostName ?? 'node-1',
      bootID: async () => bootID,
    },
    kubelet: { check: async () => options.kubelet?.() ?? { healthy: true, detail: 'ok' } },
    certificates: {
      request: async ({ commonName }) => ({
        certificate: `certificate of ${commonName}`,
        key: 'key',
      }),
    },
    tokens: {
      sync: async () => {
        effect('sync tokens');
        tokenSyncs += 1;
      },
    },
    images: {
      extract: ({ image, filePathInImage, destination, mode }) =>
        port.write(destination, `${image}:${filePathInImage}`, mode),
    },
    logger: { info: note, error: note },
  };
  const memory: NewMemoryNode = {
    ports,
    files,
    jobs,
    commands,
    log,
    pods: api.pods,
    node: api.node,
    setNode: api.setNode,
    setSecret: api.setSecret,
    tokenSyncs: () => tokenSyncs,
    setOsRelease: (text) => {
      osRelease = text;
    },
    reboot: (id) => {
      bootID = id;
    },
    now: () => time,
  };
  return memory;
}
