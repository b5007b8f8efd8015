// Reads the labels, annotations and condition of an update from a Node, in either vocabulary.
import { type Condition, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { isMoment, own, redact } from '@gardener-inplace/api/internal';
import { type Attempt, parseAttempt } from './attempt.js';

/** How an update ended, as the agent's label on the node reports it. */
export type Result = 'successful' | 'failed';

/** A node's marks, whatever vocabulary they were written in. */
export interface NodeMarks {
  /** Has the label `candidate-for-update`. */
  readonly candidate: boolean;
  /** Has the label `selected-for-update`. */
  readonly selected: boolean;
  /** The slot that the orchestrator granted. */
  readonly claim: Claim | undefined;
  /** Whether the node is unschedulable. */
  readonly cordoned: boolean;
  /** The name that was recorded with the cordon, if any. */
  readonly cordonOwner: string | undefined;
  /** Whether the node has a ready mark, in either vocabulary. */
  readonly ready: boolean;
  /** The claim that the ready mark was written for; undefined if its writer records none. */
  readonly readyFor: string | undefined;
  /** When the ready mark was written, in RFC 3339. */
  readonly readySince: string | undefined;
  /** Reason of the `InPlaceUpdate` condition, if any. */
  readonly reason: string | undefined;
  /**
   * When the condition got this reason, RFC 3339. Undefined if the time is missing or malformed.
   */
  readonly reasonSince?: string | undefined;
  /** The agent's current or last attempt to update the node. */
  readonly attempt: Attempt | undefined;
  /** What the result labels report. More than one means that they contradict each other. */
  readonly results: readonly Result[];
  /** Why the update failed. */
  readonly failureMessage: string | undefined;
  /** The `claimId` of the last update that finished, or that a planner canceled. */
  readonly lastUpdate: string | undefined;
  /** Number of consecutive successes that were reported for the wrong target. */
  readonly rejectedResults: number;
}

/** A node's slot in the rollout, with its target and start time. */
export interface Claim {
  /** Template hash the node is to reach. */
  readonly target: string;
  /** When the node was claimed, in RFC 3339. */
  readonly since: string;
}

/** The labels or the annotations of a node. */
type StringMap = Readonly<Record<string, string>>;

/**
 * Maximum length of a target. A claim is copied into the pool's record, and a kubelet can write an
 * annotation of any length.
 */
export const longestTarget = 200;

/** Reads every mark in either vocabulary. A malformed value counts as absent. */
export function readMarks(node: Node): NodeMarks {
  const labels = labelsOf(node);
  const annotations = annotationsOf(node);
  const condition = inPlaceCondition(node);
  const hasReadyLabel = has(labels, marks.readyForUpdate) || has(labels, marks.readyToUpdate);

  return {
    candidate: has(labels, marks.candidate),
    selected: has(labels, marks.selected),
    claim: readClaim(annotations),
    cordoned: node.spec?.unschedulable === true,
    cordonOwner: own(annotations, marks.cordonOwner),
    ready: hasReadyLabel || condition?.reason === 'ReadyForUpdate',
    readyFor: own(annotations, marks.readyFor),
    readySince: own(annotations, marks.readySince),
    reason: condition?.reason,
    reasonSince: readTimestamp(condition?.lastTransitionTime),
    attempt: parseAttempt(own(annotations, marks.attempt)),
    results: readResults(labels),
    failureMessage: readFailureMessage(annotations),
    lastUpdate: own(annotations, marks.lastUpdate),
    rejectedResults: parseCount(own(annotations, marks.rejectedResults)),
  };
}

/**
 * Any agent may have written the message, and it is copied to conditions, Events and notifications.
 * So it is cleaned on arrival.
 */
function readFailureMessage(annotations: Readonly<Record<string, string>>): string | undefined {
  const message =
    own(annotations, marks.updateFailedReason) ?? own(annotations, marks.updateFailureMessage);
  return message && redact(message);
}

/**
 * Identifies one selection of a node, as `TARGET@SINCE`. A ready mark records it, so that a stale
 * one can be recognised.
 */
export const claimId = (claim: Claim): string => `${claim.target}@${claim.since}`;

/** Returns the `SINCE` of a `claimId`, such as the one in the annotation `last-update`. */
export const claimStartOf = (id: string): string => id.slice(id.lastIndexOf('@') + 1);

/** Whether the annotation `last-update` names a claim for this target. */
export const isLastUpdateFor = (
  { lastUpdate = '' }: NodeMarks,
  target: string | undefined,
): boolean => lastUpdate.startsWith(`${target}@`);

const noLabels: StringMap = {};

export const labelsOf = (node: Node): StringMap => node.metadata?.labels ?? noLabels;

/**
 * Returns the `InPlaceUpdate` condition that counts. There may be several: Gardener's manual
 * retries a failed update by appending one with the reason `ReadyForUpdate`, which then counts in
 * place of the failure. After such a retry, `kubectl inplace status` can show `Failed` until the
 * node reports its new result.
 *
 * @source gardener v1.155, docs/usage/shoot-operations/shoot_updates.md
 */
export function inPlaceCondition(node: Node): Condition | undefined {
  const conditions = inPlaceConditions(node);
  if (conditions.length < 2) return conditions[0];

  const reported = conditions.find((condition) => !isReadyCondition(condition)) ?? conditions[0];

  // gardenlet updates only the first condition, so the request may outlive its update. It must not
  // start the next update without a drain.
  const isStillFailed =
    reported?.reason === 'UpdateFailed' && !readResults(labelsOf(node)).includes('successful');
  const isBeingDrained = has(annotationsOf(node), marks.gardenletDrainStart);
  if (!isStillFailed || isBeingDrained) return reported;

  return conditions.findLast(isReadyCondition) ?? reported;
}

/** Counts the conditions that a user has appended to retry the update. */
export function countRetryRequests(node: Node): number {
  const conditions = inPlaceConditions(node);
  if (conditions.length === 0) return 0;

  // If the node had no condition before, only the message from Gardener's manual shows the request.
  if (conditions.length === 1) {
    return conditions[0]?.message === 'Retrying failed in-place update' ? 1 : 0;
  }

  // One of the conditions is the node's original one, even if all are `ReadyForUpdate`.
  return Math.min(conditions.filter(isReadyCondition).length, conditions.length - 1);
}

/** Whether a user has retried the update as Gardener's manual says. */
export const hasRetryRequest = (node: Node): boolean => countRetryRequests(node) > 0;

const inPlaceConditions = ({ status }: Node): readonly Condition[] =>
  status?.conditions?.filter(({ type }) => type === marks.inPlaceCondition) ?? [];

const isReadyCondition = ({ reason }: Condition): boolean => reason === 'ReadyForUpdate';

function readClaim(annotations: StringMap): Claim | undefined {
  const target = own(annotations, marks.target);
  if (!target || target.length > longestTarget) return undefined;

  // Without a valid start time, the claim's deadlines would never pass.
  const since = own(annotations, marks.selectedSince);
  if (!since || !isMoment(since)) return undefined;

  return { target, since };
}

function readResults(labels: StringMap): readonly Result[] {
  const value = own(labels, marks.updateResult)?.toLowerCase();
  const results: Result[] = [];
  if (value === 'successful' || has(labels, marks.updateSuccessful)) results.push('successful');
  if (value === 'failed' || has(labels, marks.updateFailed)) results.push('failed');
  return results;
}

const readTimestamp = (value: unknown): string | undefined =>
  typeof value === 'string' && isMoment(value) ? value : undefined;

/** Reads a count of up to nine digits. Any other value counts as 0. */
const parseCount = (value = ''): number => (/^\d{1,9}$/.test(value) ? Number(value) : 0);

const has = (values: StringMap, key: string): boolean => own(values, key) !== undefined;
