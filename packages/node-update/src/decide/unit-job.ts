import type { UnitJob } from '../journal/journal.js';
import type { UnitState } from '../ports.js';

/**
 * systemd is starting or stopping the unit, or has a job queued for it. A unit that waits for its
 * restart after a crash is not busy.
 */
export const isBusy = ({ activeState, subState, hasJob }: UnitState): boolean =>
  !subState.startsWith('auto-restart') &&
  (hasJob === true || activeState === 'activating' || activeState === 'deactivating');

/**
 * Derives the state of a systemd job from its unit, when no call is waiting for it. Undefined if
 * nothing shows that systemd received it.
 */
export function followJob(job: UnitJob, state: UnitState, bootID: string): UnitJob | undefined {
  if (job.bootID !== bootID) {
    if (job.command === 'stop' || (job.phase === 'sent' && !isBusy(state))) return undefined;
    // A boot starts an enabled unit with the files that were written for the job.
    const { unit, command, key } = job;
    return followJob(
      { unit, command, key, bootID, phase: 'sent', before: 'inactive' },
      state,
      bootID,
    );
  }
  const isNewRun = state.invocation !== undefined && state.invocation !== job.invocation;
  if (job.phase === 'sent' && !wasReceived(job, state, isNewRun)) return undefined;
  const hasRun = job.phase === 'running' || isNewRun || state.activeState === 'activating';
  const restarts = state.restarts ?? 0;
  // With a short RestartSec, a crash loop may look like one long start.
  const hasCrashed = job.command === 'restart' && restarts > (job.restarts ?? restarts);
  const crash = hasCrashed && {
    failure: `systemd is starting ${job.unit} again because the unit crashed (restart ${restarts})`,
  };
  if (isBusy(state)) {
    return { ...job, phase: hasRun ? 'running' : 'queued', restarts, isSlow: true, ...crash };
  }
  if (hasSucceeded(job, state, hasRun)) return { ...job, phase: 'done', isSlow: true };
  if (!hasRun && state.activeState === 'inactive') {
    const causes = 'the job was cancelled, a dependency failed, or the unit ran and was unloaded';
    return {
      ...job,
      phase: 'failed',
      failure: `the restart of ${job.unit} has ended, but systemd shows no run of the unit: ${causes}`,
    };
  }
  const outcome = `is ${state.activeState} with the result ${state.result}`;
  return {
    ...job,
    phase: 'failed',
    failure: `the ${job.command} of ${job.unit} did not succeed: the unit ${outcome}`,
  };
}

function wasReceived({ command, before }: UnitJob, state: UnitState, isNewRun: boolean): boolean {
  if (command === 'stop') return state.activeState === 'deactivating';
  return (
    isNewRun ||
    (before !== 'busy' && (isBusy(state) || state.activeState !== (before ?? state.activeState)))
  );
}

function hasSucceeded(
  { command, invocation }: UnitJob,
  state: UnitState,
  hasRun: boolean,
): boolean {
  const { activeState } = state;
  if (command === 'stop') return activeState === 'inactive' || activeState === 'failed';
  // A job that is cancelled in the queue leaves the unit as it was. So does one whose dependency
  // failed.
  if (activeState === 'active' || activeState === 'reloading') {
    return hasRun || invocation === undefined;
  }
  // systemd also reports inactive and success for a unit that does not exist.
  return (
    activeState === 'inactive' &&
    state.loadState === 'loaded' &&
    hasRun &&
    state.result === 'success' &&
    state.wasStopped !== true
  );
}
