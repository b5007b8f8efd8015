// A manifest may leave an image to the server. If such a manifest stands for the stored Shoot, the
// defaults guess the version that a pool runs, and `minVersionForUpdate` is checked by that guess.
import { existingPairs, type ShootUpdate } from '../model/shoot-update.js';
import { isFromServer } from '../defaulting/reserved-resources.js';
import { readShoot } from '../model/shoot.js';

/** Names the guessed versions from which an in-place update starts. Undefined if there are none. */
export function describeAssumedImages(
  submittedOld: unknown,
  change: ShootUpdate,
): string | undefined {
  const gotNoDefaults = change.old.object === submittedOld;
  if (gotNoDefaults || isFromServer(change.old)) return undefined;
  const steps = existingPairs(change).filter(
    ({ pool, before }) => pool.isInPlace && pool.image?.version !== before.image?.version,
  );
  if (steps.length === 0) return undefined;

  const { poolsByName } = readShoot(submittedOld, change.settings.vocabulary);
  const guesses = steps
    .filter(({ before }) => poolsByName.get(before.name)?.image?.version !== before.image?.version)
    .map(({ before }) => `pool ${before.name} runs ${before.image?.version}`);
  if (guesses.length === 0) return undefined;
  return `"old" leaves an image to the server, so the verdict assumes that ${guesses.join(', ')}`;
}
