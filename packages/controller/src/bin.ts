#!/usr/bin/env node
// The program `gardener-inplace-controller`. It connects to the clusters, checks its permissions,
// and runs the controller for MachineDeployments or for InPlacePools while it is the leader.
import { createRequire } from 'node:module';
import { unreplacedVariables } from '@gardener-inplace/api/internal';
import {
  type Clock,
  createKubeClient,
  createLeaderElector,
  createServerClock,
  type EventRecorder,
  type KubeClient,
  type LeaderElector,
  type Leadership,
  type ProgramContext,
  type RequestFacts,
  runProgram,
} from '@gardener-inplace/kube-runtime';
import { leaseName } from './access.js';
import { checkAccess } from './check-access.js';
import { type ControllerConfig, defaultProbePort, readControllerConfig } from './config.js';
import { runInPlacePools } from './in-place-pools/controller.js';
import { deletionWarnings } from './loop/pool-status.js';
import { RivalControllerError, runPoolController } from './machines/controller.js';
import { createPoolRecorder } from './pool-recorder.js';

type Context = ProgramContext<ControllerConfig>;

/** Returns why the process is not ready, or undefined if it is. */
type ReadinessCheck = () => string | undefined;

interface Clusters {
  readonly control: KubeClient;
  readonly target: KubeClient;
  /** Follows the time of the control cluster's API server. */
  readonly clock: Clock;
  readonly recorder: EventRecorder;
}

/** Runs the controller until `signal` aborts. `lost` aborts if the leader's Lease is lost. */
type RunController = (signal: AbortSignal, lost?: AbortSignal) => Promise<void>;

const { version } = createRequire(import.meta.url)('../package.json') as {
  readonly version: string;
};

await runProgram({
  name: 'gardener-inplace-controller',
  version,
  summary: 'Updates the worker pools of one namespace, or the InPlacePools of a cluster, in place.',
  readConfig: readControllerConfig,
  warningsOf: findConfigWarnings,
  defaultProbePort,
  run,
});

/** Resolves with the exit code. */
async function run(context: Context): Promise<number> {
  const { config, log, metrics, signal } = context;
  const { namespace, inPlacePools, policy, holdStrandedPods } = config;
  const clusters = await connect(context);
  const { control, target, clock, recorder } = clusters;
  const elector = createElector(context, clusters);
  metrics.setLeader(leaseName, false);

  let checkReadiness: ReadinessCheck = () => 'the RBAC permissions are not checked yet';
  const url = await context.serveProbes({
    healthz: { lease: () => elector?.check() },
    readyz: { caches: () => checkReadiness() },
  });
  await checkAccess({ control, target, namespace, inPlacePools, policy, log, signal });
  if (signal.aborted) return 0;
  log.info({ url }, 'Probes started');

  // A standby replica has no caches, and counts as ready.
  checkReadiness = () => (elector === undefined ? 'the caches are not filled yet' : undefined);
  const onWatching = (checkCaches: ReadinessCheck): void => {
    checkReadiness = checkCaches;
  };

  const runController: RunController = (stop, lost) => {
    metrics.setLeader(leaseName, true);
    const common = { namespace, log, clock, recorder, metrics, onWatching };
    if (inPlacePools) return runInPlacePools({ ...common, client: control }, stop, lost);
    return runPoolController({ ...common, control, target, policy, holdStrandedPods }, stop, lost);
  };

  try {
    if (elector !== undefined) return await runAsLeader(context, elector, runController);
    await runController(signal);
    return 0;
  } catch (err) {
    if (err instanceof RivalControllerError) {
      log.fatal({ err }, 'Another controller works on the same machines');
    } else {
      log.fatal({ err }, 'Controller failed');
    }
    return 1;
  }
}

/** Creates the clients and the event recorder, and registers their cleanup. */
async function connect({ config, clientOptions, defer }: Context): Promise<Clusters> {
  const { kubeconfig, targetKubeconfig } = config;
  const clock = createServerClock();
  const onRequest = (facts: RequestFacts): void => {
    clientOptions.onRequest?.(facts);
    clock.observe(facts);
  };

  const control = await createKubeClient({ kubeconfig, ...clientOptions, onRequest });
  const target =
    targetKubeconfig === undefined
      ? control
      : await createKubeClient({ kubeconfig: targetKubeconfig, ...clientOptions });
  defer('clients', () => Promise.all([control.close(), target.close()]));

  const recorder = createPoolRecorder({ control, target });
  defer('events', (limit) => recorder.stop(limit));
  return { control, target, clock, recorder };
}

function createElector(
  { config, log }: Context,
  { control, clock }: Clusters,
): LeaderElector | undefined {
  if (config.leaderElection === false) return undefined;
  return createLeaderElector({
    client: control,
    namespace: config.namespace,
    name: leaseName,
    clock,
    onFailure: (err) => log.warn({ err }, 'Lease could not be renewed'),
  });
}

/** Waits for the Lease, and runs the controller while it holds it. Resolves with the exit code. */
async function runAsLeader(
  { config, log, signal }: Context,
  elector: LeaderElector,
  runController: RunController,
): Promise<number> {
  const election = { lease: `${config.namespace}/${leaseName}`, identity: elector.identity };

  async function lead(leadership: Leadership): Promise<void> {
    log.info(election, 'Became the leader');
    await runController(leadership.signal, leadership.lost);
    if (!leadership.lost.aborted) {
      log.info(election, 'Giving up the lead, because the process stops');
    }
  }

  log.info(election, 'Waiting to become the leader');
  const outcome = await elector.run(lead, signal);
  if (outcome !== 'lost') return 0;

  log.error({ ...election, leader: elector.leader() }, 'The lease was lost');
  return 1;
}

function findConfigWarnings({ policy = {} }: ControllerConfig): readonly string[] {
  const actions = [...(policy.checks ?? []), ...(policy.hooks ?? [])];
  const variableWarnings = actions.flatMap((action) =>
    unreplacedVariables(action).map(
      ([field, detail]) => `${action.name} will fail: its ${field} ${detail}`,
    ),
  );
  return [...deletionWarnings(policy), ...variableWarnings];
}
