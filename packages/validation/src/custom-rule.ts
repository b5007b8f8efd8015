// Defines and runs a user's own Shoot rules. Such a rule gets the context of the built-in rules,
// but with the Shoot's API types instead of `unknown`, and with the user who writes.
import type { Shoot, ShootWorker } from '@gardener-inplace/api';
import { buildShootUpdate, type ShootUpdate } from './model/shoot-update.js';
import { indexByName, type Pool, type ShootView } from './model/shoot.js';
import { type FieldError, type Runnable, runRules } from './rule.js';

/** The user who sends a request, as an AdmissionReview names it. */
export interface UserInfo {
  /** Such as `system:serviceaccount:garden-dev:deployer`. */
  readonly username?: string | undefined;
  /** The groups that the user belongs to. */
  readonly groups?: readonly string[] | undefined;
}

interface TypedPool extends Pool, Omit<ShootWorker, keyof Pool> {
  readonly worker: Pool['worker'] & ShootWorker;
}

interface TypedShoot<ShootType extends Partial<Shoot>> extends ShootView {
  readonly object: ShootView['object'] & ShootType;
  readonly spec: ShootType['spec'];
  readonly pools: readonly TypedPool[];
  readonly poolsByName: ReadonlyMap<string, TypedPool>;
}

/**
 * Custom rules run only once the structure is sound, so unlike the built-in ones they can trust the
 * types.
 */
interface TypedUpdate extends ShootUpdate {
  readonly shoot: TypedShoot<Shoot>;
  readonly old: TypedShoot<Partial<Shoot>>;
  readonly pairs: readonly { readonly pool: TypedPool; readonly before: TypedPool | undefined }[];
  /** Who writes. Undefined if the caller has not passed it. */
  readonly userInfo: UserInfo | undefined;
}

/**
 * A rule of your own, for the option `rules`. It needs only an `id`, a `sentence` and a `check`.
 *
 * A `{name}` in the sentence stands for that parameter of a violation. Each pool that `check`
 * receives has its fields from the Shoot, and computed ones such as `isInPlace` and `version`.
 * Parts of the spec that do not affect updates, such as `networking`, have the type `unknown`.
 *
 * @example
 * import { fieldPath, forbidden, type ShootRule } from '@gardener-inplace/validation';
 *
 * const rule: ShootRule = {
 *   id: 'OURS-01',
 *   sentence: 'no testing',
 *   check: ({ shoot }) =>
 *     shoot.spec.purpose === 'testing' ? [forbidden(fieldPath('spec', 'purpose'))] : [],
 * };
 */
export interface ShootRule extends Runnable<TypedUpdate> {
  /**
   * Whether the rule also judges Gardener's maintenance. If it refuses that write, the Shoot misses
   * all its updates in that window. Default: false.
   */
  readonly appliesToMaintenance?: boolean;
}

/**
 * gardener-controller-manager chooses versions by Gardener's rules, and writes a whole maintenance
 * in one update. This is the account that gardener-operator gives it.
 */
export const isMaintenance = (userInfo: UserInfo | undefined): boolean =>
  userInfo?.username === 'system:serviceaccount:kube-system:gardener-controller-manager';

/** Runs the rules that apply to this user. The structure of the change must be sound. */
export function runCustomRules(
  rules: readonly ShootRule[],
  change: ShootUpdate,
  userInfo?: UserInfo,
): readonly FieldError[] {
  const applying = isMaintenance(userInfo)
    ? rules.filter(({ appliesToMaintenance }) => appliesToMaintenance)
    : rules;
  if (applying.length === 0) return [];

  const { old, shoot, settings } = change;
  const update = buildShootUpdate(withWorkerFields(old), withWorkerFields(shoot), settings);
  return runRules(applying, { ...update, userInfo } as TypedUpdate, settings.strict);
}

/** A rule that read `pool.maximum` as undefined would never find anything to refuse. */
function withWorkerFields(shoot: ShootView): ShootView {
  const pools = shoot.pools.map((pool) => ({ ...pool.worker, ...pool }));
  return { ...shoot, pools, poolsByName: indexByName(pools) };
}
