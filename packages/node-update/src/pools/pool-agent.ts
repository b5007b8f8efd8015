// The loop of the agent that obeys InPlacePools. It observes the host and the cluster, lets
// `decidePoolAction` choose one action, and carries that action out.
import { marks } from '@gardener-inplace/api';
import { createNotifier } from '../agent/notifier.js';
import { linkedSignal } from '../linked-signal.js';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import type { CommandRequest, CommandResult, CommandRunner } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { isForbidden, ProblemError } from '../problems/problem.js';
import type { PoolAction, PoolFacts } from './facts.js';
import { type Command, type OpenJournal, openPoolJournal, type PoolJournal } from './journal.js';
import { decidePoolAction } from './next.js';
import { observeForPools, type PoolAgent, type PoolMemory, type PoolPorts } from './observe.js';
import { isRebootRequestUnanswered } from './run-reboot.js';
import { buildCommandRequest, buildHostReport, poolOf, type Work } from './work.js';

/** What one pass of the loop acts with. */
interface ActionContext {
  readonly agent: PoolAgent;
  readonly journal: OpenJournal;
  readonly memory: PoolMemory;
  /** The facts from which the action was decided. */
  readonly facts: PoolFacts;
}

/** The loop's pauses, in units of `timeouts.poll`, which is a second by default. */
const polls = {
  whileInstalling: 5,
  /** The longest wait when the agent has no current list of pools. */
  maxWait: 30,
  /** The longest backoff after an error, before jitter is added. */
  maxBackoff: 20,
};

/** An API server that has just started refuses everything for some seconds. */
const toleratedRefusals = 5;

/**
 * Obeys the InPlacePools that select the node, until the signal aborts. After a crash it resumes
 * from its journal.
 */
export async function runPoolAgent(options: PoolAgent): Promise<void> {
  const { signal, end } = linkedSignal(options.signal);
  try {
    await reconcileUntilAborted({ ...options, signal });
  } finally {
    end();
  }
}

async function reconcileUntilAborted(agent: PoolAgent): Promise<void> {
  const { ports, signal } = agent;
  const notifier = createNotifier();
  const memory: PoolMemory = { answers: new Map() };
  let journal: OpenJournal | undefined;
  let failures = 0;

  ports.api.watchNode(notifier.notify, signal);

  while (!signal.aborted) {
    let pause: number;
    try {
      journal ??= await recoverState(agent);
      pause = await reconcilePools(journal, memory, agent);
      failures = 0;
      ports.problems?.clear('reconcile');
    } catch (error) {
      if (signal.aborted) return;
      failures += 1;
      reportError(error, failures, ports);
      pause = backoffWithJitter(failures, agent);
    }

    // The wait rejects when the signal aborts, and the loop then ends by itself.
    if (pause > 0) await notifier.wait(ports.clock, pause, signal).catch(() => undefined);
  }
}

/** Stops an `upToDate` that a killed agent may have left running, and opens the journal. */
async function recoverState(agent: PoolAgent): Promise<OpenJournal> {
  await agent.ports.questions.stop(upToDateCommandId(agent));
  return openPoolJournal(agent.ports);
}

function upToDateCommandId({ nodeName }: PoolAgent): string {
  return `upToDate/${nodeName}`;
}

function reportError(error: unknown, failures: number, { problems, logger }: PoolPorts): void {
  const isTolerated = isForbidden(error) && failures <= toleratedRefusals;
  if (!isTolerated) problems?.report('reconcile', error);
  logger.error({ detail: errorDetail(error) }, 'reconcile failed; will retry');
}

/** Returns a pause in milliseconds that doubles with each failure, plus up to 50 % at random. */
function backoffWithJitter(failures: number, { timeouts }: PoolAgent): number {
  const backoff = timeouts.poll * Math.min(2 ** (failures - 1), polls.maxBackoff);
  return backoff * (1 + Math.random() / 2);
}

/** Observes, decides and acts once. Resolves to the pause before the next pass, in milliseconds. */
async function reconcilePools(
  journal: OpenJournal,
  memory: PoolMemory,
  agent: PoolAgent,
): Promise<number> {
  const facts = await observeForPools(journal.current(), memory, agent);
  reportUnansweredReboot(facts, agent.ports);

  const action = decidePoolAction(facts);
  return carryOutAction(action, { agent, journal, memory, facts });
}

/** Carries out one action. Resolves to the pause before the next pass, in milliseconds. */
async function carryOutAction(action: PoolAction, context: ActionContext): Promise<number> {
  switch (action.do) {
    case 'wait':
      return limitWait(action.milliseconds, context);
    case 'patch':
      return patchNode(action, context);
    case 'begin':
      return beginWork(action.journal, context);
    case 'save':
      await context.journal.save(action.journal);
      await actOnSavedJournal(action.journal, context);
      return 0;
    case 'confirm':
      context.memory.read = 'all';
      return 0;
    case 'ask':
      await runUpToDate(action.work, context);
      return 0;
    case 'stop':
      // Only `followCommand` decides to stop, and it is called only if the journal has a command.
      await stopOverdueCommand(context.facts.journal.command!, context);
      return 0;
    case 'reboot':
      await requestReboot(context);
      return 0;
  }
}

/** Shortens a wait so that it ends when the list of pools expires. Pools are not watched. */
function limitWait(milliseconds: number, { agent, memory, facts }: ActionContext): number {
  const untilListExpires = memory.pools === undefined ? 0 : memory.pools.until - facts.monotonicNow;
  const limit = untilListExpires > 0 ? untilListExpires : polls.maxWait * agent.timeouts.poll;
  return Math.min(milliseconds, limit);
}

/** Patches the Node. Resolves to a short pause after a conflict, and otherwise to 0. */
async function patchNode(
  { body, asksToReboot }: Extract<PoolAction, { readonly do: 'patch' }>,
  { agent, memory, facts }: ActionContext,
): Promise<number> {
  // The next pass reads the Node from the server. The watch may lag behind this write, or behind
  // the write that it conflicts with.
  memory.read = 'node';

  const patchedNode = await agent.ports.api.patchNode(body);
  if (patchedNode === undefined) return agent.timeouts.poll / 10;

  memory.hasAsked = asksToReboot === true;
  if (memory.hasAsked) memory.askedAt = facts.monotonicNow;
  return 0;
}

/** Saves a journal that starts new work. Resolves to a pause instead if an installer is running. */
async function beginWork(newJournal: PoolJournal, context: ActionContext): Promise<number> {
  const { ports, timeouts } = context.agent;

  const isSaved = await ports.unlessInstalling(() => context.journal.save(newJournal));
  if (!isSaved) return polls.whileInstalling * timeouts.poll;

  await actOnSavedJournal(newJournal, context);
  return 0;
}

/** Forgets what the new journal has made stale, and runs the command that it announces. */
async function actOnSavedJournal(
  { run, command }: PoolJournal,
  { agent, memory, facts }: ActionContext,
): Promise<void> {
  const { commands, logger } = agent.ports;
  memory.ended = undefined;

  const previousStep = facts.journal.run?.step;
  if (run !== undefined && run.step !== previousStep) {
    logger.info({ step: run.step, revision: run.work.revision, failure: run.failure }, 'updating');
    memory.rebootRequest = undefined;
    reportRefusedReboot(memory, agent.ports);
    if (run.step !== 'report') memory.answers = new Map();
  }

  if (command !== undefined) {
    const { name, work } = command;
    const fields = { command: name, revision: work.revision, outputIn: paths.commandOutput };
    logger.info(fields, 'running a command');
    const request = buildCommandRequest(work, name, command.id);
    memory.ended = await runPoolCommand(commands, request, agent);
  }
}

/** Runs the pool's `upToDate` command, and remembers its result for the next decisions. */
async function runUpToDate(work: Work, { agent, memory }: ActionContext): Promise<void> {
  const { questions, clock, logger } = agent.ports;
  const pool = poolOf(work);

  const request = buildCommandRequest(work, 'upToDate', upToDateCommandId(agent));
  const result = await runPoolCommand(questions, request, agent);
  const report = buildHostReport(work, result, clock.now());

  const previousState = memory.answers.get(pool)?.report.state;
  if (report.state !== previousState) logger.info({ ...report }, 'asked the host');

  const answer = { report, since: monotonic(clock) };
  memory.answers = new Map(memory.answers).set(pool, answer);
}

/** Runs a command. If it cannot be started, for example on a full disk, it counts as failed. */
function runPoolCommand(
  runner: CommandRunner,
  request: CommandRequest,
  { signal }: PoolAgent,
): Promise<CommandResult> {
  return runner.run(request, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    return { exitCode: undefined, output: '', problem: errorDetail(error) };
  });
}

async function stopOverdueCommand(
  { id, work }: Command,
  { agent, memory }: ActionContext,
): Promise<void> {
  await agent.ports.commands.stop(id);
  const problem = `stopped after ${work.timeout / 1000} s`;
  memory.ended = { exitCode: undefined, output: '', problem };
}

/** Asks the init system to reboot, and remembers when it was asked and whether it refused. */
async function requestReboot({ agent, memory, facts }: ActionContext): Promise<void> {
  const { ports } = agent;
  ports.logger.info({}, 'rebooting');

  // A second try needs a new agreement of the controller.
  memory.hasAsked = false;

  const request = {
    since: facts.monotonicNow,
    first: facts.rebootRequest?.first ?? facts.monotonicNow,
  };
  memory.rebootRequest = await ports.reboot().then(
    () => request,
    (error: unknown) => ({ ...request, error: errorDetail(error) }),
  );
  reportRefusedReboot(memory, ports);
}

/** Reports a problem if the host refused the last request to reboot, and otherwise clears it. */
function reportRefusedReboot({ rebootRequest }: PoolMemory, { problems, logger }: PoolPorts): void {
  const detail = rebootRequest?.error;
  if (detail === undefined) {
    problems?.clear('reboot');
    return;
  }

  logger.error({ detail }, 'the host refused to reboot; will retry');
  const help = 'end what blocks it; "systemd-inhibit --list" on the node names the inhibitors';
  problems?.report(
    'reboot',
    new ProblemError({ code: 'REBOOT_REFUSED', place: 'systemd', detail, help }),
  );
}

/** Reports a problem if no controller answers the request to reboot, and otherwise clears it. */
function reportUnansweredReboot(facts: PoolFacts, { problems }: PoolPorts): void {
  if (!isRebootRequestUnanswered(facts)) {
    problems?.clear('reboot-request');
    return;
  }

  const detail =
    'no controller has answered the request to reboot: it is not running, or is too old to check the control plane';
  const help = `start or upgrade the controller, or make sure that etcd can spare this node and remove its annotation ${marks.reboot}`;
  problems?.report(
    'reboot-request',
    new ProblemError({ code: 'REBOOT_UNANSWERED', place: 'controller', detail, help }),
  );
}
