// Cleans up the nodes of InPlacePools that were deleted. No plan of a pool covers them any more.
// A pool has no finalizer, because the controller may write only its status.
//
// A user's hold stays. So does the annotation of a node that is unhealthy since its update, which a
// new pool reads and `kubectl inplace release --failed` removes.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { requireTimestamp, selectsNode } from '@gardener-inplace/api/internal';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeState, ObjectInput } from '@gardener-inplace/node-state';
import {
  decodeNode,
  isAgentUpdatingHost,
  poolAnnotation,
  poolNamedIn,
  readableNode,
  suffixedKeys,
} from '@gardener-inplace/node-state/internal';
import { rebootRequest } from '../../../core/gates/control-plane.js';
import { planNodeOpening } from '../../../core/steps/closing.js';
import { markNode } from '../../../core/steps/driver.js';
import { releaseInAnyPhase } from '../../../core/steps/release.js';
import type { RolloutContext } from '../../../core/types.js';
import { isHalfUpdated } from '../../../node/history.js';
import { isExclusionLeftOver } from '../../../node/load-balancers.js';
import { nameOf } from '../../../objects/helpers.js';
import { withoutStrays } from '../../../objects/read.js';
import { annotateNode, decide, decideEach, type Decision } from '../../../objects/write.js';
import { resolvePolicy } from '../../../policy/policy.js';

/** What the cleanup of a node needs to know. It stands in for the rollout of the deleted pool. */
interface Cleanup extends Pick<RolloutContext, 'now' | 'policy'> {
  /** The pools that still exist. */
  readonly pools: readonly Partial<Pick<InPlacePool, 'spec'>>[];
  readonly poolNames: ReadonlySet<string>;
  /** Whether a user has asked to give back the nodes that have failed or are half updated. */
  readonly releasesFailed: boolean;
}

interface OrphanedNode extends NodeState {
  readonly node: Node;
}

/** The annotations that a finished update leaves on a node. The value of each names its pool. */
const leftoverKeys = [
  marks.lastUpdate,
  marks.attempt,
  marks.hostReport,
  marks.staging,
  marks.stagingRequest,
];

const why = 'its pool was deleted';

/**
 * Gives back the nodes of InPlacePools that were deleted: our cordon, taints, labels and
 * annotations go. A node whose agent is at work stays cordoned until the agent has reported. One
 * that has failed or is half updated stays cordoned, with the reason on it.
 *
 * @param pools every InPlacePool of the cluster
 * @param releasesFailed whether a user has asked to give those back too. Default: false.
 * @example
 * for (const { writes } of planOrphanedNodes(nodes, pools, new Date())) await send(writes);
 */
export function planOrphanedNodes(
  nodes: readonly ObjectInput<Node>[],
  pools: readonly (Pick<InPlacePool, 'metadata'> & Partial<Pick<InPlacePool, 'spec'>>)[],
  time: string | Date,
  releasesFailed = false,
): readonly Decision[] {
  const cleanup: Cleanup = {
    now: requireTimestamp(time, 'planOrphanedNodes: now'),
    // The pool's policy was deleted with it. The default owner is right all the same, because an
    // InPlacePool cannot set another.
    policy: resolvePolicy({ vocabulary: 'gep' }),
    pools,
    poolNames: new Set(pools.map(nameOf)),
    releasesFailed,
  };

  return decideEach(withoutStrays('Node', nodes).map(readableNode), (node) =>
    isInRolloutOfDeletedPool(cleanup, node)
      ? planGiveBack(cleanup, { node, ...decodeNode(node) })
      : planLeftoverRemoval(cleanup, node),
  );
}

/** Whether a deleted pool has claimed the node. Without a claim, being its candidate counts too. */
function isInRolloutOfDeletedPool(cleanup: Cleanup, node: Node): boolean {
  const key = marks.target in annotationsOf(node) ? marks.target : poolAnnotation;
  return namesDeletedPool(cleanup, node, key);
}

/** Whether the node's annotation with this key names a pool that no longer exists. */
function namesDeletedPool({ poolNames }: Cleanup, node: Node, key: string): boolean {
  const pool = poolNamedIn(annotationsOf(node)[key]);
  return pool !== undefined && !poolNames.has(pool);
}

/** Plans the next step that returns the node to service, as far as that is safe. */
function planGiveBack(cleanup: Cleanup, orphan: OrphanedNode): Decision | undefined {
  const { node } = orphan;
  if (isExclusionLeftOver(node)) {
    const writes = markNode(cleanup, orphan, ['rejoin load balancers']);
    return decide('repair', `Node/${nameOf(node)}`, why, writes);
  }

  // We wait for an agent that is at work, unless it has asked to reboot: no pool is left to agree.
  const isAgentAtWork = isAgentUpdatingHost(orphan);
  if (isAgentAtWork && rebootRequest(orphan) === undefined) return undefined;

  if (!cleanup.releasesFailed) {
    if (isAgentAtWork) return planFailure(cleanup, orphan, 'waited to reboot');
    if (isHalfUpdated(orphan)) return planFailure(cleanup, orphan, 'was half updated');
  }
  return planNodeOpening(cleanup, node) ?? releaseInAnyPhase(cleanup, node, why);
}

/** Marks the node as failed, unless it has failed already or another pool selects it. */
function planFailure(
  cleanup: Cleanup,
  orphan: OrphanedNode,
  situation: 'waited to reboot' | 'was half updated',
): Decision | undefined {
  const { node, phase } = orphan;
  if (phase === 'Failed') return undefined;

  const isInOtherPool = cleanup.pools.some(({ spec }) => spec && selectsNode({ spec }, node));
  if (isInOtherPool) return undefined;

  const message = `POOL_DELETED: the pool was deleted while this node ${situation}`;
  const writes = markNode(cleanup, orphan, ['add failure', 'close gate'], { message });
  return decide('repair', `Node/${nameOf(node)}`, why, writes);
}

/** Removes what a deleted pool has left on a node outside its rollout. */
function planLeftoverRemoval(cleanup: Cleanup, node: Node): Decision | undefined {
  const leftovers = findLeftovers(cleanup, node);
  if (leftovers.length === 0) return undefined;

  // A canary is protected from the autoscaler during its soak, even in the phase `Idle`. This plan
  // removes that protection, and a later plan removes the annotations.
  const { phase, marks: nodeMarks } = decodeNode(node);
  if (phase === 'Idle') {
    const writes = markNode(cleanup, { node, marks: nodeMarks }, ['release autoscaler']);
    if (writes.length > 0) return decide('configure', `Node/${nameOf(node)}`, why, writes);
  }

  const removals = Object.fromEntries(leftovers.map((key) => [key, null]));
  return decide('configure', `Node/${nameOf(node)}`, why, [annotateNode(node, removals)]);
}

/** Returns the keys of the annotations to remove. */
function findLeftovers(cleanup: Cleanup, node: Node): readonly string[] {
  const keys = [...leftoverKeys, ...suffixedKeys(node)];
  if (cleanup.releasesFailed) keys.push(marks.ill);

  return keys.filter((key) => namesDeletedPool(cleanup, node, key));
}
