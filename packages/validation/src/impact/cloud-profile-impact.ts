// What a change of a CloudProfile does to all Shoots of a landscape.
//
// It asks the path planner and the forecast of maintenance about every pool, by the old profile and
// by the new one. One call reads each profile once, and pools that the same images fit share their
// searches. verdict/stored-update.ts checks each result against the validation rules.
import { toPlain, type Shoot } from '@gardener-inplace/api';
import { requireTime } from '@gardener-inplace/api/internal';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { isFromServer } from '../defaulting/reserved-resources.js';
import { metadataOf, resolveSettings } from '../model/input.js';
import { buildShootState } from '../model/shoot-update.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import { findWithdrawal, type Withdrawal } from '../model/withdrawal.js';
import { versionsOf } from '../planning/path-shoot-pools.js';
import { runRules, type FieldError } from '../rule.js';
import {
  capabilitiesUsedBy,
  childProfileRules,
  shootInUseRules,
  usersReadable,
  versionsKnown,
} from '../rules/profile-in-use.js';
import { knownContainerRuntime } from '../rules/shoot/machine.js';
import { knownUpdateStrategy } from '../rules/shoot/update-strategy.js';
import { checkShootStructure } from '../rules/structure.js';
import { requireValidOptions } from '../verdict/mistakes.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { isValidAsItIs } from '../verdict/stored-update.js';
import { AffectedProfiles, whyUnreadable, type Concern } from './affected-profiles.js';
import { checkReadable, requireValidChange, validateChange } from './impact-request.js';
import type {
  CloudProfileChange,
  CloudProfileImpact,
  PoolOutlook,
  UnansweredShoot,
} from './impact-types.js';
import { findWorse } from './outlook.js';

/** The answer for one Shoot. */
interface ShootImpact {
  /** Why Gardener refuses the change because of this Shoot. */
  readonly refusals: readonly FieldError[];
  /** Why its pools have no answer. */
  readonly errors: readonly FieldError[];
  readonly pools: readonly PoolOutlook[];
}

/**
 * Says what a change of a CloudProfile does to every Shoot that uses it: whether Gardener accepts
 * the change, how each in-place pool gets to the newest image, and which updates maintenance will
 * force. It also takes a change of a NamespacedCloudProfile, with its `parent`.
 *
 * @throws TypeError if `shoots` or `now` is missing, or a key or an option is unknown. Malformed
 *   objects never throw.
 * @example
 * const change = { old, cloudProfile, namespacedProfiles, shoots };
 * const { allowed, pools } = cloudProfileImpact(change, { now: new Date() });
 * const newlyStranded = pools.filter(({ worse }) => worse.includes('stranded'));
 */
export function cloudProfileImpact(
  change: CloudProfileChange,
  options: Pick<JudgeShootOptions, 'now' | 'strict' | 'vocabulary' | 'unknownFields'>,
): CloudProfileImpact {
  requireValidChange(change);
  requireValidOptions(options);
  const time = requireTime(options.now, 'options.now');
  const whyUnusable = checkReadable(change);
  if (whyUnusable.length > 0) {
    return { allowed: false, errors: whyUnusable, pools: [], unanswered: [] };
  }

  const profiles = new AffectedProfiles(change, time);
  const withdrawal = findWithdrawal({ parent: undefined, ...change }, time);
  const errors = [...validateChange(change, options), ...checkChildren(profiles, withdrawal)];
  const pools: PoolOutlook[] = [];
  const unanswered: UnansweredShoot[] = [];

  let index = 0;
  for (const shoot of change.shoots) {
    const impact = assessShoot(shoot, profiles.findConcern(shoot), withdrawal, options);
    for (const refusal of impact.refusals) errors.push(refusal);
    for (const pool of impact.pools) pools.push(pool);
    if (impact.errors.length > 0) {
      unanswered.push({ index, ...namesOf(shoot), errors: impact.errors });
    }
    index += 1;
  }
  return { allowed: errors.length === 0, errors, pools, unanswered };
}

/** Says which NamespacedCloudProfiles are in the way of the change. */
function checkChildren(profiles: AffectedProfiles, withdrawal: Withdrawal): readonly FieldError[] {
  const children = profiles.children.filter((profile) => !isInDeletion(profile));
  // The older fields for architectures can replace that one capability.
  const needsCapabilities = children.some((profile) =>
    [...capabilitiesUsedBy(profile).keys()].some((name) => name !== 'architecture'),
  );
  const checked = needsCapabilities ? withdrawal : { ...withdrawal, capabilities: new Map() };

  return children.flatMap((profile) => {
    const { namespace, shoot: name } = namesOf(profile);
    if (whyUnreadable(profile) !== undefined) {
      const user = `NamespacedCloudProfile ${namespace}/${name}`;
      return runRules([usersReadable], { withdrawal, user });
    }
    const names = { namespace, profile: name };
    return runRules(childProfileRules, { withdrawal: checked, profile, names });
  });
}

function assessShoot(
  given: unknown,
  concern: Concern,
  withdrawal: Withdrawal,
  { now }: Pick<JudgeShootOptions, 'now'>,
): ShootImpact {
  if (concern.kind === 'none' || isInDeletion(given)) {
    return { refusals: [], errors: [], pools: [] };
  }

  const shoot = toPlain(given) as Shoot;
  const structureErrors = checkShootStructure(shoot, { unknownFields: 'ignore' });
  if (structureErrors.length > 0) return leaveUnanswered(shoot, structureErrors, withdrawal);
  if (concern.kind === 'unknown') return leaveUnanswered(shoot, concern.errors, withdrawal);

  // A manifest may leave versions open. It got them from the old profile.
  const { cloudProfile, catalog } = concern.before.profile;
  const completed = completeStoredShoot(shoot, cloudProfile, { now }, catalog);
  const stored = readShoot(completed, 'shipped');
  const mistakes = findMistakes(shoot, stored);
  if (mistakes.length > 0) return leaveUnanswered(shoot, mistakes, withdrawal);

  const names = namesOf(shoot);
  const isValid = isValidAsItIs(stored);
  const before = concern.before.forecast(stored, { isValid });
  const pools = concern.after.forecast(stored, { isValid }).map((outlook, index) => ({
    ...names,
    pool: stored.pools[index]!.name,
    ...versionsOf(stored.pools[index]!),
    ...outlook,
    before: before[index]!,
    worse: findWorse(before[index]!, outlook),
  }));
  const refusals = runRules(shootInUseRules, { withdrawal, shoot: stored, names });
  return { refusals, errors: [], pools };
}

/** With any of these, the forecast would be about other pools than the Shoot's owner means. */
function findMistakes(given: Shoot, stored: ShootView): readonly FieldError[] {
  // A server stores no typo, but a newer one has fields that we do not know.
  const unknownFields = isFromServer(stored) ? [] : checkShootStructure(given);
  return [
    ...unknownFields.filter(({ params }) => 'suggestion' in params),
    ...runRules(
      [knownUpdateStrategy, knownContainerRuntime],
      buildShootState(stored, resolveSettings()),
    ),
    ...runRules([versionsKnown], stored),
  ];
}

/** What such a Shoot says about its versions still counts against the change. */
function leaveUnanswered(
  given: unknown,
  errors: readonly FieldError[],
  withdrawal: Withdrawal,
): ShootImpact {
  const names = namesOf(given);
  const shoot = readShoot(given, 'shipped');
  const refusals = statesVersions(shoot)
    ? runRules(shootInUseRules, { withdrawal, shoot, names })
    : runRules([usersReadable], { withdrawal, user: `Shoot ${names.namespace}/${names.shoot}` });
  return { refusals, errors, pools: [] };
}

const statesVersions = (shoot: ShootView): boolean =>
  shoot.defects.length === 0 && versionsKnown.check(shoot).length === 0;

const namesOf = (object: unknown) => ({
  namespace: metadataOf(object, 'namespace'),
  shoot: metadataOf(object, 'name'),
});

const isInDeletion = (object: unknown): boolean => metadataOf(object, 'deletionTimestamp') !== '';
