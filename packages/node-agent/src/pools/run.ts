import type { Node } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { attemptPatch, type HostReport, readiness, readMarks, resultPatch } from '@gardener-inplace/state-machine';
import type { CommandResult } from '../ports.js';
import { type PoolAction, type PoolFacts, save, wait, withCommand } from './facts.js';
import type { Command, PoolRun } from './journal.js';
import { changedNotes, withNotes } from './node-marks.js';
import { describeEnd } from './work.js';

/** How often a run starts a command that keeps being interrupted. */
const mostStarts = 3;

/** In units of `timeouts.poll`, which is a second by default. */
const polls = { askAgain: 5, settle: 30, settleAfterBoot: 120, rebootAgain: 30, shutdown: 30 };

const at = ({ bootID, since }: PoolFacts, run: PoolRun, step: PoolRun['step']): PoolRun => ({ ...run, step, bootID, since });

const goTo = (facts: PoolFacts, run: PoolRun, step: PoolRun['step']): PoolAction => save({ ...facts.journal, run: at(facts, run, step) });

function fail(facts: PoolFacts, run: PoolRun, failure: string): PoolAction {
  const { journal, bootID } = facts;
  const { step } = run;
  const left = step === 'ask' || step === 'prepare' ? journal.unfinished : ({ step: step === 'reboot' ? step : 'apply', bootID } as const);
  return goTo({ ...facts, journal: { ...journal, unfinished: step === 'verify' ? undefined : left } }, { ...run, failure }, 'report');
}

const isUnfinished = ({ journal: { unfinished }, bootID }: PoolFacts): boolean =>
  unfinished?.step === 'apply' || unfinished?.bootID === bootID;

/** The next action of a run that has no command running. */
export function continueRun(facts: PoolFacts, run: PoolRun): PoolAction {
  const { node, bootID, timeouts } = facts;
  const { step } = run;
  if (step === 'record' || step === 'report')
    return node === undefined ? wait(Infinity) : (step === 'record' ? record : deliver)(facts, run, node);
  // Deadlines start again with a boot. A boot is also the only way out of the step `reboot`, so no run reboots twice.
  if (run.bootID !== bootID)
    return goTo(facts, run, step === 'reboot' ? 'verify' : step === 'apply' && run.starts.apply > 0 ? 'resume' : step);
  if (step === 'prepare' || step === 'apply') return start(facts, run, step);
  if (step !== 'reboot') return ask(facts, run);
  const { rebootRequest: request, since } = facts;
  if (since - run.since >= timeouts.reboot) {
    const cause = request?.error ?? 'check what blocks its shutdown';
    return fail(facts, run, `NOT_REBOOTED: the host did not reboot within ${durationText(timeouts.reboot)}: ${cause}`);
  }
  const isDue = request === undefined || (request.error !== undefined && since - request.since >= polls.rebootAgain * timeouts.poll);
  return isDue ? { do: 'reboot' } : wait(timeouts.poll);
}

const showsAttempt = (node: Node, { order }: PoolRun): boolean => readiness(node).attempt?.started === order.attempt.started;

/** The Node says that the update runs before anything changes. An order that was withdrawn first leaves no trace. */
function record(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  if (showsAttempt(node, run)) return goTo(facts, run, run.failure === undefined ? 'ask' : 'report');
  const { ready, claim, result } = readiness(node);
  if (!ready || claim !== run.order.claim || result !== undefined) return save({ ...facts.journal, run: undefined });
  return { do: 'patch', body: attemptPatch(node, run.order.attempt) };
}

/** A host that is booting, or whose services have just restarted, gets a while to give the right answer. */
function ask(facts: PoolFacts, run: PoolRun): PoolAction {
  const { answer, since, bootID, timeouts } = facts;
  if (answer === undefined) return { do: 'ask', work: run.work };
  const { report } = answer;
  const isDue = report.state === 'outdated' || (report.state === 'up-to-date' && isUnfinished(facts));
  if (isDue && run.step === 'ask') return goTo(facts, run, 'prepare');
  if (report.state === 'up-to-date') return goTo(facts, { ...run, report }, 'report');
  const patience = (bootID === run.order.attempt.bootID ? polls.settle : polls.settleAfterBoot) * timeouts.poll;
  if (answer.since - run.since < patience) {
    const pause = answer.since + polls.askAgain * timeouts.poll - since;
    return pause > 0 ? wait(pause) : { do: 'ask', work: run.work };
  }
  // A half-finished `apply` may also have broken what `upToDate` looks at.
  return run.step === 'resume' ? start(facts, run, 'apply') : fail(facts, { ...run, report }, wrongAnswer(facts, run, report));
}

function wrongAnswer({ bootID }: PoolFacts, { work, order }: PoolRun, { state, detail }: HostReport): string {
  if (state === 'error') return `HOST_STATE_UNKNOWN: ${detail}`;
  const done = [...(work.apply ? ['apply'] : []), ...(bootID === order.attempt.bootID ? [] : ['a reboot'])].join(' and ');
  const when = done === '' ? 'although the pool has no apply and no reboot was required' : `after ${done}`;
  return `STILL_OUTDATED: upToDate still exits with 1 ${when}; correct the pool or the host, then retry`;
}

function start(facts: PoolFacts, run: PoolRun, name: Command['name']): PoolAction {
  const { work, starts } = run;
  const { staged } = facts.journal;
  if (name === 'prepare' && (work.prepare === undefined || (staged?.revision === work.revision && staged.failures === 0)))
    return goTo(facts, run, 'apply');
  if (work[name] === undefined) return goTo(facts, run, afterApply(facts, run));
  // A shutdown ends the command a little before it ends the agent.
  const pause = run.step === name && starts[name] > 0 ? run.since + polls.shutdown * facts.timeouts.poll - facts.since : 0;
  if (pause > 0) return wait(pause);
  if (starts[name] >= mostStarts)
    return fail(
      facts,
      run,
      `${name.toUpperCase()}_INTERRUPTED: a signal or a reboot ended ${name} ${mostStarts} times; check the host, then retry`,
    );
  return save({ ...withCommand(facts, name, work), run: { ...at(facts, run, name), starts: { ...starts, [name]: starts[name] + 1 } } });
}

const afterApply = ({ isRebootRequired }: PoolFacts, { work }: PoolRun): PoolRun['step'] =>
  work.reboot === 'Always' || (work.reboot === 'IfRequired' && isRebootRequired === true) ? 'reboot' : 'verify';

/** A shell reports a child that SIGHUP, SIGKILL or SIGTERM ended by these exit codes. */
export const wasKilled = ({ exitCode = 0, problem = '' }: CommandResult): boolean =>
  problem.startsWith('ended by') || [129, 137, 143].includes(exitCode);

/** Waits for the journal's command, whichever process started it, and records its end. */
export function followCommand(facts: PoolFacts, { name, work, bootID, since }: Command): PoolAction {
  const { command = 'lost', now } = facts;
  if (command === 'running') return facts.since - since >= work.timeout ? { do: 'stop' } : wait(facts.timeouts.poll);
  const end = command === 'lost' ? { exitCode: undefined, output: '', problem: 'ended by a reboot or a signal' } : command;
  const detail = end.exitCode === 0 ? undefined : describeEnd(name, end);
  const { run, staged: before } = facts.journal;
  if (run === undefined) {
    const failures = detail === undefined ? 0 : (before?.failures ?? 0) + 1;
    return save({ ...facts.journal, command: undefined, staged: { revision: work.revision, failures, detail, at: now } });
  }
  const staged = name === 'prepare' && detail === undefined ? { revision: work.revision, failures: 0, at: now } : before;
  const ended = { ...facts, journal: { ...facts.journal, command: undefined, staged } };
  const hasBooted = bootID !== facts.bootID;
  if (detail === undefined) return goTo(ended, run, name === 'prepare' ? 'apply' : hasBooted ? 'verify' : afterApply(facts, run));
  if (!wasKilled(end) && !hasBooted) return fail(ended, run, `${name.toUpperCase()}_FAILED: ${detail}`);
  return goTo(ended, run, hasBooted && name === 'apply' ? 'resume' : name);
}

/** Result, end of the attempt and the host's report go in one patch. */
function deliver(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  const { order, report, failure } = run;
  const { claim, attempt: shown } = readMarks(node);
  const isShown = showsAttempt(node, run);
  const isClaimed = claim !== undefined && `${claim.target}@${claim.since}` === order.claim;
  if (isShown ? shown?.ended !== undefined : !isClaimed) return finish(facts, run);
  const attempt = { ...order.attempt, ended: new Date(Math.max(facts.now, Date.parse(order.attempt.started) + 1)).toISOString() };
  // The node was given back or claimed anew. A result would stay behind, or count for an update that has not run.
  if (!isClaimed) return { do: 'patch', body: attemptPatch(node, attempt) };
  if (failure !== undefined)
    return { do: 'patch', body: resultPatch(node, order.vocabulary, { result: 'failed', attempt, message: failure }) };
  const body = resultPatch(node, order.vocabulary, { result: 'successful', attempt });
  return { do: 'patch', body: withNotes(body, changedNotes(node, report, undefined)) };
}

/** A failure ends a series of relapses, so that a retry runs. */
function finish({ journal: { staged, success, unfinished }, now }: PoolFacts, { work: { revision }, failure }: PoolRun): PoolAction {
  if (failure !== undefined) return save({ staged, unfinished });
  return save({ success: { revision, at: now, relapses: success?.revision === revision ? success.relapses : 0 } });
}
