import type { Shoot } from '@gardener-inplace/api';
import { expect } from '@jest/globals';
import { runCreateRules, runUpdateRules } from '../../../src/internal.js';
import { ruleDescriptions } from '../../../src/rules/all-rules.js';

const options = { featureGates: { InPlaceNodeUpdates: true } };
const sentences = ruleDescriptions.map(({ sentence }) => sentence);

/**
 * All errors of a creation or an update, as type and path below the pools. Fails for an error that
 * has no message of its own.
 */
export const errorsOf = (shoot: Shoot, old?: Shoot): readonly string[] =>
  (old ? runUpdateRules(old, shoot, options) : runCreateRules(shoot, options)).map(
    ({ type, field, detail }) => {
      expect(sentences).not.toContain(detail);
      return `${type} ${field.replace('spec.provider.workers[0].', '').replace('spec.provider.', '')}`;
    },
  );
