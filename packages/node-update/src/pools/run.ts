// Decides the next action of a run, which is one update of a drained node for an InPlacePool. A run
// usually goes through these steps:
//
//   record   write the attempt to the Node
//   ask      run `upToDate`, to see whether the host needs the update
//   prepare  run `prepare`, unless it has already succeeded (run-commands.ts)
//   apply    run `apply` (run-commands.ts)
//   resume   only after two boots have interrupted `apply`: run `upToDate` before trying again
//   reboot   reboot the host, if necessary (run-reboot.ts)
//   verify   run `upToDate` again, to see whether the update has worked
//   report   write the result to the Node (run-report.ts)
import type { Node } from '@gardener-inplace/api';
import { orderView, readiness } from '@gardener-inplace/node-state/agent';
import { type Answer, type PoolAction, type PoolFacts, save, wait } from './facts.js';
import type { PoolRun } from './journal.js';
import { recoverInterruptedApply, startCommand } from './run-commands.js';
import { awaitShutdown, continueReboot, mustAskToReboot } from './run-reboot.js';
import { reportResult } from './run-report.js';
import { failRun, goToStep, type PoolFailure } from './run-steps.js';
import { poolOf } from './work.js';

/** Times in units of `timeouts.poll`, which is a second by default. */
const polls = {
  /** The pause between two runs of `upToDate`. */
  askAgain: 5,
  /** How long `upToDate` may return an unexpected result. */
  settle: 30,
  /** The same limit if the host has rebooted during the run. */
  settleAfterBoot: 120,
};

/** Decides the next action of a run that has no command running. */
export function continuePoolRun(facts: PoolFacts, run: PoolRun): PoolAction {
  const { node } = facts;
  const { step } = run;
  const hasRebooted = run.bootID !== facts.bootID;

  // Any boot may fall back to the old system, so a success counts only for the current boot, and
  // only if no shutdown is coming.
  if (isSuccessPending(run, node)) {
    if (hasRebooted && step === 'report') return goToStep(facts, run, 'verify');
    if (!hasRebooted && facts.isGoingDown === true) return awaitShutdown(facts, run);
  }

  if (step === 'record' || step === 'report') {
    if (node === undefined) return wait(Infinity);
    return step === 'record' ? recordAttempt(facts, run, node) : reportResult(facts, run, node);
  }

  if (hasRebooted) return continueInNewBoot(facts, run);
  if (step === 'prepare' || step === 'apply') return startCommand(facts, run, step);
  if (step === 'reboot') return continueReboot(facts, run);
  return checkHost(facts, run);
}

/** Whether the run has done its work and has not failed, so that only its outcome is left open. */
export function hasDoneItsWork({ step, failure }: PoolRun): boolean {
  return failure === undefined && ['resume', 'verify', 'report'].includes(step);
}

/** Whether the run is heading for a success that it has yet to write to the Node. */
function isSuccessPending(run: PoolRun, node: Node | undefined): boolean {
  if (!hasDoneItsWork(run)) return false;
  if (run.step !== 'report') return true;
  return node !== undefined && orderView(node, run.order).due === 'result';
}

/** Moves the run into the current boot, in which the deadline of its step starts again. */
function continueInNewBoot(facts: PoolFacts, run: PoolRun): PoolAction {
  const hasStartedApply = run.changedOn === run.bootID && run.starts.apply > 0;
  if (run.step === 'apply' && hasStartedApply) return recoverInterruptedApply(facts, run);

  // Any boot ends the step `reboot`, so no run reboots twice.
  if (run.step === 'reboot') return goToStep(facts, run, 'verify');

  return goToStep(facts, run, run.step);
}

/** Writes the attempt to the Node, or drops the run if it may no longer begin. */
function recordAttempt(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  const { isRecorded, recordPatch } = orderView(node, run.order);
  if (isRecorded) {
    const nextStep = run.failure === undefined ? 'ask' : 'report';
    return goToStep(facts, { ...run, asksToReboot: mustAskToReboot(node) }, nextStep);
  }

  if (isFirstTryOnRequest(node, run)) {
    const answer = facts.answers.get(poolOf(run.work));
    if (answer === undefined) return { do: 'ask', work: run.work };
    if (answer.report.state === 'outdated') return dropRun(facts);
  }

  if (readiness(node).result !== undefined) return dropRun(facts);

  const body = recordPatch();
  return body === undefined ? dropRun(facts) : { do: 'patch', body };
}

function dropRun({ journal }: PoolFacts): PoolAction {
  return save({ ...journal, run: undefined });
}

/**
 * Whether this is the first attempt on a node that was claimed only because of a request. Such a
 * run begins only if the host is still up to date, or a new version would get past the canaries.
 * Otherwise the agent reports that the host is outdated, and the controller gives the node back.
 */
export function isFirstTryOnRequest(
  node: Node,
  { isOnRequest, order }: Pick<PoolRun, 'isOnRequest' | 'order'>,
): boolean {
  return isOnRequest === true && readiness(node).attempt?.target !== order.attempt.target;
}

/** Runs `upToDate` in the steps `ask`, `resume` and `verify`, and acts on its result. */
function checkHost(facts: PoolFacts, run: PoolRun): PoolAction {
  const answer = facts.answers.get(poolOf(run.work));
  if (answer === undefined) return { do: 'ask', work: run.work };

  const { report } = answer;
  if (run.step === 'ask' && needsUpdate(facts, run, answer)) return goToStep(facts, run, 'prepare');
  if (report.state === 'up-to-date') return goToStep(facts, { ...run, report }, 'report');

  if (isHostSettling(facts, run, answer)) {
    const pause = answer.since + polls.askAgain * facts.timeouts.poll - facts.monotonicNow;
    return pause > 0 ? wait(pause) : { do: 'ask', work: run.work };
  }

  // A half-finished `apply` may also have broken what `upToDate` looks at.
  if (run.step === 'resume') return startCommand(facts, run, 'apply');

  return failRun(facts, { ...run, report }, describeFailedCheck(facts, run, answer));
}

/** Whether the host is outdated, or is up to date but has unfinished work or a request. */
function needsUpdate(facts: PoolFacts, run: PoolRun, { report }: Answer): boolean {
  if (report.state === 'up-to-date') return hasUnfinishedWork(facts) || run.request !== undefined;
  return report.state === 'outdated';
}

/** Whether a failed run has left its `apply` undone, or a reboot that has not happened since. */
export function hasUnfinishedWork({ journal: { unfinished }, bootID }: PoolFacts): boolean {
  return unfinished?.step === 'apply' || unfinished?.bootID === bootID;
}

/**
 * Whether the result came too early to count. A host that is booting, or whose services have just
 * restarted, gets some time before `upToDate` has to return the expected result.
 */
function isHostSettling(facts: PoolFacts, run: PoolRun, answer: Answer): boolean {
  const limit = hasRebootedDuringRun(facts, run) ? polls.settleAfterBoot : polls.settle;
  return answer.since - run.since < limit * facts.timeouts.poll;
}

function hasRebootedDuringRun({ bootID }: PoolFacts, { order }: PoolRun): boolean {
  return bootID !== order.attempt.bootID;
}

function describeFailedCheck(facts: PoolFacts, run: PoolRun, { report }: Answer): PoolFailure {
  if (report.state === 'error') return `HOST_STATE_UNKNOWN: ${report.detail}`;

  const workDone = describeWorkDone(facts, run);
  return `STILL_OUTDATED: upToDate still exits with 1 ${workDone}; correct the pool or the host, then retry`;
}

function describeWorkDone(facts: PoolFacts, run: PoolRun): string {
  const hasApply = run.work.apply !== undefined;
  const hasRebooted = hasRebootedDuringRun(facts, run);

  if (hasApply && hasRebooted) return 'after apply and a reboot';
  if (hasApply) return 'after apply';
  if (hasRebooted) return 'after a reboot';
  return 'although the pool has no apply and no reboot was required';
}
