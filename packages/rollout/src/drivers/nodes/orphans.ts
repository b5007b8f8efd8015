import { type InPlacePool, marks, type Node, requireTimestamp } from '@gardener-inplace/api';
import { annotationsOf, selectsNode } from '@gardener-inplace/api/helpers';
import type { ObjectInput } from '@gardener-inplace/node-state';
import {
  decodeNode,
  isAgentUpdatingHost,
  poolAnnotation,
  poolNamedIn,
  readableNode,
  suffixedKeys,
} from '@gardener-inplace/node-state/internal';
import { isHalfUpdated } from '../../node/history.js';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { annotateNode, decide, decideEach, type Decision } from '../../objects/write.js';
import { nameOf } from '../../objects/helpers.js';
import { resolvePolicy } from '../../policy/policy.js';
import { rebootRequest } from '../../core/gates/control-plane.js';
import { planNodeOpening } from '../../core/steps/closing.js';
import { markNode } from '../../core/steps/driver.js';
import { releaseInAnyPhase } from '../../core/steps/release.js';

/** What a finished update leaves on a node. Each names its pool. */
const traces = [
  marks.lastUpdate,
  marks.attempt,
  marks.hostReport,
  marks.staging,
  marks.stagingRequest,
];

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
  const now = requireTimestamp(time, 'planOrphanedNodes: now');
  const names = new Set(pools.map(nameOf));
  const why = 'its pool was deleted';
  // The policy went with the pool, but no pool has an owner of its own.
  const rollout = { now, policy: resolvePolicy({ vocabulary: 'gep' }) };
  return decideEach(nodes.map(readableNode), (node) => {
    const isOrphaned = (key: string): boolean => {
      const pool = poolNamedIn(annotationsOf(node)[key]);
      return pool !== undefined && !names.has(pool);
    };
    const left = [...traces, ...suffixedKeys(node), ...(releasesFailed ? [marks.ill] : [])].filter(
      isOrphaned,
    );
    const isTaken = isOrphaned(marks.target in annotationsOf(node) ? marks.target : poolAnnotation);
    if (!isTaken && left.length === 0) return undefined;
    const { phase, marks: nodeMarks } = decodeNode(node);
    if (isTaken && isExclusionLeftOver(node)) {
      return decide(
        'repair',
        `Node/${nameOf(node)}`,
        why,
        markNode(rollout, { node, marks: nodeMarks }, ['rejoin load balancers']),
      );
    }
    // No pool is left to agree to its reboot.
    const isWaitingToReboot =
      isAgentUpdatingHost({ phase, marks: nodeMarks }) && rebootRequest({ node }) !== undefined;
    if (isTaken && isAgentUpdatingHost({ phase, marks: nodeMarks }) && !isWaitingToReboot) {
      return undefined;
    }
    if (
      isTaken &&
      !releasesFailed &&
      (isWaitingToReboot || isHalfUpdated({ phase, marks: nodeMarks }))
    ) {
      const message = `POOL_DELETED: the pool was deleted while this node ${isWaitingToReboot ? 'waited to reboot' : 'was half updated'}`;
      const isDue =
        phase !== 'Failed' && !pools.some(({ spec }) => spec && selectsNode({ spec }, node));
      const writes = isDue
        ? markNode(rollout, { node, marks: nodeMarks }, ['add failure', 'close gate'], { message })
        : [];
      return decide('repair', `Node/${nameOf(node)}`, why, writes);
    }
    if (isTaken) return planNodeOpening(rollout, node) ?? releaseInAnyPhase(rollout, node, why);
    // A canary stays protected for its soak.
    const release =
      phase === 'Idle' ? markNode(rollout, { node, marks: nodeMarks }, ['release autoscaler']) : [];
    const writes =
      release.length > 0
        ? release
        : [annotateNode(node, Object.fromEntries(left.map((key) => [key, null])))];
    return decide('configure', `Node/${nameOf(node)}`, why, writes);
  });
}
