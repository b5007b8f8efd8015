// Answers for each profile that a pull request adds, changes or removes.
import type { FieldError, JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import {
  assessProfileChange,
  buildEmptyAnswer,
  exitCodeOf,
  type ProfileAnswer,
} from '../profile-impact/answer.js';
import { changesAgainst } from '../profile-impact/command.js';
import { isInTheWay } from '../profile-impact/findings.js';
import { writeLine } from '../output/sanitize.js';
import type { Profiles } from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { formatTitle, type Pair } from './pairs.js';
import { describeFailure, type Failure, placeErrors, withFile } from './places.js';

export interface ProfileReport {
  /** Such as `CloudProfile aws`. */
  readonly title: string;
  readonly change: 'added' | 'changed' | 'removed';
  readonly answer: ProfileAnswer;
  /** Why the profile could not be checked. */
  readonly error?: Failure['error'];
}

/** What the profiles of a pull request are checked with. */
interface ProfileContext {
  readonly call: Call;
  readonly profiles: Profiles;
  /** All Shoots and profiles as they are after the change. */
  readonly others: readonly FileObject[];
  /** The earlier form of the Shoots that change. */
  readonly oldShoots: readonly unknown[];
  readonly options: JudgeShootOptions;
}

/** Whether a profile is among both the new and the old objects, and differs. */
export const changesProfile = (
  objects: readonly FileObject[],
  oldObjects: readonly FileObject[],
): boolean => objects.some(changesAgainst(oldObjects));

export const hasPassed = ({ answer }: ProfileReport): boolean => exitCodeOf(answer) === 0;

/** @param stuck The profiles that no order lets through, with their errors. */
export async function reportProfiles(
  context: ProfileContext,
  pairs: readonly Pair[],
  stuck: ReadonlyMap<Pair, readonly FieldError[]>,
): Promise<readonly ProfileReport[]> {
  const { call, others, oldShoots, options } = context;
  const oldProfiles = pairs.flatMap(({ old }) => old ?? []);

  async function assess(pair: Pair): Promise<ProfileAnswer> {
    const { object, old } = pair;
    if (old === undefined) {
      return { ...buildEmptyAnswer(object), isNew: true, ...validateNewProfile(context, object) };
    }
    const change = { old, changed: object, others, oldProfiles, oldShoots };
    const answer = await assessProfileChange(call, change, options);

    // The answer is for the objects as they end up. Some of them cannot get there.
    const known = new Set(answer.errors.map(({ detail }) => detail));
    const blocking = (stuck.get(pair) ?? []).filter(
      (error) => (isInTheWay(error) || error.rule === 'PROFILE-03') && !known.has(error.detail),
    );
    if (blocking.length === 0) return answer;
    const errors = [...answer.errors, ...placeErrors(object, blocking)];
    return { ...answer, allowed: false, errors };
  }

  const reports: ProfileReport[] = [];
  for (const pair of pairs) reports.push(...(await reportProfile(pair, () => assess(pair))));
  return reports;
}

export async function reportProfilesInGarden(
  call: Call,
  pairs: readonly Pair[],
  options: JudgeShootOptions,
): Promise<readonly ProfileReport[]> {
  // This import is dynamic, so that a run on files does not load the Kubernetes client.
  const { assessUnlessCopy } = await import('../profile-impact/garden.js');
  const reports: ProfileReport[] = [];
  for (const pair of pairs) {
    reports.push(
      ...(await reportProfile(pair, () => assessUnlessCopy(call, pair.object, options))),
    );
  }
  return reports;
}

/** Returns no report if `assess` finds that the profile does not change. */
async function reportProfile(
  { object, old, isRemoved, problem }: Pair,
  assess: () => Promise<ProfileAnswer | undefined>,
): Promise<readonly ProfileReport[]> {
  const title = formatTitle(object);
  const empty = { ...buildEmptyAnswer(object), isNew: old === undefined };
  if (isRemoved) return [{ title, change: 'removed', answer: { ...empty, allowed: true } }];

  try {
    if (problem !== undefined) throw problem;
    const answer = await assess();
    if (answer === undefined) return [];
    return [{ title, change: answer.isNew ? 'added' : 'changed', answer: withFiles(answer) }];
  } catch (thrown) {
    const { error, errors } = describeFailure(thrown, [object, old]);
    const change = old === undefined ? 'added' : 'changed';
    return [{ title, change, answer: { ...empty, errors }, error }];
  }
}

function validateNewProfile(
  { call, profiles, options }: ProfileContext,
  object: FileObject,
): Pick<ProfileAnswer, 'allowed' | 'errors'> {
  const { errors, unchecked } = checkObject(object.value, undefined, profiles, options);
  for (const warning of unchecked?.warnings ?? []) {
    writeLine(call.stderr, `warning: ${object.where()}: ${formatTitle(object)}: ${warning}`);
  }
  return { allowed: errors.length === 0, errors: placeErrors(object, errors) };
}

const withFiles = (answer: ProfileAnswer): ProfileAnswer => ({
  ...answer,
  errors: answer.errors.map(withFile),
  unanswered: answer.unanswered.map((each) => ({ ...each, errors: each.errors.map(withFile) })),
});
