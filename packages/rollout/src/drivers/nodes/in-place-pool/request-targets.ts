// Gives a requested update its own target, `REVISION:ROUND+COUNT`, and decides when the claim for
// such an update is canceled. REVISION names the pool's commands, ROUND is the last round that the
// node had with those commands (0 if none), and COUNT numbers the requests since then. So the
// second request after round 3 has the target `REVISION:3+2`.
import {
  formatRequestTarget,
  formatTarget,
  hasOpenAttempt,
  isRequestTarget,
  parseRequestTarget,
  parseTarget,
} from '@gardener-inplace/node-state/internal';
import type { NodeFacts } from '../../../core/node.js';
import type { ObservedPool } from './requests.js';

interface OwnTarget {
  /** Undefined if the node has the target of the round. */
  readonly target: string | undefined;
  /** Whether the node's pending or running update, or else its latest one, is due to a request. */
  readonly isOnRequest: boolean;
}

const targetOfRound: OwnTarget = { target: undefined, isOnRequest: false };

/**
 * Returns the node's own target, if a request makes it differ from that of the round. The core
 * compares the target with the node's claim and with its last update.
 *
 * @param roundTarget undefined if the round is over, and only requests are left
 */
export function chooseOwnTarget(
  facts: ObservedPool,
  member: NodeFacts,
  roundTarget: string | undefined,
): OwnTarget {
  // A claim for a request keeps its target, unless the pool's commands have changed since.
  const { claim } = member.marks;
  if (claim !== undefined) {
    const isOnRequest =
      isRequestTarget(claim.target) && parseTarget(claim.target)?.revision === facts.revision;
    return isOnRequest ? { target: claim.target, isOnRequest } : targetOfRound;
  }

  if (facts.hostAnswers.get(member.name) === 'outdated') return targetOfRound;
  return chooseUnclaimedTarget(facts, member, roundTarget);
}

/** Chooses the target of a node that has no claim, and whose host does not ask for the update. */
function chooseUnclaimedTarget(
  { revision, stored, requests }: ObservedPool,
  { name, marks }: NodeFacts,
  roundTarget: string | undefined,
): OwnTarget {
  const { attempt, lastUpdate = '' } = marks;
  const attempted = parseTarget(attempt?.target);
  const lastRound = formatTarget(revision, attempted?.revision === revision ? attempted.round : 0);
  const requestsServed = parseRequestTarget(attempt?.target)?.count ?? 0;

  if (requests.due.has(name)) {
    return { target: formatRequestTarget(lastRound, requestsServed + 1), isOnRequest: true };
  }

  const wasRequested = isRequestTarget(lastUpdate);
  // The record lists a node as `running` until a plan has seen the end of its update.
  const hasRequestJustEnded =
    wasRequested && stored.running?.some((each) => each.name === name) === true;
  if (hasRequestJustEnded) {
    // This equals the target of the node's last update, unless the request was withdrawn. That
    // difference tells the hooks what has happened.
    return { target: formatRequestTarget(lastRound, requestsServed), isOnRequest: true };
  }

  const isOnRequest = requestsServed > 0;
  if (roundTarget === undefined) {
    // The core judges the nodes whose last update was for their target. No update has the count 0,
    // so this target keeps the nodes of a round that is over from being judged again.
    return { target: formatRequestTarget(lastRound, 0), isOnRequest };
  }

  // A node that had this round's update and then a requested one keeps the target of the latter.
  // `lastUpdate` has the form `TARGET@SINCE`.
  const wasRequestedAfterRound = wasRequested && lastRound === roundTarget;
  const [targetOfLastUpdate] = lastUpdate.split('@');
  return { target: wasRequestedAfterRound ? targetOfLastUpdate : undefined, isOnRequest };
}

/** Returns why a node that was claimed for a request is given back before its update starts. */
export function whyRequestIsCanceled(
  { revision, hostAnswers, requests }: ObservedPool,
  { name, phase, marks }: NodeFacts,
): string | undefined {
  const claimedTarget = marks.claim?.target;
  if (!isRequestTarget(claimedTarget) || hasOpenAttempt(marks)) return undefined;
  if (phase !== 'Draining' && phase !== 'Ready') return undefined;

  // A new version must not get past the canaries under the claim of a request.
  if (parseTarget(claimedTarget)?.revision !== revision) {
    return 'the pool changed before the requested update started';
  }
  if (hostAnswers.get(name) === 'outdated') {
    return 'the host now needs an update itself, and waits for its turn in that rollout';
  }

  const isWithdrawn = phase === 'Draining' && !requests.valid.has(name);
  return isWithdrawn ? 'the request was withdrawn' : undefined;
}
