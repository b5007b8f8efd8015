import { marks, type Node } from '@gardener-inplace/api';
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
 * The phase of a node. Every combination of marks maps to exactly one phase; `lint` reports the
 * inconsistent ones.
 */
export const decodeNode = (node: Node): NodeState => toNodeState(readMarks(node));

/** A node as machine-controller-manager sees it, which ignores our claims. */
export function decodeUnclaimed(node: Node): NodeState {
  const nodeMarks = readMarks(node);
  return toNodeState({
    ...nodeMarks,
    claim: undefined,
    readyFor: undefined,
    readySince: undefined,
  });
}

const toNodeState = (nodeMarks: NodeMarks): NodeState => ({
  phase: derivePhase(nodeMarks),
  marks: nodeMarks,
});

export function derivePhase(nodeMarks: NodeMarks): Phase {
  const isClaimed = nodeMarks.claim !== undefined && !isClaimOver(nodeMarks);
  const takenUp = isClaimed || (nodeMarks.candidate && nodeMarks.selected);
  if (takenUp && nodeMarks.results.length > 0) {
    return nodeMarks.results.includes('failed') ? 'Failed' : 'Succeeded';
  }
  if (takenUp && isReadyMarkCurrent(nodeMarks)) {
    return isAttemptRunning(nodeMarks) ? 'Updating' : 'Ready';
  }
  if (isClaimed) return 'Draining';
  if (nodeMarks.candidate && isTakenUpElsewhere(nodeMarks)) return 'Draining';
  if (nodeMarks.candidate && nodeMarks.selected) return 'Selected';
  return nodeMarks.candidate ? 'Candidate' : 'Idle';
}

/**
 * Whether machine-controller-manager finished the claimed update. It removes its labels and the
 * cordon and reports success, but leaves our claim behind.
 */
export const isClaimOver = ({
  claim,
  candidate,
  selected,
  cordoned,
  results,
  reason,
  reasonSince,
}: NodeMarks): boolean =>
  claim !== undefined &&
  !candidate &&
  !selected &&
  !cordoned &&
  results.length === 0 &&
  reason === 'UpdateSuccessful' &&
  reasonSince !== undefined &&
  !isBefore(reasonSince, claim.since);

/**
 * Whether the ready mark belongs to the current update. A mark from an earlier claim is stale: the
 * agent must not start before this drain ends. So is a mark whose attempt has ended and whose
 * result was removed: the agent must wait for a new one.
 */
export function isReadyMarkCurrent(nodeMarks: NodeMarks): boolean {
  if (!nodeMarks.ready) return false;
  const { claim, readyFor, results, attempt, reasonSince = '' } = nodeMarks;
  if (isOrderOfOthers(nodeMarks)) {
    return (
      results.length > 0 ||
      claim === undefined ||
      attempt?.ended === undefined ||
      !isBefore(reasonSince, attempt.ended)
    );
  }
  return (
    (claim === undefined ? readyFor === undefined : readyFor === claimId(claim)) &&
    (results.length > 0 || !isRunOver(nodeMarks))
  );
}

/**
 * Whether machine-controller-manager or a provider's machine controller wrote the condition
 * `ReadyForUpdate`. We write ours together with the annotations `ready-for` and `ready-since`, so a
 * condition without them, or newer than them, is theirs. One that is older than the claim is stale.
 */
export const isOrderOfOthers = ({
  reason,
  reasonSince,
  claim,
  readyFor,
  readySince,
}: NodeMarks): boolean =>
  reason === 'ReadyForUpdate' &&
  reasonSince !== undefined &&
  (claim === undefined || !isBefore(reasonSince, claim.since)) &&
  (readyFor === undefined || (readySince !== undefined && isBefore(readySince, reasonSince)));

/** Whether an attempt has ended since the node was claimed. */
export const isRunOver = ({ attempt, claim }: NodeMarks): boolean =>
  attempt?.ended !== undefined &&
  claim !== undefined &&
  Date.parse(attempt.ended) > Date.parse(claim.since);

/**
 * Whether an agent has begun an update since the node was last in service. The attempt of a
 * finished update stays on the node.
 */
export function hasOpenAttempt({ attempt, claim, lastUpdate = '' }: NodeMarks): boolean {
  if (attempt === undefined) return false;
  const isOfLastUpdate = lastUpdate.startsWith(`${attempt.target}@`);
  // A host may be claimed for the target that it has reached before.
  if (attempt.target === claim?.target) {
    return !(isOfLastUpdate && Date.parse(attempt.ended ?? '') <= Date.parse(claim?.since ?? ''));
  }
  const lastClaimedAt = Date.parse(lastUpdate.slice(lastUpdate.lastIndexOf('@') + 1)) || 0;
  return !isOfLastUpdate && Date.parse(attempt.started) >= lastClaimedAt;
}

/** An attempt that began under another orchestrator has no target. */
const isAttemptRunning = ({ attempt, claim }: NodeMarks): boolean =>
  attempt !== undefined &&
  attempt.ended === undefined &&
  (attempt.target === undefined || attempt.target === claim?.target);

/**
 * Whether the agent may be changing the host. On a node that has failed by its deadline, the
 * agent's attempt is still running.
 */
export const isAtWork = ({
  phase,
  marks: nodeMarks,
}: Pick<NodeState, 'phase' | 'marks'>): boolean =>
  phase === 'Updating' || (phase === 'Failed' && isAttemptRunning(nodeMarks));

/** machine-controller-manager reports its progress only in the condition. */
export const isTakenUpElsewhere = ({ reason }: NodeMarks): boolean =>
  reason === 'SelectedForUpdate' || reason === 'DrainSuccessful';

/**
 * Whether a provider's machine controller, if one is running, drains the node. It starts on a node
 * that has both labels. From then on it follows the condition, even if the labels are removed.
 *
 * @source machine-controller-manager, machine_util.go (updateNodeConditionBasedOnLabel,
 *   inPlaceUpdate)
 */
export const isDrainedByMachineController = (nodeMarks: NodeMarks): boolean =>
  isTakenUpElsewhere(nodeMarks) ||
  (nodeMarks.candidate &&
    nodeMarks.selected &&
    (nodeMarks.reason === undefined ||
      nodeMarks.reason === 'CandidateForUpdate' ||
      (nodeMarks.reason === 'UpdateSuccessful' && nodeMarks.results.length === 0)));

/**
 * Whether gardenlet is updating this node itself, as it does in Shoots without managed machines.
 * Other controllers must leave the node alone meanwhile.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate
 */
export const isUpdatedByGardenlet = ({ metadata }: Node): boolean =>
  metadata?.annotations?.[marks.gardenletNeedsDrain] !== undefined ||
  metadata?.annotations?.[marks.gardenletDrainStart] !== undefined;

/** Compares whole seconds, because conditions store no fractions. */
const isBefore = (a: string, b: string): boolean =>
  Math.floor(Date.parse(a) / 1000) < Math.floor(Date.parse(b) / 1000);

/**
 * Whether the cordon comes from a provider's machine controller. It cordons the nodes that it
 * drains without recording an owner, so only the condition shows this. machine-controller-manager
 * removes the cordon after the update, no matter who set it.
 */
export const isCordonOfMachineController = ({
  cordoned,
  cordonOwner,
  claim,
  candidate,
  selected,
  reason,
  results,
}: NodeMarks): boolean =>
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
