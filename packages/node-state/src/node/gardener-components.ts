// Recognizes what Gardener's own components are doing to a node. They write no claim and record no
// owner for a cordon, so this has to be inferred from their labels, annotations and condition.
//
// "The condition" is the Node's `InPlaceUpdate` condition, and `reason` is its reason. It stays on
// the node after an update, so a reason can be left over from the previous one.
import { marks, type Node } from '@gardener-inplace/api';
import type { NodeMarks } from './marks.js';

/**
 * Whether Gardener has begun the node's drain. machine-controller-manager reports the progress of a
 * drain only in the condition.
 */
export function hasGardenerBegunDrain({ reason }: NodeMarks): boolean {
  return reason === 'SelectedForUpdate' || reason === 'DrainSuccessful';
}

/**
 * Whether a provider's machine controller, if one is running, drains the node. It starts on a node
 * that is labeled both candidate and selected. From then on it follows the condition, even if the
 * labels are removed.
 *
 * @source machine-controller-manager, machine_util.go (updateNodeConditionBasedOnLabel,
 *   inPlaceUpdate)
 */
export function isDrainedByMachineController(nodeMarks: NodeMarks): boolean {
  if (hasGardenerBegunDrain(nodeMarks)) return true;

  const { candidate, selected, reason, results } = nodeMarks;
  if (!candidate || !selected) return false;

  // With a result label, the update has just succeeded and needs no further drain. Without one,
  // this reason is left over from the previous update, and the new update starts with a drain.
  if (reason === 'UpdateSuccessful') return results.length === 0;
  return reason === undefined || reason === 'CandidateForUpdate';
}

/**
 * Whether the cordon comes from a provider's machine controller. It cordons the nodes that it
 * drains without recording an owner, so only the condition shows this. machine-controller-manager
 * removes the cordon after the update, no matter who set it.
 */
export function isCordonOfMachineController(nodeMarks: NodeMarks): boolean {
  const { cordoned, cordonOwner, claim, candidate } = nodeMarks;
  if (!cordoned || cordonOwner !== undefined) return false;
  if (!candidate || claim !== undefined) return false;
  return showsUpdateInProgress(nodeMarks);
}

/** Whether the condition is about an update that has begun and has not been cleaned up yet. */
function showsUpdateInProgress({ reason, selected, results }: NodeMarks): boolean {
  switch (reason) {
    case undefined:
    case 'CandidateForUpdate':
      return false;
    case 'UpdateSuccessful':
      // The cleanup removes the result label. Until then the node is no longer being drained, but
      // still has the cordon. So this check is the opposite of `isDrainedByMachineController`.
      return results.length > 0;
    case 'UpdateFailed':
      // A failed node stays selected, even if a user removes the result label to retry. On a node
      // that is not selected, this reason is left over from an earlier update.
      return selected;
    default:
      return true;
  }
}

/**
 * Whether gardenlet is updating this node itself, as it does in Shoots without managed machines.
 * Other controllers must leave the node alone meanwhile.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate
 */
export function isUpdatedByGardenlet({ metadata }: Node): boolean {
  return (
    metadata?.annotations?.[marks.gardenletNeedsDrain] !== undefined ||
    metadata?.annotations?.[marks.gardenletDrainStart] !== undefined
  );
}
