import type { Node } from '@gardener-inplace/api';
import { claimId, type NodeMarks, readMarks } from './marks.js';
import type { Phase } from './phase.js';

/** The phase of a node, and the marks that it was derived from. */
export interface NodeState {
  /** Where the node is in its update. `phaseMeanings` describes each phase. */
  readonly phase: Phase;
  /** The labels, annotations and condition that the phase follows from. */
  readonly marks: NodeMarks;
}

/**
 * The one phase that a node's marks mean. Total: every combination of marks means exactly one phase; combinations that nobody
 * writes on purpose are reported by `lint`.
 */
export const decodeNode = (node: Node): NodeState => stateOf(readMarks(node));

/** A node as machine-controller-manager sees it, which ignores our claims. */
export function decodeUnclaimed(node: Node): NodeState {
  const found = readMarks(node);
  return stateOf({ ...found, claim: undefined, readyFor: undefined, readySince: undefined });
}

const stateOf = (found: NodeMarks): NodeState => ({ phase: phaseOf(found), marks: found });

function phaseOf(found: NodeMarks): Phase {
  const isClaimed = found.claim !== undefined && !isClaimOver(found);
  const takenUp = isClaimed || (found.candidate && found.selected);
  if (takenUp && found.results.length > 0) return found.results.includes('failed') ? 'Failed' : 'Succeeded';
  if (takenUp && isReadyMarkCurrent(found)) return isAttemptRunning(found) ? 'Updating' : 'Ready';
  if (isClaimed) return 'Draining';
  if (found.candidate && isTakenUpElsewhere(found)) return 'Draining';
  if (found.candidate && found.selected) return 'Selected';
  return found.candidate ? 'Candidate' : 'Idle';
}

/**
 * Whether machine-controller-manager finished the update: it removes its own labels and cordon, tells the success, and knows
 * nothing of claims.
 */
export const isClaimOver = ({ claim, candidate, selected, cordoned, results, reason, reasonSince }: NodeMarks): boolean =>
  claim !== undefined &&
  !candidate &&
  !selected &&
  !cordoned &&
  results.length === 0 &&
  reason === 'UpdateSuccessful' &&
  reasonSince !== undefined &&
  !isBefore(reasonSince, claim.since);

/**
 * A ready mark left over from an earlier claim must never let an agent act before this drain is over, nor one whose run is over and
 * whose result was taken away again: only another order counts.
 */
export function isReadyMarkCurrent(found: NodeMarks): boolean {
  if (!found.ready) return false;
  const { claim, readyFor, results, attempt, reasonSince = '' } = found;
  if (isOrderOfOthers(found))
    return results.length > 0 || claim === undefined || attempt?.ended === undefined || !isBefore(reasonSince, attempt.ended);
  return (claim === undefined ? readyFor === undefined : readyFor === claimId(claim)) && (results.length > 0 || !isRunOver(found));
}

/**
 * Whether the condition `ReadyForUpdate` was written by machine-controller-manager or a provider's machine controller, which record no
 * claim: ours comes with the annotations of its claim, so a younger one is not ours, and one older than the claim is nobody's order.
 */
export const isOrderOfOthers = ({ reason, reasonSince, claim, readyFor, readySince }: NodeMarks): boolean =>
  reason === 'ReadyForUpdate' &&
  reasonSince !== undefined &&
  (claim === undefined || !isBefore(reasonSince, claim.since)) &&
  (readyFor === undefined || (readySince !== undefined && isBefore(readySince, reasonSince)));

/** Since when the agent is waited for; undefined where nothing tells. */
export const toldSince = (found: NodeMarks): string | undefined => (isOrderOfOthers(found) ? found.reasonSince : found.readySince);

/** Whether a run that the claim ordered has ended. */
export const isRunOver = ({ attempt, claim }: NodeMarks): boolean =>
  attempt?.ended !== undefined && claim !== undefined && Date.parse(attempt.ended) > Date.parse(claim.since);

/** An agent that began under another orchestrator knows no target. */
const isAttemptRunning = ({ attempt, claim }: NodeMarks): boolean =>
  attempt !== undefined && attempt.ended === undefined && (attempt.target === undefined || attempt.target === claim?.target);

/** machine-controller-manager tells its own progress by the condition alone. */
export const isTakenUpElsewhere = ({ reason }: NodeMarks): boolean => reason === 'SelectedForUpdate' || reason === 'DrainSuccessful';

/**
 * Whether a provider's machine controller, if one runs, drains the node: it takes up what bears both labels, and goes on while the
 * condition says so, whatever the labels.
 *
 * @source machine-controller-manager, machine_util.go (updateNodeConditionBasedOnLabel, inPlaceUpdate)
 */
export const isDrainedByMachineController = (found: NodeMarks): boolean =>
  isTakenUpElsewhere(found) ||
  (found.candidate &&
    found.selected &&
    (found.reason === undefined ||
      found.reason === 'CandidateForUpdate' ||
      (found.reason === 'UpdateSuccessful' && found.results.length === 0)));

/** Conditions are stored with whole seconds, claims with more. */
const isBefore = (a: string, b: string): boolean => Math.floor(Date.parse(a) / 1000) < Math.floor(Date.parse(b) / 1000);

/**
 * A machine controller cordons what it drains, and machine-controller-manager undoes that whoever made it. Without a claim of ours only
 * what it says about the node tells of it.
 */
export const isCordonOfMachineController = ({ cordoned, cordonOwner, claim, candidate, selected, reason, results }: NodeMarks): boolean =>
  cordoned &&
  cordonOwner === undefined &&
  claim === undefined &&
  candidate &&
  reason !== undefined &&
  isHeld(reason, selected, results.length > 0);

function isHeld(reason: string, isSelected: boolean, hasResult: boolean): boolean {
  if (reason === 'UpdateSuccessful') return hasResult;
  return reason === 'UpdateFailed' ? isSelected : reason !== 'CandidateForUpdate';
}
