import { type Condition, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, isMoment, own } from '@gardener-inplace/api/helpers';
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
  readonly cordoned: boolean;
  readonly cordonOwner: string | undefined;
  /** Whether the node has a ready mark, in either vocabulary. */
  readonly ready: boolean;
  /** The claim that the ready mark was written for; undefined if its writer records none. */
  readonly readyFor: string | undefined;
  /** RFC 3339. */
  readonly readySince: string | undefined;
  /** Reason of the `InPlaceUpdate` condition, if any. */
  readonly reason: string | undefined;
  /**
   * When the condition got this reason, RFC 3339. Undefined if the time is missing or malformed.
   */
  readonly reasonSince?: string | undefined;
  readonly attempt: Attempt | undefined;
  /** More than one means that the labels contradict each other. */
  readonly results: readonly Result[];
  readonly failureMessage: string | undefined;
  readonly lastUpdate: string | undefined;
  /** Number of consecutive successes that were reported for the wrong target. */
  readonly rejectedResults: number;
}

/** A node's slot in the rollout, with its target and start time. */
export interface Claim {
  /** Template hash the node is to reach. */
  readonly target: string;
  /** RFC 3339. */
  readonly since: string;
}

/** A claim goes into the pool record, and a kubelet can write an annotation of any length. */
export const longestTarget = 200;

const readTimestamp = (text: unknown): string | undefined =>
  typeof text === 'string' && isMoment(text) ? text : undefined;

/**
 * Identifies one selection of a node, as `TARGET@SINCE`. A ready mark records it, so that a stale
 * one can be recognised.
 */
export const claimId = (claim: Claim): string => `${claim.target}@${claim.since}`;

const inPlaceConditions = ({ status }: Node): readonly Condition[] =>
  status?.conditions?.filter(({ type }) => type === marks.inPlaceCondition) ?? [];

const isReadyCondition = ({ reason }: Condition): boolean => reason === 'ReadyForUpdate';

/**
 * The node's `InPlaceUpdate` condition. Gardener's manual retries a failed update by appending
 * another one with the reason `ReadyForUpdate`, which then counts in place of the failure.
 * gardenlet updates only the first of them, so the request may outlive its update. It must not
 * start the next one without a drain.
 *
 * @source gardener v1.155, docs/usage/shoot-operations/shoot_updates.md
 */
export function inPlaceCondition(node: Node): Condition | undefined {
  const conditions = inPlaceConditions(node);
  if (conditions.length < 2) return conditions[0];
  const reported = conditions.find((each) => !isReadyCondition(each)) ?? conditions[0];
  const isStillFailed =
    reported?.reason === 'UpdateFailed' && !readResults(labelsOf(node)).includes('successful');
  const isBeingDrained = has(annotationsOf(node), marks.gardenletDrainStart);
  return isStillFailed && !isBeingDrained
    ? (conditions.findLast(isReadyCondition) ?? reported)
    : reported;
}

/**
 * How many conditions a user has appended to retry the update. If the node had none before, the
 * request can be recognized only by the message that Gardener's manual uses.
 */
export function countRetryRequests(node: Node): number {
  const conditions = inPlaceConditions(node);
  if (conditions.length === 1) {
    return conditions[0]?.message === 'Retrying failed in-place update' ? 1 : 0;
  }
  return Math.min(conditions.filter(isReadyCondition).length, Math.max(0, conditions.length - 1));
}

/** Whether a user has retried the update as Gardener's manual says. */
export const hasRetryRequest = (node: Node): boolean => countRetryRequests(node) > 0;

/** Reads every mark in either vocabulary. */
export function readMarks(node: Node): NodeMarks {
  const labels = labelsOf(node);
  const annotations = annotationsOf(node);
  const condition = inPlaceCondition(node);
  const target = own(annotations, marks.target);
  const since = own(annotations, marks.selectedSince);
  return {
    candidate: has(labels, marks.candidate),
    selected: has(labels, marks.selected),
    // Without a valid start time, the claim's deadlines would never pass.
    claim:
      target && target.length <= longestTarget && since && isMoment(since)
        ? { target, since }
        : undefined,
    cordoned: node.spec?.unschedulable === true,
    cordonOwner: own(annotations, marks.cordonOwner),
    ready:
      condition?.reason === 'ReadyForUpdate' ||
      has(labels, marks.readyForUpdate) ||
      has(labels, marks.readyToUpdate),
    readyFor: own(annotations, marks.readyFor),
    readySince: own(annotations, marks.readySince),
    reason: condition?.reason,
    reasonSince: readTimestamp(condition?.lastTransitionTime),
    attempt: parseAttempt(own(annotations, marks.attempt)),
    results: readResults(labels),
    failureMessage:
      own(annotations, marks.updateFailedReason) ?? own(annotations, marks.updateFailureMessage),
    lastUpdate: own(annotations, marks.lastUpdate),
    rejectedResults: parseCount(own(annotations, marks.rejectedResults)),
  };
}

type Texts = Readonly<Record<string, string>>;

const has = (texts: Texts, key: string): boolean => own(texts, key) !== undefined;

const parseCount = (text = ''): number => (/^\d{1,9}$/.test(text) ? Number(text) : 0);

function readResults(labels: Texts): readonly Result[] {
  const value = own(labels, marks.updateResult)?.toLowerCase();
  const results: Result[] = [];
  if (value === 'successful' || has(labels, marks.updateSuccessful)) results.push('successful');
  if (value === 'failed' || has(labels, marks.updateFailed)) results.push('failed');
  return results;
}

const none: Texts = {};

export const labelsOf = (node: Node): Texts => node.metadata?.labels ?? none;
