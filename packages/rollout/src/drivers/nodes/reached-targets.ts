// Reads and writes the note of the target that a node has reached. `reached-target` has the last
// one, whichever rollout set it. `reached-targets` has one for each rollout with an id.
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { poolNamedIn } from '@gardener-inplace/node-state/internal';

/** A job may have a new id at each run. A node keeps the notes of this many, the latest ones. */
const maxRollouts = 50;

type Entry = readonly [id: string, target: string];

/** Returns the target that this rollout has last reached on the node. */
export function reachedTargetOf(node: Node, id: string | undefined): string | undefined {
  const last = annotationsOf(node)[marks.reachedTarget];
  if (id === undefined || last === undefined) return last;

  // If no rollout owns the last note, it counts for all, and is newer than their own.
  const entries = readEntries(node);
  if (!entries.some(([, target]) => target === last)) return last;
  return entries.find(([owner]) => owner === id)?.[1];
}

/** Returns the id of the rollout that has written the latest note. */
export const lastRolloutOn = (node: Node): string | undefined => readEntries(node).at(-1)?.[0];

/** Whether the target is that of an InPlacePool, or one that another rollout has reached. */
export function isTargetOfOtherRollout(
  node: Node,
  id: string | undefined,
  target: string,
): boolean {
  if (id === undefined) return false;
  if (poolNamedIn(target) !== undefined) return true;
  return readEntries(node).some((entry) => entry[0] !== id && entry[1] === target);
}

/**
 * Returns the annotations that note a rollout's target on the node. Null removes an annotation.
 *
 * @param target undefined to remove the rollout's note
 */
export function annotateReachedTarget(
  node: Node,
  id: string | undefined,
  target: string | undefined,
): Readonly<Record<string, string | null>> {
  if (id === undefined) return { [marks.reachedTarget]: target ?? null };

  const others = readEntries(node).filter(([owner]) => owner !== id);
  const entries = target === undefined ? others : [...others, [id, target]].slice(-maxRollouts);
  return {
    [marks.reachedTarget]: entries.at(-1)?.[1] ?? null,
    [marks.reachedTargets]: entries.map((entry) => entry.join('=')).join(' ') || null,
  };
}

function readEntries(node: Node): readonly Entry[] {
  // A user who removes `reached-target` wants the node to be updated again.
  const { [marks.reachedTarget]: last, [marks.reachedTargets]: text } = annotationsOf(node);
  if (last === undefined || text === undefined) return [];
  return text.split(' ').map(toEntry);
}

function toEntry(word: string): Entry {
  const end = word.indexOf('=');
  return [word.slice(0, end), word.slice(end + 1)];
}
