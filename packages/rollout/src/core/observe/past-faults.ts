// The faults that updated nodes have had. An entry is removed only if we see that the version was
// not the cause, or that a user allows the fault. The entry of an accepted node stays, but needs no
// new canary.
//
// After a fault, the next node is updated alone, as a new canary. `isAnswered` marks a fault that
// no longer needs one. The record stores the faults as `harms`.
import { successTime } from '../../node/history.js';
import { day, minute, timestamp } from '../../objects/time.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import {
  faultsAwaitingCanary,
  isAboutAll,
  markFaultsAnswered,
  type PastFault,
} from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { isAccepted } from '../record/set-aside.js';
import type { StartContext } from '../types.js';
import type { Fault } from './current-faults.js';
import { isExplainedByOldNodes } from './failed-workloads.js';
import { isFailureAllowed } from './stop-ends.js';
import type { WorkloadHealth } from './workload-health.js';

/** An outage must not fill the record. */
const maximumFaultCharacters = 8000;

/** Adds the current faults to the stored ones, and removes those that have been explained. */
export function followPastFaults(
  context: StartContext,
  { harms: stored = [], failedWorkloads = [] }: RolloutProgress,
  currentFaults: readonly Fault[],
  workloadHealth: WorkloadHealth,
): RolloutProgress['harms'] {
  // An entry about all nodes covers every further fault, for as long as it needs a new canary.
  if (faultsAwaitingCanary(stored).some(isAboutAll)) return stored;

  const faults = [
    ...answerFaultsOfAcceptedNodes(context, stored),
    ...findBriefFailures(context, failedWorkloads),
    ...findNewFaults(context, stored, currentFaults),
  ];
  const unexplained = dropExplainedFaults(context, faults, failedWorkloads, workloadHealth);
  return fitIntoRecord(context, latestOfEachFault(unexplained));
}

/**
 * Accepting a node makes a new canary unnecessary. But the acceptance can be undone, and then the
 * node must not count as proof that the version works. So its entries stay.
 */
function answerFaultsOfAcceptedNodes(
  context: StartContext,
  faults: readonly PastFault[],
): readonly PastFault[] {
  return faults.map((fault) =>
    isOnAcceptedNode(context, fault) ? { ...fault, isAnswered: true } : fault,
  );
}

function isOnAcceptedNode(context: StartContext, { node }: Fault): boolean {
  return node !== undefined && isAccepted(context, node);
}

/**
 * A failure of a few minutes needs no new canary. But a quick downgrade may have ended it, so the
 * time that follows must not clear the version for the nodes that still wait.
 */
function findBriefFailures(
  context: StartContext,
  workloads: readonly FailedWorkload[],
): readonly PastFault[] {
  const brieflyFailed = workloads.filter(
    ({ failedFor = 0, hasNewTarget }) => failedFor >= minute && hasNewTarget !== true,
  );
  if (brieflyFailed.length === 0) return [];
  if (!context.nodes.some(({ state }) => state === 'waiting')) return [];

  return brieflyFailed.map(({ name, seenAt, nodes }) => ({
    subject: name,
    seenAt: notBeforeUpdates(context, seenAt, nodes),
    isAnswered: true,
  }));
}

/**
 * A current fault is new unless a stored entry for it still needs a canary, and its node has not
 * been updated since.
 */
function findNewFaults(
  context: StartContext,
  stored: readonly PastFault[],
  currentFaults: readonly Fault[],
): readonly PastFault[] {
  const known = faultsAwaitingCanary(stored).filter(
    (fault) => updateTimeOf(context, nodeNameOf(fault)) <= Date.parse(fault.seenAt),
  );
  const knownKeys = new Set(known.map(faultKey));

  return currentFaults
    .filter((fault) => !knownKeys.has(faultKey(fault)) && !isOnAcceptedNode(context, fault))
    .map((fault) => ({
      ...fault,
      seenAt: notBeforeUpdates(context, context.now, [nodeNameOf(fault)]),
    }));
}

/** Empty if the fault is about no particular node. */
const nodeNameOf = ({ node = '' }: Fault): string => node;

const faultKey = (fault: Fault): string => `${nodeNameOf(fault)} ${fault.subject ?? ''}`;

/** A host's clock may be ahead, and a fault must not look older than the updates of its nodes. */
function notBeforeUpdates(context: StartContext, seenAt: string, nodes: readonly string[]): string {
  const latestUpdate = Math.max(...nodes.map((name) => updateTimeOf(context, name)));
  return latestUpdate > Date.parse(seenAt) ? timestamp(latestUpdate) : seenAt;
}

/** When the node's last update ended, in milliseconds. 0 if it is gone, or shows no update. */
function updateTimeOf({ nodeNamed }: StartContext, name: string): number {
  const member = nodeNamed(name);
  if (member === undefined) return 0;
  return successTime(member.marks) ?? 0;
}

/**
 * A fault is explained if a user allows it, or if its workload fails on old nodes too. Old nodes
 * explain nothing once the workload has caused a stop, even one that has lapsed.
 */
function dropExplainedFaults(
  context: StartContext,
  faults: readonly PastFault[],
  failedWorkloads: readonly FailedWorkload[],
  workloadHealth: WorkloadHealth,
): readonly PastFault[] {
  const explainedWorkloads = failedWorkloads.filter(
    (workload) =>
      isFailureAllowed(context, workload) || isExplainedByOldNodes(workloadHealth, workload),
  );
  const isExplained = (subject: string): boolean =>
    context.rules.mayChange(subject) || explainedWorkloads.some(({ name }) => name === subject);

  return faults.filter(({ subject }) => subject === undefined || !isExplained(subject));
}

/** Keeps the last entry for each node and subject, and sorts the entries. */
function latestOfEachFault(faults: readonly PastFault[]): readonly PastFault[] {
  const byKey = new Map(faults.map((fault) => [faultKey(fault), fault]));
  return [...byKey.values()].sort((a, b) => (faultKey(a) < faultKey(b) ? -1 : 1));
}

/** If there are too many faults, one entry about all nodes replaces them. */
function fitIntoRecord(
  { now }: StartContext,
  faults: readonly PastFault[],
): RolloutProgress['harms'] {
  if (faults.length === 0) return undefined;
  if (JSON.stringify(faults).length <= maximumFaultCharacters) return faults;

  const needsCanary = faultsAwaitingCanary(faults).length > 0;
  return [{ seenAt: now, isAnswered: needsCanary ? undefined : true }];
}

/** Returns the past faults that a new rollout takes over from the one before. */
export function faultsInNewRollout(
  context: StartContext,
  { harms }: RolloutProgress,
): RolloutProgress['harms'] {
  const { isNewRollout, isNewRound, isRecurring, time } = context;
  const remaining = harms?.filter(
    ({ isAnswered, seenAt }) => isAnswered !== true || time - Date.parse(seenAt) < day,
  );

  // The version may be the same if the driver has reported no new target, or only the next round of
  // a recurring pool, whose hosts ask for updates again and again.
  const mayBeSameVersion = isNewRollout !== true || isNewRound === true;
  if (mayBeSameVersion) return remaining;

  // A new target is another version, and has its own canary. A recurring pool still keeps the
  // entries, because a host that was downgraded may not ask for the new target.
  return isRecurring === true ? markFaultsAnswered(remaining) : undefined;
}
