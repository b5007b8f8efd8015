// The entry point of the controller for InPlacePools, which needs none of Gardener's resources.
import { type InPlacePool, resources } from '@gardener-inplace/api';
import { refuseMisspeltOptions, requireOptions } from '@gardener-inplace/api/internal';
import { createInformer, type KubeClient, systemClock } from '@gardener-inplace/kube-runtime';
import { createPlanPodReader } from '../loop/cached-objects.js';
import { createLoop } from '../loop/loop.js';
import type { ControllerOptions } from '../machines/controller.js';
import { createInPlacePoolDriver } from './driver.js';

/**
 * The cluster whose InPlacePools `runInPlacePools` rolls out. The inherited options are those of
 * `runPoolController`.
 */
export interface InPlacePoolOptions extends Pick<
  ControllerOptions,
  'log' | 'clock' | 'recorder' | 'metrics' | 'onWatching'
> {
  /** API server that holds InPlacePools, Nodes and Pods. */
  readonly client: KubeClient;
  /** The only namespace whose Secrets the checks and hooks of a pool may name. */
  readonly namespace: string;
}

/** Agents report in bursts. After this short wait, one plan handles the whole burst. */
const settleMilliseconds = 100;

/**
 * Rolls out every InPlacePool of a cluster until the signal aborts. It needs none of Gardener's
 * resources. Resolves when all work has stopped. A new process continues where this one left off.
 *
 * @param cancelled abort it when leadership is lost, to cancel running reconciles at once.
 * @example await runInPlacePools({ client, namespace: 'inplace-system', log }, signal);
 */
export async function runInPlacePools(
  options: InPlacePoolOptions,
  signal: AbortSignal,
  cancelled?: AbortSignal,
): Promise<void> {
  requireOptions('runInPlacePools', options, ['client', 'namespace', 'log']);
  refuseMisspeltOptions('runInPlacePools', options, ['clock', 'recorder', 'metrics', 'onWatching']);
  const { client, log, clock = systemClock, metrics, recorder, onWatching } = options;

  // The loop keeps its default concurrency of one pool at a time, so that each plan sees the slots
  // that the other pools have stored.
  const loop = createLoop({
    target: client,
    log,
    clock,
    metrics,
    recorder,
    onWatching,
    settleMilliseconds,
    readPod: createPlanPodReader(undefined),
  });
  const pools = createInformer<InPlacePool>(client, resources.inPlacePools, {
    onFailure: loop.onWatchFailure,
    onHandlerError: loop.onHandlerError,
  });
  loop.addCache('pools', resources.inPlacePools.plural, pools);

  const driver = createInPlacePoolDriver(loop, pools, options.namespace);
  await loop.run(driver, signal, cancelled);
}
