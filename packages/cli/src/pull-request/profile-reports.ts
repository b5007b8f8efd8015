// Answers for each profile that a pull request adds, changes or removes.
import type { FieldError, JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import {
  assessProfileChange,
  buildEmptyAnswer,
  exitCodeOf,
  placeInManifest,
  type ProfileAnswer,
} from '../profile-impact/answer.js';
import { writeLine } from '../output/sanitize.js';
import { profileAfterApply } from '../shoots/apply.js';
import { isNamespaced, parentReference, type Profiles } from '../shoots/profiles.js';
import { checkObject } from '../validation/check-object.js';
import { findObject } from '../validation/identity.js';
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

/** What the profiles of a pull request are checked with. All is as it is after the change. */
interface ProfileContext {
  readonly call: Call;
  readonly options: JudgeShootOptions;
  readonly profiles: Profiles;
  readonly allProfiles: readonly FileObject[];
  readonly shoots: readonly FileObject[];
  /** The earlier form of the Shoots that change. */
  readonly oldShoots: readonly unknown[];
  /** Whether the change edits or deletes a Shoot, so that the files are meant to have them. */
  readonly hadShoots: boolean;
  /** The profiles that no order lets through, with their errors. */
  readonly stuck: ReadonlyMap<Pair, readonly FieldError[]>;
  /** The added profiles that the garden must have already, in a form that is not known. */
  readonly adopted: readonly Pair[];
}

export const hasPassed = ({ answer }: ProfileReport): boolean => exitCodeOf(answer) === 0;

export async function reportProfiles(
  context: ProfileContext,
  pairs: readonly Pair[],
): Promise<readonly ProfileReport[]> {
  const oldProfiles = pairs.flatMap(({ old }) => old ?? []);
  const reports: ProfileReport[] = [];
  for (const pair of pairs) {
    reports.push(...(await reportProfile(pair, () => assess(context, pair, oldProfiles))));
  }
  return reports;
}

/** The verdict is that of the profile's turn in the order. The forecast is for the end. */
async function assess(
  context: ProfileContext,
  pair: Pair,
  oldProfiles: readonly FileObject[],
): Promise<ProfileAnswer> {
  const { call, options, allProfiles, shoots, oldShoots, hadShoots, stuck } = context;
  const { object, old, isRemoved } = pair;
  const refusals = stuck.get(pair) ?? [];
  const isNew = old === undefined;
  if (isNew) warnOfUnchecked(context, object);

  const earlier = isNew ? findEmptyForm(context, pair) : old;
  if (isRemoved || earlier === undefined) {
    const errors = placeErrors(object, refusals);
    return { ...buildEmptyAnswer(object), isNew, allowed: errors.length === 0, errors };
  }

  const others = [...allProfiles, ...shoots];
  const change = { old: earlier, changed: object, others, oldProfiles, oldShoots };
  const answer = await assessProfileChange(call, change, options);
  const errors = placeInManifest(object, profileAfterApply(earlier.value, object.value), refusals);
  // Files without a Shoot do not show that the garden has none.
  const knowsShoots = isNew || hadShoots || shoots.length > 0;
  return { ...answer, isNew, errors, allowed: errors.length === 0 && knowsShoots };
}

/** A Shoot that moves to a new NamespacedCloudProfile had what one without overrides offers. */
function findEmptyForm(context: ProfileContext, pair: Pair): FileObject | undefined {
  const { object } = pair;
  const isCreated = !context.adopted.includes(pair) && !context.stuck.has(pair) && !pair.stored;
  const parent = parentReference(object.value);
  if (!isNamespaced(object) || !isCreated || !findObject(context.allProfiles, parent)) {
    return undefined;
  }
  const spec = { parent: { kind: parent.kind, name: parent.name } };
  return { ...object, value: { ...object.value, spec } };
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

/** Returns no report if `findAnswer` finds that the profile does not change. */
async function reportProfile(
  { object, old, isRemoved, problem }: Pair,
  findAnswer: () => Promise<ProfileAnswer | undefined>,
): Promise<readonly ProfileReport[]> {
  const title = formatTitle(object);
  const empty = { ...buildEmptyAnswer(object), isNew: old === undefined };

  try {
    if (problem !== undefined) throw problem;
    const answer = await findAnswer();
    if (answer === undefined) return [];
    const ifKept = answer.isNew ? 'added' : 'changed';
    return [{ title, change: isRemoved ? 'removed' : ifKept, answer: withFiles(answer) }];
  } catch (thrown) {
    const { error, errors } = describeFailure(thrown, [object, old]);
    const change = old === undefined ? 'added' : 'changed';
    return [{ title, change, answer: { ...empty, errors }, error }];
  }
}

function warnOfUnchecked({ call, profiles, options }: ProfileContext, object: FileObject): void {
  const { unchecked } = checkObject(object.value, undefined, profiles, options);
  for (const warning of unchecked?.warnings ?? []) {
    writeLine(call.stderr, `warning: ${object.where()}: ${formatTitle(object)}: ${warning}`);
  }
}

const withFiles = (answer: ProfileAnswer): ProfileAnswer => ({
  ...answer,
  errors: answer.errors.map(withFile),
  unanswered: answer.unanswered.map((each) => ({ ...each, errors: each.errors.map(withFile) })),
});
