// What a change of a CloudProfile does to all Shoots of a landscape.
//
// It asks the path planner and the forecast of maintenance about every pool, by the old profile and
// by the new one. One call reads each profile once, and pools that the same images fit share their
// searches. verdict/stored-update.ts checks each result against the validation rules.
import { toPlain } from '@gardener-inplace/api';
import { groupBy, requireTime } from '@gardener-inplace/api/internal';
import { metadataOf } from '../model/input.js';
import { findWithdrawal, type Withdrawal } from '../model/withdrawal.js';
import { runRules, type FieldError } from '../rule.js';
import { capabilitiesUsedBy, childProfileRules, usersReadable } from '../rules/profile-in-use.js';
import { checkShootStructure } from '../rules/structure.js';
import { requireValidOptions } from '../verdict/mistakes.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import {
  AffectedProfiles,
  fullNameOf,
  indexByName,
  whyUnreadable,
  type ChildConcern,
  type Forecasters,
} from './affected-profiles.js';
import {
  checkReadable,
  listUnchecked,
  requireValidChange,
  validateChange,
} from './impact-request.js';
import type { CloudProfileChange, CloudProfileImpact, UncheckedPart } from './impact-types.js';
import {
  assessShoot,
  findRefusals,
  leaveUnanswered,
  namesOf,
  type ImpactContext,
  type ShootImpact,
} from './shoot-impact.js';

type ImpactOptions = Pick<JudgeShootOptions, 'now' | 'strict' | 'vocabulary' | 'unknownFields'>;

/** The answer for the Shoot at one position in `shoots`. */
interface Answer extends ShootImpact {
  readonly index: number;
  readonly names: ReturnType<typeof namesOf>;
}

/**
 * Says what a change of a CloudProfile does to every Shoot that uses it: whether Gardener accepts
 * the change, how each in-place pool gets to the newest image, and which updates maintenance will
 * make on which day. It also takes a change of a NamespacedCloudProfile, with its `parent`.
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
  return assessChange(change, options, assessShoot);
}

/** Returns the `errors` of `cloudProfileImpact`, and saves the time of the forecasts. */
export const profileChangeErrors = (
  change: CloudProfileChange,
  options: ImpactOptions,
): readonly FieldError[] => assessChange(change, options, findRefusals).errors;

function assessChange(
  change: CloudProfileChange,
  options: ImpactOptions,
  assessOne: typeof assessShoot,
): CloudProfileImpact {
  const time = requireTime(options.now, 'options.now');
  const unchecked = listUnchecked(change);
  const whyUnusable = checkReadable(change);
  if (whyUnusable.length > 0) {
    const noAnswers = { pools: [], controlPlanes: [], unanswered: [] };
    return { allowed: false, errors: whyUnusable, ...noAnswers, unchecked };
  }

  const profiles = new AffectedProfiles(change, time);
  const withdrawal = findWithdrawal({ parent: undefined, ...change }, time);
  const answers = assessShoots(change, profiles, { withdrawal, now: options.now }, assessOne);
  const errors = [
    ...validateChange(change, options),
    ...checkChildren(profiles, withdrawal),
    ...answers.flatMap(({ refusals }) => refusals),
  ];
  return {
    allowed: errors.length === 0,
    errors,
    pools: answers.flatMap(({ pools }) => pools),
    controlPlanes: answers.flatMap(({ controlPlane }) => controlPlane ?? []),
    unanswered: answers
      .filter((answer) => answer.errors.length > 0)
      .map((answer) => ({ index: answer.index, ...answer.names, errors: answer.errors })),
    unchecked: answers.some(hasGuessedDate) ? [...unchecked, unknownWindows] : unchecked,
  };
}

const hasGuessedDate = ({ lacksWindow, pools, controlPlane }: ShootImpact): boolean =>
  lacksWindow === true && [...pools, controlPlane].some((each) => each?.updates.length);

const unknownWindows: UncheckedPart = {
  code: 'timeWindow',
  detail:
    'The maintenance windows of Shoots that state none. Their updates may come up to a day later.',
};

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

/**
 * Answers for each Shoot that the change concerns. Those of a NamespacedCloudProfile are put aside
 * and assessed together, so that only one child is merged at a time.
 */
function assessShoots(
  { shoots, oldShoots }: CloudProfileChange,
  profiles: AffectedProfiles,
  context: ImpactContext,
  assessOne: typeof assessShoot,
): readonly Answer[] {
  const oldByName = indexByName(oldShoots);
  const answers: Answer[] = [];
  const ofChildren: { index: number; shoot: unknown; concern: ChildConcern }[] = [];

  function assess(index: number, shoot: unknown, forecasters: Forecasters): void {
    const old = oldByName.get(fullNameOf(shoot));
    // A Shoot may move from the changed profile to one of its children.
    const wasDirect = old !== undefined && profiles.findConcern(old).kind === 'direct';
    const { before: forecaster } = wasDirect ? profiles.readChangedProfile() : forecasters;
    const earlier = old === undefined ? undefined : { shoot: old, forecaster };
    const impact = assessOne(shoot, earlier, forecasters, context);
    answers.push({ index, names: namesOf(shoot), ...impact });
  }

  let index = -1;
  for (const shoot of shoots) {
    index += 1;
    if (isInDeletion(shoot)) continue;
    const concern = profiles.findConcern(shoot);
    if (concern.kind === 'direct') assess(index, shoot, profiles.readChangedProfile());
    if (concern.kind === 'child') ofChildren.push({ index, shoot, concern });
    if (concern.kind === 'unknown') {
      const malformed = checkShootStructure(toPlain(shoot), { unknownFields: 'ignore' });
      const errors = malformed.length > 0 ? malformed : concern.errors;
      answers.push({ index, names: namesOf(shoot), ...leaveUnanswered(shoot, errors, context) });
    }
  }

  for (const [concern, users] of groupBy(ofChildren, (each) => each.concern)) {
    const forecasters = profiles.readChild(concern);
    for (const user of users) assess(user.index, user.shoot, forecasters);
  }
  return answers.sort((a, b) => a.index - b.index);
}

const isInDeletion = (object: unknown): boolean => metadataOf(object, 'deletionTimestamp') !== '';
