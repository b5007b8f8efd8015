// Slips in a caller's settings that would otherwise change an answer unnoticed. These functions
// have never thrown for them.
import { nearMisses } from '@gardener-inplace/api';
import { warnOfKind } from '@gardener-inplace/api/helpers';

/** Node.js and browsers both have it, but this package is compiled without the types of either. */
declare const console: { warn(warning: Error): void };

/** The error's stack leads to the call. @internal */
export const warnOfSlip = (message: string): void => console.warn(new TypeError(message));

/** A scheduler passes the same gates for every node. */
const checkedGates = new WeakSet<object>();

/** With a misspelt gate, a release that has it off by default lets every pod fit. @internal */
export function warnOfMisspeltGate(featureGates: unknown): void {
  if (typeof featureGates !== 'object' || featureGates === null || checkedGates.has(featureGates)) {
    return;
  }
  checkedGates.add(featureGates);
  for (const message of nearMisses(featureGates, ['NodeDeclaredFeatures'], 'feature gate')) {
    warnOfSlip(message);
  }
}

const changeKeys = [
  'nodes',
  'kubeletVersion',
  'featureGates',
  'runtimeFeatures',
  'declaredFeatures',
];

/** A change with only unknown keys changes nothing, and so would look safe. @internal */
export function warnOfUnknownChange(change: unknown): void {
  if (warnOfKind(change, 'NodeChange')) return;
  for (const key of Object.keys(change ?? {})) {
    if (!changeKeys.includes(key)) {
      warnOfSlip(`a change has no key "${key}"; its keys are ${changeKeys.join(', ')}`);
    }
  }
}
