// What a change of a profile does to one Shoot.
import { toPlain, type Shoot } from '@gardener-inplace/api';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { isFromServer } from '../defaulting/reserved-resources.js';
import { memberAt, metadataOf, resolveSettings } from '../model/input.js';
import { buildShootState } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import type { Withdrawal } from '../model/withdrawal.js';
import { versionsOf } from '../planning/path-shoot-pools.js';
import { runRules, type FieldError } from '../rule.js';
import { shootInUseRules, usersReadable, versionsKnown } from '../rules/profile-in-use.js';
import { knownContainerRuntime } from '../rules/shoot/machine.js';
import { knownUpdateStrategy } from '../rules/shoot/update-strategy.js';
import { checkShootStructure } from '../rules/structure.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { isValidAsItIs } from '../verdict/stored-update.js';
import type { Forecasters } from './affected-profiles.js';
import type { ControlPlaneOutlook, PoolOutlook } from './impact-types.js';
import { compareFutures, type Forecaster, type Future } from './outlook.js';

export interface ShootImpact {
  /** Why Gardener refuses the change because of this Shoot. */
  readonly refusals: readonly FieldError[];
  /** Why its pools have no answer. */
  readonly errors: readonly FieldError[];
  readonly pools: readonly PoolOutlook[];
  readonly controlPlane?: ControlPlaneOutlook;
  /** Whether its manifest leaves the maintenance window to the server. */
  readonly lacksWindow?: boolean;
}

/** What is the same for all Shoots of a call. */
export interface ImpactContext extends Pick<JudgeShootOptions, 'now'> {
  readonly withdrawal: Withdrawal;
}

/** The earlier form of a Shoot that changes too, and the old form of the profile that it names. */
export interface EarlierShoot {
  readonly shoot: unknown;
  readonly forecaster: Forecaster;
}

/** A Shoot as the garden stores it. */
interface StoredShoot {
  readonly view: ShootView;
  /** The Shoot before its open versions were filled in. */
  readonly given: ShootView;
  readonly isValid: boolean;
}

export function assessShoot(
  given: unknown,
  earlier: EarlierShoot | undefined,
  forecasters: Forecasters,
  context: ImpactContext,
): ShootImpact {
  const stored = readStoredShoot(given, forecasters.before, context);
  if ('errors' in stored) return leaveUnanswered(given, stored.errors, context);

  const { view } = stored;
  const after = forecasters.after.forecast(view, stored);
  const earlierForecast = earlier && forecastEarlierShoot(earlier, context);
  const forecastAsItIs = () => ({ stored, future: forecasters.before.forecast(view, stored) });
  const before = earlierForecast ?? forecastAsItIs();
  const names = namesOf(given);

  const pools = view.pools.map((pool): PoolOutlook => {
    // A pool that the change adds is compared with itself by the old profile.
    const isAdded = !before.stored.view.poolsByName.has(pool.name);
    const { stored: old, future } = isAdded ? forecastAsItIs() : before;
    const oldPool = old === stored ? pool : old.view.poolsByName.get(pool.name)!;
    // Unless its image comes with the change too, for then it had no future.
    const mayBeAdded = isAdded || (earlierForecast === undefined && !isFromServer(view));
    const isNew = mayBeAdded && hasNewImage(pool, forecasters);
    const oldFuture = isNew ? noFuture : future.pools[oldPool.index]!;

    const newFuture = after.pools[pool.index]!;
    const isAssumed = hasAssumedVersion(old, oldPool) || hasAssumedVersion(stored, pool);
    return {
      ...names,
      ...describePool(pool),
      ...(isAssumed && { isAssumed }),
      ...newFuture.outlook,
      before: oldFuture.outlook,
      ...compareFutures(oldFuture, newFuture, stored),
    };
  });

  const refusals = runRules(shootInUseRules, { ...context, shoot: view, names });
  const lacksWindow = memberAt(view.spec, 'maintenance', 'timeWindow') === undefined;
  const isFollowed = view.pools.some(({ pinnedVersion }) => pinnedVersion === undefined);
  if (isFollowed) return { refusals, errors: [], pools, lacksWindow };

  const isAssumed = [before.stored, stored].some(
    (each) => each.view.version !== each.given.version,
  );
  const controlPlane: ControlPlaneOutlook = {
    ...names,
    kubernetes: view.version,
    ...(isAssumed && { isAssumed }),
    ...after.controlPlane.outlook,
    ...compareFutures(before.future.controlPlane, after.controlPlane, stored),
  };
  return { refusals, errors: [], pools, controlPlane, lacksWindow };
}

/** Does only the part of `assessShoot` that decides whether Gardener accepts the change. */
export const findRefusals: typeof assessShoot = (given, _earlier, { before }, context) => {
  const none = { refusals: [], errors: [], pools: [] };
  if (context.withdrawal.isEmpty) return none;
  const stored = readStoredShoot(given, before, context);
  if ('errors' in stored) return leaveUnanswered(given, stored.errors, context);
  const inUse = { ...context, shoot: stored.view, names: namesOf(given) };
  return { ...none, refusals: runRules(shootInUseRules, inUse) };
};

/** Returns undefined if that form is malformed, because the garden cannot have stored it. */
function forecastEarlierShoot({ shoot, forecaster }: EarlierShoot, context: ImpactContext) {
  const stored = readStoredShoot(shoot, forecaster, context);
  if ('errors' in stored) return undefined;
  return { stored, future: forecaster.forecast(stored.view, stored) };
}

/** A manifest may leave versions open. It got them from the old profile. */
function readStoredShoot(
  object: unknown,
  { profile }: Forecaster,
  { now }: ImpactContext,
): StoredShoot | { readonly errors: readonly FieldError[] } {
  const shoot = toPlain(object) as Shoot;
  const structureErrors = checkShootStructure(shoot, { unknownFields: 'ignore' });
  if (structureErrors.length > 0) return { errors: structureErrors };

  const completed = completeStoredShoot(shoot, profile.cloudProfile, { now }, profile.catalog);
  const view = readShoot(completed, 'shipped');
  const mistakes = findMistakes(shoot, view);
  if (mistakes.length > 0) return { errors: mistakes };
  return { view, given: readShoot(shoot, 'shipped'), isValid: isValidAsItIs(view) };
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

const noFuture: Future = { outlook: { forced: [] }, kubernetes: [], image: [] };

function hasNewImage({ image }: Pool, { before, after }: Forecasters): boolean {
  const isIn = ({ profile }: Forecaster): boolean =>
    image !== undefined && profile.catalog.find(image.name, image.version) !== undefined;
  return isIn(after) && !isIn(before);
}

function hasAssumedVersion({ given }: StoredShoot, pool: Pool): boolean {
  const stated = given.pools[pool.index];
  return stated?.version !== pool.version || stated.image?.version !== pool.image?.version;
}

function describePool(pool: Pool) {
  const minimum = Number(memberAt(pool.worker, 'minimum') ?? 0);
  const maximum = Number(memberAt(pool.worker, 'maximum') ?? 0);
  return {
    pool: pool.name,
    updateStrategy: pool.strategy ?? 'AutoRollingUpdate',
    size: { minimum, maximum },
    ...versionsOf(pool),
  };
}

/** What such a Shoot says about its versions still counts against the change. */
export function leaveUnanswered(
  given: unknown,
  errors: readonly FieldError[],
  { withdrawal }: ImpactContext,
): ShootImpact {
  const names = namesOf(given);
  const shoot = readShoot(toPlain(given), 'shipped');
  const refusals = statesVersions(shoot)
    ? runRules(shootInUseRules, { withdrawal, shoot, names })
    : runRules([usersReadable], { withdrawal, user: `Shoot ${names.namespace}/${names.shoot}` });
  return { refusals, errors, pools: [] };
}

const statesVersions = (shoot: ShootView): boolean =>
  shoot.defects.length === 0 && versionsKnown.check(shoot).length === 0;

export const namesOf = (object: unknown) => ({
  namespace: metadataOf(object, 'namespace'),
  shoot: metadataOf(object, 'name'),
});
