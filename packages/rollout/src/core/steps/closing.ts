import type { Node } from '@gardener-inplace/api';
import { nodePatch } from '@gardener-inplace/node-state/internal';
import { closingPatch, isClosedBy, openingPatch } from '../../node/closed.js';
import { nameOf, own } from '../../objects/helpers.js';
import { decide, decideEach, type Decision, type Write } from '../../objects/write.js';
import { closedNames } from '../gates/closing.js';
import type { RolloutNode } from '../node.js';
import { hasSlotInPool } from '../observe/nodes.js';
import type { RolloutContext } from '../types.js';
import type { UpdateContext } from './driver.js';
import type { Selection } from './select.js';

const patchWrites = (node: Node, body: object | undefined): readonly Write[] =>
  body === undefined ? [] : [nodePatch(node, { subresource: undefined, body })];

/**
 * Send these after the record that holds `progress`, so that no node is closed to new pods without
 * its slot.
 */
export function planClosings(
  { nodes, cluster, policy, now }: UpdateContext,
  { progress, grants }: Pick<Selection, 'progress' | 'grants'>,
): readonly Decision[] {
  const names = closedNames(progress, now).filter(
    (name) =>
      !grants.some(({ node }) => node.name === name) && own(cluster.unwritable, name) === undefined,
  );
  return decideEach(
    names.length === 0 ? [] : nodes.filter(({ name }) => names.includes(name)),
    ({ name, node }) =>
      decide(
        'configure',
        `Node/${name}`,
        'it is tainted NoSchedule, so that its jobs can finish',
        patchWrites(node, closingPatch(node, policy.owner)),
      ),
  );
}

/**
 * Takes our taint off the nodes that are not to have it. One that starts keeps it up to its cordon,
 * or a job would land in between.
 */
export function planOpenings(rollout: UpdateContext): readonly Decision[] {
  const closed = rollout.nodes.filter(({ node }) => isClosedBy(node, rollout.policy.owner));
  if (closed.length === 0) return [];
  const { progress, start } = rollout.starts();
  const wanted = [...closedNames(progress, rollout.now), ...start];
  const isAboutToDrain = (member: RolloutNode): boolean =>
    hasSlotInPool(rollout, member) && !member.marks.cordoned && !rollout.isPaused;
  return decideEach(closed, (each) =>
    wanted.includes(each.name) || isAboutToDrain(each) ? undefined : opening(rollout, each.node),
  );
}

export const opening = (
  { policy }: Pick<RolloutContext, 'policy'>,
  node: Node,
): Decision | undefined =>
  decide(
    'configure',
    `Node/${nameOf(node)}`,
    'it no longer waits for its jobs',
    patchWrites(node, openingPatch(node, policy.owner)),
  );
