import type { Feature } from '../feature.js';

/**
 * A feature that a node declares when its gates (by default, the one of the same name) are on and
 * the runtime has every flag listed.
 */
export const gated = (
  name: string,
  runtimeFlags: readonly string[] = [],
  gates: readonly string[] = [name],
): Pick<Feature, 'name' | 'requirements' | 'isDeclaredBy'> => ({
  name,
  requirements: {
    featureGates: gates,
    ...(runtimeFlags.length > 0 && {
      runtimeFeatures: Object.fromEntries(runtimeFlags.map((flag) => [flag, true])),
    }),
  },
  isDeclaredBy: ({ featureGates, runtimeFeatures }) =>
    gates.every((gate) => featureGates?.[gate] === true) &&
    runtimeFlags.every((flag) => runtimeFeatures?.[flag] === true),
});
