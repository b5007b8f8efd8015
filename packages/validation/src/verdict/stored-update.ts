// The verdict for the planners, which judge thousands of updates against one profile.
import type { Shoot } from '@gardener-inplace/api';
import { regionOf } from '../model/admission.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { resolveSettings } from '../model/input.js';
import { buildShootUpdate } from '../model/shoot-update.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import type { JudgeShootOptions } from './request.js';
import { checkAgainstProfile, checkRules, type DefaultedObjects } from './steps.js';
import { checkRequestStructure } from './structure.js';

/** What a series of updates is judged by. */
export interface StoredUpdateOptions extends Required<Pick<JudgeShootOptions, 'unknownFields'>> {
  /** The profile that the Shoot names. */
  readonly profile: IndexedProfile;
  /** In milliseconds since 1970. */
  readonly time: number;
}

/**
 * Returns the errors of `judgeShoot` with `{ defaults: false }`. Most of a verdict's time goes into
 * the defaults and into reading the profile, and the caller has done both already.
 */
export function judgeStoredUpdate(
  old: ShootView,
  changed: unknown,
  options: StoredUpdateOptions,
): readonly FieldError[] {
  const { profile, time } = options;
  const objects: DefaultedObjects = {
    old: old.object as unknown as Shoot,
    shoot: changed as Shoot,
    cloudProfile: profile.cloudProfile,
    unresolved: [],
    errors: [],
  };
  const structureErrors = checkRequestStructure(objects, options);
  if (structureErrors.length > 0) return structureErrors;

  const settings = resolveSettings(undefined, time);
  const change = buildShootUpdate(old, readShoot(changed, settings.vocabulary), settings);
  const offers = profile.offersIn(regionOf(change.shoot));
  const subject = { objects, settings, change, state: change, offers };
  return [...checkRules(subject, objects, options), ...checkAgainstProfile(subject, objects)];
}
