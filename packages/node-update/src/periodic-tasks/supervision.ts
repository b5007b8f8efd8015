import { isBusy } from '../decide/unit-job.js';
import { monotonic } from '../monotonic.js';
import type { Clock, KubeletProbe, ServiceManager } from '../ports.js';
import { UnitBusy, unitProblem } from '../problems/problem.js';
import { readUnitState } from '../steps/unit-jobs.js';
import type { PeriodicTask, PeriodicTaskContext } from './task.js';
import type { NodeState } from './node-state.js';

/** The service manager that configs and supervision share. */
export interface SharedServices extends ServiceManager {
  /** Milliseconds since the unit's last job ended; 0 while one runs. */
  readonly undisturbedFor: (unit: string) => number;
  readonly wasStopped: (unit: string) => boolean;
}

interface Job {
  readonly verb: 'stop' | 'restart';
  readonly done: Promise<void>;
  ended?: number;
}

/** Runs the jobs of one unit in turn, because systemd cancels a job in favour of a later one. */
export function shareServices(services: ServiceManager, clock: Clock): SharedServices {
  const lastJobs = new Map<string, Job>();
  const inTurn = (verb: Job['verb']) => async (unit: string) => {
    const run = (): Promise<void> => services[verb](unit);
    const job: Job = { verb, done: lastJobs.get(unit)?.done.then(run, run) ?? run() };
    lastJobs.set(unit, job);
    await job.done.finally(() => {
      job.ended = monotonic(clock);
    });
  };
  const undisturbedFor = (unit: string): number => {
    const job = lastJobs.get(unit);
    if (job === undefined) return Infinity;
    return job.ended === undefined ? 0 : monotonic(clock) - job.ended;
  };
  return {
    ...services,
    stop: inTurn('stop'),
    restart: inTurn('restart'),
    undisturbedFor,
    wasStopped: (unit) => lastJobs.get(unit)?.verb === 'stop',
  };
}

export interface Supervised {
  readonly unit: string;
  readonly probe: KubeletProbe;
  /** Milliseconds. */
  readonly restartAfter: number;
}

/**
 * Restarts a unit whose probe has failed for a while. An in-place update judges the kubelet itself,
 * so supervision pauses for it. It does not pause for a plain change, which may be stuck on a pull
 * from the very containerd that hangs.
 *
 * @source gardener-node-agent, health check controller
 */
export function supervise(
  { unit, probe, restartAfter }: Supervised,
  services: SharedServices,
  state: NodeState,
  { ports: { clock, logger }, signal }: PeriodicTaskContext,
): PeriodicTask {
  let failingSince: number | undefined;
  const isSupervised = async (): Promise<boolean> =>
    (await state.expectedUnits())?.get(unit) === true &&
    !(await state.isUpdating()) &&
    !(services.wasStopped(unit) && (await state.isApplying()));
  return async () => {
    const health = (await isSupervised()) ? await probe.check(signal) : undefined;
    // Asked again: an update may have begun while the probe waited.
    if (health === undefined || health.healthy || !(await isSupervised())) {
      failingSince = undefined;
      return;
    }
    // A restart would cut off a start that is under way. systemd has its own time limit for that.
    const state = await readUnitState(services, unit);
    const isStarting = state !== undefined && isBusy(state);
    // One failure is normal just after a boot or a restart.
    if (failingSince === undefined) {
      failingSince = monotonic(clock);
      return;
    }
    if (isStarting) failingSince = monotonic(clock);
    // A unit that keeps crashing is starting most of the time.
    if (isStarting && !state.restarts) throw new UnitBusy(state);
    if (Math.min(monotonic(clock) - failingSince, services.undisturbedFor(unit)) >= restartAfter) {
      logger.error({ unit, detail: health.detail }, 'restarting an unhealthy unit');
      await services.restart(unit);
    }
    throw unitProblem('UNIT_UNHEALTHY', unit, health.detail);
  };
}
