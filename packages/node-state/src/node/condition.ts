import {
  type Condition,
  type InPlaceReason,
  type Input,
  marks,
  type Node,
  toPlain,
} from '@gardener-inplace/api';
import { readableNode } from '../objects/read.js';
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
 * The condition of the shipped vocabulary, without its times. `detail` is the reason of a failure.
 * To derive the condition from a node, use `conditionOf`.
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

/** The reason of the `InPlaceUpdate` condition that corresponds to a phase. */
export const conditionReasonOf = (phase: Exclude<Phase, 'Idle'>): InPlaceReason => reasons[phase];

/**
 * A result written before this update was ordered is stale. Once the node is selected, a failure is
 * reported anyway.
 */
const isResultStale = (phase: Phase, reason: string | undefined): boolean =>
  reason === 'CandidateForUpdate' || (reason === 'SelectedForUpdate' && phase === 'Succeeded');

/**
 * The `InPlaceUpdate` condition that corresponds to a node's marks, or the existing one if the node
 * is not being updated. The controller itself writes the condition only to start an update or to
 * report its result.
 *
 * @source machine-controller-manager, machine_util.go
 */
export function conditionOf(input: Input<Node>): Condition | undefined {
  const node = readableNode(input);
  const { phase, marks: nodeMarks } = decodeNode(node);
  const existing = inPlaceCondition(node);
  if (phase === 'Idle') return existing;
  if (phase === 'Draining' && existing?.reason === 'DrainSuccessful') return existing;
  if ((phase === 'Succeeded' || phase === 'Failed') && isResultStale(phase, existing?.reason)) {
    return inPlaceConditionFor('SelectedForUpdate');
  }
  return inPlaceConditionFor(conditionReasonOf(phase), nodeMarks.failureMessage);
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
