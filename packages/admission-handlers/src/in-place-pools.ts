import type { InPlacePool } from '@gardener-inplace/api';
import { type InPlacePoolSurroundings, reviewInPlacePool, semanticallyEqual } from '@gardener-inplace/validation';
import { firstRefusal, passes } from './handlers.js';
import { requireFunction } from './options.js';
import { allowed, type Handler, withWarnings } from './review.js';

const notRead = 'the nodes and the other pools could not be read, so only the controller checks the version and the order';

/**
 * Judges InPlacePools. A change that leaves the spec as it is, apart from `paused`, always passes, so that a person can stop a rollout.
 *
 * @param surroundingsOf reads the nodes and pools. If the result is undefined, the pool is judged alone, with a warning.
 */
export function inPlacePoolHandler(
  surroundingsOf: () => InPlacePoolSurroundings | undefined | PromiseLike<InPlacePoolSurroundings | undefined>,
): Handler {
  requireFunction('surroundingsOf', surroundingsOf);
  return async (request) => {
    const [pool, old] = [request.object, request.oldObject] as readonly (Partial<InPlacePool> | null | undefined)[];
    if (passes(request) || (old && semanticallyEqual({ ...old.spec, paused: true }, { ...pool?.spec, paused: true }))) return allowed;
    const surroundings = await surroundingsOf();
    const { errors, versionErrors, warnings } = reviewInPlacePool(pool as InPlacePool, surroundings);
    // A node that joins with another version must not keep the pool's other fields from being changed.
    const isNewVersion = pool?.spec?.kubernetesVersion !== old?.spec?.kubernetesVersion;
    const kind = { kind: 'InPlacePool', group: 'inplace.gardener.cloud' };
    const verdict = firstRefusal(request, kind, [() => errors, () => (isNewVersion ? versionErrors : [])]);
    return withWarnings(verdict, surroundings === undefined ? [...warnings, notRead] : warnings);
  };
}
