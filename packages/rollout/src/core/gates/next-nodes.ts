// Whose turn it is: one queue for the nodes that we select, and one for those that users have
// selected.
import { countWhere } from '../../objects/helpers.js';
import { automatic, hasManualSelection } from '../node.js';
import type { Observation } from '../observation.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { emptyMap, type Queue } from './queue.js';
import { type Stage, stages, stagesForUserSelection } from './stages.js';

/**
 * @param selectionBlocker why no node that we select may start
 * @param free slots under the limit
 */
export function nextNodes(
  given: StartContext,
  observation: Observation,
  selectionBlocker: BlockerOfPolicy | undefined,
  free: number,
): Queue {
  const waiting = observation.context.nodes.filter(({ state }) => state === 'waiting');
  const ours = run(
    stages,
    { nodes: automatic(waiting), selectionBlocker, free, ahead: [] },
    observation,
    given,
  );
  if (given.freeForUsers === undefined) return ours;
  // A node that is degraded or lost keeps its slot here too.
  const judged = countWhere(
    [...observation.unreleasedSlots.keys()],
    (name) => !['updating', 'failed'].includes(given.nodeNamed(name)?.state ?? ''),
  );
  const queue = {
    nodes: waiting.filter(hasManualSelection),
    selectionBlocker: undefined,
    free: given.freeForUsers - judged,
    ahead: ours.picked,
  };
  const theirs = run(stagesForUserSelection, queue, observation, given);
  return {
    ...ours,
    again: [...ours.again, ...theirs.again],
    picked: [...ours.picked, ...theirs.picked],
    skipped: new Map([...ours.skipped, ...theirs.skipped]),
    toStage: [...ours.toStage, ...theirs.toStage],
  };
}

function run(
  list: readonly Stage[],
  {
    nodes,
    selectionBlocker,
    free,
    ahead,
  }: Pick<Queue, 'nodes' | 'selectionBlocker' | 'free' | 'ahead'>,
  observation: Observation,
  given: StartContext,
) {
  const queue: Queue = {
    hasManualSelection: list === stagesForUserSelection,
    ahead,
    nodes,
    skipped: emptyMap,
    free,
    room: free,
    selectionBlocker,
    only: [],
    places: Infinity,
    turns: emptyMap,
    late: emptyMap,
    first: new Set(),
    again: [],
    picked: [],
    staging: emptyMap,
    toStage: [],
    blocker: undefined,
    stored: {},
    lateSince: () => undefined,
  };
  for (const stage of list) Object.assign(queue, stage(queue, observation, given));
  return queue;
}
