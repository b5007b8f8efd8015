// Answers for each profile that a pull request adds, changes or removes.
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import {
  assessProfileChange,
  buildEmptyAnswer,
  exitCodeOf,
  type ProfileAnswer,
} from '../profile-impact/answer.js';
import { changesAgainst, hasSameSpec, readOthers } from '../profile-impact/command.js';
import { writeLine } from '../output/sanitize.js';
import type { Profiles } from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { identityOf, indexObjects } from '../validation/identity.js';
import { formatTitle, type Pair } from './pairs.js';
import { describeFailure, type Failure, placeErrors, withFile } from './places.js';
import type { Revision } from './revision.js';

export interface ProfileReport {
  /** Such as `CloudProfile aws`. */
  readonly title: string;
  readonly change: 'added' | 'changed' | 'removed';
  readonly answer: ProfileAnswer;
  /** Why the profile could not be checked. */
  readonly error?: Failure['error'];
}

/** What the profiles of a pull request are checked with. */
export interface ProfileContext {
  readonly call: Call;
  readonly profiles: Profiles;
  readonly head: Revision;
  readonly options: JudgeShootOptions;
}

export const isUnchanged = ({ object, old, isRemoved, problem }: Pair): boolean =>
  !isRemoved && problem === undefined && old !== undefined && hasSameSpec(old, object);

/** Whether a profile is among both the new and the old objects, and differs. */
export const changesProfile = (
  objects: readonly FileObject[],
  oldObjects: readonly FileObject[],
): boolean => objects.some(changesAgainst(oldObjects));

export const hasPassed = ({ answer }: ProfileReport): boolean => exitCodeOf(answer) === 0;

export async function reportProfiles(
  context: ProfileContext,
  pairs: readonly Pair[],
): Promise<readonly ProfileReport[]> {
  const { call, profiles, head, options } = context;
  // `--cloudprofile` has been read already, and may name stdin.
  const { cloudprofile: _read, ...flags } = call.flags;
  const others = await readOthers({ ...call, flags }, [head.objects, profiles.fromFlag]);

  // A profile that is new to the repository may already be in the garden.
  const findStored = indexObjects(profiles.fromFlag);
  const withStored = (pair: Pair): Pair => {
    const stored = findStored(identityOf(pair.object.value));
    const isChanged = !pair.old && stored && !hasSameSpec(stored, pair.object);
    return isChanged ? { ...pair, old: stored } : pair;
  };
  const changes = pairs.map(withStored);
  const oldProfiles = changes.flatMap(({ old }) => old ?? []);

  const reports: ProfileReport[] = [];
  for (const pair of changes) {
    const { object, old } = pair;
    const assess = async (): Promise<ProfileAnswer> =>
      old === undefined
        ? { ...buildEmptyAnswer(object), isNew: true, ...validateNewProfile(context, object) }
        : assessProfileChange(call, { old, changed: object, others, oldProfiles }, options);
    reports.push(...(await reportProfile(pair, assess)));
  }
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
