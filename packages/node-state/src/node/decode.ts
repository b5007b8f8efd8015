// Derives the phase of a node from its marks. Marks of earlier updates may remain on a node, so
// most of the work is to decide which claim, ready mark and attempt belong to the current update.
import type { Node } from '@gardener-inplace/api';
import type { Attempt } from './attempt.js';
import { hasGardenerBegunDrain } from './gardener-components.js';
import { claimId, claimStartOf, isLastUpdateFor, type NodeMarks, readMarks } from './marks.js';
import type { Phase } from './phase.js';

/** The phase of a node, and the marks that it was derived from. */
export interface NodeState {
  /** Where the node is in its update. `phaseMeanings` describes each phase. */
  readonly phase: Phase;
  /** The labels, annotations and condition that the phase follows from. */
  readonly marks: NodeMarks;
}

/**
 * Reads the phase of a node. Every combination of marks maps to exactly one phase; `lint` reports
 * the inconsistent ones.
 */
export function decodeNode(node: Node): NodeState {
  const nodeMarks = readMarks(node);
  return { phase: derivePhase(nodeMarks), marks: nodeMarks };
}

/** Reads a node as machine-controller-manager does, which ignores our claims. */
export function decodeUnclaimed(node: Node): NodeState {
  const nodeMarks = {
    ...readMarks(node),
    claim: undefined,
    readyFor: undefined,
    readySince: undefined,
  };
  return { phase: derivePhase(nodeMarks), marks: nodeMarks };
}

export function derivePhase(nodeMarks: NodeMarks): Phase {
  const { claim, candidate, selected, results } = nodeMarks;
  const isClaimed = claim !== undefined && !isClaimOver(nodeMarks);
  const isSelected = candidate && selected;

  // A result or a ready mark counts only on a node whose turn has come.
  if (isClaimed || isSelected) {
    if (results.includes('failed')) return 'Failed';
    if (results.includes('successful')) return 'Succeeded';
    if (isReadyMarkCurrent(nodeMarks)) return isAttemptRunning(nodeMarks) ? 'Updating' : 'Ready';
  }

  if (isClaimed) return 'Draining';
  if (!candidate) return 'Idle';
  if (hasGardenerBegunDrain(nodeMarks)) return 'Draining';
  return selected ? 'Selected' : 'Candidate';
}

/**
 * Whether machine-controller-manager finished the claimed update. It removes its labels and the
 * cordon and reports success, but leaves our claim behind.
 */
export function isClaimOver(nodeMarks: NodeMarks): boolean {
  const { claim, candidate, selected, cordoned, results, reason, reasonSince } = nodeMarks;
  if (claim === undefined) return false;

  const hasUpdateLabels = candidate || selected || results.length > 0;
  if (hasUpdateLabels || cordoned) return false;

  if (reason !== 'UpdateSuccessful' || reasonSince === undefined) return false;
  return !isBefore(reasonSince, claim.since);
}

/**
 * Whether the ready mark belongs to the current update. A mark from an earlier claim is stale: the
 * agent must not start before this drain ends. So is a mark whose attempt has ended and whose
 * result was removed: the agent must wait for a new one.
 */
export function isReadyMarkCurrent(nodeMarks: NodeMarks): boolean {
  if (!nodeMarks.ready) return false;

  const hasResult = nodeMarks.results.length > 0;
  if (isMarkedReadyByGardener(nodeMarks)) {
    return hasResult || !hasAttemptEndedSinceCondition(nodeMarks);
  }
  return isReadyMarkForClaim(nodeMarks) && (hasResult || !hasAttemptEndedSinceClaim(nodeMarks));
}

/** Whether the ready mark names the node's claim. On a node without a claim, it must name none. */
function isReadyMarkForClaim({ claim, readyFor }: NodeMarks): boolean {
  return claim === undefined ? readyFor === undefined : readyFor === claimId(claim);
}

/** Whether the attempt of a claimed node ended after the condition got its reason. */
function hasAttemptEndedSinceCondition({ claim, attempt, reasonSince = '' }: NodeMarks): boolean {
  if (claim === undefined || attempt?.ended === undefined) return false;
  return isBefore(reasonSince, attempt.ended);
}

/**
 * Whether machine-controller-manager or a provider's machine controller wrote the condition
 * `ReadyForUpdate`. We write ours together with the annotations `ready-for` and `ready-since`, so a
 * condition without them, or newer than them, is theirs.
 */
export function isMarkedReadyByGardener(nodeMarks: NodeMarks): boolean {
  const { reason, reasonSince, claim, readyFor, readySince } = nodeMarks;
  if (reason !== 'ReadyForUpdate' || reasonSince === undefined) return false;

  // A condition that is older than the claim is stale.
  if (claim !== undefined && isBefore(reasonSince, claim.since)) return false;

  if (readyFor === undefined) return true;
  return readySince !== undefined && isBefore(readySince, reasonSince);
}

export function hasAttemptEndedSinceClaim({ attempt, claim }: NodeMarks): boolean {
  if (attempt?.ended === undefined || claim === undefined) return false;
  return Date.parse(attempt.ended) > Date.parse(claim.since);
}

/**
 * Whether an agent has begun an update since the node was last in service. The attempt of a
 * finished update stays on the node, and does not count.
 */
export function hasOpenAttempt(nodeMarks: NodeMarks): boolean {
  const { attempt, claim } = nodeMarks;
  if (attempt === undefined) return false;

  const hasTargetOfLastUpdate = isLastUpdateFor(nodeMarks, attempt.target);
  if (attempt.target === claim?.target) {
    // A host may be claimed for a target that it has reached before, so the times must decide.
    const endedBeforeClaim = Date.parse(attempt.ended ?? '') <= Date.parse(claim?.since ?? '');
    return !(hasTargetOfLastUpdate && endedBeforeClaim);
  }
  return !hasTargetOfLastUpdate && Date.parse(attempt.started) >= startOfLastUpdate(nodeMarks);
}

/** Reads the time of `last-update`, which has the form `TARGET@SINCE`. It is 0 if there is none. */
function startOfLastUpdate({ lastUpdate = '' }: NodeMarks): number {
  return Date.parse(claimStartOf(lastUpdate)) || 0;
}

/**
 * Returns the agent's attempt if it names another target than the claim. The attempt of the last
 * finished update stays on the node, and does not count.
 */
export function attemptAtOtherTarget(nodeMarks: NodeMarks): Attempt | undefined {
  const { attempt, claim } = nodeMarks;
  if (attempt?.target === undefined || claim === undefined) return undefined;
  if (attempt.target === claim.target) return undefined;

  const endedBeforeClaim = attempt.ended !== undefined && !hasAttemptEndedSinceClaim(nodeMarks);
  const isOfLastUpdate = endedBeforeClaim && isLastUpdateFor(nodeMarks, attempt.target);
  return isOfLastUpdate ? undefined : attempt;
}

/**
 * Whether the agent may be changing the host. On a node that has failed by its deadline, the
 * agent's attempt is still running.
 */
export function isAgentUpdatingHost({ phase, marks: nodeMarks }: NodeState): boolean {
  return phase === 'Updating' || (phase === 'Failed' && isAttemptRunning(nodeMarks));
}

/** Whether an attempt for the current claim has begun and not ended. */
function isAttemptRunning({ attempt, claim }: NodeMarks): boolean {
  if (attempt === undefined || attempt.ended !== undefined) return false;
  // An attempt that began under another orchestrator has no target.
  return attempt.target === undefined || attempt.target === claim?.target;
}

/** Compares two times in whole seconds, because conditions store no fractions. */
function isBefore(a: string, b: string): boolean {
  return Math.floor(Date.parse(a) / 1000) < Math.floor(Date.parse(b) / 1000);
}
