// Lists the faults that the pool's target shows at the moment. past-faults.ts remembers them after
// the nodes have recovered.
import { parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import { type FailedWorkload, hasLapsed } from '../record/failed-workload.js';
import type { PastFault } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { isNodeDown } from './known-versions.js';
import { startupAllowance } from './pod-problems.js';
import { countsNodeProblems } from './regressions.js';
import { isJustBack } from './unreleased-slots.js';
import { failureTime } from './workload-failure.js';
import type { Finding } from './workload-health.js';
import { identifyWorkload } from './workload-names.js';

export type Fault = Pick<PastFault, 'node' | 'subject'>;

/** What this plan has found. */
interface FaultFacts {
  readonly findings: readonly Finding[];
  /** The active stops: the failed workloads that block the version. */
  readonly stops: readonly FailedWorkload[];
  readonly failedWorkloads: readonly FailedWorkload[];
  readonly updated: readonly RolloutNode[];
}

export function findCurrentFaults(
  context: StartContext,
  stored: RolloutProgress,
  facts: FaultFacts,
): readonly Fault[] {
  const faults = [
    ...faultsOfFindings(facts),
    ...faultsOfDownNodes(context, stored, facts),
    ...faultsOfChecks(context, stored),
    ...faultsOfLapsedStops(context, stored, facts),
    ...faultsOfWorkloads(context, stored, facts),
  ];
  return faults.filter((fault) => !isRecoveringAfterFix(context, stored, fault));
}

/** A waiting node does not have the pool's target, so its findings do not count. */
function faultsOfFindings({ findings }: FaultFacts): readonly Fault[] {
  return findings
    .filter(({ node, stage }) => stage === 'failed' && node.state !== 'waiting')
    .flatMap(faultsInFinding);
}

function faultsInFinding({ node, pod, subjects = [] }: Finding): readonly Fault[] {
  if (pod !== undefined) return [{ node: node.name, subject: identifyWorkload(pod).name }];
  if (subjects.length === 0) return [{ node: node.name }];
  return subjects.map((subject) => ({ node: node.name, subject }));
}

/**
 * An outage is a fault at once, unless the node is still starting after its update. A node with a
 * baseline becomes unhealthy only after five minutes, which is time enough to boot the old kernel.
 */
function faultsOfDownNodes(
  context: StartContext,
  stored: RolloutProgress,
  { updated }: FaultFacts,
): readonly Fault[] {
  return updated
    .filter((member) => isNodeDown(context, member))
    .filter((member) => countsNodeProblems(context, stored, member.name))
    .filter((member) => !isStillStarting(context, stored, member))
    .map(({ name }) => ({ node: name }));
}

/**
 * Whether the update has only just ended, and no plan has seen the node in service since. `worse`
 * is the state of a node that is updated, but is degraded or has not passed its checks.
 */
function isStillStarting(
  { time }: StartContext,
  { tracked = [] }: RolloutProgress,
  member: RolloutNode,
): boolean {
  if (!isJustBack(member, time)) return false;
  return tracked.some(
    ({ name, state }) => name === member.name && (state === 'updating' || state === 'worse'),
  );
}

/** Returns a fault for each canary that has failed a check for five minutes. */
function faultsOfChecks(
  { time }: StartContext,
  { checks = [], tracked = [] }: RolloutProgress,
): readonly Fault[] {
  const isUnhealthy = (node: string | undefined): boolean =>
    tracked.some(({ name, state }) => name === node && state === 'unhealthy');
  const hasLasted = (since: string | undefined): boolean =>
    time - (parseTime(since) ?? time) >= startupAllowance;

  return checks
    .filter(({ when, isOk }) => when === 'after' && isOk === false)
    .filter(({ node, since }) => isUnhealthy(node) && hasLasted(since))
    .map(({ node }) => ({ node }));
}

/**
 * When a stop lapses, no pod has shown that the later version works. So that version begins with a
 * canary, and so does each new rollout while the warning lasts.
 */
function faultsOfLapsedStops(
  { isNewRollout }: StartContext,
  { failedWorkloads: storedWorkloads = [] }: RolloutProgress,
  { failedWorkloads }: FaultFacts,
): readonly Fault[] {
  const isNewLapse = ({ lapsedAt }: FailedWorkload): boolean =>
    !storedWorkloads.some((stored) => stored.lapsedAt === lapsedAt);

  return failedWorkloads
    .filter(hasLapsed)
    .filter((workload) => isNewRollout || isNewLapse(workload))
    .map(({ name }) => ({ subject: name }));
}

/**
 * Returns a fault for each node of a workload that blocks the version, or has failed for five
 * minutes. Failures under an earlier target do not count.
 */
function faultsOfWorkloads(
  { time }: StartContext,
  { failedWorkloads: storedWorkloads = [] }: RolloutProgress,
  { stops }: FaultFacts,
): readonly Fault[] {
  // A failure that ended while no controller was running may have lasted until now.
  const longFailures = storedWorkloads.filter(
    (workload) =>
      workload.failingSince !== undefined && failureTime(workload, time) >= startupAllowance,
  );
  return [...stops, ...longFailures]
    .filter(({ hasNewTarget }) => hasNewTarget !== true)
    .flatMap(({ name, nodes }) => nodes.map((node) => ({ node, subject: name })));
}

/**
 * An unhealthy node that has just been updated again gets time to recover. A fault without a node
 * gets the empty name here, which matches no node.
 */
function isRecoveringAfterFix(
  { nodeNamed, time }: StartContext,
  stored: RolloutProgress,
  { node = '' }: Fault,
): boolean {
  if (!wasUnhealthy(stored, node)) return false;
  const member = nodeNamed(node);
  return member !== undefined && isJustBack(member, time);
}
