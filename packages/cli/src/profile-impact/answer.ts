// The answer of `impact` for a changed profile. `cloudProfileImpact` decides; this file hands it
// the objects, and adds the file and line to what it reports.
import { isRecord } from '@gardener-inplace/api/internal';
import {
  cloudProfileImpact,
  type ControlPlaneOutlook,
  type FieldError,
  type JudgeShootOptions,
  type PoolOutlook,
  type UncheckedPart,
} from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { splitFieldPath } from '../files/field-path.js';
import type { FileObject } from '../files/file-object.js';
import { type CheckedKind, requireStructure } from '../files/kinds.js';
import { withProgress } from '../output/progress.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';
import { profileAfterApply } from '../shoots/apply.js';
import { isNamespaced, parentReference } from '../shoots/profiles.js';
import { isStored, uncheckedForProfile } from '../shoots/unchecked.js';
import { findObject, identityOf } from '../validation/identity.js';
import { buildCalendar, type DrainDay } from './calendar.js';

/** An error with its place, if that is in a file. */
export interface PlacedError extends FieldError {
  /** Such as `cloudprofile.yaml:12`. */
  readonly where?: string;
  readonly line?: number;
}

/** The value for `-o json`. */
export interface ProfileAnswer {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly where: string;
  /** Whether the profile does not exist yet, so that it was only validated. */
  readonly isNew: boolean;
  /** Where the Shoots come from. */
  readonly source: 'files' | 'garden';
  /** Whose verdict `allowed` is. It is the garden's only after a dry run. */
  readonly judgedBy: 'plugin' | 'garden';
  /** Also false if Shoots that could be in the way are missing or unreadable. */
  readonly allowed: boolean;
  readonly errors: readonly PlacedError[];
  /** How many Shoots were read, including those of other profiles. */
  readonly shootsRead: number;
  /** The drains that the change causes, for each day. */
  readonly calendar: readonly DrainDay[];
  readonly pools: readonly PoolOutlook[];
  readonly controlPlanes: readonly ControlPlaneOutlook[];
  readonly unanswered: readonly UnansweredShoot[];
  readonly unchecked: readonly UncheckedPart[];
}

export interface UnansweredShoot {
  readonly namespace: string;
  readonly shoot: string;
  readonly errors: readonly PlacedError[];
}

/** An object from the garden, or from a file. */
type SourceObject = Pick<FileObject, 'value'> | FileObject;

interface ProfileChange {
  readonly old: FileObject;
  readonly changed: FileObject;
  /** The Shoots and profiles to consider, each once. Other kinds are ignored. */
  readonly others: readonly FileObject[];
  /** The old forms of other profiles that change at the same time. */
  readonly oldProfiles?: readonly FileObject[];
  /** The same for Shoots. */
  readonly oldShoots?: readonly unknown[];
}

/**
 * Exit code 0 needs an accepted change that strands no pool and makes no maintenance fail, and an
 * answer for every Shoot.
 */
export function exitCodeOf({ allowed, pools, controlPlanes, unanswered }: ProfileAnswer): number {
  const doesHarm = [...pools, ...controlPlanes].some(
    ({ worse }) => worse.includes('stranded') || worse.includes('fails'),
  );
  return allowed && !doesHarm && unanswered.length === 0 ? 0 : 1;
}

/**
 * Assesses the change of a profile from files.
 *
 * @throws Problem `STRUCTURE` for a malformed profile, or `PROFILE_UNKNOWN` for a missing parent.
 */
export async function assessProfileChange(
  call: Call,
  { old, changed, others, oldProfiles = [], oldShoots }: ProfileChange,
  options: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const stored = readProfile(old);

  const answer = await assessProfile(
    call,
    {
      file: changed,
      old: stored,
      profile: profileAfterApply(stored, readProfile(changed)),
      parent: isNamespaced(changed) ? requireParent(changed, others) : undefined,
      oldParent: findObject(oldProfiles, parentReference(old.value))?.value,
      namespacedProfiles: others.filter(isNamespaced).map(({ value }) => value),
      oldNamespacedProfiles: oldProfiles.filter(isNamespaced).map(({ value }) => value),
      oldShoots,
      shoots: others.filter(({ value }) => value['kind'] === 'Shoot'),
    },
    options,
  );
  // Files without a Shoot do not show that the garden has none.
  return { ...answer, allowed: answer.allowed && answer.shootsRead > 0 };
}

/**
 * Unknown fields pass here. The verdict refuses those that the change adds.
 *
 * @throws Problem `STRUCTURE`.
 */
export const readProfile = (file: FileObject): FileObject['value'] =>
  requireStructure(file, file.value['kind'] as CheckedKind);

function requireParent(file: FileObject, others: readonly FileObject[]): unknown {
  const reference = parentReference(file.value);
  const parent = findObject(others, reference);
  if (parent !== undefined) return readProfile(parent);
  throw new Problem('PROFILE_UNKNOWN', {
    where: file.where('spec.parent'),
    detail: `the parent, CloudProfile ${reference.name}, is not in the files`,
    help: 'pass it with --cloudprofile',
  });
}

/** A change with everything that it concerns. */
export interface Landscape {
  /** The manifest of the new profile. */
  readonly file: FileObject;
  readonly old: unknown;
  /** The profile that would be stored. */
  readonly profile: unknown;
  readonly parent: unknown;
  readonly oldParent?: unknown;
  readonly namespacedProfiles: readonly unknown[];
  readonly oldNamespacedProfiles?: readonly unknown[];
  readonly oldShoots?: readonly unknown[] | undefined;
  readonly shoots: readonly SourceObject[];
}

/** Assesses a change with the plugin's own rules, and shows the progress on a terminal. */
export async function assessProfile(
  call: Call,
  { file, profile, shoots, ...otherObjects }: Landscape,
  { allowMissingProfile: _unused, ...options }: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const impact = await withProgress(call.stderr, async (report) => {
    function* readShoots(): Generator {
      for (const [index, { value }] of shoots.entries()) {
        report(() => `Checking Shoots: ${index} of ${shoots.length}`);
        yield value;
      }
    }
    return cloudProfileImpact(
      { ...otherObjects, cloudProfile: profile, shoots: readShoots() },
      { ...options, now: options.now ?? nowOf(call) },
    );
  });

  return {
    ...buildEmptyAnswer(file),
    allowed: impact.allowed,
    errors: placeInManifest(file, profile, impact.errors),
    shootsRead: shoots.length,
    calendar: buildCalendar(impact.pools),
    pools: impact.pools,
    controlPlanes: impact.controlPlanes,
    unanswered: impact.unanswered.map(({ index, namespace, shoot, errors }) => ({
      namespace,
      shoot,
      errors: errors.map((error) => placeError(shoots[index]!, error, error.field)),
    })),
    unchecked: [...impact.unchecked, ...uncheckedForProfile(!shoots.every(isStored))],
  };
}

/** Returns an answer that names the profile, and has found nothing. */
export function buildEmptyAnswer(file: FileObject): ProfileAnswer {
  const { kind, name, namespace } = identityOf(file.value);
  return {
    kind,
    name,
    namespace: isNamespaced(file) && namespace !== '' ? namespace : undefined,
    where: file.where(),
    isNew: false,
    source: 'files',
    judgedBy: 'plugin',
    allowed: false,
    errors: [],
    shootsRead: 0,
    calendar: [],
    pools: [],
    controlPlanes: [],
    unanswered: [],
    unchecked: uncheckedForProfile(false),
  };
}

/** Adds the lines of the manifest to the errors of the profile that was made from it. */
export const placeInManifest = (
  file: FileObject,
  profile: unknown,
  errors: readonly FieldError[],
): readonly PlacedError[] =>
  errors.map((error) => placeError(file, error, findManifestField(file, profile, error.field)));

const placeError = (object: SourceObject, error: FieldError, field: string): PlacedError =>
  'where' in object ? { ...error, where: object.where(field), line: object.line(field) } : error;

/**
 * A merge keeps stored items that the manifest lacks, which shifts the indexes of the others. So an
 * item is found by its name or version. For one that the manifest lacks, its list is returned.
 */
function findManifestField(file: FileObject, profile: unknown, field: string): string {
  let inProfile = profile;
  let inManifest: unknown = file.value;
  let path = '';
  for (const step of splitFieldPath(field)) {
    if (Array.isArray(inProfile) && Array.isArray(inManifest)) {
      const index = findSameItem(inManifest, inProfile, Number(step));
      if (index < 0) return path;
      path += `[${index}]`;
      inManifest = inManifest[index];
      inProfile = inProfile[Number(step)];
    } else {
      path += path === '' ? step : `.${step}`;
      inManifest = memberOf(inManifest, step);
      inProfile = memberOf(inProfile, step);
    }
  }
  return path;
}

function findSameItem(
  items: readonly unknown[],
  merged: readonly unknown[],
  index: number,
): number {
  const key = itemKeyOf(merged[index]);
  // The same position comes first, because the error may be about a duplicate.
  if (itemKeyOf(items[index]) === key) return index;
  return items.findIndex((item) => itemKeyOf(item) === key);
}

const itemKeyOf = (item: unknown): unknown => memberOf(item, 'name') ?? memberOf(item, 'version');

const memberOf = (value: unknown, name: string): unknown =>
  isRecord(value) ? value[name] : undefined;
