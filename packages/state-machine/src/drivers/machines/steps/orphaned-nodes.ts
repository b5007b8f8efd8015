import { marks, type Node } from '@gardener-inplace/api';
import { decodeNode, isOrderOfOthers } from '../../../node/decode.js';
import { claimId } from '../../../node/marks.js';
import type { Effect } from '../../../node/transitions.js';
import { nameOf, own } from '../../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../../objects/write.js';
import { slotId } from '../../../rollout/record.js';
import { markNode, type StepContext } from '../context.js';
import { hashOfSet, poolNameOf } from '../template.js';
import type { PoolView } from '../view.js';

const givenBack: readonly Effect[] = ['clear marks', 'uncordon', 'release autoscaler', 'remember update'];

/**
 * Nodes whose machine is gone or belongs to another pool are given back once: our marks and our cordon off, the gate first, so that no
 * agent begins meanwhile. Only nodes that are known to have been ours: by the record, a claim for one of our sets, or the pool's label.
 */
export function planOrphanedNodes(context: StepContext): readonly Decision[] {
  const { view } = context;
  if (view.orphanedNodes.length === 0) return [];
  const kept = new Set(view.snapshot.machines.map(({ metadata }) => metadata?.labels?.[marks.machineNode]));
  return decideEach(
    view.orphanedNodes.filter((node) => !kept.has(nameOf(node)) && wasOurs(view, node)),
    (node) => {
      const state = decodeNode(node);
      return decide(
        'release',
        `Node/${nameOf(node)}`,
        'its machine left the pool',
        markNode(context, { node, state }, state.marks.ready ? ['close gate'] : givenBack),
      );
    },
  );
}

function wasOurs({ record, deployments }: PoolView, node: Node): boolean {
  const { marks: found } = decodeNode(node);
  const { claim } = found;
  // gardenlet's word to the agent of a node that has no machine.
  if (isOrderOfOthers(found) && !found.candidate) return false;
  const slot = own(record?.selected, nameOf(node));
  const isRecorded = slot !== undefined && slot.uid === node.metadata?.uid;
  const pool = node.metadata?.labels?.[marks.pool];
  const isLabelled = pool !== undefined && deployments.some(({ object: deployment }) => poolNameOf(deployment) === pool);
  if (claim === undefined) return pool === undefined ? isRecorded : isLabelled;
  // Without our label another pool may have taken the node in and claimed it since.
  const isOfOurSets = deployments.some((deployment) => deployment.sets.some((set) => hashOfSet(set) === claim.target));
  return isLabelled || isOfOurSets || (isRecorded && slotId(slot) === claimId(claim));
}
