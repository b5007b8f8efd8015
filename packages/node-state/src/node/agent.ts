// What a node agent reads from its Node, and the patches with which it reports its attempt.
import { type Input, marks, type Node } from '@gardener-inplace/api';
import { redact, requireKind, requireOneOf, requireOptions } from '@gardener-inplace/api/internal';
import { readableMetadata } from '../objects/read.js';
import { type Attempt, formatAttempt } from './attempt.js';
import { decodeNode, isReadyMarkCurrent } from './decode.js';
import { countRetryRequests, labelsOf, type Result } from './marks.js';
import type { Phase } from './phase.js';

/** What an agent needs to know about its node. */
export interface Readiness {
  /**
   * Whether the node was marked ready for the current claim. It may have been uncordoned since, so
   * call `mayStart` before an update.
   */
  readonly ready: boolean;
  /** The vocabulary of the ready mark. Write the result in the same one. */
  readonly vocabulary: 'gep' | 'shipped';
  /** Template hash of the claim; undefined under an orchestrator that records none. */
  readonly target: string | undefined;
  /** Identifies the claim. A new value asks for a new update. */
  readonly claim: string | undefined;
  /** The result of the current update, if it has one. */
  readonly result: Result | undefined;
  /** The agent's current or last attempt. */
  readonly attempt: Attempt | undefined;
}

/**
 * Reads the ready mark, in either vocabulary, and the claim that it is for.
 *
 * @source GEP-0031 "Gardener Node Agent"
 */
export function readiness(node: Node): Readiness {
  const { phase, marks: nodeMarks } = decodeNode(node);
  const labels = labelsOf(node);
  const isGep = marks.readyForUpdate in labels || marks.readyToUpdate in labels;

  return {
    ready: isReadyMarkCurrent(nodeMarks),
    vocabulary: isGep ? 'gep' : 'shipped',
    target: nodeMarks.claim?.target,
    claim: nodeMarks.ready ? (nodeMarks.readyFor ?? nameUnclaimedOrder(node)) : undefined,
    result: resultsByPhase[phase],
    attempt: nodeMarks.attempt,
  };
}

const resultsByPhase: Readonly<Partial<Record<Phase, Result>>> = {
  Succeeded: 'successful',
  Failed: 'failed',
};

/**
 * Names an order that has no claim. Each retry request is a new order. The failure and earlier
 * requests may stay on the node, so only their number distinguishes the orders.
 */
function nameUnclaimedOrder(node: Node): string {
  const retries = countRetryRequests(node);
  return retries > 0 ? `unclaimed retry ${retries}` : 'unclaimed';
}

/**
 * Whether `Readiness.claim` comes from an orchestrator that writes no claims, such as
 * machine-controller-manager or gardenlet.
 */
export const isUnclaimed = (claim: string): boolean => /^unclaimed( retry \d+)?$/.test(claim);

/**
 * Builds the merge patch that records the beginning (or a new boot) of a run. The patch conflicts
 * if the node has changed since it was read.
 */
export const attemptPatch = (node: Input<Node>, attempt: Attempt): object => ({
  metadata: { ...precondition(node), annotations: { [marks.attempt]: formatAttempt(attempt) } },
});

/**
 * The end of an agent's run, for `resultPatch`. A failure has the message that is written to the
 * node, without secrets.
 */
export type Outcome =
  | { readonly result: 'successful'; readonly attempt: Attempt }
  | { readonly result: 'failed'; readonly attempt: Attempt; readonly message: string };

/** Maximum length of a failure message. All annotations of a node share 256 KiB. */
export const messageLimit = 4096;

/**
 * Builds the merge patch that reports the end of a run: the result, its message and the end time.
 *
 * @source GEP-0031 "Gardener Node Agent"
 */
export function resultPatch(
  node: Input<Node>,
  vocabulary: 'gep' | 'shipped',
  outcome: Outcome,
): object {
  requireOptions('resultPatch', outcome, ['result', 'attempt']);
  requireOneOf(vocabulary, ['gep', 'shipped'], 'resultPatch: the vocabulary');
  requireOneOf(outcome.result, ['successful', 'failed'], 'resultPatch: the result');

  const message =
    outcome.result === 'failed' ? redact(outcome.message).slice(0, messageLimit) : null;
  const messageKey =
    vocabulary === 'shipped' ? marks.updateFailedReason : marks.updateFailureMessage;

  return {
    metadata: {
      ...precondition(node),
      labels: resultLabels(vocabulary, outcome.result),
      annotations: { [messageKey]: message, [marks.attempt]: formatAttempt(outcome.attempt) },
    },
  };
}

function resultLabels(vocabulary: 'gep' | 'shipped', result: Result): object {
  if (vocabulary === 'shipped') return { [marks.updateResult]: result };

  // GEP-0031 has a label for each result, so the other one has to be removed.
  return result === 'failed'
    ? { [marks.updateSuccessful]: null, [marks.updateFailed]: 'true' }
    : { [marks.updateSuccessful]: 'true', [marks.updateFailed]: null };
}

/** Returns the metadata that makes a patch conflict if the node has changed since it was read. */
function precondition(node: Input<Node>): object {
  requireKind(node, 'Node');
  const { resourceVersion } = readableMetadata(node);
  return resourceVersion === undefined ? {} : { resourceVersion };
}
