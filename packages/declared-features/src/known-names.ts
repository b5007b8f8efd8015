// Checks a node's list of feature names against the features that a component knows.
import type { Result } from '@gardener-inplace/api';
import { compareBytes, sortedNames } from './byte-order.js';
import type { Registry } from './registry/registry.js';
import { requireNames } from './settings.js';
import { stringOrEmpty } from './text.js';

/**
 * Returns the registered names in a list, sorted and without duplicates, as a scheduler reads them.
 * Unknown names from newer kubelets are ignored. Unlike upstream, it loses no names from an
 * unsorted list.
 *
 * ```ts
 * knownNames(forVersion('1.36'), node.status?.declaredFeatures);
 * ```
 * @source k8s.io/component-helpers/nodedeclaredfeatures
 */
export function knownNames(
  registry: Registry,
  names: readonly string[] | null | undefined,
): readonly string[] {
  requireNames(names ?? [], 'the declared features');
  return sortedNames(names ?? []).filter((name) => registry.positions.has(name));
}

/**
 * Like {@link knownNames}, but every name must be registered, unique and in order. Otherwise it
 * returns the error `FEATURE_UNKNOWN`, or `LIST_NOT_SORTED` for a name that is registered but
 * repeated or out of order.
 *
 * ```ts
 * registeredNames(forVersion('1.36'), ['Misspelt']);
 * // { ok: false, error: { code: 'FEATURE_UNKNOWN', … } }
 * ```
 * @source k8s.io/component-helpers/nodedeclaredfeatures
 */
export function registeredNames(
  registry: Registry,
  names: readonly string[],
): Result<readonly string[]> {
  let previous: string | undefined;
  for (const name of names) {
    if (!registry.positions.has(name)) {
      return fail('FEATURE_UNKNOWN', name, `unknown feature ${stringOrEmpty(name)}`);
    }
    if (previous !== undefined && compareBytes(previous, name) >= 0) {
      return fail(
        'LIST_NOT_SORTED',
        name,
        `unknown feature ${name} at this place: the list must be sorted and without repetition`,
      );
    }
    previous = name;
  }
  return { ok: true, value: names };
}

const fail = (code: string, value: unknown, detail: string): Result<never> => ({
  ok: false,
  error: { code, value, detail },
});
