// Remembers the faults that updated nodes have had. A recovery removes no entry, because a user may
// only have taken the version off that host. The record's key for these past faults is `harms`.
//
// After a fault, the next node is updated alone, as a new canary. `isAnswered` means only that the
// entry needs no such canary. It still keeps its node or workload from proving the version.
//
// An entry is marked `isAnswered`:
// - by proof/canaries.ts, when the new canary has been tried
// - when a user accepts its node (`answerFaultsOfAcceptedNodes`)
// - from the start, if it only notes that a workload has failed (`noteWorkloadFailures`)
// - when a recurring pool gets another version (`faultsInNewRollout`)
//
// This file removes an entry:
// - when a user allows the fault, or old nodes have it too (`dropExplainedFaults`)
// - when a new rollout begins, by age or with all others (`faultsInNewRollout`)
// - when there are too many, and one entry about all nodes replaces them (`fitIntoRecord`)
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
  // An entry about all nodes covers every further fault, for as long as it needs a new canary. It
  // replaced all others and names no node or subject, so there is nothing to accept or explain.
  if (faultsAwaitingCanary(stored).some(isAboutAll)) return stored;

  const faults = mergeFaults({
    stored: answerFaultsOfAcceptedNodes(context, stored),
    workloadFailures: noteWorkloadFailures(context, failedWorkloads),
    newFaults: findNewFaults(context, stored, currentFaults),
  });
  const unexplained = dropExplainedFaults(context, faults, failedWorkloads, workloadHealth);
  return fitIntoRecord(context, unexplained);
}

interface FaultSources {
  readonly stored: readonly PastFault[];
  readonly workloadFailures: readonly PastFault[];
  readonly newFaults: readonly PastFault[];
}

/**
 * Returns one entry for each node and subject, sorted by them. A new fault replaces a workload
 * failure, and both replace a stored entry, whatever their `seenAt` and `isAnswered`.
 *
 * A workload failure names no node, so it never replaces a fault on a node. But the fault of a
 * lapsed stop names none either. If that workload fails again for a minute, the fault is replaced,
 * and no longer needs its canary.
 */
function mergeFaults({ stored, workloadFailures, newFaults }: FaultSources): readonly PastFault[] {
  const byKey = new Map<string, PastFault>();
  for (const fault of [...stored, ...workloadFailures, ...newFaults]) {
    byKey.set(faultKey(fault), fault);
  }
  return [...byKey.values()].sort((a, b) => (faultKey(a) < faultKey(b) ? -1 : 1));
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
 * Notes the workloads whose ended failures add up to a minute or more, while nodes still wait for
 * the version. Such an entry needs no new canary. But a quick downgrade may have ended the failure,
 * so the entry keeps proven.ts from counting the workload's healthy time on nodes updated before.
 *
 * There is no upper bound. A failure that reaches five minutes gets its canary through other
 * entries: current-faults.ts then reports a fault for each of the workload's nodes.
 */
function noteWorkloadFailures(
  context: StartContext,
  workloads: readonly FailedWorkload[],
): readonly PastFault[] {
  const failed = workloads.filter(({ failedFor = 0, hasNewTarget }) => {
    const failedOnlyOnEarlierTarget = hasNewTarget === true;
    return failedFor >= minute && !failedOnlyOnEarlierTarget;
  });
  if (failed.length === 0) return [];
  if (!context.nodes.some(({ state }) => state === 'waiting')) return [];

  return failed.map(({ name, seenAt, nodes }) => ({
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

/**
 * Returns the past faults that a new rollout takes over from the one before.
 *
 * A rollout is new if the driver reports a new target (`context.isNewRollout`), but also if a
 * finished node needs the version again (see rollout-change.ts).
 */
export function faultsInNewRollout(
  context: StartContext,
  { harms }: RolloutProgress,
): RolloutProgress['harms'] {
  const { isNewRollout, isNewRound, kind, time } = context;
  const isExpired = ({ isAnswered, seenAt }: PastFault): boolean =>
    isAnswered === true && time - Date.parse(seenAt) >= day;
  const remaining = harms?.filter((fault) => !isExpired(fault));

  // The target of a recurring pool also changes with each round, which need not bring another
  // version.
  const mayBeSameVersion = !isNewRollout || isNewRound;
  if (mayBeSameVersion) return remaining;

  // A new target is another version, and has its own canary. A recurring pool still keeps the
  // entries, because a host that was downgraded may not ask for the new target.
  return kind.isRecurring ? markFaultsAnswered(remaining) : undefined;
}
