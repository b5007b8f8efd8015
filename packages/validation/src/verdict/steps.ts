// The steps of a verdict that follow the check of the structure: the defaults, the rules and the
// CloudProfile.
import type { Shoot } from '@gardener-inplace/api';
import { runCustomRules, type ShootRule, type UserInfo } from '../custom-rule.js';
import { completeShoot, completeStoredShoot } from '../defaulting/complete-shoot.js';
import { withValueAt } from '../defaulting/edits.js';
import { buildAdmissionContext, changesSpecOrMetadata } from '../model/admission.js';
import type { Settings } from '../model/input.js';
import type { Offers } from '../model/offers.js';
import {
  buildShootState,
  buildShootUpdate,
  type ShootState,
  type ShootUpdate,
} from '../model/shoot-update.js';
import { readShoot } from '../model/shoot.js';
import { type FieldError, runBlocks, runRules } from '../rule.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from '../rules/shoot-rules.js';
import { knownFeatures } from '../rules/shoot/kubernetes-minors.js';
import { providerRules } from '../rules/shoot/providers.js';
import { placeGiven } from '../rules/shoot/whole-shoot.js';
import { forAnyRelease, withoutStoredNovelties } from './any-release.js';
import type { JudgeShootOptions, ShootObjects } from './request.js';

type Options = JudgeShootOptions<ShootRule>;

/** The objects with the values that the API server would fill in. */
export interface DefaultedObjects extends ShootObjects {
  /** The paths of the fields that cannot be filled in without a CloudProfile. */
  readonly unresolved: readonly string[];
  /** Why other fields could not be filled in. */
  readonly errors: readonly FieldError[];
}

/** The objects as the rules see them. They are read once, for all steps. */
export interface Subject {
  readonly objects: ShootObjects;
  readonly settings: Settings;
  /** The stored Shoot beside the new one. For a creation, the stored Shoot is empty. */
  readonly change: ShootUpdate;
  /** The same as `change` for an update. For a creation, it has no `old`. */
  readonly state: ShootUpdate | (ShootState & { readonly old: undefined });
  /** What the profile offers, if the caller has read that already. */
  readonly offers?: Offers;
}

/** Fills in the defaults of both Shoots, unless the options turn that off. */
export function fillInDefaults(objects: ShootObjects, options: Options): DefaultedObjects {
  const { defaults = true } = options;
  const { cloudProfile } = objects;
  if (!defaults) {
    const shoot = withStoredStatus(objects);
    return { old: objects.old, cloudProfile, shoot, unresolved: [], errors: [] };
  }

  const old = objects.old && completeStoredShoot(objects.old, cloudProfile, options);
  const completed = completeShoot({ shoot: objects.shoot, old, cloudProfile }, options);
  return { old, cloudProfile, ...completed };
}

/** An update cannot change the status, which holds the lock of a pending in-place update. */
const withStoredStatus = ({ shoot, old }: ShootObjects): Shoot =>
  old?.status ? (withValueAt(shoot, ['status'], old.status) as Shoot) : shoot;

export function readForRules(objects: ShootObjects, settings: Settings): Subject {
  const old = readShoot(objects.old ?? {}, settings.vocabulary);
  const shoot = readShoot(objects.shoot, settings.vocabulary);
  const change = buildShootUpdate(old, shoot, settings);
  const state =
    objects.old === undefined
      ? { ...buildShootState(change.shoot, settings), old: undefined }
      : change;
  return { objects, settings, change, state };
}

/**
 * The step `rules`: Gardener's rules, then the provider's. The provider's hold for any Gardener
 * release, so `unknownFields` does not affect them.
 */
export function checkRules(
  subject: Subject,
  defaulted: DefaultedObjects,
  { unknownFields = 'error' }: Pick<Options, 'unknownFields'>,
): readonly FieldError[] {
  const gardenerErrors =
    unknownFields === 'error' ? checkForKnownRelease(subject) : checkForAnyRelease(subject);
  const isUpdate = subject.objects.old !== undefined;
  return [
    ...withoutUnfilledFields(gardenerErrors, defaulted),
    ...runRules(isUpdate ? providerRules : [placeGiven], subject.change),
  ];
}

/** Runs the caller's rules. They come last, so that they hide no error of Gardener's. */
export const checkCustomRules = (
  { change }: Subject,
  { rules }: Options,
  userInfo?: UserInfo,
): readonly FieldError[] => runCustomRules(rules ?? [], change, userInfo);

/** The step `cloudProfile`: whether the profile offers what the Shoot asks for. */
export function checkAgainstProfile(
  subject: Subject,
  defaulted: DefaultedObjects,
): readonly FieldError[] {
  return withoutUnfilledFields(runProfileRules(subject), defaulted);
}

/** Runs the rules of Gardener's API server that need no CloudProfile. */
function runGardenerRules({ state, settings }: Subject): readonly FieldError[] {
  return state.old === undefined
    ? runBlocks(shootCreateRules, state, settings.strict)
    : runBlocks(shootUpdateRules, state, settings.strict);
}

/** Runs the rules of Gardener's admission plugin, which compare the Shoot with its CloudProfile. */
function runProfileRules({ objects, state, settings, offers }: Subject): readonly FieldError[] {
  const { shoot, old, cloudProfile } = objects;
  if (cloudProfile === undefined) return [];
  const errors = runBlocks(
    admissionRules,
    buildAdmissionContext(state, cloudProfile, offers),
    settings.strict,
  );
  if (errors.length === 0) return [];

  // Gardener does not check an update that changes neither spec nor metadata. Comparing whole
  // Shoots is slow, so that is only done if there are errors.
  return old === undefined || changesSpecOrMetadata(old, shoot) ? errors : [];
}

function checkForKnownRelease(subject: Subject): readonly FieldError[] {
  return withoutStoredNovelties(runRulesOfRelease(subject), () =>
    errorsOfStoredShoot(subject, runRulesOfRelease),
  );
}

/** Also refuses the names of features that the Gardener release of our rules does not know. */
function runRulesOfRelease(subject: Subject): readonly FieldError[] {
  return [...runGardenerRules(subject), ...runRules([knownFeatures], subject.state)];
}

function checkForAnyRelease(subject: Subject): readonly FieldError[] {
  return forAnyRelease(runGardenerRules(subject), () =>
    errorsOfStoredShoot(subject, runGardenerRules),
  );
}

/** The errors that an update would get if it changed nothing. */
function errorsOfStoredShoot(
  { objects, settings }: Subject,
  run: (subject: Subject) => readonly FieldError[],
): readonly FieldError[] {
  const { old, cloudProfile } = objects;
  return old === undefined ? [] : run(readForRules({ shoot: old, old, cloudProfile }, settings));
}

/** A field that could not be filled in would fail every rule about it, all for the same cause. */
export function withoutUnfilledFields<Found extends FieldError>(
  errors: readonly Found[],
  defaulted: Pick<DefaultedObjects, 'unresolved' | 'errors'>,
): readonly Found[] {
  const unfilledPaths = [...defaulted.unresolved, ...defaulted.errors.map(unfilledPathOf)];
  return errors.filter(({ field }) => !unfilledPaths.some((path) => isAtOrUnder(field, path)));
}

export const isAtOrUnder = (field: string, path: string): boolean =>
  field === path || field.startsWith(`${path}.`);

/** Rule M-01 reports a whole pool, but only the pool's image is missing. */
const unfilledPathOf = ({ rule, field }: FieldError): string =>
  rule === 'M-01' ? `${field}.machine.image` : field;
