import { marks, type Node } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { orderView, readiness } from '@gardener-inplace/node-state/agent';
import { isWithdrawn, nodeReadTimeout, withdrawnCause } from '../decide/withdrawn.js';
import { precondition, withNotes } from '../notes.js';
import type { CommandResult } from '../ports.js';
import type { FailureCodeOf } from '../problems/failure-codes.js';
import { defaultTimeouts } from '../settings.js';
import { otherKubelet } from '../steps/await-node-status.js';
import { type Answer, type PoolAction, type PoolFacts, save, wait, withCommand } from './facts.js';
import type { Command, PoolRun } from './journal.js';
import { reportNotes } from './node-marks.js';
import { describeEnd, poolOf } from './work.js';

/** How often a run starts a command that keeps being interrupted. */
const mostStarts = 3;

/** In units of `timeouts.poll`, which is a second by default. */
const polls = {
  askAgain: 5,
  settle: 30,
  settleAfterBoot: 120,
  rebootAgain: 30,
  shutdown: 30,
  network: 10,
  answer: 300,
};

const at = ({ bootID, since }: PoolFacts, run: PoolRun, step: PoolRun['step']): PoolRun => ({
  ...run,
  step,
  bootID,
  since,
});

const goTo = (facts: PoolFacts, run: PoolRun, step: PoolRun['step']): PoolAction =>
  save({ ...facts.journal, run: at(facts, run, step) });

export type PoolFailure = `${FailureCodeOf<'pool'>}: ${string}`;

const prefixes = { prepare: 'PREPARE', apply: 'APPLY' } as const;

function failRun(facts: PoolFacts, run: PoolRun, failure: PoolFailure): PoolAction {
  const { journal, bootID } = facts;
  const { step } = run;
  const unfinishedStep = step === 'reboot' ? step : 'apply';
  const left =
    step === 'ask' || step === 'prepare'
      ? journal.unfinished
      : ({ step: unfinishedStep, bootID, pool: poolOf(run.work) } as const);
  const unfinished = step === 'verify' || step === 'report' ? undefined : left;
  return goTo({ ...facts, journal: { ...journal, unfinished } }, { ...run, failure }, 'report');
}

export const hasUnfinishedWork = ({ journal: { unfinished }, bootID }: PoolFacts): boolean =>
  unfinished?.step === 'apply' || unfinished?.bootID === bootID;

/** Whether the run has done its work, and may yet succeed. */
export const isJudged = ({ step, failure }: PoolRun): boolean =>
  failure === undefined && ['resume', 'verify', 'report'].includes(step);

/**
 * `upToDate` may not see what is half done, so `apply` runs again. If a boot ends that run too,
 * `apply` probably reboots by itself.
 */
const afterCut = (facts: PoolFacts, run: PoolRun): PoolAction =>
  goTo(facts, { ...run, wasCut: true }, run.wasCut === true ? 'resume' : 'apply');

/** The next action of a run that has no command running. */
export function continuePoolRun(facts: PoolFacts, run: PoolRun): PoolAction {
  const { node, bootID, timeouts } = facts;
  const { step } = run;
  const isOpen =
    isJudged(run) &&
    (step !== 'report' || (node !== undefined && orderView(node, run.order).due === 'result'));
  // The next boot may fall back to the old system.
  if (isOpen && step === 'report' && run.bootID !== bootID) return goTo(facts, run, 'verify');
  if (isOpen && facts.isGoingDown === true && run.bootID === bootID) {
    return awaitShutdown(facts, run);
  }
  if (step === 'record' || step === 'report') {
    if (node === undefined) return wait(Infinity);
    return step === 'record' ? record(facts, run, node) : deliver(facts, run, node);
  }
  // Deadlines start again with a boot. A boot is also the only way out of the step `reboot`, so no
  // run reboots twice.
  if (
    run.bootID !== bootID &&
    step === 'apply' &&
    run.changedOn === run.bootID &&
    run.starts.apply > 0
  ) {
    return afterCut(facts, run);
  }
  if (run.bootID !== bootID) return goTo(facts, run, step === 'reboot' ? 'verify' : step);
  if (step === 'prepare' || step === 'apply') return startCommand(facts, run, step);
  if (step !== 'reboot') return ask(facts, run);
  const { rebootRequest: request, since } = facts;
  const began = run.asksToReboot === true ? (request?.first ?? since) : run.since;
  if (since - began >= timeouts.reboot) {
    const cause = request?.error ?? 'check what blocks its shutdown';
    return failRun(
      facts,
      run,
      `NOT_REBOOTED: the host did not reboot within ${durationText(timeouts.reboot)}: ${cause}`,
    );
  }
  const isDue =
    request === undefined ||
    (request.error !== undefined && since - request.since >= polls.rebootAgain * timeouts.poll);
  if (!isDue) return wait(timeouts.poll);
  return run.asksToReboot === true
    ? askToReboot(facts, run)
    : (unlessDrained(facts, run, notRebooted) ?? { do: 'reboot' });
}

const notRebooted: PoolFailure = `NOT_REBOOTED: ${withdrawnCause} before its reboot; retry to finish the update`;
const notApplied: PoolFailure = `APPLY_FAILED: apply was not started, because ${withdrawnCause}; retry to finish the update`;

/** What to do instead of a step that needs a drained node. Undefined if the step may go ahead. */
function unlessDrained(
  facts: PoolFacts,
  run: PoolRun,
  failure: PoolFailure,
): PoolAction | undefined {
  const { node, unreadSince, since, timeouts } = facts;
  if (unreadSince !== undefined) {
    return since - unreadSince < nodeReadTimeout(timeouts) ? wait(timeouts.poll) : undefined;
  }
  return isWithdrawn(node, run.order) ? failRun(facts, run, failure) : undefined;
}

function awaitShutdown(facts: PoolFacts, run: PoolRun): PoolAction {
  const { reboot, poll } = facts.timeouts;
  if (facts.since - run.since < reboot) return wait(poll);
  const cause = `a shutdown is scheduled or has begun, and the host was not back within ${durationText(reboot)}`;
  return failRun(facts, run, `NOT_REBOOTED: ${cause}; reboot it, or run "shutdown -c", then retry`);
}

/**
 * Waits without a deadline, but reads the Node often enough for an agreement to be fresh. A user
 * may remove the annotation instead.
 */
function askToReboot(facts: PoolFacts, run: PoolRun): PoolAction {
  const { node, hasAsked } = facts;
  if (node === undefined) return wait(Infinity);
  if (isWithdrawn(node, run.order)) return failRun(facts, run, notRebooted);
  const answer = node.metadata?.annotations?.[marks.reboot];
  if (answer === undefined || (answer === 'agreed' && hasAsked === true)) return { do: 'reboot' };
  // The controller has marked the update as failed without seeing the request. Ending the run
  // reports the reason, and lets an installer replace the agent.
  if (isUnanswered(facts) && readiness(node).result === 'failed') {
    return failRun(facts, run, unanswered);
  }
  if (answer !== 'ask' && hasAsked === true) return wait(10_000);
  return {
    do: 'patch',
    body: withNotes(precondition(node), { [marks.reboot]: 'asked' }),
    asksToReboot: true,
  };
}

const unanswered: PoolFailure =
  'NOT_REBOOTED: no controller answered the request to reboot, and an older one cannot; make sure that the other control plane nodes are healthy and that etcd can spare this one, then retry';

/**
 * A controller that knows the request acknowledges it within seconds, even if it does not agree.
 */
export const isUnanswered = ({
  node,
  journal,
  hasAsked,
  askedAt = Infinity,
  since,
  timeouts,
}: PoolFacts): boolean =>
  journal.run?.step === 'reboot' &&
  hasAsked === true &&
  node?.metadata?.annotations?.[marks.reboot] === 'asked' &&
  since - askedAt >= polls.answer * timeouts.poll;

/**
 * A controller that checks the control plane resets the annotation with each order. An older one
 * leaves that of an earlier run.
 */
function saysToAsk({ metadata }: Node): boolean {
  const note = metadata?.annotations?.[marks.reboot];
  return note !== undefined && !/^(?:asked$|agreed$|seen )/.test(note);
}

/**
 * Such a run begins only if the host is still up to date, or a new version would get past the
 * canaries. Otherwise the agent reports that the host is outdated, and the controller gives the
 * node back.
 */
export const isFirstTryOnRequest = (
  node: Node,
  { isOnRequest, order }: Pick<PoolRun, 'isOnRequest' | 'order'>,
): boolean => isOnRequest === true && readiness(node).attempt?.target !== order.attempt.target;

function record(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  const asksToReboot = saysToAsk(node);
  const { isRecorded, recordPatch } = orderView(node, run.order);
  if (isRecorded) {
    return goTo(facts, { ...run, asksToReboot }, run.failure === undefined ? 'ask' : 'report');
  }
  if (isFirstTryOnRequest(node, run)) {
    const answer = facts.answers.get(poolOf(run.work));
    if (answer === undefined) return { do: 'ask', work: run.work };
    if (answer.report.state === 'outdated') return save({ ...facts.journal, run: undefined });
  }
  const body = readiness(node).result === undefined ? recordPatch() : undefined;
  return body === undefined ? save({ ...facts.journal, run: undefined }) : { do: 'patch', body };
}

/**
 * A host that is booting, or whose services have just restarted, gets some time before `upToDate`
 * has to return the expected result.
 */
function ask(facts: PoolFacts, run: PoolRun): PoolAction {
  const { since, bootID, timeouts } = facts;
  const answer = facts.answers.get(poolOf(run.work));
  if (answer === undefined) return { do: 'ask', work: run.work };
  const { report } = answer;
  const isDueAnyway = hasUnfinishedWork(facts) || run.request !== undefined;
  const isDue = report.state === 'outdated' || (report.state === 'up-to-date' && isDueAnyway);
  if (isDue && run.step === 'ask') return goTo(facts, run, 'prepare');
  if (report.state === 'up-to-date') return goTo(facts, { ...run, report }, 'report');
  const settleTimeout =
    (bootID === run.order.attempt.bootID ? polls.settle : polls.settleAfterBoot) * timeouts.poll;
  if (answer.since - run.since < settleTimeout) {
    const pause = answer.since + polls.askAgain * timeouts.poll - since;
    return pause > 0 ? wait(pause) : { do: 'ask', work: run.work };
  }
  // A half-finished `apply` may also have broken what `upToDate` looks at.
  return run.step === 'resume'
    ? startCommand(facts, run, 'apply')
    : failRun(facts, { ...run, report }, wrongAnswer(facts, run, answer));
}

function wrongAnswer(
  { bootID }: PoolFacts,
  { work, order }: PoolRun,
  { report: { state, detail }, output }: Answer,
): PoolFailure {
  if (state === 'error') return `HOST_STATE_UNKNOWN: ${detail}`;
  const done = [
    ...(work.apply ? ['apply'] : []),
    ...(bootID === order.attempt.bootID ? [] : ['a reboot']),
  ].join(' and ');
  const when =
    done === '' ? 'although the pool has no apply and no reboot was required' : `after ${done}`;
  return `STILL_OUTDATED: upToDate still exits with 1 ${when}; correct the pool or the host, then retry${output}`;
}

function startCommand(facts: PoolFacts, run: PoolRun, name: Command['name']): PoolAction {
  const { work, starts } = run;
  const { staged } = facts.journal;
  if (
    name === 'prepare' &&
    (work.prepare === undefined || (staged?.revision === work.revision && staged.failures === 0))
  ) {
    return goTo(facts, run, 'apply');
  }
  if (work[name] === undefined) return goTo(facts, run, afterApply(facts, run));
  // A shutdown ends the command a little before it ends the agent, and after a boot the network
  // takes a moment.
  const delay =
    (run.changedOn === facts.bootID ? polls.shutdown : polls.network) * facts.timeouts.poll;
  const pause = run.step === name && starts[name] > 0 ? run.since + delay - facts.since : 0;
  if (pause > 0) return wait(pause);
  if (starts[name] >= mostStarts) {
    return failRun(
      facts,
      run,
      `${prefixes[name]}_INTERRUPTED: a signal or a reboot ended ${name} ${mostStarts} times; check the host, then retry`,
    );
  }
  const instead = name === 'apply' ? unlessDrained(facts, run, notApplied) : undefined;
  if (instead !== undefined) return instead;
  const started = {
    ...at(facts, run, name),
    changedOn: facts.bootID,
    starts: { ...starts, [name]: starts[name] + 1 },
  };
  return save({ ...withCommand(facts, name, work), run: started });
}

function afterApply({ isRebootRequired }: PoolFacts, { work, request }: PoolRun): PoolRun['step'] {
  const isRequired = isRebootRequired === true || request !== undefined;
  return work.reboot === 'Always' || (work.reboot === 'IfRequired' && isRequired)
    ? 'reboot'
    : 'verify';
}

/** A shell reports a child that SIGHUP, SIGKILL or SIGTERM ended by these exit codes. */
export const wasKilled = ({ exitCode = 0, problem = '' }: CommandResult): boolean =>
  problem.startsWith('ended by') || [129, 137, 143].includes(exitCode);

/** Puts a signal down to the reboot or to the timeout, if either has happened. */
function interpretEnd(
  result: CommandResult | 'lost',
  { hasBooted, elapsed, timeout }: { hasBooted: boolean; elapsed: number; timeout: number },
): CommandResult {
  if (result === 'lost' || (result.wasSignalled === true && hasBooted)) {
    return { exitCode: undefined, output: '', problem: 'ended by a reboot or a signal' };
  }
  if (result.wasSignalled === true && elapsed >= timeout) {
    return { ...result, exitCode: undefined, problem: `stopped after ${timeout / 1000} s` };
  }
  return result;
}

/** Waits for the journal's command, whichever process started it, and records its end. */
export function followCommand(
  facts: PoolFacts,
  { name, work, bootID, since }: Command,
): PoolAction {
  const { command = 'lost', now } = facts;
  const elapsed = facts.since - since;
  if (command === 'running') {
    return elapsed >= work.timeout ? { do: 'stop' } : wait(facts.timeouts.poll);
  }
  const hasBooted = bootID !== facts.bootID;
  const end = interpretEnd(command, { hasBooted, elapsed, timeout: work.timeout });
  const detail = end.exitCode === 0 ? undefined : describeEnd(name, end);
  const { run, staged: before } = facts.journal;
  if (run === undefined) {
    const failures = detail === undefined ? 0 : (before?.failures ?? 0) + 1;
    return save({
      ...facts.journal,
      command: undefined,
      staged: { revision: work.revision, failures, detail, at: now },
    });
  }
  const staged =
    name === 'prepare' && detail === undefined
      ? { revision: work.revision, failures: 0, at: now }
      : before;
  const ended = { ...facts, journal: { ...facts.journal, command: undefined, staged } };
  if (detail === undefined) {
    if (name === 'prepare') return goTo(ended, run, 'apply');
    return goTo(ended, run, hasBooted ? 'verify' : afterApply(facts, run));
  }
  if (!wasKilled(end) && !hasBooted) {
    return failRun(ended, run, `${prefixes[name]}_FAILED: ${detail}`);
  }
  return hasBooted && name === 'apply' ? afterCut(ended, run) : goTo(ended, run, name);
}

/** A success waits for the kubelet, and comes with the host's report. */
function deliver(facts: PoolFacts, run: PoolRun, node: Node): PoolAction {
  const { order, report, failure } = run;
  const { due, endPatch } = orderView(node, order);
  const silence =
    failure === undefined && due === 'result' ? whyKubeletIsNotAlive(facts, run, node) : undefined;
  if (silence !== undefined) {
    const { kubeletHealth = defaultTimeouts.kubeletHealth, poll } = facts.timeouts;
    if (facts.since - facts.kubelet!.since < kubeletHealth) return wait(poll);
    return failRun(
      facts,
      run,
      `KUBELET_UNHEALTHY: the kubelet was not back within ${durationText(kubeletHealth)}: ${silence}; repair it, then retry`,
    );
  }
  const end = endPatch(new Date(facts.now), failure);
  if (end === undefined) return finish(facts, run);
  if (failure !== undefined) return { do: 'patch', body: end };
  const notes = due === 'result' ? reportNotes(node, [{ pool: poolOf(run.work), report }]) : {};
  // One patch ends the attempt and its request, so no crash can repeat a request or swallow the
  // next one.
  const isServed =
    run.request !== undefined && node.metadata?.annotations?.[marks.updateRequest] === run.request;
  return {
    do: 'patch',
    body: withNotes(end, { ...notes, ...(isServed && { [marks.updateRequest]: null }) }),
  };
}

/**
 * Why the kubelet does not count as alive; undefined if it does. Ready proves nothing: a silent
 * node keeps it for 50 seconds.
 */
function whyKubeletIsNotAlive(
  { kubelet, bootID, since, timeouts }: PoolFacts,
  run: PoolRun,
  node: Node,
): string | undefined {
  const [other] = otherKubelet(node, run.work.environment['KUBERNETES_VERSION'] ?? '');
  if (other !== undefined) return `the Node still shows ${other}`;
  const { first, latest, health } = kubelet!;
  const shownBoot =
    bootID === (run.changedOn ?? run.order.attempt.bootID)
      ? undefined
      : node.status?.nodeInfo?.bootID;
  if (shownBoot === bootID) return undefined;
  if (latest !== undefined) return latest === first ? 'its Lease was not renewed' : undefined;
  // Even a kubelet that cannot run responds to the health probe for a moment after each start.
  if (health !== undefined) {
    return health.healthy && since - health.since >= 2 * timeouts.poll ? undefined : health.detail;
  }
  return shownBoot ? 'the Node still shows an earlier boot' : undefined;
}

/** A failure ends a series of relapses, so that a retry runs. */
function finish(
  { journal: { staged, success, unfinished, others }, now }: PoolFacts,
  { work: { revision }, failure, isOnRequest }: PoolRun,
): PoolAction {
  if (failure !== undefined) return save({ staged, unfinished, others });
  if (isOnRequest === true) return save({ others, success });
  return save({
    others,
    success: { revision, at: now, relapses: success?.revision === revision ? success.relapses : 0 },
  });
}
