// The failed workloads that block a version. A stop is stored by workload, and not by pod or node,
// so that removing pods or nodes does not end it.
import type { Pod } from '@gardener-inplace/api';
import { groupBy, isReady, lazy } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import { faultsSinceUpdate, hasWayBackCordon, type Roles, type RolloutNode } from '../node.js';
import { type FailedWorkload, hasLapsed, workloadNamespace } from '../record/failed-workload.js';
import type { PastFault } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { followUnaffectedPods, hasFailed, isUnaffectedPod } from './unaffected-pods.js';
import { cannotClearVersion, isWarningOver, lapsed } from './lapse.js';
import { followFailedVersions, hasLaterVersion } from './later-versions.js';
import { isActive, stableNameOf, startupAllowance, diagnosePod } from './pods.js';
import { whyStopEnds, isAccepted } from './stop-ends.js';
import {
  type Finding,
  type PodRegression,
  templateKey,
  type WorkloadHealth,
} from './workload-health.js';
import { isPodOf, identifyWorkload, workloadTitle } from './workload-names.js';

/** An outage must not fill the record. */
const maximumFailedWorkloads = 20;
const maximumNodes = 10;
const maximumDescriptionLength = 200;

/** A pod's regression, with the updated node on which it was observed. */
type ObservedRegression = PodRegression & { readonly node: RolloutNode };

const isObservedRegression = (finding: Finding): finding is ObservedRegression =>
  finding.wasHealthy === true;

/** A pod that is only slow has not failed yet. */
export const showsFailure = ({ hasError, stage }: Pick<Finding, 'hasError' | 'stage'>): boolean =>
  hasError === true || stage === 'failed';

/** For how many milliseconds the workload has failed in all. */
export const failureTime = (
  { failedFor = 0, failingSince }: FailedWorkload,
  time: number,
): number => failedFor + Math.max(0, time - (parseTime(failingSince) ?? time));

/**
 * Whether the workload fails on old nodes too, so that the version is not at fault. A failure that
 * does not block the version yet may be the beginning of an outage. Once it does, a failure on old
 * nodes may be a second fault.
 */
export const isExplainedByOldNodes = (
  workloadHealth: WorkloadHealth,
  workload: FailedWorkload,
): boolean =>
  workload.stands !== true &&
  !hasLapsed(workload) &&
  workloadHealth.failsOnOldNodes(workload.witness, workload.trouble);

/** The workloads that block the version. */
export const activeStops = (
  context: Pick<StartContext, 'setAside'>,
  workloads: readonly FailedWorkload[] = [],
): readonly FailedWorkload[] =>
  workloads.filter(({ stands, name }) => stands === true && !isAccepted(context, name));

/**
 * Carries the failed workloads over to a new rollout. A new target may be the fix. An acceptance
 * was about the old target, but a recurring pool's next round may bring the same version.
 */
export function inNewRollout(
  context: StartContext,
  workloads: readonly FailedWorkload[],
): readonly FailedWorkload[] {
  const isOpen = ({ name }: FailedWorkload): boolean => !isAccepted(context, name);
  const isDown = (workload: FailedWorkload): boolean =>
    (context.pods ?? []).some((pod) => !isReady(pod) && isPodOf(workload, pod));
  if (context.isNewRound === true) return workloads.filter((each) => isOpen(each) || isDown(each));
  const anew = {
    hasNewTarget: true,
    unattendedSince: undefined,
    trials: undefined,
    notified: undefined,
  };
  return workloads.filter(isOpen).map((each) => ({ ...each, ...anew }));
}

/**
 * The stored workloads. Earlier releases stored only the key of one that had failed and moved away.
 */
export function storedWorkloads(
  { pods = [], now }: StartContext,
  progress: RolloutProgress,
): readonly FailedWorkload[] {
  const { failedWorkloads = [], unproven, canaries } = progress;
  const pod = unproven && pods.find((each) => templateKey(each) === unproven.witness);
  if (pod === undefined || failedWorkloads.some((each) => isPodOf(each, pod))) {
    return failedWorkloads;
  }
  return [
    ...failedWorkloads,
    {
      ...firstSeen(pod, 'fails', 'one of its pods failed', now),
      nodes: canaries.slice(0, 1),
      stands: true,
    },
  ];
}

const firstSeen = (
  pod: Pod,
  problemKind: FailedWorkload['trouble'],
  description: string,
  now: string,
): FailedWorkload => ({
  ...identifyWorkload(pod),
  lastingName: stableNameOf(pod),
  witness: templateKey(pod),
  trouble: problemKind,
  nodes: [],
  seen: description.slice(0, maximumDescriptionLength),
  seenAt: now,
});

interface WorkloadHealthFacts {
  readonly findings: readonly Finding[];
  readonly workloadHealth: WorkloadHealth;
  /** The recently updated nodes that are back in service. */
  readonly updated: readonly RolloutNode[];
  readonly isAffected: (node: string) => boolean;
  /** The past faults of updated nodes. */
  readonly harms: readonly PastFault[];
  readonly roles: Roles;
}

/** What the pods show about one workload. */
interface PodEvidence {
  readonly regressions: readonly ObservedRegression[];
  /** Those that can show that it runs on the version. */
  readonly pods: readonly Pod[];
  /** On any node, or on none. */
  readonly all: readonly Pod[];
}

/**
 * Brings the stored workloads up to date, and adds those that have begun to fail. Those that block
 * the version come first.
 */
export function followFailedWorkloads(
  context: StartContext,
  earlier: readonly FailedWorkload[],
  facts: WorkloadHealthFacts,
): readonly FailedWorkload[] {
  const regressionsByWorkload = groupBy(facts.findings.filter(isObservedRegression), ({ pod }) =>
    workloadTitle(identifyWorkload(pod)),
  );
  const stored = earlier.filter((each) => !isWarningOver(context, each, facts.harms));
  const added = [...regressionsByWorkload].flatMap(([title, regressions]) => {
    // A lapsed stop is about other versions, so a new failure gets an entry of its own.
    const first = stored.some((each) => workloadTitle(each) === title && !hasLapsed(each))
      ? undefined
      : regressions.find(showsFailure);
    return first === undefined
      ? []
      : firstSeen(first.pod, first.kind, first.description, context.now);
  });
  const podsOf = podsByWorkload(context);
  const accepted = stored.filter(({ name }) => isAccepted(context, name));
  const followed = [
    ...stored.filter((each) => !accepted.includes(each)),
    ...added.sort((a, b) => (a.name < b.name ? -1 : 1)),
  ].flatMap((workload) => {
    const all = podsOf(workload);
    const pods = all
      .filter(runsOnTarget(context, workload, facts))
      .filter((pod) => !isUnaffectedPod(workload, pod));
    return (
      followWorkload(
        context,
        workload,
        { regressions: regressionsByWorkload.get(workloadTitle(workload)) ?? [], pods, all },
        facts,
      ) ?? []
    );
  });
  return [
    ...followed.sort((a, b) => rankWorkload(a) - rankWorkload(b)).slice(0, maximumFailedWorkloads),
    ...accepted,
  ];
}

/** Within a rank the older entry stays, so that its time adds up. */
function rankWorkload(workload: FailedWorkload): number {
  if (workload.stands === true) return 0;
  if (workload.failingSince !== undefined) return 1;
  return hasLapsed(workload) ? 2 : 3;
}

function podsByWorkload({ pods = [] }: StartContext): (workload: FailedWorkload) => readonly Pod[] {
  const byNamespace = lazy(() => groupBy(pods, ({ metadata }) => metadata?.namespace ?? ''));
  return (workload) =>
    (byNamespace().get(workloadNamespace(workload)) ?? []).filter(
      (pod) => isActive(pod) && isPodOf(workload, pod),
    );
}

/**
 * Whether the workload has recovered on this node before, and now fails on others. That host may no
 * longer have the version.
 */
export const hasRecoveredThere = (
  faults: readonly PastFault[],
  { name, nodes }: FailedWorkload,
  member: RolloutNode,
): boolean =>
  !nodes.includes(member.name) &&
  faultsSinceUpdate(faults, member).some(
    ({ node, subject }) => node === member.name && subject === name,
  );

/**
 * Returns a function that says whether a pod is on a node with the pool's target. In a recurring
 * pool, a host that has not asked for the update is done too, and counts only if the pool has gone
 * back to what that host runs.
 */
function runsOnTarget(
  { nodeNamed, isRecurring }: StartContext,
  workload: FailedWorkload,
  facts: WorkloadHealthFacts,
) {
  const { hasNewTarget, nodes, stands } = workload;
  const hasFix = (member: RolloutNode | undefined): boolean =>
    member === undefined || member.isOfThisRollout === true;
  const isReplaced =
    hasNewTarget === true && facts.updated.some(hasFix) && nodes.map(nodeNamed).every(hasFix);
  const hasVersion = (member: RolloutNode): boolean =>
    stands === true ? facts.isAffected(member.name) : facts.workloadHealth.isNew(member);
  return ({ spec }: Pod): boolean => {
    const member = nodeNamed(spec?.nodeName ?? '');
    if (
      member?.state !== 'done' ||
      !member.isReady ||
      hasRecoveredThere(facts.harms, workload, member)
    ) {
      return false;
    }
    // A user who has taken the way back decides when the workload is tried again.
    if (hasWayBackCordon(member)) return false;
    return isRecurring !== true || isReplaced || hasVersion(member);
  };
}

/** Undefined if the workload no longer counts against the version. */
function followWorkload(
  context: StartContext,
  before: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): FailedWorkload | undefined {
  const failing = evidence.regressions.filter(showsFailure);
  const seenOn = [...new Set([...before.nodes, ...failing.map(({ node }) => node.name).sort()])];
  const nodes = seenOn.filter((name) => !isAccepted(context, name)).slice(0, maximumNodes);
  if (failing.length === 0 && isExplainedByOldNodes(facts.workloadHealth, before)) return undefined;

  const followed = hasLapsed(before)
    ? followWarning(context, before, facts)
    : followFailure(context, { ...before, nodes }, evidence, facts);
  const end = whyStopEnds(
    context,
    { ...followed, nodes: seenOn },
    hasLapsed(before) ? [] : evidence.pods,
  );
  if (end === 'lapses') return lapsed(followed, context.now);
  return end === undefined ? followed : undefined;
}

/**
 * A lapsed stop becomes active again if a version on which the workload failed comes back. A
 * workload that returns is judged like any other.
 */
function followWarning(
  context: StartContext,
  before: FailedWorkload,
  { isAffected }: WorkloadHealthFacts,
): FailedWorkload {
  const followed = { ...before, accused: followFailedVersions(context, before, [], isAffected) };
  return hasLaterVersion(context, followed)
    ? followed
    : { ...followed, stands: true, lapsedAt: undefined };
}

function followFailure(
  context: StartContext,
  before: FailedWorkload,
  evidence: PodEvidence,
  facts: WorkloadHealthFacts,
): FailedWorkload {
  const { time, now } = context;
  const failing = evidence.regressions.filter(showsFailure);
  const healthySince = seemsHealthy(before, evidence, facts)
    ? (before.wellSince ?? now)
    : undefined;
  const failedFor = failureTime(before, time);
  const blocksVersion =
    before.stands === true ||
    failing.some(({ stage }) => stage === 'failed' || failedFor >= startupAllowance);
  const hasNewTarget =
    before.hasNewTarget === true && !failing.some(({ node }) => node.state === 'done');
  const { kind, name, lastingName, witness, trouble, nodes, seen, seenAt } = before;
  const common = {
    kind,
    name,
    lastingName,
    witness,
    trouble,
    nodes,
    seen,
    seenAt,
    wellSince: healthySince,
    hasNewTarget: hasNewTarget || undefined,
  };
  if (!blocksVersion && failing.length === 0) return { ...common, failedFor };
  if (!blocksVersion) {
    return { ...common, failedFor: before.failedFor, failingSince: before.failingSince ?? now };
  }

  const culprits = failing.map(({ node }) => node);
  const failedVersions = followFailedVersions(
    context,
    { ...before, hasNewTarget },
    culprits,
    facts.isAffected,
  );
  const { unattendedSince = now, notified, goneSince = now } = before;
  // Any host that has been updated since may have the fix.
  const isSameUpdate =
    before.accused === undefined ||
    (before.accused.until === failedVersions.until &&
      before.accused.isLeft === failedVersions.isLeft);
  const trials = isSameUpdate ? before.trials : undefined;
  const unattended = isBeingFixed(context, common, evidence, facts.roles)
    ? {}
    : { unattendedSince, trials, notified };
  const isOld = ({ spec }: Pod): boolean => facts.workloadHealth.isOld(spec?.nodeName ?? '');
  const onOtherNodes = evidence.all.filter(
    (pod) => pod.spec?.nodeName !== undefined && !isOld(pod),
  );
  const failingPods = failing.map(({ pod }) => pod);
  return {
    ...common,
    stands: blocksVersion,
    ...unattended,
    accused: failedVersions,
    goneSince: cannotClearVersion(before, evidence.all, isOld, time) ? goneSince : undefined,
    ...(!hasNewTarget && followUnaffectedPods(before, onOtherNodes, failingPods, time)),
  };
}

/**
 * A pod that restarts where the workload failed has proved nothing. One that still fails counts,
 * even if its problem is now ignored because of an outage.
 */
function seemsHealthy(
  workload: FailedWorkload,
  { regressions, pods }: PodEvidence,
  { updated }: WorkloadHealthFacts,
): boolean {
  const stillFails = (pod: Pod): boolean =>
    !isReady(pod) &&
    hasFailed(workload, pod) &&
    updated.some(({ name }) => name === pod.spec?.nodeName);
  const isSeen = regressions.some(
    (each) => showsFailure(each) || workload.nodes.includes(each.node.name),
  );
  return pods.some(isReady) && !isSeen && !pods.some(stillFails);
}

/** Whether a node is taking a fix, or the workload is starting on one that has a new target. */
function isBeingFixed(
  context: StartContext,
  { hasNewTarget, nodes }: FailedWorkload,
  { pods }: PodEvidence,
  { workloadTrialNode }: Roles,
): boolean {
  const { nodeNamed, time } = context;
  const isUpdating = (member: RolloutNode | undefined): boolean =>
    member?.state === 'updating' && member.name !== workloadTrialNode;
  if (hasNewTarget !== true) return nodes.map(nodeNamed).some(isUpdating);
  const problems = pods.map((pod) => diagnosePod(pod, time, undefined));
  return (
    context.nodes.some(isUpdating) ||
    problems.some((each) => each === undefined || !showsFailure(each))
  );
}
