import { blocked, type Blocker } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { actionsAt, type Moment, timeoutOfAction } from '../../policy/actions.js';
import type { Check } from '../../policy/values.js';
import type { StartContext } from '../types.js';
import type { CallAnswer, CheckResult } from '../record/calls.js';

/** One check for one node, and what is known about it. */
export interface Probe {
  readonly id: string;
  readonly action: Check;
  readonly when: Moment;
  readonly node: string;
  /**
   * A check passes only with a fresh answer. A stored failure lasts until the check passes, so that
   * a restart or a reader does not forget it.
   */
  readonly state: 'passed' | 'failed' | 'unknown';
  readonly isFresh?: true;
  readonly detail?: string | undefined;
}

/**
 * Callers repeat a check after half of this, so a check that answers within its timeout is never
 * without a fresh answer.
 */
export const checkResultLifetimeMilliseconds = 20_000;

/** The detail of a call's answer is stored, so it is kept short and on one line. */
export const shortenDetail = ({ detail }: CallAnswer): string =>
  detail.replace(/\s+/g, ' ').slice(0, 100);

/** @param occasion part of the id, so that the check has to run again when it changes */
export function buildProbes(
  { policy, answers, progress, time }: StartContext,
  when: Moment,
  node: string,
  occasion = '',
): readonly Probe[] {
  return actionsAt(policy.checks, when).map((action): Probe => {
    const probe = { id: `check/${action.name}/${when}/${node}/${occasion}`, action, when, node };
    const answer = own(answers, probe.id);
    const age = time - Date.parse(answer?.at ?? '');
    // A caller may take the time first, and its answers a little later.
    if (
      answer !== undefined &&
      age > -checkResultLifetimeMilliseconds &&
      age <= checkResultLifetimeMilliseconds + timeoutOfAction(action)
    ) {
      return {
        ...probe,
        isFresh: true,
        ...(answer.isOk === true
          ? { state: 'passed' }
          : { state: 'failed', detail: shortenDetail(answer) }),
      };
    }
    const stored = progress?.checks?.find(
      (each) => each.name === action.name && each.when === when && each.node === node,
    );
    return stored?.isOk === false
      ? { ...probe, state: 'failed', detail: stored.detail }
      : { ...probe, state: 'unknown' };
  });
}

/** The probe that is in the way. A failure says more than a missing answer. */
export const firstUnpassed = (probes: readonly Probe[]): Probe | undefined =>
  probes.find(({ state }) => state === 'failed') ?? probes.find(({ state }) => state === 'unknown');

export const failureText = ({ action, detail }: Probe): string =>
  `check ${action.name} (${detail ?? 'no answer yet'})`;

export function checkBlocker(probe: Probe): Blocker<'CHECK_FAILED' | 'CHECK_PENDING'> {
  const { action, when, node, state, detail } = probe;
  return state === 'failed'
    ? blocked('CHECK_FAILED', `check ${action.name} fails ${when} ${node}: ${detail}`)
    : blocked('CHECK_PENDING', `waiting for an answer of check ${action.name} ${when} ${node}`);
}

/**
 * What the record keeps of each check. It changes only with the result, so a check that keeps
 * passing causes no write.
 */
export function summarizeCheckResults(
  { policy, progress, now }: StartContext,
  probes: readonly Probe[],
): readonly CheckResult[] | undefined {
  const results = (['before', 'after'] as const).flatMap((when) =>
    actionsAt(policy.checks, when).map(({ name }): CheckResult => {
      const stored = progress?.checks?.find((each) => each.name === name && each.when === when) ?? {
        name,
        when,
      };
      const known = probes.filter(
        (each) => each.action.name === name && each.when === when && each.state !== 'unknown',
      );
      if (known.length === 0) return stored;
      const failed = known.filter(({ state }) => state === 'failed');
      const { node, detail } = failed.find((each) => each.node === stored.node) ?? failed[0] ?? {};
      const isOk = failed.length === 0;
      return { name, when, isOk, detail, node, since: stored.isOk === isOk ? stored.since : now };
    }),
  );
  return results.length === 0 ? undefined : results;
}
