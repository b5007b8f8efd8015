// Which of the recently updated nodes are unhealthy. While one is, no other node starts and the
// rollout does not end.
import { whyBeingRemoved } from '../../node/taints.js';
import { advice, blocked, type Blocker, type Cause } from '../../objects/blocker.js';
import { formatTime, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import type { RolloutProgress } from '../record/progress.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { createAffectedNodeTest } from './affected-nodes.js';
import { findCurrentFaults } from './current-faults.js';
import { activeStops, followFailedWorkloads } from './failed-workloads.js';
import { isLateOutage } from './follow-node.js';
import { wasRecentlyUpdated } from './known-versions.js';
import { findProblemsOn, type JudgedPool } from './node-findings.js';
import { followPastFaults } from './past-faults.js';
import type { Tracking } from './tracks.js';
import type { Finding } from './workload-health.js';
import { isPodOf } from './workload-names.js';

export interface Health {
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  readonly findings: readonly Finding[];
  /** The names of up to `maximumUnhealthy` nodes, sorted. */
  readonly unhealthyNodes: readonly string[];
  readonly failedWorkloads: readonly FailedWorkload[];
  /** The active stops: those of `failedWorkloads` that block the version. */
  readonly stops: readonly FailedWorkload[];
  /** The past faults of updated nodes. */
  readonly harms: RolloutProgress['harms'];
  /** A node is unhealthy or a workload blocks the version, so only a fix may start. */
  readonly allowsOnlyFixes: boolean;
}

interface WatchedPool extends JudgedPool {
  /** Whether a node has a version on which a workload has failed. */
  readonly isAffected: (name: string) => boolean;
}

/** An outage must not fill the record. */
const maximumUnhealthy = 100;

/**
 * Judges the recently updated nodes and their pods.
 *
 * @param context with the states that the driver reports, not those of `withEffectiveStates`
 */
export function observeHealth(
  context: StartContext,
  progress: RolloutProgress,
  tracking: Tracking,
): Health {
  const { workloadHealth, roles } = tracking;
  const isAffected = createAffectedNodeTest(progress);
  const pool = { ...tracking, context, progress, isAffected };

  const judged = listJudgedNodes(pool);
  const updated = judged.filter(({ state }) => state === 'done');
  const problems = [
    ...judged.flatMap((member) => findProblemsOn(pool, member)),
    ...findProblemsOnJoinedNodes(pool),
  ];

  const failedWorkloads = followFailedWorkloads(context, progress.failedWorkloads ?? [], {
    findings: problems,
    workloadHealth,
    updated,
    isAffected,
    harms: progress.harms ?? [],
    roles,
  });
  const stops = activeStops(context, failedWorkloads);

  const findings = failuresFirst(
    problems.map((finding) => escalateIfWorkloadHasStop(finding, stops)),
  );
  const unhealthy = listUnhealthyNodes(progress, judged, findings, stops);
  const faults = findCurrentFaults(context, progress, {
    findings,
    stops,
    failedWorkloads,
    updated,
  });

  return {
    harms: followPastFaults(context, progress, faults, workloadHealth),
    allowsOnlyFixes: unhealthy.length > 0 || stops.length > 0,
    updated,
    findings,
    failedWorkloads,
    stops,
    unhealthyNodes: unhealthy.slice(0, maximumUnhealthy),
  };
}

function listJudgedNodes(pool: WatchedPool): readonly RolloutNode[] {
  const { realPool, nodeNamed } = pool.context;
  const members = realPool?.members ?? [];
  const isJudged = (member: RolloutNode): boolean =>
    isWatched(pool, member) && mayBeJudged(pool.context, member);
  if (members.length > 0) return members.filter(isJudged);

  // A forecast only simulates the rollout, so only its canaries count.
  const canaries = pool.progress.canaries.map((name) => nodeNamed(name));
  return canaries.filter((member) => member !== undefined).filter(isJudged);
}

/**
 * Whether a problem of the node may be the fault of an update. It always may if the record lists
 * the node as unhealthy, or still follows its update. Otherwise the node needs a recent update or a
 * version that has failed, and must not have gone down too late to blame that version.
 */
function isWatched(pool: WatchedPool, member: RolloutNode): boolean {
  const { context, progress, tracks, roles } = pool;
  if (wasUnhealthy(progress, member.name) || tracks.has(member.name)) return true;

  const hasSuspectVersion = pool.isAffected(member.name) || wasRecentlyUpdated(context, member);
  return hasSuspectVersion && !isLateOutage(context, progress, roles, member);
}

/** A node is not judged while it is set aside, is being removed, or another pool has it. */
function mayBeJudged({ setAside }: StartContext, member: RolloutNode): boolean {
  if (setAside.has(member.name) || member.isInOtherPool === true) return false;
  return !member.isBeingDeleted && whyBeingRemoved(member.node) === undefined;
}

/**
 * A node that may have joined the pool with the new version is not judged. But our drains send pods
 * there, and must not go on while those pods fail.
 */
function findProblemsOnJoinedNodes(pool: WatchedPool): readonly Finding[] {
  const { context, progress, workloadHealth } = pool;
  // `wasReady` is stored when a node starts whose drain will move a ready pod.
  const hasMovedPods = context.progress !== undefined && progress.wasReady !== undefined;
  if (!hasMovedPods) return [];

  const joined = (context.realPool?.members ?? [])
    .filter((member) => workloadHealth.mayBeNew(member))
    .filter((member) => !isWatched(pool, member) && mayBeJudged(context, member));

  // A pod counts only if its workload was healthy, and now has fewer ready pods than before.
  return joined.flatMap((member) =>
    workloadHealth
      .regressionsOn(member.name)
      .filter(({ pod, wasHealthy }) => wasHealthy && workloadHealth.isMissed(pod))
      .map((regression) => ({ ...regression, node: member })),
  );
}

/**
 * A pod that crashes again and again never shows five minutes of failure by itself. So any error
 * counts as a failure once the pod's workload blocks the version.
 */
function escalateIfWorkloadHasStop(finding: Finding, stops: readonly FailedWorkload[]): Finding {
  const isFailure = finding.hasError && stops.some((stop) => isPodOf(stop, finding.pod));
  return isFailure ? { ...finding, stage: 'failed' } : finding;
}

function failuresFirst(findings: readonly Finding[]): readonly Finding[] {
  return [
    ...findings.filter(({ stage }) => stage === 'failed'),
    ...findings.filter(({ stage }) => stage !== 'failed'),
  ];
}

/** Returns the names of the unhealthy nodes, sorted. */
function listUnhealthyNodes(
  progress: RolloutProgress,
  judged: readonly RolloutNode[],
  findings: readonly Finding[],
  stops: readonly FailedWorkload[],
): readonly string[] {
  // A slow pod or an unfinished fix does not make a node unhealthy, but keeps it so.
  const byFinding = findings
    .filter(
      ({ node, stage }) =>
        stage === 'failed' || (stage === 'slow' && wasUnhealthy(progress, node.name)),
    )
    .map(({ node }) => node.name);

  // A node stays unhealthy for as long as a workload that has failed there blocks the version.
  const byStop = stops
    .flatMap(({ nodes }) => nodes)
    .filter((name) => judged.some((member) => member.name === name));

  return [...new Set([...byFinding, ...byStop])].sort();
}

/** Reports the finding. A workload that blocks the version has a blocker of its own. */
export function unhealthyNodeBlocker(finding: Finding, isCanary = false): Blocker {
  const codeOnUpdatedNode = finding.pod === undefined ? 'NODE_WORSE' : 'PODS_NOT_STARTING';
  const code = isCanary ? 'CANARY_UNHEALTHY' : codeOnUpdatedNode;

  const about = summarizeFinding(finding, isCanary);
  return finding.stage === 'failed'
    ? blocked(code, describeFailure(finding, isCanary), { ...adviseRepair(finding), about })
    : blocked(code, describeProblemOnNode(finding, isCanary), { ...adviseWaiting(finding), about });
}

/** The summary of a pod's problem leaves out its comparison with other pods. */
export function summarizeFinding(finding: Finding, isCanary = false): Cause['about'] {
  const { node, description } = finding;
  const nodes = [node.name];
  if (description === undefined) return { nodes };
  return { nodes, summary: describeProblemOnNode({ ...finding, cause: description }, isCanary) };
}

function describeFailure(finding: Finding, isCanary: boolean): string {
  const { node, pod, cause } = finding;
  if (pod !== undefined) return describeProblemOnNode(finding, isCanary);
  if (isCanary) return `canary ${node.name} is unhealthy: ${cause}`;
  return `${node.name} has been unhealthy since its update: ${cause}`;
}

function describeProblemOnNode({ node, cause }: Finding, isCanary: boolean): string {
  return `on ${isCanary ? 'canary' : 'updated node'} ${node.name}, ${cause}`;
}

function adviseRepair({ node, pod }: Finding) {
  const repair = pod === undefined ? 'repair it' : 'repair the applications';
  const intro = `${repair}, or give the pool a fixed version; to go on with the node as it is,`;
  return advice({ type: 'accept', node: node.name, intro });
}

function adviseWaiting(finding: Finding): Pick<Cause, 'help' | 'until' | 'shownAs'> {
  const until = finding.failsAt === undefined ? undefined : timestamp(finding.failsAt);
  const deadline = until === undefined ? '' : `, and decides at ${formatTime(until)} at the latest`;
  const shownAs = finding.stage === 'starting' ? 'STARTING' : undefined;
  return { help: `the rollout waits for that${deadline}`, until, shownAs };
}
