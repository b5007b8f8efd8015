import { type Input, marks, type Node, requireOptions } from '@gardener-inplace/api';
import { readableMetadata } from '../objects/read.js';
import { type Attempt, formatAttempt } from './attempt.js';
import { decodeNode, isReadyMarkCurrent } from './decode.js';
import { countRetryRequests, hasRetryRequest, labelsOf, type Result } from './marks.js';

/** What an agent needs to know about its node. */
export interface Readiness {
  /**
   * The node was marked ready for the current claim. It may have been uncordoned since, so ask
   * `mayStart` before an update.
   */
  readonly ready: boolean;
  /** The vocabulary of the ready mark. Write the result in the same one. */
  readonly vocabulary: 'gep' | 'shipped';
  /** Template hash of the claim; undefined under an orchestrator that records none. */
  readonly target: string | undefined;
  /** Identifies the claim. A new value asks for a new update. */
  readonly claim: string | undefined;
  readonly result: Result | undefined;
  readonly attempt: Attempt | undefined;
}

/**
 * The ready mark, and the claim that it is for. Reads either vocabulary.
 *
 * @source GEP-0031 "Gardener Node Agent"
 */
export function readiness(node: Node): Readiness {
  const { phase, marks: nodeMarks } = decodeNode(node);
  const labels = labelsOf(node);
  const isGep = marks.readyForUpdate in labels || marks.readyToUpdate in labels;
  let result: Result | undefined;
  if (phase === 'Succeeded') result = 'successful';
  if (phase === 'Failed') result = 'failed';
  return {
    ready: isReadyMarkCurrent(nodeMarks),
    vocabulary: isGep ? 'gep' : 'shipped',
    target: nodeMarks.claim?.target,
    claim: nodeMarks.ready ? (nodeMarks.readyFor ?? unclaimedOrder(node)) : undefined,
    result,
    attempt: nodeMarks.attempt,
  };
}

/**
 * Each retry request is a new order. The failure and earlier requests may stay on the node, so
 * nothing else tells them apart.
 */
const unclaimedOrder = (node: Node): string =>
  hasRetryRequest(node) ? `unclaimed retry ${countRetryRequests(node)}` : 'unclaimed';

/**
 * Whether `Readiness.claim` comes from an orchestrator that writes no claims, such as
 * machine-controller-manager or gardenlet.
 */
export const isUnclaimed = (claim: string): boolean => /^unclaimed( retry \d+)?$/.test(claim);

/**
 * Merge patch that records the beginning (or a new boot) of a run. Conflicts if the node changed
 * since it was read.
 */
export const attemptPatch = (node: Input<Node>, attempt: Attempt): object => ({
  metadata: { ...precondition(node), annotations: { [marks.attempt]: formatAttempt(attempt) } },
});

/**
 * The end of an agent's run, for `resultPatch`. A failure has the message that is written to the
 * node.
 */
export type Outcome =
  | { readonly result: 'successful'; readonly attempt: Attempt }
  | { readonly result: 'failed'; readonly attempt: Attempt; readonly message: string };

/** Maximum length of a failure message. All annotations of a node share 256 KiB. */
export const messageLimit = 4096;

/**
 * Merge patch that reports the end of a run: the result, its message and the end time.
 *
 * @source GEP-0031 "Gardener Node Agent"
 */
export function resultPatch(
  node: Input<Node>,
  vocabulary: 'gep' | 'shipped',
  outcome: Outcome,
): object {
  requireOptions('resultPatch', outcome, ['result', 'attempt']);
  const failed = outcome.result === 'failed';
  const message = failed ? outcome.message.slice(0, messageLimit) : null;
  const gepLabels = {
    [marks.updateSuccessful]: failed ? null : 'true',
    [marks.updateFailed]: failed ? 'true' : null,
  };
  const labels = vocabulary === 'shipped' ? { [marks.updateResult]: outcome.result } : gepLabels;
  const text = vocabulary === 'shipped' ? marks.updateFailedReason : marks.updateFailureMessage;
  return {
    metadata: {
      ...precondition(node),
      labels,
      annotations: { [text]: message, [marks.attempt]: formatAttempt(outcome.attempt) },
    },
  };
}

const precondition = (node: Input<Node>): object => {
  const { resourceVersion } = readableMetadata(node);
  return resourceVersion === undefined ? {} : { resourceVersion };
};
