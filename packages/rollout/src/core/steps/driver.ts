// What the steps of an update need from a driver, and how they write to a Node.
import {
  type Claim,
  type Effect,
  type NodeEvent,
  type Phase,
  type Transition,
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

/** A rollout in which we claim, drain and release the nodes ourselves. */
export type UpdateContext<N extends RolloutNode = RolloutNode> = RolloutContext<N, UpdateDriver<N>>;

/**
 * The driver of such a rollout. The optional members are for drivers that manage other objects
 * besides the Nodes, such as Machines.
 */
export interface UpdateDriver<N extends RolloutNode = RolloutNode> extends Driver<N> {
  /**
   * Whether a stored slot for `target` may still be used, although the node now has another target.
   * Default: no, so the slot counts as left over.
   */
  isKnownTarget?(node: N, target: string): boolean;
  /** Whether a provider's machine controller drains the nodes that are labeled as selected. */
  readonly hasMachineController?: boolean | undefined;
  /** Checks which target a node in the phase `Succeeded` has reached. */
  judgeSuccess(node: N): SuccessVerdict;
  /** Explains why `judgeSuccess` has returned `unconfirmed` for the node. */
  whyUnconfirmed(node: N): Blocker;
  /**
   * Whether the driver has stored that the node reached `target`. Until then only the node's marks
   * show the success, so the node is not released.
   */
  hasStored(node: N, target: string): boolean;
  /**
   * Returns the writes that record a milestone on the driver's own objects. They are sent before
   * the write to the Node. For `overdue` they replace that write, so the Node gets no failure mark.
   */
  mirror?(node: N, milestone: Milestone): readonly Write[];
  /** Decides what the driver records while the node waits for its agent's result. */
  whileUpdating?(node: N): Decision | undefined;
  /**
   * Returns the key of the annotation by which this pool asks the node for staging. Default:
   * `marks.stagingRequest`.
   */
  requestKeyOf?(node: N): string;
  /** Whether the driver has a reason of its own to protect the node from the autoscaler. */
  isProtected?(node: N): boolean;
}

/** A driver's verdict on the success that a node's agent has reported. */
export type SuccessVerdict =
  /** The node has reached `target`. The pool may have moved on to a newer target since. */
  | { readonly is: 'confirmed'; readonly target: string }
  /** The success belongs to another update than the one that the node was claimed for. */
  | { readonly is: 'for another target' }
  /** The success is for a target that the pool no longer wants. */
  | { readonly is: 'outdated' }
  /** Nothing shows yet that the node has reached its target. */
  | { readonly is: 'unconfirmed' };

/**
 * The points in a node's update that a driver may record on its own objects, for example as the
 * phase of a Machine. `overdue` means that `updateTimeout` has passed without a result.
 */
export type Milestone = 'drained' | 'overdue' | 'failed' | 'succeeded' | 'released';

/**
 * Whether a provider's machine controller drains the node. We must then leave the drain to it,
 * because two drains of one node would disrupt its pods twice.
 */
export function isDrainLeftToMachineController(
  { driver }: UpdateContext,
  { marks }: RolloutNode,
): boolean {
  return driver.hasMachineController === true && isDrainedByMachineController(marks);
}

/** Returns the writes that record a milestone on the driver's own objects, if it has any. */
export function milestoneWrites(
  { driver }: UpdateContext,
  member: RolloutNode,
  milestone: Milestone,
): readonly Write[] {
  return driver.mirror?.(member, milestone) ?? [];
}

/** The values that some effects write to the Node. */
interface EffectValues {
  /** The new claim, for the effect `claim`. */
  readonly claim?: Claim;
  /** The explanation for users, for the effects `add failure` and `remember refusal`. */
  readonly message?: string;
  /** What kept a pod on the node, for the effect `remember refusal`. */
  readonly obstacle?: Obstacle | undefined;
}

/** An event to send to a node, with the values that its effects write. */
interface TransitionRequest extends EffectValues {
  /** The kind of the resulting decision. */
  readonly kind: DecisionKind;
  readonly event: NodeEvent;
}

/**
 * Decides to send `event` to a node, and applies the matching row of node-state's `transitions`.
 * Returns undefined if the node's phase does not allow the event, or if the Node would not change.
 */
export function planTransition(
  rollout: RolloutContext,
  member: RolloutNode,
  { kind, event, ...values }: TransitionRequest,
): Decision | undefined {
  const row = transitionFor(member.phase, event, 'orchestrator');
  if (row === undefined) return undefined;

  return decide(kind, `Node/${member.name}`, row.why, markNode(rollout, member, row.then, values));
}

/**
 * Looks up a row of node-state's `transitions`, for a step that adjusts the row's effects or adds
 * other writes. `then` lists the effects, and `why` is the reason that users see.
 *
 * @throws Error if the phase does not allow the event, which is a bug in the caller
 */
export function requireTransition(phase: Phase, event: NodeEvent): Transition {
  const row = transitionFor(phase, event, 'orchestrator');
  if (row === undefined) throw new Error(`the phase ${phase} does not allow the event ${event}`);
  return row;
}

/** A Node with its decoded marks. A node that has left the pool has no `selection`. */
type NodeWithMarks = Pick<RolloutNode, 'node' | 'marks'> & Partial<Pick<RolloutNode, 'selection'>>;

/**
 * Returns the patch that applies effects, such as `cordon`, to a Node. The list is empty if the
 * Node needs no change.
 */
export function markNode(
  { policy, now, id }: Pick<RolloutContext, 'policy' | 'now' | 'id'>,
  { node, marks, selection }: NodeWithMarks,
  effects: readonly (Effect | ExtraEffect)[],
  values: EffectValues = {},
): readonly Write[] {
  const patch = encodeEffects(node, marks, effects, {
    vocabulary: policy.vocabulary,
    owner: policy.owner,
    now,
    pool: id,
    keepsSelection: selection === 'by-user',
    isPlanned: true,
    ...values,
  });
  return patch === undefined ? [] : [nodePatch(node, patch)];
}
