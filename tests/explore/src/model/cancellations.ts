// A user cancels a drain with `hold --cancel-drain`, and what must follow from that.
import { nodeNamed, nodesOf } from '../invariants/facts.js';
import type { Invariant } from '../invariants/invariant.js';
import type { Stores } from '../store/perform.js';
import { edited } from './edit.js';
import { withHost } from './hosts.js';
import type { Model } from './model.js';
import type { State } from './state.js';
import type { Deed } from './step.js';

export const holdAnnotation = 'inplace.gardener.cloud/hold';
export const cancellingHold = '{"cancelDrain":true}';

const annotationOf = ({ target }: Stores, name: string, key: string): string | undefined =>
  target.contents.get(`Node/${name}`)?.object.metadata.annotations?.[key];

export const isCanceled = (stores: Stores, name: string): boolean =>
  annotationOf(stores, name, holdAnnotation) === cancellingHold;

/**
 * Like the plugin, the user holds a node only on a version of it that shows no order and no
 * attempt. That does not count as a fault, and happens at most once to each node. Releasing it does
 * count as a fault, so that the pool also has to come to rest with the hold.
 */
export function cancellations(
  { configuration }: Model,
  state: State,
  faultsLeft: number,
): readonly Deed[] {
  return (configuration.cancellations === true ? nodesOf(state) : []).flatMap(
    ({ name, isCandidate, isReadyMarked, result }): Deed | [] => {
      const withHold = (text: string | null) =>
        edited(state.target, `Node/${name}`, {
          metadata: { annotations: { [holdAnnotation]: text } },
        });
      if (isCanceled(state, name)) {
        return faultsLeft > 0
          ? {
              actor: 'user',
              words: () => `releases ${name}`,
              faults: 1,
              change: { target: withHold(null) },
            }
          : [];
      }
      const host = state.hosts.byNode[name];
      const hasBegun =
        isReadyMarked ||
        (result ?? annotationOf(state, name, 'inplace.gardener.cloud/attempt')) !== undefined;
      // A Node that was deleted during a run shows its attempt only with the result. The hold then
      // rightly yields to that attempt.
      if (
        host === undefined ||
        host.run !== undefined ||
        host.wasCanceled === true ||
        !isCandidate ||
        hasBegun
      ) {
        return [];
      }
      const change = {
        target: withHold(cancellingHold),
        hosts: withHost(state.hosts, name, { ...host, wasCanceled: true }),
      };
      return { actor: 'user', words: () => `holds ${name} with --cancel-drain`, change };
    },
  );
}

/**
 * 7. No update is ordered or begins under such a hold, nor on a node that was given back and has
 *    not been claimed again.
 */
export const calledOff: Invariant = (before, { begins, next }, { configuration }) =>
  (configuration.cancellations === true ? nodesOf(next) : []).flatMap(
    ({ name, isReadyMarked, claim }) => {
      const isOrdered = isReadyMarked && nodeNamed(before, name)?.isReadyMarked !== true;
      if (!isOrdered && begins !== name) return [];
      if (isCanceled(before, name)) {
        return `7 canceled: ${name} gets its update although its drain was canceled`;
      }
      return claim === undefined
        ? `7 canceled: ${name} gets its update although it was given back`
        : [];
    },
  );

/** 9. At rest, such a node is back in service. */
export const notGivenBack = (state: State): readonly string[] =>
  nodesOf(state)
    .filter(
      ({ name, claim, cordonOwner }) =>
        isCanceled(state, name) && (claim ?? cordonOwner) !== undefined,
    )
    .map(({ name }) => `9 progress: the drain of ${name} was canceled, but it is not given back`);
