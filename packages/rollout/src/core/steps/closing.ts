// Sets and removes the `NoSchedule` taint that closes a node to new pods while its jobs finish.
// gates/closing.ts decides which nodes are closed.
import type { Node } from '@gardener-inplace/api';
import { nodePatch } from '@gardener-inplace/node-state/internal';
import { closingPatch, isClosedBy, openingPatch } from '../../node/closed.js';
import { nameOf } from '../../objects/helpers.js';
import { refusesWrites } from '../../objects/reasons.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { listClosedNodes } from '../gates/closing.js';
import type { RolloutNode } from '../node.js';
import { hasSlotInPool } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import type { UpdateContext } from './driver.js';
import type { Selection } from './select.js';

/**
 * Taints the nodes that `progress` lists as closed. Send these writes after the record that holds
 * `progress`, so that no node is closed to new pods without its slot.
 */
export function planClosings(
  { nodes, cluster, policy, now }: UpdateContext,
  { progress, grants }: Pick<Selection, 'progress' | 'grants'>,
): readonly Decision[] {
  const namesToClose = listClosedNodes(progress, now).filter((name) => {
    // The claim cordons the node anyway, and a second patch would conflict with it.
    const isClaimedNow = grants.some(({ member }) => member.name === name);
    return !isClaimedNow && !refusesWrites(cluster, name);
  });
  if (namesToClose.length === 0) return [];

  const membersToClose = nodes.filter(({ name }) => namesToClose.includes(name));
  const why = 'it is tainted NoSchedule, so that its jobs can finish';
  return decideEach(membersToClose, ({ node }) =>
    decidePatch(node, why, closingPatch(node, policy.owner)),
  );
}

/**
 * Removes our taint from the nodes that no longer wait for their jobs. A node that starts its
 * update keeps the taint until it is cordoned, because a new job could land on it in between.
 */
export function planOpenings(rollout: UpdateContext): readonly Decision[] {
  const closedMembers = rollout.nodes.filter(({ node }) => isClosedBy(node, rollout.policy.owner));
  if (closedMembers.length === 0) return [];

  const starts = rollout.starts();
  const waitingForJobs = listClosedNodes(starts.progress, rollout.now);
  return decideEach(closedMembers, (member) => {
    if (waitingForJobs.includes(member.name)) return undefined;

    const isStarting = starts.start.includes(member.name) || isAboutToBeCordoned(rollout, member);
    return isStarting ? undefined : planNodeOpening(rollout, member.node);
  });
}

/** Removes our taint from one node, which may have left the pool. Another owner's taint stays. */
export function planNodeOpening(
  { policy }: Pick<RolloutContext, 'policy'>,
  node: Node,
): Decision | undefined {
  return decidePatch(node, 'it no longer waits for its jobs', openingPatch(node, policy.owner));
}

/** Whether the node has its slot, and its cordon comes next. A paused pool claims no node. */
function isAboutToBeCordoned(rollout: UpdateContext, member: RolloutNode): boolean {
  if (rollout.isPaused) return false;
  return hasSlotInPool(rollout, member) && !member.marks.cordoned;
}

/** Turns a merge patch of the node into a decision. Without a patch there is nothing to do. */
function decidePatch(node: Node, why: string, patch: object | undefined): Decision | undefined {
  if (patch === undefined) return undefined;

  const write = nodePatch(node, { subresource: undefined, body: patch });
  return decide('configure', `Node/${nameOf(node)}`, why, [write]);
}
