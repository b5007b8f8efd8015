// Cleans up the nodes whose Machine is gone, or has moved to another pool.
import { marks, type Node } from '@gardener-inplace/api';
import { decodeNode, isMarkedReadyByGardener } from '@gardener-inplace/node-state/internal';
import { claimId } from '@gardener-inplace/node-state/marks';
import { nameOf, own } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import { type Slot, slotId } from '../../../core/record/record.js';
import { planNodeOpening } from '../../../core/steps/closing.js';
import { releaseInAnyPhase } from '../../../core/steps/release.js';
import type { StepContext } from '../context.js';
import { hashOfSet, poolNameOf } from '../template.js';
import type { PoolView } from '../view.js';

/** Removes our marks, cordon and taints from the nodes that have lost their Machine. */
export function planNodesWithoutMachine(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.orphanedNodes.length === 0) return [];

  // The view leaves out the machines of unknown sets, but their nodes still have a machine.
  const nodesWithMachine = new Set(
    view.snapshot.machines.map(({ metadata }) => metadata?.labels?.[marks.machineNode]),
  );
  return decideEach(view.orphanedNodes, (node) => {
    if (nodesWithMachine.has(nameOf(node)) || !belongedToPool(view, node)) return undefined;

    // A node that needs no release may still have our taint that keeps new pods away.
    const release = releaseInAnyPhase(context, node, 'its machine left the pool');
    return release ?? planNodeOpening(context, node);
  });
}

/** Whether the pool's label, the record or a claim shows that the node's marks are this pool's. */
function belongedToPool(view: PoolView, node: Node): boolean {
  const { marks: nodeMarks } = decodeNode(node);
  // gardenlet itself gives the ready mark to nodes without a machine. If such a node is not also a
  // candidate, the mark is gardenlet's and has to stay.
  if (isMarkedReadyByGardener(nodeMarks) && !nodeMarks.candidate) return false;

  const poolLabel = node.metadata?.labels?.[marks.pool];
  if (view.deployments.some(({ object }) => poolNameOf(object) === poolLabel)) return true;

  const { claim } = nodeMarks;
  const slot = findRecordedSlot(view, node);
  // Without a claim, a slot in our record decides, unless the node has another pool's label.
  if (claim === undefined) return poolLabel === undefined && slot !== undefined;

  // Another pool may have taken the node in and claimed it since, so the claim has to be ours.
  const isRecordedClaim = slot !== undefined && slotId(slot) === claimId(claim);
  const isForOurTemplate = view.deployments.some(({ sets }) =>
    sets.some((set) => hashOfSet(set) === claim.target),
  );
  return isRecordedClaim || isForOurTemplate;
}

/** Returns the node's slot in the record, unless it belongs to another Node of the same name. */
function findRecordedSlot({ record }: PoolView, node: Node): Slot | undefined {
  const slot = own(record?.selected, nameOf(node));
  return slot?.uid === node.metadata?.uid ? slot : undefined;
}
