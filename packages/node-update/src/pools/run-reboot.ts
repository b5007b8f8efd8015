// Decides when a run reboots its host. A control plane node first needs the controller's agreement,
// which the two exchange in the annotation `marks.reboot`: the controller writes `ask`, the agent
// writes `asked`, and the controller answers `seen TIME` and then `agreed`.
import { marks, type Node } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/internal';
import { readiness } from '@gardener-inplace/node-state/agent';
import { isWithdrawn, withdrawnCause } from '../decide/withdrawn.js';
import { precondition, withNotes } from '../notes.js';
import { type PoolAction, type PoolFacts, wait } from './facts.js';
import type { PoolRun } from './journal.js';
import { failRun, type PoolFailure, requireDrainedNode } from './run-steps.js';

/** Times in units of `timeouts.poll`, which is a second by default. */
const polls = {
  /** The pause after the host has refused to reboot. */
  rebootAgain: 30,
  /** How long the controller may take to acknowledge a request. */
  acknowledgement: 300,
};

/** The agent reads the Node this often while it waits, so that an agreement is fresh. */
const agreementPollMilliseconds = 10_000;

const withdrawnBeforeReboot: PoolFailure = `NOT_REBOOTED: ${withdrawnCause} before its reboot; retry to finish the update`;

const requestUnanswered: PoolFailure =
  'NOT_REBOOTED: no controller answered the request to reboot, and an older one cannot; make sure that the other control plane nodes are healthy and that etcd can spare this one, then retry';

/** Decides the next action in the step `reboot`, as long as the host has not rebooted. */
export function continueReboot(facts: PoolFacts, run: PoolRun): PoolAction {
  const { rebootRequest, timeouts } = facts;

  if (timeSpentRebooting(facts, run) >= timeouts.reboot) {
    const cause = rebootRequest?.error ?? 'check what blocks its shutdown';
    return failRun(
      facts,
      run,
      `NOT_REBOOTED: the host did not reboot within ${durationText(timeouts.reboot)}: ${cause}`,
    );
  }

  if (!isRebootDue(facts)) return wait(timeouts.poll);
  if (run.asksToReboot === true) return rebootOnceAgreed(facts, run);
  return requireDrainedNode(facts, run, withdrawnBeforeReboot) ?? { do: 'reboot' };
}

/** Returns the milliseconds that count against the timeout. The wait for an agreement does not. */
function timeSpentRebooting({ rebootRequest, monotonicNow }: PoolFacts, run: PoolRun): number {
  if (run.asksToReboot !== true) return monotonicNow - run.since;
  return rebootRequest === undefined ? 0 : monotonicNow - rebootRequest.first;
}

/** Whether the host has yet to be told to reboot, or has refused long enough ago to try again. */
function isRebootDue({ rebootRequest, monotonicNow, timeouts }: PoolFacts): boolean {
  if (rebootRequest === undefined) return true;

  const wasRefused = rebootRequest.error !== undefined;
  return wasRefused && monotonicNow - rebootRequest.since >= polls.rebootAgain * timeouts.poll;
}

/**
 * Asks the controller, and waits without a deadline for its agreement. A user may allow the reboot
 * instead, by removing the annotation.
 */
function rebootOnceAgreed(facts: PoolFacts, run: PoolRun): PoolAction {
  const { node } = facts;
  if (node === undefined) return wait(Infinity);
  if (isWithdrawn(node, run.order)) return failRun(facts, run, withdrawnBeforeReboot);

  const annotation = rebootAnnotationOf(node);
  if (annotation === undefined) return { do: 'reboot' };

  // An answer counts only if this process has asked. An earlier agreement may be outdated.
  const mustAsk = facts.hasAsked !== true || annotation === 'ask';
  if (mustAsk) {
    const body = withNotes(precondition(node), { [marks.reboot]: 'asked' });
    return { do: 'patch', body, asksToReboot: true };
  }

  if (annotation === 'agreed') return { do: 'reboot' };

  // The controller has marked the update as failed without seeing the request. Ending the run
  // reports the reason, and lets an installer replace the agent.
  if (isRebootRequestUnanswered(facts) && readiness(node).result === 'failed') {
    return failRun(facts, run, requestUnanswered);
  }

  return wait(agreementPollMilliseconds);
}

/**
 * Whether no controller has acknowledged the request to reboot in time. A controller that knows
 * such requests does so within seconds, even if it does not agree.
 */
export function isRebootRequestUnanswered(facts: PoolFacts): boolean {
  const { node, journal, hasAsked, askedAt, monotonicNow, timeouts } = facts;

  const isWaitingForAnswer = journal.run?.step === 'reboot' && hasAsked === true;
  if (!isWaitingForAnswer || askedAt === undefined) return false;

  const isOverdue = monotonicNow - askedAt >= polls.acknowledgement * timeouts.poll;
  return isOverdue && rebootAnnotationOf(node) === 'asked';
}

/**
 * Whether the current order requires an agreement before a reboot. The controller sets or removes
 * the annotation with each order.
 */
export function mustAskToReboot(node: Node): boolean {
  return rebootAnnotationOf(node) !== undefined;
}

function rebootAnnotationOf(node: Node | undefined): string | undefined {
  return node?.metadata?.annotations?.[marks.reboot];
}

/** Waits for a shutdown that is scheduled or has begun, and fails the run if it takes too long. */
export function awaitShutdown(facts: PoolFacts, run: PoolRun): PoolAction {
  const { monotonicNow, timeouts } = facts;
  if (monotonicNow - run.since < timeouts.reboot) return wait(timeouts.poll);

  const cause = `a shutdown is scheduled or has begun, and the host was not back within ${durationText(timeouts.reboot)}`;
  return failRun(facts, run, `NOT_REBOOTED: ${cause}; reboot it, or run "shutdown -c", then retry`);
}
