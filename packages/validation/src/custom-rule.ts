// Defines the type of a user's own Shoot rule. Such a rule gets the same context as the built-in
// rules, but with the Shoot's API types instead of `unknown`.
import type { Shoot, ShootWorker } from '@gardener-inplace/api';
import type { ShootUpdate } from './model/shoot-update.js';
import type { Pool, ShootView } from './model/shoot.js';
import type { Runnable } from './rule.js';

interface TypedPool extends Pool {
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
}

/**
 * A rule of your own, for the option `rules`. It needs only an `id`, a `sentence` and a `check`.
 *
 * @example
 * const rule: ShootRule = {
 *   id: 'OURS-01',
 *   sentence: 'no testing',
 *   check: ({ shoot }) =>
 *     shoot.spec.purpose === 'testing' ? [forbidden(fieldPath('spec', 'purpose'))] : [],
 * };
 */
export type ShootRule = Runnable<TypedUpdate>;

/** Casts custom rules for `runRules`. Their context differs from `ShootUpdate` only in type. */
export const asUntypedRules = (rules: readonly ShootRule[]) =>
  rules as readonly Runnable<ShootUpdate>[];
