import { describe, expect, it } from '@jest/globals';
import { forVersion, releaseOf } from '../../src/index.js';
import { minors } from '../../src/registry/minors.generated.js';

// After `npm run upkeep -- kubernetes`, this fails for each feature that still has to be ported.
describe.each(Object.entries(minors))('Kubernetes %s', (minor, { features }) => {
  it.each([...features])(
    '$name has the gates, runtime flags, predicates and last version that it has upstream',
    (facts) => {
      const ours = forVersion(releaseOf(minor)).features.find(({ name }) => name === facts.name);
      expect({
        name: ours?.name,
        gates: ours?.requirements.featureGates,
        runtimeFlags: Object.keys(ours?.requirements.runtimeFeatures ?? {}),
        predicates: (['isNeededToRun', 'isNeededToUpdate'] as const).filter(
          (predicate) => ours?.[predicate] !== undefined,
        ),
        maxVersion: ours?.maxVersion,
      }).toEqual(facts);
    },
  );
});
