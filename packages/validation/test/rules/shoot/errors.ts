import type { Shoot } from '@gardener-inplace/api';
import { expect } from '@jest/globals';
import { validateShootCreate, validateShootUpdate } from '../../../src/index.js';
import { ruleDescriptions } from '../../../src/rules/all-rules.js';

const options = { featureGates: { InPlaceNodeUpdates: true } };
const sentences = ruleDescriptions.map(({ sentence }) => sentence);

/**
 * All errors of a creation or an update, as type and path below the pools. Fails for an error that
 * has no message of its own.
 */
export const errorsOf = (shoot: Shoot, old?: Shoot): readonly string[] =>
  (old ? validateShootUpdate(old, shoot, options) : validateShootCreate(shoot, options)).map(
    ({ type, field, detail }) => {
      expect(sentences).not.toContain(detail);
      return `${type} ${field.replace('spec.provider.workers[0].', '').replace('spec.provider.', '')}`;
    },
  );
