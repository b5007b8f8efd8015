import { marks, type Node } from '@gardener-inplace/api';
import { decodeNode, isMarkedReadyByGardener } from '@gardener-inplace/node-state/internal';
import { claimId } from '@gardener-inplace/node-state/marks';
import { nameOf, own } from '../../../objects/helpers.js';
import { decideEach, type Decision } from '../../../objects/write.js';
import { slotId } from '../../../core/record/record.js';
import { planNodeOpening } from '../../../core/steps/closing.js';
import { releaseInAnyPhase } from '../../../core/steps/release.js';
import type { StepContext } from '../context.js';
import { hashOfSet, poolNameOf } from '../template.js';
import type { PoolView } from '../view.js';

/**
 * Gives back the nodes whose machine is gone or in another pool, if the record, a claim or the
 * pool's label shows that they were ours.
 */
export function planNodesWithoutMachine(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.orphanedNodes.length === 0) return [];
  const kept = new Set(
    view.snapshot.machines.map(({ metadata }) => metadata?.labels?.[marks.machineNode]),
  );
  return decideEach(
    view.orphanedNodes.filter((node) => !kept.has(nameOf(node)) && wasOurs(view, node)),
    (node) =>
      releaseInAnyPhase(context, node, 'its machine left the pool') ??
      planNodeOpening(context, node),
  );
}

function wasOurs({ record, deployments }: PoolView, node: Node): boolean {
  const { marks: nodeMarks } = decodeNode(node);
  const { claim } = nodeMarks;
  // gardenlet marks nodes without a machine as ready.
  if (isMarkedReadyByGardener(nodeMarks) && !nodeMarks.candidate) return false;
  const slot = own(record?.selected, nameOf(node));
  const isRecorded = slot !== undefined && slot.uid === node.metadata?.uid;
  const pool = node.metadata?.labels?.[marks.pool];
  const isLabelled =
    pool !== undefined &&
    deployments.some(({ object: deployment }) => poolNameOf(deployment) === pool);
  if (claim === undefined) return pool === undefined ? isRecorded : isLabelled;
  // Without our label another pool may have taken the node in and claimed it since.
  const isOfOurSets = deployments.some((deployment) =>
    deployment.sets.some((set) => hashOfSet(set) === claim.target),
  );
  return isLabelled || isOfOurSets || (isRecorded && slotId(slot) === claimId(claim));
}
