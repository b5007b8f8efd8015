// Takes the place of the step `cloudProfile` if the Shoot's profile is not at hand.
import { readShoot } from '../model/shoot.js';
import { buildShootUpdate } from '../model/shoot-update.js';
import { type FieldError, runRules } from '../rule.js';
import { unchangedInMigration } from '../rules/shoot/placement.js';
import { changedProfileFields } from './profile-fields.js';
import type { JudgeShootOptions, ShootObjects } from './request.js';
import { type DefaultedObjects, isAtOrUnder, type Subject } from './steps.js';

interface ChangeWithoutProfile {
  readonly submitted: ShootObjects;
  readonly defaulted: DefaultedObjects;
  readonly subject: Subject;
  /** The errors of PROFILE-01. */
  readonly whyNoProfile: readonly FieldError[];
}

interface VerdictWithoutProfile {
  readonly errors: readonly FieldError[];
  readonly unresolved: readonly string[];
  readonly warning: string | undefined;
}

const maximumNamedFields = 5;

/** Refuses a change that needs the profile, unless the caller has asked for the other checks. */
export function judgeWithoutProfile(
  change: ChangeWithoutProfile,
  { allowMissingProfile }: Pick<JudgeShootOptions, 'allowMissingProfile'>,
): VerdictWithoutProfile {
  const { defaulted, subject, whyNoProfile } = change;
  const chosenFields = [...changedProfileFields(subject.change), ...changedGuesses(change)];
  const unresolved = [...new Set([...chosenFields, ...defaulted.unresolved])];

  const isMissing = whyNoProfile.every(({ params }) => params['problem'] === 'missing');
  const isRefused = chosenFields.length > 0 && !(isMissing && allowMissingProfile);
  const migrationErrors = runRules([unchangedInMigration], subject.state);
  if (isRefused) {
    return { errors: [...migrationErrors, ...whyNoProfile], unresolved, warning: undefined };
  }
  return { errors: migrationErrors, unresolved, warning: describeUnchecked(unresolved) };
}

/**
 * Without a profile, the defaults complete a version such as 1.35 to the stored 1.35.4. The server
 * may choose a later patch, so that counts as a change.
 */
function changedGuesses({ submitted, defaulted, subject }: ChangeWithoutProfile): string[] {
  if (defaulted.unresolved.length === 0 || submitted.old === undefined) return [];
  const { settings } = subject;
  const old = readShoot(submitted.old, settings.vocabulary);
  const shoot = readShoot(submitted.shoot, settings.vocabulary);
  return changedProfileFields(buildShootUpdate(old, shoot, settings)).filter((field) =>
    defaulted.unresolved.some((path) => isAtOrUnder(field, path)),
  );
}

function describeUnchecked(fields: readonly string[]): string | undefined {
  if (fields.length === 0) return undefined;
  const named = fields.slice(0, maximumNamedFields).join(', ');
  const more = fields.length - maximumNamedFields;
  return `not checked against a CloudProfile: ${named}${more > 0 ? ` and ${more} more` : ''}`;
}
