import type { InPlacePool } from '@gardener-inplace/api';
import { requireKind } from '@gardener-inplace/api/internal';
import { type InPlacePoolSurroundings, semanticallyEqual } from '@gardener-inplace/validation';
import { requireFunction } from './options.js';
import { judgeInPlacePool } from './pool-verdict.js';
import { allowed, type Handler, withWarnings } from './review.js';
import { isExempt, toVerdict } from './verdict.js';

const judgedAloneWarning =
  'the nodes and the other pools could not be read, so only the controller checks the version and the order';

/**
 * Judges InPlacePools with `judgeInPlacePool`. A write that adds no error passes, so an invalid
 * pool can be paused, annotated and deleted.
 *
 * @param surroundingsOf reads the nodes and pools. If the result is undefined, the pool is judged
 *   alone, with a warning.
 * @example
 * const handler = inPlacePoolHandler(() => ({ pools, nodes }));
 */
export function inPlacePoolHandler(
  surroundingsOf: () =>
    | InPlacePoolSurroundings
    | undefined
    | PromiseLike<InPlacePoolSurroundings | undefined>,
): Handler {
  requireFunction('surroundingsOf', surroundingsOf);
  return async (request) => {
    if (isExempt(request)) return allowed;
    const pool = request.object as InPlacePool;
    const old = request.oldObject as InPlacePool | null | undefined;
    // Stopping a rollout must not depend on reading the cluster.
    const changesAtMostPause =
      old && semanticallyEqual({ ...old.spec, paused: true }, { ...pool?.spec, paused: true });
    const surroundings = changesAtMostPause ? {} : await surroundingsOf();
    // Once it is spread, `judgeInPlacePool` could not see that this was a list or another kind.
    if (surroundings) requireKind(surroundings, 'set of options');
    const { newErrors, warnings } = judgeInPlacePool(pool, { ...surroundings, old });
    const kind = { kind: 'InPlacePool', group: 'inplace.gardener.cloud' };
    const verdict = toVerdict(request, kind, newErrors);
    return withWarnings(verdict, surroundings ? warnings : [...warnings, judgedAloneWarning]);
  };
}
