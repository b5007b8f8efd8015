// Runs one step of a verdict alone, so that tests can compare it with the function of Gardener
// that it follows. No such step says whether a Shoot is allowed.
import { readAdmissionContext, type AdmissionRequest } from '../model/admission.js';
import type { ValidationOptions } from '../model/input.js';
import { shootState, shootUpdate } from '../model/shoot-update.js';
import { runBlocks, type FieldError } from '../rule.js';
import { readProfile } from '../rules/kinds.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from '../rules/shoot-rules.js';

/** @source Gardener, `ValidateShoot` */
export function runCreateRules(
  shoot: unknown,
  options: ValidationOptions = {},
): readonly FieldError[] {
  const state = shootState(shoot, options);
  return runBlocks(shootCreateRules, state, state.settings.strict);
}

/** @source Gardener, `ValidateShootUpdate` */
export function runUpdateRules(
  old: unknown,
  shoot: unknown,
  options: ValidationOptions = {},
): readonly FieldError[] {
  const update = shootUpdate(old, shoot, options);
  return runBlocks(shootUpdateRules, update, update.settings.strict);
}

/** @source Gardener, plugin/pkg/shoot/validator */
export function runAdmissionRules(
  request: AdmissionRequest,
  options: ValidationOptions = {},
): readonly FieldError[] {
  const { cloudProfile } = readProfile(request.cloudProfile);
  const admission = readAdmissionContext({ ...request, cloudProfile }, options);
  return runBlocks(admissionRules, admission, admission.settings.strict);
}
