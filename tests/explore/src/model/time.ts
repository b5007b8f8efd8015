import { poolFacts } from '../invariants/facts.js';
import type { Model } from './model.js';
import { askable } from './refusals.js';
import type { State } from './state.js';
import type { Deed } from './step.js';

/**
 * Time passes: until what was refused may be asked for again, or until every deadline that runs is
 * over.
 */
export function timeDeeds({ configuration: { deadlines } }: Model, state: State): readonly Deed[] {
  const isWaiting = Object.values(state.refusals.byPod).some(({ isTooEarly }) => isTooEarly);
  const change = { refusals: askable(state.refusals) };
  return [
    ...(isWaiting
      ? [
          {
            actor: 'time',
            words: () => 'passes until evictions may be asked for again',
            change,
          } as const,
        ]
      : []),
    ...((deadlines === true && (isRunning(state) || isMissing(state))) || isSoaking(state)
      ? [
          {
            actor: 'time',
            words: () => 'passes until every deadline is over',
            change,
            isOver: true,
          } as const,
        ]
      : []),
  ];
}

const isSoaking = (state: State): boolean =>
  poolFacts(state).soakingSince?.startsWith('2026') === true;

/** A lost node's deadline counts from when it was missed. */
const isMissing = (state: State): boolean =>
  poolFacts(state).tracked.some(({ since }) => since?.startsWith('2026') === true);

/** A drain's deadline counts from the claim, an update's from the ready mark. */
const isRunning = ({ target }: State): boolean =>
  [...target.contents.values()].some(
    ({ object: { kind, metadata } }) =>
      kind === 'Node' &&
      ['selected-since', 'ready-since'].some(
        (name) =>
          metadata.annotations?.[`inplace.gardener.cloud/${name}`]?.startsWith('2026') === true,
      ),
  );
