// Repairs nodes whose marks or cordon do not fit their phase. Users and other controllers write to
// the same Nodes as we do, so a node can lose its cordon, or keep the ready mark of an old update.
import type { Effect } from '@gardener-inplace/node-state';
import {
  type ExtraEffect,
  hasGardenerBegunDrain,
  hasLostExclusion,
  holdsSlot,
  isClaimOver,
  isReadyMarkCurrent,
} from '@gardener-inplace/node-state/internal';
import { isExclusionLeftOver } from '../../node/load-balancers.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { hasSlotInPool } from '../observe/nodes.js';
import { markNode, type UpdateContext } from './driver.js';

interface Repair {
  /** What is wrong with the node, in the words that users see. */
  readonly why: string;
  /**
   * The changes that put it right. node-state's `encodeEffects` says what each one writes. For
   * example, `close gate` removes the ready mark, and `start over` also prepares a new drain.
   */
  readonly effects: readonly (Effect | ExtraEffect)[];
}

/** Plans at most one repair for each node. Later plans repair a node's other problems. */
export function planRepairs(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    const repair = findRepair(rollout, member);
    if (repair === undefined) return undefined;

    const writes = markNode(rollout, member, repair.effects);
    return decide('repair', `Node/${member.name}`, repair.why, writes);
  });
}

/** Returns the repair for the first problem that the node has. */
function findRepair(rollout: UpdateContext, member: RolloutNode): Repair | undefined {
  return (
    // This rule comes first, because later rules would take the claim for that of a running update,
    // and would cordon the node again.
    leftoverClaim(member) ??
    // Marks by which an agent or a machine controller could begin to work on the node.
    staleReadyMark(member) ??
    strayReadyCondition(member) ??
    missingReadyTime(member) ??
    straySelectedLabel(rollout, member) ??
    // Leftovers on a node that should be in service.
    leftoverCordon(rollout, member) ??
    leftoverExclusion(member) ??
    // What a node has lost during its update.
    missingCordon(member) ??
    missingCandidateLabel(member) ??
    missingExclusionLabel(member)
  );
}

/** machine-controller-manager does not know our claim, so the claim outlasts its cleanup. */
function leftoverClaim({ marks }: RolloutNode): Repair | undefined {
  if (!isClaimOver(marks)) return undefined;

  return {
    why: 'machine-controller-manager finished the update',
    effects: ['remember update', 'drop claim', 'uncordon'],
  };
}

/** The ready mark of an earlier update could let an agent start before the node is drained. */
function staleReadyMark({ marks }: RolloutNode): Repair | undefined {
  if (!marks.ready || isReadyMarkCurrent(marks)) return undefined;

  // Both effects remove the ready mark. `start over` also resets the condition for a new drain,
  // which would be wrong while the node has a result to show.
  const hasResult = marks.results.length > 0;
  return {
    why: 'the ready-for-update label or condition is left over from an earlier update',
    effects: [hasResult ? 'close gate' : 'start over'],
  };
}

/** An agent starts on the condition `ReadyForUpdate`, so a node without a slot must not have it. */
function strayReadyCondition({ marks, phase }: RolloutNode): Repair | undefined {
  if (marks.reason !== 'ReadyForUpdate' || holdsSlot(phase)) return undefined;

  return {
    why: 'the node shows as ready for update, but is not being updated',
    effects: ['close gate'],
  };
}

/** `updateTimeout` counts from the ready mark. Without a valid time, it would never expire. */
function missingReadyTime({ marks, phase }: RolloutNode): Repair | undefined {
  if (phase !== 'Ready' && phase !== 'Updating') return undefined;

  const readySince = readyMarkSince(marks);
  const hasValidTime = readySince !== undefined && !Number.isNaN(Date.parse(readySince));
  if (hasValidTime) return undefined;

  return {
    why: 'the time at which the node became ready for update is missing',
    effects: ['add ready'],
  };
}

/**
 * A provider's machine controller drains every candidate that is labeled as selected. In an
 * automatic pool we drain the node ourselves, and set that label only after the drain.
 */
function straySelectedLabel(rollout: UpdateContext, member: RolloutNode): Repair | undefined {
  if (hasManualSelection(member) || !member.marks.selected) return undefined;
  if (!shouldRemoveSelectedLabel(rollout, member)) return undefined;

  return {
    why: 'the selected label would make the machine controller drain the node',
    effects: ['start over'],
  };
}

function shouldRemoveSelectedLabel(
  { driver }: UpdateContext,
  { phase, marks }: RolloutNode,
): boolean {
  const hasMachineController = driver.hasMachineController === true;

  // Before the drain, the label may stay if there is no machine controller to act on it.
  if (phase === 'Selected') return hasMachineController;
  if (phase !== 'Draining' || marks.claim === undefined) return false;

  // A machine controller finishes a drain that it has begun, even if the label is removed.
  const hasMachineControllerBegun = hasMachineController && hasGardenerBegunDrain(marks);
  return !hasMachineControllerBegun;
}

/** Our cordon must not outlast the node's slot. A cordon with another owner is left alone. */
function leftoverCordon(rollout: UpdateContext, member: RolloutNode): Repair | undefined {
  const { marks, phase } = member;
  if (phase !== 'Idle' && phase !== 'Candidate') return undefined;
  if (marks.claim !== undefined || hasSlotInPool(rollout, member)) return undefined;
  if (marks.cordonOwner !== rollout.policy.owner) return undefined;

  return {
    why: 'the node is still cordoned although it is not being updated',
    effects: ['uncordon'],
  };
}

/**
 * We end a node's exclusion from load balancers when we uncordon it. If a user or another
 * controller uncordons the node instead, the exclusion stays behind.
 */
function leftoverExclusion(member: RolloutNode): Repair | undefined {
  if (mustStayCordoned(member) || !isExclusionLeftOver(member.node)) return undefined;

  return {
    why: 'the node is back in service, but was still excluded from its load balancers',
    effects: ['rejoin load balancers'],
  };
}

/** Without its cordon, a node would get new pods in the middle of its update. */
function missingCordon(member: RolloutNode): Repair | undefined {
  if (!mustStayCordoned(member) || member.marks.cordoned) return undefined;

  // New pods may have arrived already. The agent has not started yet, so they can still be evicted.
  if (member.phase === 'Ready') {
    return {
      why: 'the node was uncordoned, so it must be drained again',
      effects: ['start over', 'cordon'],
    };
  }
  return { why: 'the node was uncordoned during its update', effects: ['cordon'] };
}

/** Whether we have claimed the node for an update that has not succeeded yet. */
function mustStayCordoned({ marks, phase }: RolloutNode): boolean {
  return marks.claim !== undefined && phase !== 'Succeeded';
}

/**
 * Our own update goes on without the candidate label. But Gardener's controllers do not know our
 * claim, and only the label shows them that the node still needs an update.
 */
function missingCandidateLabel({ marks, isUpdated }: RolloutNode): Repair | undefined {
  const needsLabel = marks.claim !== undefined && !isUpdated;
  if (!needsLabel || marks.candidate) return undefined;

  return {
    why: 'the candidate label was removed during the update of the node',
    effects: ['add candidate'],
  };
}

/**
 * An annotation says that the exclusion label is ours. If the label was changed or removed, we
 * remove the annotation too. Otherwise we would take a label that others set later for our own.
 */
function missingExclusionLabel({ node }: RolloutNode): Repair | undefined {
  if (!hasLostExclusion(node)) return undefined;

  return {
    why: 'the label that excludes the node from load balancers was changed or removed',
    effects: ['disown exclusion'],
  };
}
