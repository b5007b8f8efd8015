// Reads what is known about the policy's checks, from the caller's answers and from the record, and
// decides what the record keeps. gates/calls.ts decides which checks are due.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import { actionsAt, actionTimeout, type Moment } from '../../policy/actions.js';
import type { Check } from '../../policy/values.js';
import type { CallAnswer, CheckResult } from '../record/calls.js';
import type { StartContext } from '../types.js';

/**
 * An answer is fresh for this long, plus the check's timeout. Callers repeat a check after half of
 * this time, so a check that answers within its timeout is never without a fresh answer.
 */
export const checkResultLifetimeMilliseconds = 20_000;

const maximumDetailLength = 100;

/** One check for one node, and what is known about it. */
export interface Probe {
  readonly id: string;
  readonly action: Check;
  readonly when: Moment;
  readonly node: string;
  /**
   * A check passes only with a fresh answer. Without one, it has `failed` if the record names this
   * node, so that a failure survives a restart, and a program that makes no calls sees it too. The
   * record names one failing node for each check and moment. Any other node is then `unknown`.
   */
  readonly state: 'passed' | 'failed' | 'unknown';
  /** The state comes from a fresh answer, and not from the record. */
  readonly isFresh?: true;
  /** Why the check failed. */
  readonly detail?: string | undefined;
}

type ProbeSubject = Pick<Probe, 'id' | 'action' | 'when' | 'node'>;

/**
 * Builds a probe for each check that runs before or after a node.
 *
 * @param occasion part of the id, so that the checks have to run again when it changes. For a check
 *   after a node, it is when that node's update started. For one before, it is when the pool's last
 *   update ended.
 */
export function buildProbes(
  context: StartContext,
  when: Moment,
  node: string,
  occasion = '',
): readonly Probe[] {
  return actionsAt(context.policy.checks, when).map((action) => {
    const id = `check/${action.name}/${when}/${node}/${occasion}`;
    const subject = { id, action, when, node };
    return readFreshAnswer(context, subject) ?? readStoredResult(context, subject);
  });
}

function readFreshAnswer(
  { realPool, time }: StartContext,
  subject: ProbeSubject,
): Probe | undefined {
  const answer = own(realPool?.answers, subject.id);
  if (!answer || !isFresh(answer, subject.action, time)) return undefined;

  if (answer.isOk === true) return { ...subject, isFresh: true, state: 'passed' };
  return { ...subject, isFresh: true, state: 'failed', detail: shortenDetail(answer) };
}

function isFresh(answer: CallAnswer, check: Check, time: number): boolean {
  const answeredAt = parseTime(answer.at);
  if (answeredAt === undefined) return false;

  // The age may be negative, because a caller may read the time first and its answers later.
  const age = time - answeredAt;
  if (age <= -checkResultLifetimeMilliseconds) return false;
  return age <= checkResultLifetimeMilliseconds + actionTimeout(check);
}

/** The detail of a call's answer is stored, so it is kept short and on one line. */
export function shortenDetail({ detail }: CallAnswer): string {
  return detail.replace(/\s+/g, ' ').slice(0, maximumDetailLength);
}

function readStoredResult({ progress }: StartContext, subject: ProbeSubject): Probe {
  const { action, when, node } = subject;
  const stored = progress?.checks?.find(
    (result) => result.name === action.name && result.when === when && result.node === node,
  );

  if (stored?.isOk === false) return { ...subject, state: 'failed', detail: stored.detail };
  return { ...subject, state: 'unknown' };
}

/** Finds the probe to report. A failure says more than a missing answer, so it comes first. */
export function firstUnpassed(probes: readonly Probe[]): Probe | undefined {
  const failed = probes.find(({ state }) => state === 'failed');
  return failed ?? probes.find(({ state }) => state === 'unknown');
}

/** Describes a check that has not passed, as a part of a message. */
export function failureText({ action, detail }: Probe): string {
  return `check ${action.name} (${detail ?? 'no answer yet'})`;
}

/** Returns the blocker for a check that has not passed. */
export function checkBlocker(probe: Probe): Blocker<'CHECK_FAILED' | 'CHECK_PENDING'> {
  const { action, when, node, state, detail } = probe;
  if (state === 'failed') {
    return blocked('CHECK_FAILED', `check ${action.name} fails ${when} ${node}: ${detail}`);
  }
  return blocked('CHECK_PENDING', `waiting for an answer of check ${action.name} ${when} ${node}`);
}

/** Returns the results to store: one for each check and moment. Undefined if there is no check. */
export function summarizeCheckResults(
  context: StartContext,
  probes: readonly Probe[],
): readonly CheckResult[] | undefined {
  const summarizeAt = (when: Moment): readonly CheckResult[] =>
    actionsAt(context.policy.checks, when).map(({ name }) =>
      summarizeCheck(context, name, when, probes),
    );

  const results = [...summarizeAt('before'), ...summarizeAt('after')];
  return results.length === 0 ? undefined : results;
}

/** The summary changes only with the result, so a check that keeps passing causes no write. */
function summarizeCheck(
  { progress, now }: StartContext,
  name: string,
  when: Moment,
  probes: readonly Probe[],
): CheckResult {
  const stored = progress?.checks?.find((result) => result.name === name && result.when === when);
  const known = probes.filter(
    (probe) => probe.action.name === name && probe.when === when && probe.state !== 'unknown',
  );

  // A result without `isOk` means that the check has not answered yet.
  if (known.length === 0) return stored ?? { name, when };

  // The record keeps naming the same node for as long as the check fails for it.
  const failures = known.filter(({ state }) => state === 'failed');
  const failure = failures.find(({ node }) => node === stored?.node) ?? failures[0];

  const isOk = failure === undefined;
  const since = stored?.isOk === isOk ? stored.since : now;
  return { name, when, isOk, detail: failure?.detail, node: failure?.node, since };
}
