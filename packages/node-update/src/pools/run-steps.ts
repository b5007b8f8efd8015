// Moves a run from one step to another, or fails it. All steps share these transitions.
import { isWithdrawn, nodeReadTimeout } from '../decide/withdrawn.js';
import type { FailureCodeOf } from '../problems/failure-codes.js';
import { type PoolAction, type PoolFacts, save, wait } from './facts.js';
import type { PoolJournal, PoolRun } from './journal.js';
import { poolOf } from './work.js';

/** Why a run has failed, as the Node shows it: a code and a message. */
export type PoolFailure = `${FailureCodeOf<'pool'>}: ${string}`;

/** Saves the run at the beginning of a step. */
export function goToStep(facts: PoolFacts, run: PoolRun, step: PoolRun['step']): PoolAction {
  return save({ ...facts.journal, run: enterStep(facts, run, step) });
}

/** Returns the run with a step that begins now. The step's deadlines count from this moment. */
export function enterStep(
  { bootID, monotonicNow }: PoolFacts,
  run: PoolRun,
  step: PoolRun['step'],
): PoolRun {
  return { ...run, step, bootID, since: monotonicNow };
}

/** Saves the failure and the work that it leaves undone. The step `report` then publishes it. */
export function failRun(facts: PoolFacts, run: PoolRun, failure: PoolFailure): PoolAction {
  return save({
    ...facts.journal,
    unfinished: findUnfinishedWork(facts, run),
    run: enterStep(facts, { ...run, failure }, 'report'),
  });
}

/** Returns what is left undone if the run fails in its current step. */
function findUnfinishedWork(
  { journal, bootID }: PoolFacts,
  { step, work }: PoolRun,
): PoolJournal['unfinished'] {
  switch (step) {
    case 'ask':
    case 'prepare':
      // This run has not applied anything, so the entry of an earlier run is still true.
      return journal.unfinished;
    case 'record':
    case 'apply':
    case 'resume':
      return { step: 'apply', bootID, pool: poolOf(work) };
    case 'reboot':
      return { step: 'reboot', bootID, pool: poolOf(work) };
    case 'verify':
    case 'report':
      return undefined;
  }
}

/**
 * Guards an action that disrupts pods. Returns undefined if the action may go ahead, and otherwise
 * what to do instead: wait until the Node can be read, or fail because pods may have returned.
 */
export function requireDrainedNode(
  facts: PoolFacts,
  run: PoolRun,
  failure: PoolFailure,
): PoolAction | undefined {
  const { node, unreadSince, monotonicNow, timeouts } = facts;

  if (unreadSince !== undefined) {
    // The run goes on after the timeout, because the action may be what brings the API server back.
    const isWorthWaiting = monotonicNow - unreadSince < nodeReadTimeout(timeouts);
    return isWorthWaiting ? wait(timeouts.poll) : undefined;
  }

  return isWithdrawn(node, run.order) ? failRun(facts, run, failure) : undefined;
}
