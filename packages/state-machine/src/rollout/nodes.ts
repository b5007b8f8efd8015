import type { Node } from '@gardener-inplace/api';
import { isDrainedByMachineController, isRunOver, type NodeState } from '../node/decode.js';
import { encodeEffects, type TaintEffect } from '../node/encode.js';
import type { Claim } from '../node/marks.js';
import { nodePatch } from '../node/patch.js';
import { holdsSlot } from '../node/phase.js';
import { type Effect, type NodeEvent, transitionFor } from '../node/transitions.js';
import { isReady } from '../objects/helpers.js';
import { decide, type Decision, type DecisionKind, type Write } from '../objects/write.js';
import type { Removal } from './start-types.js';
import type { Milestone, Pool, RolloutContext, RolloutNode } from './types.js';

export const hasSlot = ({ slots }: Pick<Pool, 'slots'>, { name }: RolloutNode): boolean => slots.has(name);

/** Without a target, a pause would leave the node waiting with its slot. */
export const needsSlot = (pool: Pool, each: RolloutNode): boolean =>
  each.target !== undefined && !each.isUpdated && !each.isGoing && !each.isLeaving && !hasSlot(pool, each);

/** Two drains of one node would disrupt its pods twice. */
export const isDrainedElsewhere = ({ driver }: RolloutContext, { marks: found }: RolloutNode): boolean =>
  driver.hasMachineController === true && isDrainedByMachineController(found);

export const mirror = ({ driver }: RolloutContext, each: RolloutNode, milestone: Milestone): readonly Write[] =>
  driver.mirror?.(each, milestone) ?? [];

/** Whether no update is at work on the node. A drain after an attempt is that of a retry. */
export const isUntouched = ({ phase, marks: found }: NodeState): boolean => (phase === 'Draining' ? !isRunOver(found) : !holdsSlot(phase));

type Marked = Pick<RolloutNode, 'node' | 'marks'> & { readonly isAuto?: boolean };

/** The write that gives a node the effects of a transition. Empty if it has them. */
export function markNode(
  { policy, now, id: pool }: Pick<RolloutContext, 'policy' | 'now' | 'id'>,
  { node, marks: found, isAuto }: Marked,
  effects: readonly (Effect | TaintEffect)[],
  facts: { claim?: Claim; message?: string } = {},
): readonly Write[] {
  const { vocabulary, owner } = policy;
  const patch = encodeEffects(node, found, effects, { vocabulary, owner, now, pool, keepsSelection: isAuto === false, ...facts });
  return patch === undefined ? [] : [nodePatch(node, patch)];
}

/** The decision that takes a node through a row of the transition table. Undefined if its phase has no such row, or nothing changes. */
export function transition(
  rollout: RolloutContext,
  each: RolloutNode,
  [kind, event]: readonly [DecisionKind, NodeEvent],
  facts?: Parameters<typeof markNode>[3],
): Decision | undefined {
  const row = transitionFor(each.phase, event, 'orchestrator');
  return row && decide(kind, `Node/${each.name}`, row.why, markNode(rollout, each, row.then, facts));
}

/** A node that leaves was removed on purpose only if it is the tracked one, is ready, and no update is at work on it. */
export const removalOfLeaving = (node: Node, state: NodeState, uid: string): Removal =>
  (node.metadata?.uid ?? '') === uid && isReady(node) && isUntouched(state) ? 'intended' : 'unexplained';
