// Applications break for reasons of their own. So once a workload has been healthy on the version
// for long enough, it is proven: its failures no longer count against the version.
//
// A proof is stored as a time, and covers the nodes that were updated up to then. For example, a
// workload has run for two hours on the first node, and the last node with the same kernel was
// updated at 15:00. The workload is then proven on every node that was updated by 15:00.
import type { Pod } from '@gardener-inplace/api';
import { successTime, wasUpdatedOnRequest } from '../../node/history.js';
import { findCondition, isReady } from '../../objects/helpers.js';
import { scheduledAt } from '../../objects/pod-status.js';
import { parseTime } from '../../objects/time.js';
import { faultsSinceUpdate, hasHadFault, kernelOf, type RolloutNode } from '../node.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { activeStops } from './failed-workloads.js';
import { wasRecentlyUpdated } from './known-versions.js';
import { provingTime } from './pod-problems.js';
import { containersOf, isSteadilyReady, shouldBeReady } from './pods.js';
import { identifyWorkload, templateKey } from './workload-names.js';

/**
 * A container that crash-loops for two hours has more restarts than this, and may have been Ready
 * for a moment after each.
 */
const restartsOfLongLoop = 20;
/** This keeps the record small. */
const maximumProven = 1000;

/** By template key: the workload is proven on the nodes that were updated up to this time. */
type ProvenTimes = Map<string, number>;

/** A node that we have updated. Times are milliseconds. */
interface Update {
  readonly member: RolloutNode;
  readonly endedAt: number;
  /** What this node proves also holds for the nodes that were updated up to this time. */
  readonly provesUpTo: number;
}

/**
 * Brings the proven workloads up to date.
 *
 * @param soaking these canaries prove nothing yet: a crash has to restart their soak, however long
 *   that has taken
 */
export function followProvenWorkloads(
  context: StartContext,
  progress: RolloutProgress,
  soaking: readonly string[],
): RolloutProgress['proven'] {
  // A forecast only simulates the rollout. It proves nothing.
  const members = context.realPool?.members ?? [];
  if (members.length === 0) return progress.proven;

  const updates = findRecentUpdates(context, members);
  const proven = carryOverProven(progress, updates);
  removeSuspectedWorkloads(context, progress, proven);

  const provingUpdates = withoutRequestedUpdates(updates).filter((update) =>
    canProveWorkloads(context, progress, update, soaking),
  );
  addProvenWorkloads(context, progress, provingUpdates, proven);

  const entries = [...proven].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, maximumProven);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function findRecentUpdates(
  context: StartContext,
  members: readonly RolloutNode[],
): readonly Update[] {
  const updates: Pick<Update, 'member' | 'endedAt'>[] = [];
  for (const member of members) {
    // Only a recurring pool also counts the updates of earlier rollouts.
    if (!context.kind.isRecurring && member.isOfThisRollout !== true) continue;

    const endedAt = successTime(member.marks);
    if (endedAt !== undefined && wasRecentlyUpdated(context, member)) {
      updates.push({ member, endedAt });
    }
  }

  // What a node proves extends to the last update of this rollout that brought the same kernel, and
  // no further. A new kernel may be released during a round of reboots.
  const lastEndByKernel = new Map<string | undefined, number>();
  for (const { member, endedAt } of updates) {
    if (member.isOfThisRollout !== true) continue;
    const kernel = kernelOf(member);
    lastEndByKernel.set(kernel, Math.max(endedAt, lastEndByKernel.get(kernel) ?? 0));
  }

  return updates.map(({ member, endedAt }) => {
    const hasRolloutsVersion = member.isOfThisRollout === true && member.isOnRequest !== true;
    const lastEnd = hasRolloutsVersion ? lastEndByKernel.get(kernelOf(member)) : undefined;
    return { member, endedAt, provesUpTo: lastEnd ?? endedAt };
  });
}

/**
 * Returns the stored entries that still cover a recent update. Each is extended to the nodes that
 * have got the same version since.
 */
function carryOverProven(
  { proven = {} }: RolloutProgress,
  updates: readonly Update[],
): ProvenTimes {
  const firstEnd = updates.reduce((first, { endedAt }) => Math.min(first, endedAt), Infinity);

  // A stored time is the end of an update, so it finds that update, and how far it reaches now.
  const extendedTimes = new Map(updates.map(({ endedAt, provesUpTo }) => [endedAt, provesUpTo]));

  return new Map(
    Object.entries(proven)
      .filter(([, provenUpTo]) => provenUpTo >= firstEnd)
      .map(([key, provenUpTo]) => [key, extendedTimes.get(provenUpTo) ?? provenUpTo]),
  );
}

/** Removes the workloads that have a stop, or have a pod on a node whose fault awaits a canary. */
function removeSuspectedWorkloads(
  context: StartContext,
  { failedWorkloads, harms }: RolloutProgress,
  proven: ProvenTimes,
): void {
  for (const { witness } of activeStops(context, failedWorkloads)) proven.delete(witness);

  // The record does not say where a workload has proved itself. If that was on another node,
  // `addProvenWorkloads` adds it again.
  for (const { node } of faultsAwaitingCanary(harms)) {
    if (node === undefined) continue;
    for (const pod of context.podsOn(node)) proven.delete(templateKey(pod));
  }
}

/**
 * A node that was updated on request may not have the version of the others. So such updates count
 * only if there are no others.
 */
function withoutRequestedUpdates(updates: readonly Update[]): readonly Update[] {
  const regularUpdates = updates.filter(({ member }) => !wasUpdatedOnRequest(member.marks));
  return regularUpdates.length > 0 ? regularUpdates : updates;
}

/** Whether a node has had its version for the proving time, and is known to have stayed healthy. */
function canProveWorkloads(
  { time, rules, setAside }: StartContext,
  progress: RolloutProgress,
  { member, endedAt }: Update,
  soaking: readonly string[],
): boolean {
  if (time - endedAt < provingTime(rules) || soaking.includes(member.name)) return false;

  // A node that is set aside is not watched, so its faults would not show.
  if (setAside.has(member.name)) return false;

  return !wasUnhealthy(progress, member.name) && !hasHadFault(progress.harms ?? [], member);
}

function addProvenWorkloads(
  context: StartContext,
  { failedWorkloads = [], harms = [] }: RolloutProgress,
  updates: readonly Update[],
  proven: ProvenTimes,
): void {
  const failingTemplates = new Set(
    failedWorkloads
      .filter(({ stands, failingSince }) => stands === true || Boolean(failingSince))
      .map(({ witness }) => witness),
  );

  for (const { member, endedAt, provesUpTo } of updates) {
    // A user who takes the version off one host may do so on all that had it then. So a workload's
    // fault on any node keeps it from proving itself on this one.
    const faultSubjects = faultsSinceUpdate(harms, member).map(({ subject }) => subject);

    for (const pod of context.podsOn(member.name).filter(shouldBeReady)) {
      const key = templateKey(pod);
      const isProvenAlready = (proven.get(key) ?? 0) >= provesUpTo;
      if (isProvenAlready || failingTemplates.has(key)) continue;
      if (faultSubjects.includes(identifyWorkload(pod).name)) continue;

      if (wasHealthyLongEnough(context, pod, endedAt)) proven.set(key, provesUpTo);
    }
  }
}

/** Whether the pod has been healthy for the proving time since it landed and the update ended. */
function wasHealthyLongEnough({ time, rules }: StartContext, pod: Pod, updatedAt: number): boolean {
  const healthyUntil = findLastHealthyTime(pod, time);
  const landingTime = scheduledAt(pod);
  if (healthyUntil === undefined || landingTime === undefined) return false;

  return healthyUntil - Math.max(landingTime, updatedAt) >= provingTime(rules);
}

/** Returns the last time at which the pod is known to have been healthy. */
function findLastHealthyTime(pod: Pod, time: number): number | undefined {
  if (isReady(pod)) return isSteadilyReady(pod, time) ? time : undefined;

  const mayHaveLoopedAllAlong = containersOf(pod).some(
    ({ restartCount = 0 }) => restartCount >= restartsOfLongLoop,
  );
  if (mayHaveLoopedAllAlong) return undefined;

  const unreadyAt = parseTime(findCondition(pod, 'Ready')?.lastTransitionTime);
  return unreadyAt === undefined ? undefined : Math.min(time, unreadyAt);
}
