// Runs the agent's process: connects to the API server, takes the node's lock, and then either
// applies OperatingSystemConfigs or obeys InPlacePools.
import { dirname } from 'node:path';
import {
  type ClosableKubeClient,
  ConfigError,
  isKubeError,
  type ProgramContext,
  StartError,
} from '@gardener-inplace/kube-runtime';
import { runNodeAgent } from '@gardener-inplace/node-update';
import {
  createNotifier,
  createProblemList,
  defaultSettings,
  defaultTimeouts,
  diskProblem,
  errorDetail,
  linkedSignal,
  paths,
  ProblemError,
  writeFirstKubeconfig,
} from '@gardener-inplace/node-update/internal';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { removeImageMounts } from '../adapters/containerd-images.js';
import { systemClock } from '../adapters/system-clock.js';
import type { AgentConfig } from './agent-config.js';
import { refuseControlPlane } from './control-plane.js';
import { readGardenerConfig } from './gardener-config.js';
import { awaitConnection, type Connection, obeyPools } from './pool-mode.js';
import { openClient, portsFromConfig, portsWithoutClient } from './ports-from-config.js';
import { buildSettings } from './build-settings.js';
import { type RunningProgram, startPeriodicTasks, startReporting } from './start-periodic-tasks.js';

/** Runs the agent until the signal aborts, or until it asks to be restarted. */
export async function runFromConfig(context: ProgramContext<AgentConfig>): Promise<void> {
  await refuseControlPlane(context.config.root);
  const connection =
    context.config.inPlacePools === true
      ? await awaitConnection(context)
      : await bootstrapAndConnect(context);
  if (connection !== undefined) await runConnected(context, connection);
}

async function runConnected(
  context: ProgramContext<AgentConfig>,
  { client, config }: Connection,
): Promise<void> {
  const { log } = context;
  const { signal, end } = linkedSignal(context.signal);
  const changes = createNotifier();
  const ports = portsFromConfig(
    config,
    client,
    log,
    signal,
    createProblemList(systemClock, changes.notify),
  );
  const program = { config, client, ports, signal };

  // Reporting starts after the lock is taken, or earlier if a disk problem prevents taking it.
  let reporting: Promise<unknown> | undefined;
  const ensureReporting = (): void => {
    reporting ??= startReporting(program, changes);
  };

  let periodicTasks: Promise<unknown> | undefined;
  let release: (() => Promise<void>) | undefined;
  try {
    release = await takeLock(program, ensureReporting);
    if (release === undefined) return;
    log.info({ root: config.root, probes: await context.serveProbes() }, 'node agent started');
    ensureReporting();

    if (config.inPlacePools === true) {
      await obeyPools(program, end);
    } else {
      periodicTasks = startPeriodicTasks(program, end);
      await applyConfigs(program);
    }
    log.info({ end: context.signal.aborted ? 'stopped' : 'restart' }, 'node agent ended');
  } finally {
    end();
    await Promise.all([reporting, periodicTasks]);
    // Failing to remove the lock, as on a read-only disk, is harmless. The lock then names a dead
    // process, so the next agent can take it.
    await release?.().catch((error: unknown) =>
      log.error({ detail: errorDetail(error) }, 'cannot remove the lock'),
    );
  }
}

async function applyConfigs({ config, ports, signal }: RunningProgram): Promise<void> {
  const imageOptions = { root: config.root, ...(config.ctr && { program: config.ctr }) };
  await removeImageMounts(imageOptions).catch((error: unknown) =>
    ports.logger.error(
      { detail: errorDetail(error) },
      'cannot remove the image mounts of an earlier process',
    ),
  );
  await runNodeAgent({ ports, ...buildSettings(config), timeouts: config.timeouts, signal });
}

/** Connects an agent on a Gardener node. Resolves to undefined if the signal aborts first. */
async function bootstrapAndConnect(
  context: ProgramContext<AgentConfig>,
): Promise<Connection | undefined> {
  const config = await bootstrap(context);
  if (context.signal.aborted) return undefined;
  return { client: await connect(context), config };
}

/**
 * Completes the agent's config from Gardener's config file, and writes the first kubeconfig of a
 * new machine. The result does not get Gardener's `apiServer`, because from then on the kubeconfig
 * names the API server.
 */
async function bootstrap({
  config: agentConfig,
  log,
  signal,
}: ProgramContext<AgentConfig>): Promise<AgentConfig> {
  const gardenerConfig = await readGardenerConfig(agentConfig.root).catch(
    (error: unknown): undefined => {
      log.error({ detail: errorDetail(error) }, "cannot read Gardener's config file");
    },
  );
  const config = {
    ...agentConfig,
    secretName: agentConfig.secretName ?? gardenerConfig?.secretName,
    clusterCA: agentConfig.clusterCA ?? gardenerConfig?.clusterCA,
  };
  if (config.kubeconfig === undefined) return config;

  const settings = {
    ...defaultSettings,
    ...buildSettings({ ...config, apiServer: agentConfig.apiServer ?? gardenerConfig?.apiServer }),
    timeouts: { ...defaultTimeouts, ...config.timeouts },
  };
  await writeFirstKubeconfig({ ports: portsWithoutClient(config, log), settings, signal });
  return config;
}

/** Opens the client. A kubeconfig or server that cannot be used is reported as a config error. */
async function connect({
  config,
  configFile,
  clientOptions,
  defer,
}: ProgramContext<AgentConfig>): Promise<ClosableKubeClient> {
  const client = await openClient(config, clientOptions).catch((error: unknown) => {
    if (!isKubeError(error)) throw error;
    const problem =
      config.server === undefined
        ? {
            path: 'kubeconfig',
            help: `put a kubeconfig there, or set apiServer and put a bootstrap token into ${paths.bootstrapToken}`,
          }
        : { path: 'server', help: "set it to the URL of this node's API server" };
    throw new ConfigError('CONFIG_INVALID', {
      object: configFile,
      detail: error.message,
      ...problem,
    });
  });
  defer('client', () => client.close());
  return client;
}

/**
 * Takes the agent's lock, and resolves to the function that releases it. If the disk is full or
 * read-only, it reports that and keeps trying. Resolves to undefined if the signal aborts first.
 */
async function takeLock(
  { config, ports, signal }: RunningProgram,
  ensureReporting: () => void,
): Promise<(() => Promise<void>) | undefined> {
  for (let tries = 0; !signal.aborted; tries += 1) {
    try {
      const lock = await acquireAgentLock(config.root);
      ports.problems.clear('lock');
      if (lock.isAcquired) return lock.release;
      throw new StartError('AGENT_RUNNING', {
        where: `process ${lock.pid}`,
        detail: 'another agent runs on this node',
        help: 'stop it first',
      });
    } catch (error) {
      const problem = diskProblem(error);
      if (problem === undefined) throw error;

      if (tries === 0) ports.logger.error({ ...problem }, 'waiting for a writable disk');
      ports.problems.report('lock', new ProblemError({ ...problem, place: dirname(paths.lock) }));
      ensureReporting();
      await ports.clock
        .sleep(config.timeouts.poll ?? defaultTimeouts.poll, signal)
        .catch(() => undefined);
    }
  }
  return undefined;
}
