// What `transitionNode` does beyond the rows of transitions.ts. Each table here is keyed by event,
// and an event without an entry follows its row exactly. The tables are grouped by the step of
// next.ts that applies them. The planner in `rollout` reads only the rows, and has its own checks.
import { type Report, reportFailure, reportStart, reportSuccess } from './agent-events.js';
import {
  attemptAtOtherTarget,
  isMarkedReadyByGardener,
  hasAttemptEndedSinceClaim,
} from './decode.js';
import type { Claim, NodeMarks } from './marks.js';
import type { Phase } from './phase.js';
import type { Effect, NodeEvent } from './transitions.js';

type ByEvent<Rule> = Readonly<Partial<Record<NodeEvent, Rule>>>;

/** Why an event is refused. */
export interface Refusal {
  /** What is wrong. It continues a sentence that begins with the node's name. */
  readonly detail: string;
  /** What the caller can do about it. */
  readonly help: string;
}

// 1. Guards refuse an event although the node's phase has a row for it.

type Guard = (nodeMarks: NodeMarks) => Refusal | undefined;

export const guards: ByEvent<Guard> = {
  drained: needsCordon('send taken-over, which cordons it, and drain it again'),
  'attempt-started': needsCordon('send update-failed; after retry-requested it is drained again'),
  'move-seen': needsSuccessForTarget,
};

/** A node that was uncordoned during or after its drain may have pods again. */
function needsCordon(help: string): Guard {
  return ({ cordoned }) =>
    cordoned ? undefined : { detail: 'is not cordoned, so pods may return to it', help };
}

/** A late success for an earlier target must not end the update to the current one. */
function needsSuccessForTarget(nodeMarks: NodeMarks): Refusal | undefined {
  const attempt = attemptAtOtherTarget(nodeMarks);
  if (attempt === undefined) return undefined;

  return {
    detail: `has a success for ${attempt.target}, not for its target ${nodeMarks.claim?.target}`,
    help: 'send result-rejected, and it is drained and updated again',
  };
}

// 2. Some events write other marks than the effects of their row.

/** The agent's events have no effects. Each writes one report instead. */
export const agentReports: ByEvent<Report> = {
  'attempt-started': reportStart,
  'update-succeeded': reportSuccess,
  'update-failed': reportFailure,
};

/**
 * The planner also notes a canceled update in `last-update`, to close its own record of it. A
 * caller of `transitionNode` would mistake that note for a success.
 */
export const droppedEffects: ByEvent<readonly Effect[]> = {
  'template-changed': ['remember update'],
  'drain-given-up': ['remember update'],
};

/** The rows leave these changes to the user. `transitionNode` makes them on the user's behalf. */
export const addedEffects: ByEvent<readonly Effect[]> = {
  'user-selected': ['add selected'],
  'user-unselected': ['remove selected'],
  'drain-requested': ['add selected'],
  'result-removed': ['remove result', 'start over'],
};

/** These events remove the agent's attempt if it would otherwise spoil a later success. */
export const forgetsAttempt: ByEvent<(nodeMarks: NodeMarks) => boolean> = {
  // An agent that reports its success only with a label leaves the attempt without an end.
  'move-seen': hasUnendedAttempt,
  'result-rejected': hasUnendedAttempt,
  // The guard of `move-seen` would attribute the next success to the other target.
  'already-updated': hasAttemptAtOtherTarget,
  // `drained` removes an attempt at another target for that reason too. It keeps a running one, so
  // that its late result is recognized.
  drained: (nodeMarks) => hasAttemptAtOtherTarget(nodeMarks) && !hasUnendedAttempt(nodeMarks),
};

function hasUnendedAttempt({ attempt }: NodeMarks): boolean {
  return attempt !== undefined && attempt.ended === undefined;
}

function hasAttemptAtOtherTarget(nodeMarks: NodeMarks): boolean {
  return attemptAtOtherTarget(nodeMarks) !== undefined;
}

/** These events may write a claim although their row has no effect `claim`. */
export const claimRenewals: ByEvent<(nodeMarks: NodeMarks, now: string) => Claim | undefined> = {
  drained: renewUsedClaim,
};

/**
 * Renews a claim whose attempt has ended, as after a user has removed its result. A claim is good
 * for one attempt, so the agent would ignore a new ready mark under the old claim. The new claim
 * must not be older than the end of that attempt, even if the agent's clock is ahead.
 */
function renewUsedClaim(nodeMarks: NodeMarks, now: string): Claim | undefined {
  const { claim, attempt } = nodeMarks;
  if (claim === undefined || !hasAttemptEndedSinceClaim(nodeMarks)) return undefined;

  const ended = attempt?.ended ?? now;
  return { target: claim.target, since: Date.parse(ended) > Date.parse(now) ? ended : now };
}

/** The effect `claim` writes a new claim that starts now. These events write another one. */
export const claimOverrides: ByEvent<(nodeMarks: NodeMarks, newClaim: Claim) => Claim> = {
  'taken-over': continuePreviousClaim,
};

/**
 * Keeps the node's claim, or dates the new one back to the ready mark of the previous orchestrator.
 * A different or newer claim would make that ready mark stale.
 */
function continuePreviousClaim(nodeMarks: NodeMarks, newClaim: Claim): Claim {
  const { claim, reasonSince } = nodeMarks;
  if (claim !== undefined) return claim;
  if (reasonSince === undefined || !isMarkedReadyByGardener(nodeMarks)) return newClaim;
  return { target: newClaim.target, since: reasonSince };
}

/** The effect `start over` removes the label `selected-for-update`, except in these events. */
export const keepsSelection: ByEvent<true> = {
  // The row that starts over is the one from Selected, where a user has set the label.
  'slot-granted': true,
  // The user removes the result and nothing else.
  'result-removed': true,
};

// 3. The patches must lead to the phase that the row names, or else the event is refused.

/** A phase that is accepted in place of the one that a row names. */
interface AlternativePhase {
  readonly expected: Phase;
  readonly actual: Phase;
}

/** An agent that never ended its attempt at this target is still updating. */
const stillUpdating: AlternativePhase = { expected: 'Ready', actual: 'Updating' };

export const alternativePhases: ByEvent<AlternativePhase> = {
  drained: stillUpdating,
  'taken-over': stillUpdating,
};

/** The usual help blames the marks of an earlier update. These events have another cause. */
export const helpForWrongPhase: ByEvent<(nodeMarks: NodeMarks) => string> = {
  // An attempt at another target than that of the claim does not make the node Updating.
  'attempt-started': ({ claim }) =>
    `its target is ${claim?.target ?? 'not set'}, so start no other`,
};
