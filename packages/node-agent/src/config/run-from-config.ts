import { dirname } from 'node:path';
import {
  type ClosableKubeClient,
  ConfigError,
  isKubeError,
  type ProgramContext,
  StartError,
} from '@gardener-inplace/kube-runtime';
import { defaultTimeouts, paths, runNodeAgent } from '@gardener-inplace/node-update';
import {
  createNotifier,
  createProblemList,
  defaultSettings,
  diskProblem,
  linkedSignal,
  messageOf,
  ProblemError,
  writeFirstKubeconfig,
} from '@gardener-inplace/node-update/internal';
import { acquireAgentLock } from '../adapters/agent-lock.js';
import { removeImageMounts } from '../adapters/containerd-images.js';
import { systemClock } from '../adapters/system-clock.js';
import type { AgentConfig } from './agent-config.js';
import { readGardenerConfig } from './gardener-config.js';
import { awaitClient, obeyPools } from './pool-mode.js';
import { openClient, portsFromConfig, portsWithoutClient } from './ports-from-config.js';
import { buildSettings } from './build-settings.js';
import { type RunningProgram, startPeriodicTasks, startReporting } from './start-periodic-tasks.js';

/** Runs the agent until the signal aborts, or until it asks to be restarted. */
export async function runFromConfig(context: ProgramContext<AgentConfig>): Promise<void> {
  const { log } = context;
  const isForPools = context.config.inPlacePools === true;
  const given = isForPools ? context.config : await bootstrap(context);
  if (context.signal.aborted) return;
  const [client, config = given] = isForPools
    ? await awaitClient(context)
    : [await connect(context)];
  if (client === undefined) return;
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
  let reporting: Promise<unknown> | undefined;
  const report = (): void => {
    reporting ??= startReporting(program, changes);
  };
  let periodicTasks: Promise<unknown> | undefined;
  let release: (() => Promise<void>) | undefined;
  try {
    release = await takeLock(program, report);
    if (release === undefined) return;
    log.info({ root: config.root, probes: await context.serveProbes() }, 'node agent started');
    report();
    if (!isForPools) periodicTasks = startPeriodicTasks(program, end);
    await (isForPools ? obeyPools(program, end) : applyConfigs(program));
    log.info({ end: context.signal.aborted ? 'stopped' : 'restart' }, 'node agent ended');
  } finally {
    end();
    await Promise.all([reporting, periodicTasks]);
    // A lock that stays on a read-only disk names a dead process, and blocks no one.
    await release?.().catch((error: unknown) =>
      log.error({ detail: messageOf(error) }, 'cannot remove the lock'),
    );
  }
}

async function applyConfigs({ config, ports, signal }: RunningProgram): Promise<void> {
  await removeImageMounts({ root: config.root, ...(config.ctr && { program: config.ctr }) }).catch(
    (error: unknown) =>
      ports.logger.error(
        { detail: messageOf(error) },
        'cannot remove the image mounts of an earlier process',
      ),
  );
  await runNodeAgent({ ports, ...buildSettings(config), timeouts: config.timeouts, signal });
}

/**
 * Fills in what Gardener's config file says, and gets a new machine its kubeconfig. From then on
 * that kubeconfig names the API server.
 */
async function bootstrap({
  config: own,
  log,
  signal,
}: ProgramContext<AgentConfig>): Promise<AgentConfig> {
  const gardeners = await readGardenerConfig(own.root).catch((error: unknown): undefined => {
    log.error({ detail: messageOf(error) }, "cannot read Gardener's config file");
  });
  const config = {
    ...own,
    secretName: own.secretName ?? gardeners?.secretName,
    clusterCA: own.clusterCA ?? gardeners?.clusterCA,
  };
  if (config.kubeconfig === undefined) return config;
  const settings = {
    ...defaultSettings,
    ...buildSettings({ ...config, apiServer: own.apiServer ?? gardeners?.apiServer }),
    timeouts: { ...defaultTimeouts, ...config.timeouts },
  };
  await writeFirstKubeconfig({ ports: portsWithoutClient(config, log), settings, signal });
  return config;
}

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
 * Resolves to the lock's release, or to `undefined` after the signal. On a full or read-only disk
 * it reports that, and waits.
 */
async function takeLock(
  { config, ports, signal }: RunningProgram,
  report: () => void,
): Promise<(() => Promise<void>) | undefined> {
  for (let tries = 0; !signal.aborted; tries += 1) {
    try {
      const lock = await acquireAgentLock(config.root);
      ports.problems.clear('lock');
      if (lock.isHeld) return lock.release;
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
      report();
      await ports.clock
        .sleep(config.timeouts.poll ?? defaultTimeouts.poll, signal)
        .catch(() => undefined);
    }
  }
  return undefined;
}
