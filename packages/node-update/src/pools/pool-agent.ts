import { marks } from '@gardener-inplace/api';
import { createNotifier } from '../agent/notifier.js';
import { linkedSignal } from '../linked-signal.js';
import { monotonic } from '../monotonic.js';
import type { CommandRequest, CommandResult, CommandRunner } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { isForbidden, messageOf, ProblemError } from '../problems/problem.js';
import type { PoolAction, PoolFacts } from './facts.js';
import { type OpenJournal, openPoolJournal, type PoolJournal } from './journal.js';
import { decidePoolAction } from './next.js';
import { observeForPools, type PoolAgent, type PoolMemory } from './observe.js';
import { isUnanswered } from './run.js';
import { poolOf, quoted, buildHostReport, buildCommandRequest } from './work.js';

/**
 * Obeys the InPlacePools that select the node, until the signal aborts. After a crash it resumes
 * from its journal.
 */
export async function runPoolAgent(options: PoolAgent): Promise<void> {
  const { signal, end } = linkedSignal(options.signal);
  const agent = { ...options, signal };
  const { ports, timeouts } = agent;
  const notifier = createNotifier();
  const memory: PoolMemory = { answers: new Map() };
  let journal: OpenJournal | undefined;
  let failures = 0;
  try {
    ports.api.watchNode(notifier.notify, signal);
    while (!signal.aborted) {
      let pause: number;
      try {
        if (journal === undefined) await ports.questions.stop(questionId(agent));
        journal ??= await openPoolJournal(ports);
        const facts = await observeForPools(journal.current(), memory, agent);
        showSilence(facts, ports);
        pause = await carryOutAction(decidePoolAction(facts), facts, journal, memory, agent);
        failures = 0;
        ports.problems?.clear('reconcile');
      } catch (error) {
        if (signal.aborted) return;
        failures += 1;
        // An API server that has just started refuses everything for some seconds.
        if (!isForbidden(error) || failures > 5) ports.problems?.report('reconcile', error);
        ports.logger.error({ detail: messageOf(error) }, 'reconcile failed; will retry');
        pause = timeouts.poll * Math.min(2 ** (failures - 1), 20) * (1 + Math.random() / 2);
      }
      if (pause > 0) await notifier.wait(ports.clock, pause, signal).catch(() => undefined);
    }
  } finally {
    end();
  }
}

const questionId = ({ nodeName }: PoolAgent): string => `upToDate/${nodeName}`;

/** Resolves to the pause before the next decision, in milliseconds. */
async function carryOutAction(
  action: PoolAction,
  facts: PoolFacts,
  journal: OpenJournal,
  memory: PoolMemory,
  agent: PoolAgent,
): Promise<number> {
  const { ports, timeouts } = agent;
  switch (action.do) {
    case 'wait': {
      const untilList = (memory.pools?.until ?? -Infinity) - facts.since;
      return Math.min(action.milliseconds, untilList > 0 ? untilList : 30 * timeouts.poll);
    }
    case 'confirm':
      memory.read = 'all';
      break;
    case 'patch':
      // The watch may lag behind this write, or behind the one that it conflicts with.
      memory.read = 'node';
      if ((await ports.api.patchNode(action.body)) === undefined) return timeouts.poll / 10;
      memory.hasAsked = action.asksToReboot === true;
      if (memory.hasAsked) memory.askedAt = facts.since;
      break;
    case 'ask': {
      const result = await runPoolCommand(
        ports.questions,
        buildCommandRequest(action.work, 'upToDate', questionId(agent)),
        agent,
      );
      const report = buildHostReport(action.work, result, ports.clock.now());
      if (report.state !== memory.answers.get(poolOf(action.work))?.report.state) {
        ports.logger.info({ ...report }, 'asked the host');
      }
      memory.answers = new Map(memory.answers).set(poolOf(action.work), {
        report,
        output: quoted(result),
        since: monotonic(ports.clock),
      });
      break;
    }
    case 'stop': {
      const { id, work } = facts.journal.command!;
      await ports.commands.stop(id);
      const trace = await ports.commands.traceOf?.(id);
      memory.ended = {
        exitCode: undefined,
        output: trace?.result?.output ?? '',
        problem: `stopped after ${work.timeout / 1000} s`,
      };
      break;
    }
    case 'reboot': {
      ports.logger.info({}, 'rebooting');
      const request = { since: facts.since, first: facts.rebootRequest?.first ?? facts.since };
      memory.hasAsked = false;
      memory.rebootRequest = await ports.reboot().then(
        () => request,
        (error: unknown) => ({ ...request, error: errorDetail(error) }),
      );
      showRefusal(memory, ports);
      break;
    }
    case 'begin':
      if (!(await ports.unlessInstalling(() => journal.save(action.journal)))) {
        return 5 * timeouts.poll;
      }
      await afterSave(facts.journal, action.journal, memory, agent);
      break;
    case 'save':
      await journal.save(action.journal);
      await afterSave(facts.journal, action.journal, memory, agent);
  }
  return 0;
}

function showRefusal(
  { rebootRequest }: PoolMemory,
  { problems, logger }: PoolAgent['ports'],
): void {
  const detail = rebootRequest?.error;
  if (detail === undefined) return problems?.clear('reboot');
  logger.error({ detail }, 'the host refused to reboot; will retry');
  const help = 'end what blocks it; "systemd-inhibit --list" on the node names the inhibitors';
  problems?.report(
    'reboot',
    new ProblemError({ code: 'REBOOT_REFUSED', place: 'systemd', detail, help }),
  );
}

function showSilence(facts: PoolFacts, { problems }: PoolAgent['ports']): void {
  if (!isUnanswered(facts)) return problems?.clear('reboot-request');
  const detail =
    'no controller has answered the request to reboot: it is not running, or is too old to check the control plane';
  const help = `start or upgrade the controller, or make sure that etcd can spare this node and remove its annotation ${marks.reboot}`;
  problems?.report(
    'reboot-request',
    new ProblemError({ code: 'REBOOT_UNANSWERED', place: 'controller', detail, help }),
  );
}

/** Forgets what the new journal has made stale, and runs the command that it announces. */
async function afterSave(
  before: PoolJournal,
  { run: now, command }: PoolJournal,
  memory: PoolMemory,
  agent: PoolAgent,
): Promise<void> {
  const { commands, logger } = agent.ports;
  memory.ended = undefined;
  if (now !== undefined && now.step !== before.run?.step) {
    logger.info({ step: now.step, revision: now.work.revision, failure: now.failure }, 'updating');
    memory.rebootRequest = undefined;
    showRefusal(memory, agent.ports);
    if (now.step !== 'report') memory.answers = new Map();
  }
  if (command === undefined) return;
  logger.info({ command: command.name, revision: command.work.revision }, 'running a command');
  memory.ended = await runPoolCommand(
    commands,
    buildCommandRequest(command.work, command.name, command.id),
    agent,
  );
}

/** A command that cannot be started, for example on a full disk, has failed. */
const runPoolCommand = (
  runner: CommandRunner,
  request: CommandRequest,
  { signal }: PoolAgent,
): Promise<CommandResult> =>
  runner.run(request, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    return { exitCode: undefined, output: '', problem: messageOf(error) };
  });
