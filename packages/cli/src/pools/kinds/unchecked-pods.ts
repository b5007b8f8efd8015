// Builds the note for a pool whose pods or PodDisruptionBudgets could not be checked.
import type { Call } from '../../command-line/command.js';
import { type ClusterObjects, hasPlacedPods } from '../cluster-objects.js';

/** Returns the note, or an empty list if nothing is missing. */
export function uncheckedPodNotes({ flags }: Call, objects: ClusterObjects): readonly string[] {
  if (objects.pods === undefined) return ['you may not list pods, so they were not checked'];
  if (objects.budgets === undefined) {
    return ['you may not list PodDisruptionBudgets, so they were not checked'];
  }
  if (flags.filename !== undefined && !hasPlacedPods(objects)) {
    return ['the files contain no pods on these nodes, so none were checked'];
  }
  return [];
}
