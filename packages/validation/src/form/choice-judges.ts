// Judges the choice of a version in a form. The result is that of `judgeShoot`, but for an update
// the work that all choices have in common is done only once.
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

/** Returns the reasons against changing `old` into `shoot`. */
export type Judge = (old: ShootView, shoot: ShootView) => readonly ChoiceReason[];

/** The field of the Shoot in which the choices of one list differ. */
export type VersionField =
  | { readonly kind: 'image' }
  | { readonly kind: 'kubernetes'; readonly read: (shoot: ShootView) => string | undefined };

/** The update from the stored Shoot to the draft, with the results that all lists share. */
export interface DraftUpdate {
  readonly stored: ShootView;
  /** The same object as `stored` if the form has no separate draft. */
  readonly draft: ShootView;
  readonly offers: Offers;
  readonly settings: Settings;
  readonly updateResults: readonly DraftResult<ShootUpdate>[][];
  readonly admissionResults: readonly DraftResult<AdmissionContext>[][];
  readonly providerReasons: readonly ChoiceReason[];
  readonly customRules: readonly Runnable<ShootUpdate>[];
  /** Caches the errors that a Shoot has without any change. */
  readonly existingErrors: Map<ShootView, readonly FieldError[]>;
}

/** Creates the judge for a new Shoot. Its defaults depend on its versions, so nothing is reused. */
export function createNewShootJudge(cloudProfile: unknown, options: ChoiceOptions): Judge {
  return (_old, shoot) => creationErrors(shoot.object, cloudProfile, options).map(toChoiceReason);
}

/** Runs the rules once on the update from the stored Shoot to the draft. */
export function judgeDraftUpdate(
  stored: ShootView,
  draft: ShootView,
  offers: Offers,
  options: ChoiceOptions,
): DraftUpdate {
  const settings = resolveSettings(options);
  const update = buildShootUpdate(stored, draft, settings);
  const admission = buildAdmissionContext(update, offers.cloudProfile, offers);

  // The reused results include what is wrong only in the draft. They would blame the stored Shoot
  // for that, so its errors come from a full run of the rules.
  const existingErrors = new Map<ShootView, readonly FieldError[]>();
  if (draft !== stored) {
    const unchanged = buildShootUpdate(stored, stored, settings);
    existingErrors.set(stored, runBlocks(shootUpdateRules, unchanged, settings.strict));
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
    existingErrors,
  };
}

/** Creates the judge for updates to the draft with another version in one field. */
export function createUpdateJudge(draftUpdate: DraftUpdate, field: VersionField): Judge {
  const { stored, draft, offers, settings, existingErrors } = draftUpdate;
  const updateBlocks = cacheBlocks(draftUpdate.updateResults, field.kind);
  const admissionBlocks = cacheBlocks(draftUpdate.admissionResults, field.kind);

  const readChosenKubernetes = (shoot: ShootView): string | undefined =>
    field.kind === 'kubernetes' && shoot !== draft ? field.read(shoot) : undefined;

  function findExistingErrors(shoot: ShootView): readonly FieldError[] {
    const cachedErrors = existingErrors.get(shoot);
    if (cachedErrors !== undefined) return cachedErrors;

    const unchanged = buildShootUpdate(shoot, shoot, settings);
    const errors = runCachedBlocks(updateBlocks, unchanged, readChosenKubernetes(shoot), settings);
    existingErrors.set(shoot, errors);
    return errors;
  }

  function findAdmissionReasons(old: ShootView, update: ShootUpdate): readonly ChoiceReason[] {
    const { shoot } = update;
    const admission = buildAdmissionContext(update, offers.cloudProfile, offers);
    const chosen = readChosenKubernetes(shoot);
    const reasons = runCachedBlocks(admissionBlocks, admission, chosen, settings);
    if (reasons.length === 0) return reasons;

    // Admission accepts an update that changes nothing. With a separate draft, only the contents
    // show whether anything changes, because a choice can take back the draft's only edit.
    const changesShoot =
      draft === stored ? old !== shoot : changesSpecOrMetadata(old.object, shoot.object);
    return changesShoot ? reasons : [];
  }

  return (old, shoot) => {
    const update = buildShootUpdate(old, shoot, settings);
    const errors = runCachedBlocks(updateBlocks, update, readChosenKubernetes(shoot), settings);
    const updateReasons = forAnyRelease(errors, () => findExistingErrors(old));
    const admissionReasons = findAdmissionReasons(old, update);
    const customErrors = runRules(draftUpdate.customRules, update, settings.strict);

    return updateReasons.concat(
      draftUpdate.providerReasons,
      customErrors.map(toChoiceReason),
      admissionReasons,
    );
  };
}
