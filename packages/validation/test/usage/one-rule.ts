import type { FieldError } from '@gardener-inplace/validation';
import type { Shoot } from '@gardener-inplace/api';
import { shootUpdate } from '../../src/model/shoot-update.js';
import { runRules } from '../../src/rule.js';
import { noMinorVersionSkip } from '../../src/rules/shoot/kubernetes-versions.js';

/**
 * Does this update skip a Kubernetes minor? Nothing else is asked, and a bundler leaves every other
 * rule out.
 */
export const skippedMinors = (old: Shoot, shoot: Shoot): readonly FieldError[] =>
  runRules([noMinorVersionSkip], shootUpdate(old, shoot, {}));
