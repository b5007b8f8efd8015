// Answers for each profile that a pull request adds, changes or removes.
import { isDeepStrictEqual } from 'node:util';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import {
  assessProfileChange,
  buildEmptyAnswer,
  exitCodeOf,
  type ProfileAnswer,
  type ProfileChange,
} from '../profile-impact/answer.js';
import { readOthers } from '../profile-impact/command.js';
import { writeLine } from '../output/sanitize.js';
import type { Profiles } from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { identityOf, indexObjects } from '../validation/identity.js';
import { formatTitle, intendedKindOf, type Pair } from './pairs.js';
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
export function changesProfile(
  objects: readonly FileObject[],
  oldObjects: readonly FileObject[],
): boolean {
  const findOld = indexObjects(oldObjects);
  return objects.some((object) => {
    if (intendedKindOf(object) === 'Shoot') return false;
    const old = findOld(identityOf(object.value));
    return old !== undefined && !hasSameSpec(old, object);
  });
}

const hasSameSpec = (a: FileObject, b: FileObject): boolean =>
  isDeepStrictEqual(a.value['spec'], b.value['spec']);

export const hasPassed = ({ answer }: ProfileReport): boolean => exitCodeOf(answer) === 0;

export async function reportProfiles(
  context: ProfileContext,
  pairs: readonly Pair[],
): Promise<readonly ProfileReport[]> {
  const { call, profiles, head } = context;
  // `--cloudprofile` has been read already, and may name stdin.
  const { cloudprofile: _read, ...flags } = call.flags;
  const others = await readOthers({ ...call, flags }, [head.objects, profiles.fromFlag]);

  const reports: ProfileReport[] = [];
  for (const pair of pairs) reports.push(await reportProfile(context, others, pair));
  return reports;
}

/** A project's member may not list all Shoots, and keeps a profile beside them only as a copy. */
export function skipProfiles(call: Call, pairs: readonly Pair[]): readonly ProfileReport[] {
  for (const { object } of pairs) {
    writeLine(
      call.stderr,
      `note: ${object.where()}: the ${formatTitle(object)} is not checked; pass it with -f, without Shoots`,
    );
  }
  return [];
}

async function reportProfile(
  context: ProfileContext,
  others: readonly FileObject[],
  pair: Pair,
): Promise<ProfileReport> {
  const { object, old, isRemoved, problem } = pair;
  const title = formatTitle(object);
  const empty = { ...buildEmptyAnswer(object), isNew: old === undefined };
  if (isRemoved) return { title, change: 'removed', answer: { ...empty, allowed: true } };

  const change = old === undefined ? 'added' : 'changed';
  try {
    if (problem !== undefined) throw problem;
    const answer =
      old === undefined
        ? { ...empty, ...validateNewProfile(context, object) }
        : await assessChange(context, { old, changed: object, others });
    return { title, change, answer };
  } catch (thrown) {
    const { error, errors } = describeFailure(thrown, [object, old]);
    return { title, change, answer: { ...empty, errors }, error };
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

async function assessChange(
  { call, options }: ProfileContext,
  change: ProfileChange,
): Promise<ProfileAnswer> {
  const answer = await assessProfileChange(call, change, options);
  return {
    ...answer,
    errors: answer.errors.map(withFile),
    unanswered: answer.unanswered.map((each) => ({ ...each, errors: each.errors.map(withFile) })),
  };
}
