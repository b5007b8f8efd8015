// The verdict for the planners, which judge thousands of updates against one profile.
import type { Shoot } from '@gardener-inplace/api';
import { buildAdmissionContext, regionOf, type AdmissionContext } from '../model/admission.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { resolveSettings } from '../model/input.js';
import { requestedOperations } from '../model/operations.js';
import { buildShootUpdate, type ShootUpdate } from '../model/shoot-update.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import { parseKubernetesMinor } from '../model/versions.js';
import { runBlocks, runRules, type FieldError } from '../rule.js';
import { dependentRules } from '../rules/dependent-rules.js';
import { admissionRules, shootUpdateRules } from '../rules/shoot-rules.js';
import type { JudgeShootOptions } from './request.js';
import { checkAgainstProfile, checkRules, type DefaultedObjects } from './steps.js';
import { checkRequestStructure } from './structure.js';

/** What a series of updates is judged by. */
export interface StoredUpdateOptions extends Required<Pick<JudgeShootOptions, 'unknownFields'>> {
  /** The profile that the Shoot names. */
  readonly profile: IndexedProfile;
  /** In milliseconds since 1970. */
  readonly time: number;
  /** Whether the first Shoot of the series passes `isValidAsItIs` and `fitsAsItIs`. Default: no. */
  readonly isSound?: boolean;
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

/** Whether a well-formed Shoot asks for no operation, and breaks none of Gardener's own rules. */
export function isValidAsItIs(stored: ShootView): boolean {
  if (requestedOperations(stored).length > 0) return false;
  const update = buildShootUpdate(stored, stored, resolveSettings());
  return runBlocks(shootUpdateRules, update, update.settings.strict).length === 0;
}

/** Whether a profile has nothing against a Shoot that keeps its versions. */
export function fitsAsItIs(stored: ShootView, profile: IndexedProfile): boolean {
  const update = buildShootUpdate(stored, stored, resolveSettings());
  return (
    runBlocks(admissionRules, admissionOf(update, profile), update.settings.strict).length === 0
  );
}

const admissionOf = (update: ShootUpdate, profile: IndexedProfile): AdmissionContext =>
  buildAdmissionContext(update, profile.cloudProfile, profile.offersIn(regionOf(update.shoot)));

/**
 * Whether an update that changes only versions is allowed. For a sound Shoot it takes just the few
 * rules that look at versions. False is no verdict: `judgeStoredUpdate` gives that.
 */
export function isSurelyAllowed(
  old: ShootView,
  changed: unknown,
  { profile, time, isSound }: StoredUpdateOptions,
): boolean {
  if (!isSound) return false;
  const settings = resolveSettings(undefined, time);
  const update = buildShootUpdate(old, readShoot(changed, settings.vocabulary), settings);
  const rules = changesMinor(update) ? rulesForMinors : rulesForVersions;
  if (runRules(rules.update, update, settings.strict).length > 0) return false;
  return runRules(rules.admission, admissionOf(update, profile), settings.strict).length === 0;
}

function changesMinor({ old, shoot, pairs }: ShootUpdate): boolean {
  const differ = (from: string, to: string): boolean =>
    from !== to && parseKubernetesMinor(from) !== parseKubernetesMinor(to);
  if (differ(old.version, shoot.version)) return true;
  return pairs.some(({ before, pool }) => differ(before?.version ?? '', pool.version));
}

const selectRules = (...kinds: readonly (keyof typeof dependentRules)[]) => {
  const ids = new Set(kinds.flatMap((kind) => dependentRules[kind]));
  return {
    update: shootUpdateRules.flat().filter(({ id }) => ids.has(id)),
    admission: admissionRules.flat().filter(({ id }) => ids.has(id)),
  };
};

const rulesForVersions = /* @__PURE__ */ selectRules('image', 'kubernetes');
const rulesForMinors = /* @__PURE__ */ selectRules('image', 'kubernetes', 'minor');
