// Finds the reasons against choosing a version. The result is that of `judgeShoot`, but the work
// that the choices share is done once.
//
// The draft is the Shoot with the edits that the user has made in the form so far. The offers are
// the versions, machine types and zones of the CloudProfile. A block is a list of rules that run in
// order until a decisive one fails. A reason is an error of a rule, plus a code for the form.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { runCustomRules, type ShootRule, type UserInfo } from '../custom-rule.js';
import {
  allowsProfileName,
  completeShoot,
  completeStoredShoot,
  type CompletedShoot,
} from '../defaulting/complete-shoot.js';
import { buildAdmissionContext, changesSpecOrMetadata, regionOf } from '../model/admission.js';
import type { ImageCatalog } from '../model/cloud-profile.js';
import type { Settings } from '../model/input.js';
import { offersIn, type Offers } from '../model/offers.js';
import { buildShootUpdate, type ShootUpdate } from '../model/shoot-update.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import { listActiveVersions, parseVersionPrefix } from '../model/versions.js';
import { runBlocks, runRules, type FieldError } from '../rule.js';
import type { VersionKind } from '../rules/dependent-rules.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from '../rules/shoot-rules.js';
import { providerRules } from '../rules/shoot/providers.js';
import { placeGiven } from '../rules/shoot/whole-shoot.js';
import { forAnyRelease } from '../verdict/any-release.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { withoutUnfilledFields } from '../verdict/steps.js';
import { cacheBlocks, type CachedRules } from './choice-rules.js';
import { toChoiceReason, type ChoiceReason } from './reasons.js';
import type { VersionField } from './version-fields.js';

/** The options of `judgeShoot` that apply to a form. */
type ChoiceOptions = Pick<
  JudgeShootOptions<ShootRule>,
  'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'
>;

/** What all choices of a form are judged with. */
export interface Form {
  /** Undefined for a new Shoot. */
  readonly stored: ShootView | undefined;
  /** The same object as `stored` if the form has no separate draft. */
  readonly draft: ShootView;
  readonly cloudProfile: CloudProfile;
  readonly catalog: ImageCatalog;
  readonly userInfo: UserInfo | undefined;
  readonly options: ChoiceOptions;
  readonly settings: Settings;
}

/** The draft with one chosen version. */
export interface Candidate {
  readonly shoot: ShootView;
  /**
   * Returns the reasons against storing `shoot`.
   *
   * @param previous on a path of several updates, the `shoot` of the previous step
   */
  readonly judge: (previous?: ShootView) => readonly ChoiceReason[];
}

/** Creates the function that turns each offer for a field into a candidate. */
export type CreateChooser = <Offer extends { readonly version: string }>(
  field: VersionField<Offer>,
) => (offer: Offer) => Candidate;

/** The stored side of an update, which all lists share. */
interface StoredSide {
  readonly form: Form;
  /** The stored Shoot with its defaults. For a new Shoot it is empty, as in `judgeShoot`. */
  readonly stored: ShootView;
  readonly offers: Offers;
  /** The errors that each Shoot has without any change. It starts empty. */
  readonly existingErrors: Map<ShootView, readonly FieldError[]>;
}

/** The work that is shared by the choices that get the same defaults. */
interface SharedUpdate extends StoredSide {
  /** The first of those choices, with the defaults. The others differ only in their version. */
  readonly first: ShootView;
  readonly completed: CompletedShoot;
  readonly runGardenerRules: CachedRules;
  readonly runAdmissionRules: CachedRules;
  readonly providerReasons: readonly ChoiceReason[];
}

/** Does the work that all lists of a form share. */
export function prepareForm(form: Form): CreateChooser {
  const { cloudProfile, catalog, options, settings } = form;
  const stored = form.stored
    ? completeStoredShoot(objectOf(form.stored), cloudProfile, options, catalog)
    : {};
  const side: StoredSide = {
    form,
    stored: readShoot(stored, settings.vocabulary),
    offers: {
      ...offersIn(cloudProfile, regionOf(form.draft)),
      findImage: catalog.find,
      kubernetes: catalog.kubernetes,
      activeKubernetes: listActiveVersions(catalog.kubernetes, settings.now),
    },
    existingErrors: new Map(),
  };
  return (field) => createChooser(side, field);
}

/** The defaults accept a Shoot of any shape. */
const objectOf = ({ object }: { readonly object: unknown }): Shoot => object as Shoot;

/** Leaves a current version as it is, so that a pool that inherits it does not get pinned. */
const withOffer = <Offer>(draft: ShootView, field: VersionField<Offer>, offer: Offer): ShootView =>
  field.has(draft, offer) ? draft : field.write(draft, offer);

function createChooser<Offer extends { readonly version: string }>(
  side: StoredSide,
  field: VersionField<Offer>,
): (offer: Offer) => Candidate {
  const updatesByDefaults = new Map<unknown, SharedUpdate>();

  return (offer) => {
    const key = selectDefaultsKey(side, field, offer);
    const earlier = updatesByDefaults.get(key);
    const shared =
      earlier ?? prepareUpdate(side, withOffer(side.form.draft, field, offer), field.kind);
    updatesByDefaults.set(key, shared);

    const shoot = earlier ? field.write(shared.first, offer) : shared.first;
    const kubernetes = field.kind === 'kubernetes' ? offer.version : undefined;
    return { shoot, judge: (old = side.stored) => judgeUpdate(shared, old, shoot, kubernetes) };
  };
}

/** Returns the same key for the offers with which the draft gets the same defaults. */
function selectDefaultsKey<Offer extends { readonly version: string }>(
  { form, stored }: StoredSide,
  field: VersionField<Offer>,
  offer: Offer,
): unknown {
  // The server consumes some operations only in an update that leaves the spec as it is.
  const mayChangeNothing = field.has(form.draft, offer) || field.has(stored, offer);
  if (mayChangeNothing) return offer;
  if (field.kind === 'image') return 'image';

  // The server completes or refuses any other Kubernetes version, even if the profile lists it.
  const isComplete = parseVersionPrefix(offer.version) === 'complete';
  return isComplete ? allowsProfileName(offer.version) : offer;
}

/** Fills in the defaults of a choice, and runs the rules that do not depend on its version. */
function prepareUpdate(side: StoredSide, chosen: ShootView, kind: VersionKind): SharedUpdate {
  const { form, stored, offers } = side;
  const { cloudProfile, catalog, options, settings } = form;
  const old = form.stored && objectOf(stored);
  const completed = completeShoot({ shoot: objectOf(chosen), old, cloudProfile }, options, catalog);
  const first = readShoot(completed.shoot, settings.vocabulary);
  const update = buildShootUpdate(stored, first, settings);
  const toAdmission = (choice: ShootUpdate) =>
    buildAdmissionContext(old ? choice : asCreation(choice), cloudProfile, offers);

  return {
    ...side,
    first,
    completed,
    runGardenerRules: old
      ? cacheBlocks(shootUpdateRules, (choice) => choice, update, kind)
      : cacheBlocks(shootCreateRules, asCreation, update, kind),
    runAdmissionRules: cacheBlocks(admissionRules, toAdmission, update, kind),
    providerReasons: runRules(old ? providerRules : [placeGiven], update).map(toChoiceReason),
  };
}

/** Gardener's rules know a new Shoot by its missing `old`. */
const asCreation = (update: ShootUpdate) => ({ ...update, old: undefined });

/**
 * Returns the reasons against changing `old` into `shoot`, in the order of `judgeShoot`.
 *
 * @param kubernetes the chosen version, in a list of Kubernetes versions
 */
function judgeUpdate(
  shared: SharedUpdate,
  old: ShootView,
  shoot: ShootView,
  kubernetes: string | undefined,
): readonly ChoiceReason[] {
  const { form, completed } = shared;
  const { userInfo, options, settings } = form;
  const update = buildShootUpdate(old, shoot, settings);

  const ruleReasons = shared.runGardenerRules(update, kubernetes);
  const newReasons = forAnyRelease(ruleReasons, () =>
    form.stored ? findExistingErrors(shared, old) : [],
  );
  const customErrors = runCustomRules(options.rules ?? [], update, userInfo);
  const admissionReasons = findAdmissionReasons(shared, update, kubernetes);

  return completed.errors
    .map(toChoiceReason)
    .concat(
      withoutUnfilledFields(newReasons, completed),
      shared.providerReasons,
      withoutUnfilledFields(admissionReasons, completed),
      customErrors.map(toChoiceReason),
    );
}

/** Returns the errors that a Shoot has without any change, which `forAnyRelease` excuses. */
function findExistingErrors(
  { form: { settings }, existingErrors }: StoredSide,
  shoot: ShootView,
): readonly FieldError[] {
  const errors =
    existingErrors.get(shoot) ??
    runBlocks(shootUpdateRules, buildShootUpdate(shoot, shoot, settings), settings.strict);
  existingErrors.set(shoot, errors);
  return errors;
}

function findAdmissionReasons(
  { first, runAdmissionRules }: SharedUpdate,
  update: ShootUpdate,
  kubernetes: string | undefined,
): readonly ChoiceReason[] {
  const reasons = runAdmissionRules(update, kubernetes);
  if (reasons.length === 0) return reasons;

  // Admission accepts an update that changes nothing. Comparing whole Shoots is slow, and a choice
  // that may change nothing shares its defaults with no other, so it is always the first.
  const { old, shoot } = update;
  const changesShoot = shoot !== first || changesSpecOrMetadata(old.object, shoot.object);
  return changesShoot ? reasons : [];
}
