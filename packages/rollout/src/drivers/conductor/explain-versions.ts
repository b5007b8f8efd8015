// Finds out from which versions to which a pool is updated, when only its nodes are visible.
import {
  areAhead,
  hasBegunUpdate,
  poolVersions,
  type PoolVersions,
} from '../../core/status/versions.js';
import type { PoolNode } from '../../node/pool-node.js';
import { needsUpdate } from './node-reasons.js';
import type { ConductorRecord } from './record.js';

/** Returns the field `versions` of a report, or an empty object if no version is known. */
export function reportVersions(
  members: readonly PoolNode[],
  record: ConductorRecord | undefined,
): { readonly versions?: PoolVersions } {
  const outdated = members.filter(needsUpdate);
  const withoutPendingUpdate = members.filter((member) => !needsUpdate(member));
  const updated = findNodesWithTarget(
    withoutPendingUpdate,
    outdated,
    estimateRolloutStart(outdated, record),
  );
  const updatedNodes = updated.map(({ node }) => node);
  return poolVersions(outdated, updatedNodes);
}

/** Estimates when the current rollout began, in milliseconds. Infinity if nothing shows it. */
function estimateRolloutStart(
  outdated: readonly PoolNode[],
  record: ConductorRecord | undefined,
): number {
  // The newest candidate is the best evidence, because an earlier one and the record may be left
  // from the previous rollout.
  const candidateTimes = listReasonTimes(outdated.filter(({ phase }) => phase === 'Candidate'));
  if (candidateTimes.length > 0) return Math.max(...candidateTimes);

  const recordedStart = record === undefined ? Infinity : Date.parse(record.startedAt);
  return Math.min(...listReasonTimes(outdated), recordedStart);
}

/** Lists when the update conditions of the nodes last changed, as far as that is known. */
function listReasonTimes(members: readonly PoolNode[]): readonly number[] {
  return members
    .map(({ marks }) => Date.parse(marks.reasonSince ?? ''))
    .filter((time) => !Number.isNaN(time));
}

/**
 * Finds the nodes that show the target version. A node without a pending update may just not have
 * been labelled yet. So it counts only if it was updated in this rollout, or if each such node has
 * a newer version than every waiting one.
 */
function findNodesWithTarget(
  withoutPendingUpdate: readonly PoolNode[],
  outdated: readonly PoolNode[],
  rolloutStart: number,
): readonly PoolNode[] {
  const updatedInRollout = withoutPendingUpdate.filter(
    ({ updatedAt = '' }) => Date.parse(updatedAt) > rolloutStart,
  );
  if (updatedInRollout.length > 0) return updatedInRollout;

  const waiting = outdated.filter((member) => !hasBegunUpdate(member));
  return areAhead(withoutPendingUpdate, waiting) ? withoutPendingUpdate : [];
}
