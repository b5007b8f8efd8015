// The Node condition `InPlaceUpdate`, through which Gardener's releases report an update's phase.
import { type Condition, type Input, marks, type Node, toPlain } from '@gardener-inplace/api';
import type { InPlaceReason } from '@gardener-inplace/api/internal';
import { requireNode } from '../objects/read.js';
import { decodeNode } from './decode.js';
import { inPlaceCondition } from './marks.js';
import type { Phase } from './phase.js';

const messages: Readonly<Record<InPlaceReason, string>> = {
  CandidateForUpdate: 'Node is a candidate for in-place update',
  SelectedForUpdate: 'Node is selected for in-place update',
  DrainSuccessful: 'Node draining successful',
  ReadyForUpdate: 'Node is ready for in-place update',
  UpdateSuccessful: 'Node in-place update successful',
  UpdateFailed: 'Node in-place update failed: ',
};

/**
 * Builds the condition of the shipped vocabulary, without its times. `detail` says why an update
 * failed. To derive the condition from a node, use `conditionOf`.
 *
 * @source machine-controller-manager, machine_util.go
 */
export const inPlaceConditionFor = (reason: InPlaceReason, detail = ''): Condition => ({
  type: marks.inPlaceCondition,
  status: 'True',
  reason,
  message: messages[reason] + (reason === 'UpdateFailed' ? detail : ''),
});

const reasons: Readonly<Record<Exclude<Phase, 'Idle'>, InPlaceReason>> = {
  Candidate: 'CandidateForUpdate',
  Selected: 'SelectedForUpdate',
  Draining: 'SelectedForUpdate',
  Ready: 'ReadyForUpdate',
  Updating: 'ReadyForUpdate',
  Succeeded: 'UpdateSuccessful',
  Failed: 'UpdateFailed',
};

/** Returns the reason of the `InPlaceUpdate` condition that corresponds to a phase. */
export const conditionReasonOf = (phase: Exclude<Phase, 'Idle'>): InPlaceReason => reasons[phase];

/**
 * Returns the `InPlaceUpdate` condition that corresponds to a node's marks, or the existing one if
 * the node is not being updated. The controller itself writes the condition only to start an update
 * or to report its result.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function conditionOf(input: Input<Node>): Condition | undefined {
  const node = requireNode(input);
  const { phase, marks: nodeMarks } = decodeNode(node);
  const existing = inPlaceCondition(node);

  if (phase === 'Idle') return existing;
  // `DrainSuccessful` is a later step of the same phase, so it is not set back.
  if (phase === 'Draining' && existing?.reason === 'DrainSuccessful') return existing;
  if (hasStaleResult(phase, existing?.reason)) return inPlaceConditionFor('SelectedForUpdate');
  return inPlaceConditionFor(conditionReasonOf(phase), nodeMarks.failureMessage);
}

/**
 * Whether the node has a result from before this update was ordered. Once the condition says that
 * the node is selected, a failure is reported anyway.
 */
function hasStaleResult(phase: Phase, reason: string | undefined): boolean {
  if (phase === 'Failed') return reason === 'CandidateForUpdate';
  if (phase !== 'Succeeded') return false;
  return reason === 'CandidateForUpdate' || reason === 'SelectedForUpdate';
}

/**
 * Merges a condition into the existing one. The transition time is kept if status and reason are
 * unchanged. A condition without type or status is ignored.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function mergeCondition(
  existingInput: Input<Condition> | undefined,
  wantedInput: Input<Condition>,
): Condition | undefined {
  const existing = toPlain<Condition | undefined>(existingInput);
  const wanted = toPlain<Condition>(wantedInput);
  if (!wanted.type || !wanted.status) return existing;

  const isSame = existing?.status === wanted.status && existing.reason === wanted.reason;
  return isSame && existing.lastTransitionTime !== undefined
    ? { ...wanted, lastTransitionTime: existing.lastTransitionTime }
    : wanted;
}
