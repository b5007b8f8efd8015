// Warns of mistakes in a caller's settings that would otherwise change an answer unnoticed. They
// are warnings because the exported functions have never thrown for such mistakes.
import { nearMisses, warnOfKind } from '@gardener-inplace/api/internal';

/** Node.js and browsers both have it, but this package is compiled without the types of either. */
declare const console: { warn(warning: Error): void };

/** Logs a warning. It is an Error, so that its stack trace shows the call. @internal */
export const warnOfMistake = (message: string): void => console.warn(new TypeError(message));

/** The gate objects that were checked. A scheduler passes the same object for every node. */
const checkedGates = new WeakSet<object>();

/**
 * Warns of a gate whose name resembles `NodeDeclaredFeatures`. In a release that has the gate off
 * by default, the typo would leave it off, and every pod would fit every node.
 *
 * @internal
 */
export function warnOfMisspeltGate(featureGates: unknown): void {
  if (typeof featureGates !== 'object' || featureGates === null || checkedGates.has(featureGates)) {
    return;
  }
  checkedGates.add(featureGates);
  for (const message of nearMisses(featureGates, ['NodeDeclaredFeatures'], 'feature gate')) {
    warnOfMistake(message);
  }
}

const changeKeys = [
  'nodes',
  'kubeletVersion',
  'featureGates',
  'runtimeFeatures',
  'declaredFeatures',
];

/**
 * Warns of unknown keys in a `NodeChange`. A change with only unknown keys changes nothing, and so
 * would look safe.
 *
 * @internal
 */
export function warnOfUnknownChange(change: unknown): void {
  if (warnOfKind(change, 'NodeChange')) return;
  for (const key of Object.keys(change ?? {})) {
    if (!changeKeys.includes(key)) {
      warnOfMistake(`a change has no key "${key}"; its keys are ${changeKeys.join(', ')}`);
    }
  }
}
