import { checkStructure, validateShootUpdate } from '@gardener-inplace/validation';
import type { Comparison } from '../row.js';
import { shootOf } from './shoot-update.js';

const options = { featureGates: { InPlaceNodeUpdates: true } };

/**
 * The strict structure check of a Shoot against the static rules for its update, without those that
 * need a CloudProfile.
 */
export const shootStructure = (): Comparison => {
  const old = shootOf(10, '1.33.4', '1877.10.0');
  const shoot = shootOf(10, '1.34.1', '1877.12.0');
  const ours = () => checkStructure('Shoot', shoot);
  const peer = () => validateShootUpdate(old, shoot, options);
  if (ours().length + peer().length > 0) throw new Error('the update is meant to be allowed');
  return {
    name: 'structure of a Shoot against its rules',
    input: 'an allowed update of 10 pools',
    goal: 1,
    warmUpMs: 1_000,
    ours,
    peer,
  };
};
