// Builds the part of a feature that says when a node declares it.
import type { Feature } from '../feature.js';

/** What a node needs in order to declare a feature. */
interface Prerequisites {
  /** The kubelet gates that must be on. Default: the gate that has the feature's name. */
  readonly gates?: readonly string[];
  /** The flags that the container runtime must report. Default: none. */
  readonly runtimeFlags?: readonly string[];
}

/** Creates a feature that a node declares if all its gates are on and all its flags are set. */
export const gatedFeature = (
  name: string,
  { gates = [name], runtimeFlags = [] }: Prerequisites = {},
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
