import { type CloudProfile, type Result, toPlain } from '@gardener-inplace/api';
import { offeredProfile } from '@gardener-inplace/api/internal';
import { profileErrors } from '@gardener-inplace/validation/internal';
import { fail, ok } from './result.js';
import { isAbsent, listOf } from './values.js';

/**
 * Reads the optional profile in which a Shoot's machine types are looked up. Errors:
 * `WRONG_PROFILE` if it is unusable, or the Shoot names another.
 *
 * @internal
 */
export function readProfile(shoot: unknown, argument: unknown): Result<CloudProfile | undefined> {
  if (isAbsent(argument)) return ok(undefined);
  const profile = toPlain<CloudProfile>(offeredProfile(argument) as CloudProfile);

  // This package reads only machine types, so a profile that has those needs no versions.
  const hasMachineTypes = listOf(profile.spec?.machineTypes).length > 0;
  const error = profileErrors(shoot, argument).find(
    ({ params }) => params['problem'] !== 'empty' || !hasMachineTypes,
  );
  return error === undefined ? ok(profile) : fail('WRONG_PROFILE', undefined, error.detail);
}
