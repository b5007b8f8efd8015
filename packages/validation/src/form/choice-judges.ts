// Creates the judges of a form: functions that return the reasons against choosing a version. The
// result is that of `judgeShoot`, but the work that all choices of an update share is done once.
//
// The draft is the Shoot with the edits that the user has made in the form so far. The offers are
// the versions, machine types and zones of the CloudProfile. A block is a list of rules that run in
// order until a decisive one fails. A reason is an error of a rule, plus a code for the form.
import { asUntypedRules, type ShootRule } from '../custom-rule.js';
import {
  buildAdmissionContext,
  changesSpecOrMetadata,
  type AdmissionContext,
} from '../model/admission.js';
import { resolveSettings, type Settings } from '../model/input.js';
import type { Offers } from '../model/offers.js';
import { buildShootUpdate, type ShootUpdate } from '../model/shoot-update.js';
import type { ShootView } from '../model/shoot.js';
import { runBlocks, runRules, type FieldError, type Runnable } from '../rule.js';
import { admissionRules, shootUpdateRules } from '../rules/shoot-rules.js';
import { providerRules } from '../rules/shoot/providers.js';
import { forAnyRelease } from '../verdict/any-release.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { creationErrors } from '../verdict/steps.js';
import { cacheBlocks, runCachedBlocks, runOnDraft, type DraftResult } from './choice-rules.js';
import { toChoiceReason, type ChoiceReason } from './reasons.js';

/** The options of `judgeShoot` that apply to a form. */
export type ChoiceOptions = Pick<
  JudgeShootOptions<ShootRule>,
  'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'
>;

/**
 * Returns the reasons against changing `old` into `shoot`.
 *
 * `shoot` is the draft with the chosen version. `old` is the stored Shoot or, on a path of several
 * updates, the draft with the version of the previous step.
 *
 * Views are compared and cached by identity. Callers must pass the `stored` and `draft` objects of
 * the `DraftUpdate` themselves, not copies, and `draft` itself for the version that it already has.
 */
export type Judge = (old: ShootView, shoot: ShootView) => readonly ChoiceReason[];

/** The field of the Shoot in which the choices of one list differ. */
export type VersionField =
  | { readonly kind: 'image' }
  | { readonly kind: 'kubernetes'; readonly read: (shoot: ShootView) => string | undefined };

/** The update from the stored Shoot to the draft, with the results that all lists share. */
export interface DraftUpdate {
  /** The Shoot as the API server has it. */
  readonly stored: ShootView;
  /** The same object as `stored` if the form has no separate draft. */
  readonly draft: ShootView;
  readonly offers: Offers;
  readonly settings: Settings;
  /** One list for each block of `shootUpdateRules`, with one result for each of its rules. */
  readonly updateResults: readonly DraftResult<ShootUpdate>[][];
  /** The same for `admissionRules`. */
  readonly admissionResults: readonly DraftResult<AdmissionContext>[][];
  readonly providerReasons: readonly ChoiceReason[];
  readonly customRules: readonly Runnable<ShootUpdate>[];
  /** The errors that `stored` has without any change. Undefined if there is no separate draft. */
  readonly storedErrors: readonly FieldError[] | undefined;
  /** The cache of `findExistingErrors`. It starts empty, and the judges of all lists share it. */
  readonly existingErrorsCache: Map<ShootView, readonly FieldError[]>;
}

/** Creates the judge for a new Shoot. Its defaults depend on its versions, so nothing is reused. */
export function createNewShootJudge(cloudProfile: unknown, options: ChoiceOptions): Judge {
  return (_old, shoot) => creationErrors(shoot.object, cloudProfile, options).map(toChoiceReason);
}

/** Runs the rules once on the update from the stored Shoot to the draft, for judges to reuse. */
export function prepareDraftUpdate(
  stored: ShootView,
  draft: ShootView,
  offers: Offers,
  options: ChoiceOptions,
): DraftUpdate {
  const settings = resolveSettings(options);
  const update = buildShootUpdate(stored, draft, settings);
  const admission = buildAdmissionContext(update, offers.cloudProfile, offers);

  // A judge excuses the errors that the stored Shoot already has. Those must not come from the
  // draft's results: an invalid `maxSurge` that the user has just typed would be excused as well.
  let storedErrors: readonly FieldError[] | undefined;
  if (draft !== stored) {
    const unchanged = buildShootUpdate(stored, stored, settings);
    storedErrors = runBlocks(shootUpdateRules, unchanged, settings.strict);
  }

  return {
    stored,
    draft,
    offers,
    settings,
    updateResults: runOnDraft(shootUpdateRules, update, settings),
    admissionResults: runOnDraft(admissionRules, admission, settings),
    providerReasons: runRules(providerRules, update).map(toChoiceReason),
    customRules: asUntypedRules(options.rules ?? []),
    storedErrors,
    existingErrorsCache: new Map(),
  };
}

/** Creates the judge for updates to the draft with another version in one field. */
export function createUpdateJudge(draftUpdate: DraftUpdate, field: VersionField): Judge {
  const { stored, draft, offers, settings, storedErrors, existingErrorsCache } = draftUpdate;
  const updateBlocks = cacheBlocks(draftUpdate.updateResults, field.kind);
  const admissionBlocks = cacheBlocks(draftUpdate.admissionResults, field.kind);

  /**
   * Returns the Kubernetes version that a choice has put into the draft, by whose minor some rules
   * cache their results. Undefined for the draft itself, and in a list of images.
   */
  const readChosenKubernetes = (shoot: ShootView): string | undefined =>
    field.kind === 'kubernetes' && shoot !== draft ? field.read(shoot) : undefined;

  /** Returns the errors that a Shoot has without any change, which `forAnyRelease` excuses. */
  function findExistingErrors(shoot: ShootView): readonly FieldError[] {
    if (shoot === stored && storedErrors !== undefined) return storedErrors;

    const cachedErrors = existingErrorsCache.get(shoot);
    if (cachedErrors !== undefined) return cachedErrors;

    const unchanged = buildShootUpdate(shoot, shoot, settings);
    const errors = runCachedBlocks(updateBlocks, unchanged, readChosenKubernetes(shoot), settings);
    existingErrorsCache.set(shoot, errors);
    return errors;
  }

  function findAdmissionReasons(old: ShootView, update: ShootUpdate): readonly ChoiceReason[] {
    const { shoot } = update;
    const admission = buildAdmissionContext(update, offers.cloudProfile, offers);
    const chosen = readChosenKubernetes(shoot);
    const reasons = runCachedBlocks(admissionBlocks, admission, chosen, settings);
    if (reasons.length === 0) return reasons;

    // Admission accepts an update that changes nothing. Without a separate draft, a different view
    // is always a change. With one, the contents must be compared: if the draft only raises 1.33.0
    // to 1.34.0, choosing 1.33.0 gives a new view with the contents of the stored Shoot.
    const changesShoot =
      draft === stored ? old !== shoot : changesSpecOrMetadata(old.object, shoot.object);
    return changesShoot ? reasons : [];
  }

  return (old, shoot) => {
    const update = buildShootUpdate(old, shoot, settings);
    const reasons = runCachedBlocks(updateBlocks, update, readChosenKubernetes(shoot), settings);
    const updateReasons = forAnyRelease(reasons, () => findExistingErrors(old));
    const admissionReasons = findAdmissionReasons(old, update);
    const customErrors = runRules(draftUpdate.customRules, update, settings.strict);

    return updateReasons.concat(
      draftUpdate.providerReasons,
      customErrors.map(toChoiceReason),
      admissionReasons,
    );
  };
}
