#!/usr/bin/env node
import { createRequire } from 'node:module';
import { unreplacedVariables } from '@gardener-inplace/api/helpers';
import {
  createKubeClient,
  createLeaderElector,
  createServerClock,
  type Leadership,
  type ProgramContext,
  runProgram,
} from '@gardener-inplace/kube-runtime';
import { leaseName } from './access.js';
import { checkAccess } from './check-access.js';
import { type ControllerConfig, readControllerConfig } from './config.js';
import { runInPlacePools } from './in-place-pools/controller.js';
import { deletionWarnings } from './loop/events.js';
import { RivalControllerError, runPoolController } from './machines/controller.js';
import { createPoolRecorder } from './pool-recorder.js';

const { version } = createRequire(import.meta.url)('../package.json') as {
  readonly version: string;
};

async function run({
  config,
  log,
  metrics,
  signal,
  clientOptions,
  serveProbes,
  defer,
}: ProgramContext<ControllerConfig>): Promise<number> {
  const { namespace, kubeconfig, targetKubeconfig, inPlacePools, policy, holdStrandedPods } =
    config;
  const clock = createServerClock();
  const onRequest: typeof clock.observe = (facts) =>
    [clientOptions.onRequest, clock.observe].forEach((observe) => observe?.(facts));
  const control = await createKubeClient({ kubeconfig, ...clientOptions, onRequest });
  const target =
    targetKubeconfig === undefined
      ? control
      : await createKubeClient({ kubeconfig: targetKubeconfig, ...clientOptions });
  defer('clients', () => Promise.all([control.close(), target.close()]));
  const recorder = createPoolRecorder({ control, target });
  defer('events', (limit) => recorder.stop(limit));

  const onFailure = (err: unknown): void => log.warn({ err }, 'Lease could not be renewed');
  const elector =
    config.leaderElection === false
      ? undefined
      : createLeaderElector({ client: control, namespace, name: leaseName, clock, onFailure });
  metrics.setLeader(leaseName, false);

  let cacheCheck = (): string | undefined => 'the RBAC permissions are not checked yet';
  const url = await serveProbes({
    healthz: { lease: () => elector?.check() },
    readyz: { caches: () => cacheCheck() },
  });
  await checkAccess({ control, target, namespace, inPlacePools, policy, log, signal });
  if (signal.aborted) return 0;
  log.info({ url }, 'Probes started');
  // A standby replica has no caches, and counts as ready.
  cacheCheck = () => (elector === undefined ? 'the caches are not filled yet' : undefined);
  const onWatching = (check: typeof cacheCheck): void => {
    cacheCheck = check;
  };

  const work = (until: AbortSignal, lost?: AbortSignal): Promise<void> => {
    metrics.setLeader(leaseName, true);
    if (inPlacePools) {
      return runInPlacePools(
        { client: control, namespace, log, clock, recorder, metrics, onWatching },
        until,
        lost,
      );
    }
    return runPoolController(
      {
        control,
        target,
        namespace,
        policy,
        holdStrandedPods,
        log,
        clock,
        recorder,
        metrics,
        onWatching,
      },
      until,
      lost,
    );
  };
  const election = { lease: `${namespace}/${leaseName}`, identity: elector?.identity };
  async function lead({ signal: until, lost }: Leadership): Promise<void> {
    log.info(election, 'Became the leader');
    await work(until, lost);
    if (!lost.aborted) log.info(election, 'Giving up the lead, because the process stops');
  }
  try {
    if (elector !== undefined) log.info(election, 'Waiting to become the leader');
    const end = await (elector?.run(lead, signal) ?? work(signal));
    if (end !== 'lost') return 0;
    log.error({ ...election, leader: elector?.leader() }, 'The lease was lost');
  } catch (err) {
    log.fatal(
      { err },
      err instanceof RivalControllerError
        ? 'Another controller works on the same machines'
        : 'Controller failed',
    );
  }
  return 1;
}

await runProgram({
  name: 'gardener-inplace-controller',
  version,
  summary: 'Updates the worker pools of one namespace, or the InPlacePools of a cluster, in place.',
  readConfig: readControllerConfig,
  warningsOf: ({ policy = {} }) => [
    ...deletionWarnings(policy),
    ...[...(policy.checks ?? []), ...(policy.hooks ?? [])].flatMap((action) =>
      unreplacedVariables(action).map(
        ([field, detail]) => `${action.name} will fail: its ${field} ${detail}`,
      ),
    ),
  ],
  defaultProbePort: 8081,
  run,
});
