// What the steps of an update ask of a driver, and how they write to a node.
import {
  type Claim,
  type Effect,
  type NodeEvent,
  transitionFor,
} from '@gardener-inplace/node-state';
import {
  encodeEffects,
  isDrainedByMachineController,
  nodePatch,
  type Obstacle,
  type ExtraEffect,
} from '@gardener-inplace/node-state/internal';
import type { Blocker } from '../../objects/blocker.js';
import { decide, type Decision, type DecisionKind, type Write } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import type { Driver, RolloutContext } from '../types.js';

/** What a node's success is worth. */
export type Success =
  | { readonly is: 'confirmed'; readonly target: string }
  /** Its agent recorded an update to something other than the claimed target. */
  | { readonly is: 'for another target' }
  /** It was for a target that is no longer wanted. */
  | { readonly is: 'outdated' }
  | { readonly is: 'unconfirmed' };

/** The points of an update that a driver may mirror on objects of its own. */
export type Milestone = 'drained' | 'overdue' | 'failed' | 'succeeded' | 'released';

/**
 * A driver whose nodes we claim and drain. The optional parts are for drivers with objects beside
 * the nodes.
 */
export interface UpdateDriver<N extends RolloutNode = RolloutNode> extends Driver<N> {
  /** Whether a slot for another target than the node's is still to be taken up. */
  isKnownTarget?(node: N, target: string): boolean;
  /** Whether a provider's machine controller drains the nodes that are labelled as selected. */
  readonly hasMachineController?: boolean | undefined;
  judgeSuccess(node: N): Success;
  whyUnconfirmed(node: N): Blocker;
  /** Whether the driver has stored that the node reached this target, so that the marks can go. */
  hasStored(node: N, target: string): boolean;
  /**
   * Writes that precede the node's own at this point. If there are some for `overdue`, the node is
   * not marked as failed.
   */
  mirror?(node: N, milestone: Milestone): readonly Write[];
  /** What the driver records while the agent is at work. */
  whileUpdating?(node: N): Decision | undefined;
  /** The name under which the node has this pool's request to stage. */
  requestKeyOf?(node: N): string;
  /** Whether the driver has a reason of its own to protect the node from the autoscaler. */
  isProtected?(node: N): boolean;
}

export type UpdateContext<N extends RolloutNode = RolloutNode> = RolloutContext<N, UpdateDriver<N>>;

/** Two drains of one node would disrupt its pods twice. */
export const isDrainedElsewhere = ({ driver }: UpdateContext, { marks }: RolloutNode): boolean =>
  driver.hasMachineController === true && isDrainedByMachineController(marks);

export const mirror = (
  { driver }: UpdateContext,
  member: RolloutNode,
  milestone: Milestone,
): readonly Write[] => driver.mirror?.(member, milestone) ?? [];

type Marked = Pick<RolloutNode, 'node' | 'marks'> & Partial<Pick<RolloutNode, 'selection'>>;

/** The write that gives a node the effects of a transition. Empty if it has them. */
export function markNode(
  { policy, now, id: pool }: Pick<RolloutContext, 'policy' | 'now' | 'id'>,
  { node, marks, selection }: Marked,
  effects: readonly (Effect | ExtraEffect)[],
  facts: { claim?: Claim; message?: string; obstacle?: Obstacle | undefined } = {},
): readonly Write[] {
  const { vocabulary, owner } = policy;
  const keepsSelection = selection === 'by-person';
  const patch = encodeEffects(node, marks, effects, {
    vocabulary,
    owner,
    now,
    pool,
    keepsSelection,
    isPlanned: true,
    ...facts,
  });
  return patch === undefined ? [] : [nodePatch(node, patch)];
}

/**
 * The decision that takes a node through a row of the transition table. Undefined if its phase has
 * no such row, or nothing changes.
 */
export function transition(
  rollout: RolloutContext,
  member: RolloutNode,
  [kind, event]: readonly [DecisionKind, NodeEvent],
  facts?: Parameters<typeof markNode>[3],
): Decision | undefined {
  const row = transitionFor(member.phase, event, 'orchestrator');
  return (
    row && decide(kind, `Node/${member.name}`, row.why, markNode(rollout, member, row.then, facts))
  );
}
