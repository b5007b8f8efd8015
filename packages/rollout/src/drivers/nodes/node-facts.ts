// Describes one node of a pool without Machines to the core: whether it is available, and whether
// it has the target.
import { hasOpenAttempt, holdsSlot } from '@gardener-inplace/node-state/internal';
import { podsToDrain, selectedPods } from '../../drain/pods.js';
import { findStartupTaint } from '../../node/taints.js';
import { isReady, isTerminating, nameOf } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { NodeFacts } from '../../core/node.js';
import { wasUnhealthy } from '../../core/record/unhealthy.js';
import type { RolloutPool } from '../../core/types.js';
import { isTargetOfOtherRollout, reachedTargetOf } from './reached-targets.js';
import type { NodesRecord } from './record.js';
import type { DecodedNode, ObservedSnapshot } from './snapshot.js';
import { askCallerIfUpdated } from './success.js';
import type { NodesOptions } from './types.js';

/** What the facts of a node depend on, apart from the node itself. */
interface FactSources extends Pick<RolloutPool, 'slots' | 'podsOn' | 'isAuto'> {
  readonly policy: PoolPolicy;
  readonly options: NodesOptions;
  /** The `id` of the snapshot. */
  readonly id: string | undefined;
  readonly record: NodesRecord | undefined;
  readonly foreignNodes: ObservedSnapshot['foreignNodes'];
}

export function buildNodeFacts(sources: FactSources, decoded: DecodedNode): NodeFacts {
  const { node, phase, target } = decoded;
  const name = nameOf(node);
  const isBeingDeleted = isTerminating(node);
  const isNodeReady = !isBeingDeleted && isReady(node);
  const isInOtherUpdate = holdsSlot(sources.foreignNodes.get(name)?.phase ?? 'Idle');
  const isAvailable = isNodeReady && isInService(decoded) && !isInOtherUpdate;

  return {
    name,
    node,
    marks: decoded.marks,
    phase,
    target,
    isUpdated: isUpdated(sources, decoded),
    needsNoUpdate: isDrainNeedless(sources, decoded),
    selection: sources.isAuto ? 'ours' : 'by-user',
    isOverdue: false,
    isPaused: false,
    isLeaving: false,
    isBeingDeleted,
    isReady: isNodeReady,
    isAvailable,
    // A slot is stored before the node is cordoned, so an available node may have one already.
    isWorking: isAvailable && !sources.slots.has(name),
    isInOtherPool: isInOtherUpdate && !isInDoubt(sources.record, name),
    settings: {},
  };
}

/**
 * Whether our update may have harmed the node. Another rollout does not know that, and takes the
 * harm for the node's usual state. So we keep judging such a node during that rollout's update.
 */
function isInDoubt(record: NodesRecord | undefined, name: string): boolean {
  const track = record?.progress?.tracked?.find((each) => each.name === name);
  if (track !== undefined && track.state !== 'back') return true;
  return wasUnhealthy(record?.progress ?? record?.memory, name);
}

/** Whether no cordon, startup taint or update keeps pods off the node. */
function isInService({ node, phase, marks: nodeMarks }: DecodedNode): boolean {
  return !nodeMarks.cordoned && findStartupTaint(node) === undefined && !holdsSlot(phase);
}

/** Whether the node has the target. The caller's `isUpdated` comes before the note on the node. */
function isUpdated(sources: FactSources, decoded: DecodedNode): boolean {
  const { node, target, phase, marks: nodeMarks } = decoded;

  // Once a node is claimed for the target, only its agent's success can end the update.
  const isClaimedForTarget = holdsSlot(phase) && nodeMarks.claim?.target === target;
  if (isClaimedForTarget && phase !== 'Succeeded') return false;

  const wasInterrupted = phase === 'Draining' && hasOpenAttempt(nodeMarks);
  if (wasInterrupted) return false;

  return askCallerIfUpdated(node, sources.options) ?? hasNoteOfTarget(sources, decoded);
}

/** Whether a plan has noted on the node that it reached the target, and that note still holds. */
function hasNoteOfTarget({ id, foreignNodes }: FactSources, decoded: DecodedNode): boolean {
  const { node, target, phase, marks: nodeMarks } = decoded;
  if (reachedTargetOf(node, id) !== target) return false;

  const attemptedTarget = nodeMarks.attempt?.target ?? target;
  if (attemptedTarget === target || foreignNodes.has(nameOf(node))) return true;

  // Our own attempt at another target may have left the node half updated.
  const isOurUpdate = phase === 'Updating' || phase === 'Succeeded' || phase === 'Failed';
  return !isOurUpdate && isTargetOfOtherRollout(node, id, attemptedTarget);
}

/** Whether pods are being evicted from a node that has the target, according to the caller. */
function isDrainNeedless({ podsOn, policy, options }: FactSources, decoded: DecodedNode): boolean {
  const { node, phase, marks: nodeMarks } = decoded;
  if (phase !== 'Draining') return false;

  // A node without pods to evict continues with its update, because it has nothing to lose. Its
  // drain may also be the retry of an update whose agent records no attempt.
  const pods = selectedPods(podsOn(nameOf(node)), policy.drainPodSelector);
  if (podsToDrain(pods, nodeMarks.claim?.since).length === 0) return false;

  return askCallerIfUpdated(node, options) === true;
}
