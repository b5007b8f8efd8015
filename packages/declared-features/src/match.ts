// Checks whether a node declares all the features that a pod requires.
import type { Input, Node, Result } from '@gardener-inplace/api';
import { sortedNames } from './byte-order.js';
import { declaredFeaturesOf, describeThrown, describeWrongKind } from './reading.js';
import { requireNames } from './settings.js';

/** Whether a node has what is required, and if not, which names it lacks. */
export type Match =
  | {
      /** Whether every required feature is declared. */
      readonly isMatch: true;
    }
  | {
      readonly isMatch: false;
      /** The required features that are not declared. */
      readonly unsatisfied: readonly string[];
    };

const matched: Match = { isMatch: true };

/** For this many required features or fewer, scanning the list is faster than building a set. */
const maxNamesToScan = 16;

/**
 * Checks whether every required feature is declared. A missing list declares nothing, and an empty
 * requirement always matches. For a Node object, use `matchNode`.
 *
 * Order and duplicates are ignored, whereas upstream loses names from an unsorted list. Unknown
 * names are compared like any other.
 *
 * ```ts
 * match(['A', 'B'], ['B', 'C']); // { isMatch: false, unsatisfied: ['A'] }
 * ```
 * @throws TypeError if an argument is not an array.
 * @source KEP-5328 "Matching"
 */
export function match(
  required: readonly string[],
  declared: readonly string[] | null | undefined,
): Match {
  const names = declared ?? [];
  requireNames(required, 'the required features');
  requireNames(names, 'the declared features');
  if (required.length === 0) return matched;
  const nameSet = required.length > maxNamesToScan ? new Set(names) : undefined;

  let missing: string[] | undefined;
  for (const name of required) {
    const isDeclared = nameSet ? nameSet.has(name) : names.includes(name);
    if (isDeclared) continue;
    missing ??= [];
    missing.push(name);
  }
  return missing ? { isMatch: false, unsatisfied: sortedNames(missing) } : matched;
}

/**
 * {@link match} for a Node, as the `value` of a result. To filter nodes, use `feasibleNodes`.
 *
 * Returns the error `NODE_MISSING` if features are required and the node is missing, `WRONG_KIND`
 * for a promise, text, a list or another kind, and `FIELD_DROPPED` if the node's client-node class
 * lacks `declaredFeatures`.
 *
 * @example
 * matchNode(['A'], undefined); // { ok: false, error: { code: 'NODE_MISSING', … } }
 */
export function matchNode(
  required: readonly string[],
  node: Input<Node> | null | undefined,
): Result<Match> {
  requireNames(required, 'the required features');
  if (node === null || node === undefined) {
    // As upstream, a requirement that is empty needs no node.
    if (required.length === 0) return { ok: true, value: matched };
    return {
      ok: false,
      error: { code: 'NODE_MISSING', value: node, detail: 'node cannot be nil' },
    };
  }

  const detail = describeWrongKind(node, 'Node');
  if (detail !== undefined) {
    return { ok: false, error: { code: 'WRONG_KIND', value: undefined, detail } };
  }
  if (required.length === 0) return { ok: true, value: matched };

  try {
    return { ok: true, value: match(required, declaredFeaturesOf(node)) };
  } catch (error) {
    return {
      ok: false,
      error: { code: 'FIELD_DROPPED', value: undefined, detail: describeThrown(error) },
    };
  }
}
