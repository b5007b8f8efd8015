// Remembers how workloads were doing before an update, so that a later problem can be compared with
// that. The record has the number of ready pods in `wasReady`, and the problems in `broken`.
//
// An entry of `broken` has one of these forms:
//
// - `shop/db-0`: this pod had a problem, and its replacement has the same name.
// - `kube-system/proxy on node-1`: the pod of a DaemonSet, or a static pod, had one on that node.
// - `shop/db-1 unready`: this pod was a standby, which runs without being Ready.
// - `shop/web fails 2`: the whole workload had this kind of problem, and two of its pods were
//   healthy on old nodes. The number is left out if it is zero, and for the kind `restarts`.
//
// A pod with a wrong image tag gets an entry without a kind, even if its replacement has another
// name. The peers of a pod are the active pods of its workload that have the same template.
import type { Pod } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { isReady, itemsThatFit, own, podName } from '../../objects/helpers.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Track } from '../record/track.js';
import {
  belongsToNode,
  isActive,
  isActiveAndReady,
  isOfJob,
  nodeNameOf,
  stableNameOf,
} from './pods.js';
import { templateKey, templateName } from './workload-names.js';
import {
  diagnoseOnNode,
  hasWrongImageTag,
  type HealthContext,
  type ProblemKind,
  problemKinds,
  showsProblem,
} from './workload-peers.js';

export type WorkloadMemory = Pick<RolloutProgress, 'wasReady' | 'broken'>;

/** By template key. The workloads that were evicted last are at the end. */
type ReadyCounts = Map<string, number>;

/**
 * The entries of `broken`, the newest last. Each has the number of the workload's pods that were
 * healthy on old nodes meanwhile. Only a whole workload that fails or is unready stores one.
 */
type Problems = Map<string, number>;

/** The value of an entry that stores no number. For a whole workload, it means no healthy pod. */
const noHealthyCount = 0;

/** These keep the record small. What was added last stays. */
const maximumReadyCounts = 1000;
const maximumBrokenCharacters = 10_000;

/** Returns what to store when these nodes begin their updates. */
export function rememberWorkloads(health: HealthContext, nodes: readonly string[]): WorkloadMemory {
  const readyCounts: ReadyCounts = new Map(Object.entries(health.memory.wasReady ?? {}));
  const problems: Problems = new Map(health.earlierProblems);
  const podsOnNodes = nodes.flatMap((name) => health.context.podsOn(name)).filter(isActive);

  for (const replicas of groupBy(podsOnNodes, templateName).values()) {
    const [pod] = replicas;
    const losesReadyPod = replicas.some(isReady) && !belongsToNode(pod) && !isOfJob(pod);
    if (losesReadyPod) noteReadyCount(health, pod, readyCounts);

    forgetEndedProblems(health, pod, problems);

    // What an earlier version has broken is no reason to ignore a problem, so only old nodes count.
    const oldPods = replicas.filter((replica) => health.versions.isOld(nodeNameOf(replica)));
    for (const oldPod of oldPods) notePodProblems(health, oldPod, problems);
    if (losesReadyPod && oldPods.length > 0) noteStandbys(health, pod, problems);
  }
  notePoolProblems(health, problems);

  return { wasReady: formatReadyCounts(readyCounts), broken: formatProblems(problems) };
}

function noteReadyCount({ findPeers }: HealthContext, pod: Pod, readyCounts: ReadyCounts): void {
  const key = templateKey(pod);
  const { pods, readyCount } = findPeers(pod);

  // A workload may still be recovering from an earlier drain, so its count falls only while all its
  // pods are Ready.
  const count = pods.every(isActiveAndReady)
    ? readyCount
    : Math.max(readyCount, readyCounts.get(key) ?? 0);

  // Deleting the key first moves it to the end.
  readyCounts.delete(key);
  readyCounts.set(key, count);
}

/** Forgets a problem of the pod's workload once no peer has it, and no peer fails. */
function forgetEndedProblems(
  { context, findPeers }: HealthContext,
  pod: Pod,
  problems: Problems,
): void {
  // Most pools have no problem to forget, and need no look at the peers.
  if (problems.size === 0) return;

  const { pods } = findPeers(pod);
  for (const kind of problemKinds) {
    const persists = pods.some(
      (peer) => showsProblem(context, peer, kind) || showsProblem(context, peer, 'fails'),
    );
    if (!persists) problems.delete(workloadEntry(pod, kind));
  }
}

function notePodProblems(health: HealthContext, pod: Pod, problems: Problems): void {
  if (hasProblemOfItsOwn(health, pod)) problems.set(podEntry(pod), noHealthyCount);
  else problems.delete(podEntry(pod));

  if (showsProblem(health.context, pod, 'restarts')) {
    problems.set(workloadEntry(pod, 'restarts'), noHealthyCount);
  }
}

/** Whether the pod has a problem, and can be recognized after the update by its node or name. */
function hasProblemOfItsOwn({ context }: HealthContext, pod: Pod): boolean {
  if (belongsToNode(pod)) return diagnoseOnNode(context, pod) !== undefined;

  const keepsItsName = stableNameOf(pod) === podName(pod);
  return keepsItsName && showsProblem(context, pod, 'unready');
}

/**
 * Notes the peers that have been running for a while without being Ready. The drain lowers the
 * number of ready pods, which must not make such a standby look like a regression.
 */
function noteStandbys({ context, findPeers }: HealthContext, pod: Pod, problems: Problems): void {
  for (const peer of findPeers(pod).pods) {
    const problem = diagnoseOnNode(context, peer);
    if (problem?.kind === 'unready' && problem.stage === 'failed') {
      problems.set(standbyEntry(peer, 'unready'), noHealthyCount);
    }
  }
}

/** Notes wrong image tags, and the problems of whole workloads on old nodes, across the pool. */
function notePoolProblems(health: HealthContext, problems: Problems): void {
  const { context, members, findPeers } = health;
  const podsWithProblems = members
    .flatMap(({ name }) => context.podsOn(name))
    .filter(
      (pod) => showsProblem(context, pod, 'unready') || showsProblem(context, pod, 'restarts'),
    );

  for (const pod of podsWithProblems) {
    if (hasWrongImageTag(health, pod)) problems.set(podEntry(pod), noHealthyCount);

    const { problemsOnOldNodes, healthyOnOldNodes } = findPeers(pod);
    for (const kind of problemsOnOldNodes) {
      const healthyCount = kind === 'restarts' ? noHealthyCount : healthyOnOldNodes.length;
      problems.set(workloadEntry(pod, kind), healthyCount);
    }
  }
}

/** The entry for a pod and its replacement. */
function podEntry(pod: Pod): string {
  return belongsToNode(pod) ? `${stableNameOf(pod)} on ${pod.spec?.nodeName}` : stableNameOf(pod);
}

/** The entry for a standby, by the pod's own name. Only the kind `unready` is ever stored. */
function standbyEntry(pod: Pod, kind: ProblemKind): string {
  return `${podName(pod)} ${kind}`;
}

/** The entry for one kind of problem that the pod's whole workload has. */
function workloadEntry(pod: Pod, kind: ProblemKind): string {
  return `${templateName(pod)} ${kind}`;
}

function formatReadyCounts(readyCounts: ReadyCounts): WorkloadMemory['wasReady'] {
  if (readyCounts.size === 0) return undefined;
  return Object.fromEntries([...readyCounts].slice(-maximumReadyCounts));
}

/** A stored entry ends with its number of healthy pods, if it has any: `shop/web fails 2`. */
function formatProblems(problems: Problems): WorkloadMemory['broken'] {
  const entries = [...problems].map(([entry, healthyCount]) =>
    healthyCount === noHealthyCount ? entry : `${entry} ${healthyCount}`,
  );
  const newest = itemsThatFit(entries.toReversed(), maximumBrokenCharacters).toReversed();
  return newest.length > 0 ? newest : undefined;
}

/** The inverse of `formatProblems`. */
export function parseEarlierProblems({ broken = [] }: WorkloadMemory): ReadonlyMap<string, number> {
  const problems: Problems = new Map();
  for (const stored of broken) {
    const [, entry, healthyCount] = /^(.* (?:fails|unready)) (\d+)$/.exec(stored) ?? [];
    if (entry === undefined) problems.set(stored, noHealthyCount);
    else problems.set(entry, Number(healthyCount));
  }
  return problems;
}

/** Whether the pod or its whole workload already had such a problem before the update. */
export function failedBefore(
  health: HealthContext,
  pod: Pod,
  kind: ProblemKind,
  track: Track | undefined,
): boolean {
  if (judgeEarlierOutage(health, pod, kind) === 'ongoing') return true;

  // If the whole workload was down and has recovered, the pod's own entries date from that outage.
  // They do not show a problem of its own.
  if (judgeEarlierOutage(health, pod, 'unready') === 'over') return false;

  return (
    health.earlierProblems.has(podEntry(pod)) ||
    health.earlierProblems.has(standbyEntry(pod, kind)) ||
    track?.baseline?.unready.includes(stableNameOf(pod)) === true
  );
}

/**
 * A problem of a whole workload is over once more of its pods are healthy on old nodes. If all
 * failing pods leave the old nodes meanwhile, that number never rises, and the workload's failures
 * stay ignored.
 */
function judgeEarlierOutage(
  { earlierProblems, findPeers }: HealthContext,
  pod: Pod,
  kind: ProblemKind,
): 'none' | 'ongoing' | 'over' {
  const healthyCountThen = earlierProblems.get(workloadEntry(pod, kind));
  if (healthyCountThen === undefined) return 'none';

  // Between two restarts, any pod looks healthy.
  if (kind === 'restarts') return 'ongoing';

  return findPeers(pod).healthyOnOldNodes.length > healthyCountThen ? 'over' : 'ongoing';
}

/** Whether a drain has moved the pod's workload, which now has fewer ready pods than before. */
export function isMissed(health: HealthContext, pod: Pod): boolean {
  const countBefore = readyCountBefore(health, pod);
  return countBefore !== undefined && health.findPeers(pod).readyCount < countBefore;
}

/** How many ready pods the pod's workload had before a drain moved it, if the record says so. */
export function readyCountBefore({ memory }: HealthContext, pod: Pod): number | undefined {
  return own(memory.wasReady, templateKey(pod));
}
