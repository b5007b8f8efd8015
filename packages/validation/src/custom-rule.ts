import type { Shoot, ShootWorker } from '@gardener-inplace/api';
import type { ShootUpdate } from './model/shoot-update.js';
import type { Pool, ShootView } from './model/shoot.js';
import type { Runnable } from './rule.js';

interface TypedPool extends Pool {
  readonly worker: Pool['worker'] & ShootWorker;
}

interface TypedShoot<Given extends Partial<Shoot>> extends ShootView {
  readonly object: ShootView['object'] & Given;
  readonly spec: Given['spec'];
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

/** The context is the same object for both. */
export const untyped = (rules: readonly ShootRule[]) => rules as readonly Runnable<ShootUpdate>[];
