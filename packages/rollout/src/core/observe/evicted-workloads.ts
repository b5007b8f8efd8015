// With `waitForPods`, the next wave waits until the workloads that the last one evicted have
// recovered. This file notes those workloads before the drain, checks them afterwards, and times
// the wait for those that cannot be read.
import { type Pod, resources, type ResourceType } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import {
  controllerOf,
  countWhere,
  groupByNonEmptyKey,
  isReady,
  itemsThatFit,
  own,
  podName,
} from '../../objects/helpers.js';
import { sortByNamespaceAndName } from '../../objects/read.js';
import { hasRunningUpdate } from '../node.js';
import { noProgress, type RolloutProgress, type WorkloadFacts } from '../record/progress.js';
import type { StartContext } from '../types.js';
import {
  belongsToNode,
  isActive,
  isActiveAndReady,
  isCrashLooping,
  isUnreadyAndUnfinished,
  shouldBeReady,
  workloadOf,
} from './pods.js';
import type { Tracking } from './tracks.js';
import type { WorkloadHealth } from './workload-health.js';
import { templateHashSuffix } from './workload-names.js';

/**
 * These keep the stored progress well below the 256 KiB that annotations may take. The facts, which
 * are needed to recognize a scale-down, fit for about 300 workloads.
 */
const maximumEvictedWorkloads = 2000;
const maximumFactCharacters = 20_000;
/** At most this many workloads are read for one plan. */
const maximumReads = 100;

/**
 * The built-in controllers with `spec.replicas`. For other kinds, we know neither the resource nor
 * the meaning of that field.
 */
const workloadResources: readonly ResourceType[] = [
  resources.replicaSets,
  resources.deployments,
  { ...resources.deployments, plural: 'statefulsets', kind: 'StatefulSet' },
];

type StoredWorkloads = Pick<RolloutProgress, 'workloads' | 'workloadFacts'>;

/** A stored workload, with the active pods that it has now. */
interface EvictedWorkload extends WorkloadFacts {
  readonly uid: string;
  readonly readyBefore: number;
  readonly pods: readonly Pod[];
}

/** Why the pods of the last wave do not count as ready again. */
export interface RecoveryProblem {
  readonly cause: string;
  /**
   * Set if pods do not exist at all. Absent if the problem is a pod that is down.
   *
   * - `wanted`: the workload still asks for the missing pods.
   * - `unseen`: its desired replicas cannot be read, so it may just have been scaled down.
   */
  readonly missing?: 'wanted' | 'unseen';
}

/** With `waitForPods`, returns why the pods of a finished wave do not count as ready again. */
export function findWaveProblem(
  context: StartContext,
  progress: RolloutProgress,
  tracks: Tracking['tracks'],
  workloadHealth: WorkloadHealth,
): RecoveryProblem | undefined {
  if (context.policy.waitForPods !== true) return undefined;
  if (hasRunningUpdate(context)) return undefined;

  const podsWithRegressions = progress.lastWave
    .filter((name) => !context.setAside.has(name))
    .flatMap((name) => workloadHealth.regressionsOn(name, tracks.get(name)))
    .map(({ pod }) => pod);
  return findRecoveryProblem(context, progress, podsWithRegressions);
}

/** Returns since when the wave has waited for missing pods of a workload that cannot be read. */
export function followUnseenSince(
  { now }: StartContext,
  before: RolloutProgress,
  waveProblem: RecoveryProblem | undefined,
): string | undefined {
  if (waveProblem?.missing === undefined) return undefined;
  if (waveProblem.missing === 'unseen') return before.unseenSince ?? now;

  // A conductor that can read the workload keeps the stored time. Otherwise it and a conductor that
  // cannot read the workload would overwrite each other's record.
  return before.unseenSince;
}

/**
 * Returns why the last wave has not recovered, or undefined if it has.
 *
 * @param regressedPods the pods that have a regression on the nodes of that wave
 */
export function findRecoveryProblem(
  context: StartContext,
  progress: RolloutProgress,
  regressedPods: readonly Pod[],
): RecoveryProblem | undefined {
  // A workload that cannot be read may just have been scaled down, so any other problem goes first.
  let unseenProblem: RecoveryProblem | undefined;
  for (const workload of readEvictedWorkloads(progress, context.pods ?? [])) {
    const problem = findWorkloadProblem(context, workload);
    if (problem === undefined) continue;
    if (problem.missing !== 'unseen') return problem;
    unseenProblem ??= problem;
  }

  const unreadyPod = findOtherUnreadyPod(progress, regressedPods);
  return unreadyPod === undefined ? unseenProblem : unreadyPodProblem(unreadyPod);
}

function readEvictedWorkloads(
  { workloads, workloadFacts = [] }: RolloutProgress,
  allPods: readonly Pod[],
): readonly EvictedWorkload[] {
  if (workloads.length === 0) return [];

  const podsByWorkload = groupByNonEmptyKey(allPods.filter(isActive), workloadOf);
  return workloads.map(([uid, readyBefore], index) => ({
    uid,
    readyBefore,
    pods: sortByNamespaceAndName(podsByWorkload.get(uid) ?? []),
    ...workloadFacts[index],
  }));
}

/**
 * A workload has recovered when it has as many ready pods as before, or as it wants now, and no
 * more crash loops than before.
 */
function findWorkloadProblem(
  { rules, realPool }: StartContext,
  workload: EvictedWorkload,
): RecoveryProblem | undefined {
  const { uid, readyBefore, pods, crashing: crashingBefore = 0, isFinite } = workload;

  const namespace = findNamespace(workload);
  if (namespace !== undefined && !rules.countsWorkloadsIn(namespace)) return undefined;

  const crashingPod = pods.find(isCrashLooping);
  if (crashingPod !== undefined && countWhere(pods, isCrashLooping) > crashingBefore) {
    return unreadyPodProblem(crashingPod);
  }

  // A pod that runs to completion is also fine once it has finished its work.
  const isUp = (pod: Pod): boolean =>
    isFinite === true ? !isUnreadyAndUnfinished(pod) : isReady(pod);
  const desiredCount = own(realPool?.replicas, uid);
  const wantedCount = Math.min(readyBefore, desiredCount ?? readyBefore);
  const upCount = countWhere(pods, isUp);
  if (upCount >= wantedCount) return undefined;

  const unreadyPod = pods.find((pod) => !isUp(pod));
  if (unreadyPod !== undefined) return unreadyPodProblem(unreadyPod);

  const cause = `${describeWorkload(workload)} has ${upCount} of ${wantedCount} pods`;
  if (desiredCount !== undefined) return { cause, missing: 'wanted' };

  // Pods that run to completion may never be replaced.
  return isFinite === true ? undefined : { cause, missing: 'unseen' };
}

/** The record may have had no room for a workload's owner. Its pods then show the namespace. */
function findNamespace({ owner, pods }: EvictedWorkload): string | undefined {
  return owner === undefined ? pods[0]?.metadata?.namespace : parseOwner(owner).object.namespace;
}

function describeWorkload({ uid, owner }: EvictedWorkload): string {
  if (owner === undefined) return `the workload with UID ${uid}`;

  // A ReplicaSet is named after its Deployment.
  if (owner.startsWith('ReplicaSet/') && templateHashSuffix.test(owner)) {
    return owner.replace(templateHashSuffix, '').replace('ReplicaSet/', 'Deployment ');
  }
  return owner.replace('/', ' ');
}

function unreadyPodProblem(pod: Pod): RecoveryProblem {
  return { cause: `pod ${podName(pod)} is ${isCrashLooping(pod) ? 'crash-looping' : 'not ready'}` };
}

/** Returns a pod that is down although its workload was not evicted. Crash loops come first. */
function findOtherUnreadyPod(progress: RolloutProgress, pods: readonly Pod[]): Pod | undefined {
  const otherPods = withoutStoredWorkloads(pods, progress);
  return (
    otherPods.find(isCrashLooping) ??
    otherPods.find((pod) => shouldBeReady(pod) && isUnreadyAndUnfinished(pod))
  );
}

function withoutStoredWorkloads(pods: readonly Pod[], stored: StoredWorkloads): readonly Pod[] {
  const uids = new Set<string | undefined>(stored.workloads.map(([uid]) => uid));
  return pods.filter((pod) => !uids.has(workloadOf(pod)));
}

/**
 * With `waitForPods`, the next wave waits for the workloads whose pods this one evicts. The wait
 * for workloads that cannot be read begins anew.
 */
export function listAwaitedWorkloads(
  { policy, podsOn, pods = [] }: StartContext,
  progress: RolloutProgress,
  selectionBlocker: Blocker | undefined,
  started: readonly string[],
): Pick<RolloutProgress, 'workloads' | 'workloadFacts' | 'unseenSince'> {
  // Each wave normally begins with an empty list. But the update to a fixed version may start while
  // the pool still waits for the pods of the last wave. Those workloads then stay on the list.
  const earlier = selectionBlocker?.code === 'PODS_NOT_READY' ? progress : noProgress;

  const awaited =
    policy.waitForPods === true
      ? addEvictedWorkloads(started.flatMap(podsOn), pods, earlier)
      : addEvictedWorkloads([], [], earlier);
  return { ...awaited, unseenSince: undefined };
}

/**
 * Adds the workloads that lose a pod in a drain to those that the pool still waits for.
 *
 * @param podsOnNodes the pods on the nodes that are about to be drained
 */
export function addEvictedWorkloads(
  podsOnNodes: readonly Pod[],
  allPods: readonly Pod[],
  stored: StoredWorkloads,
): StoredWorkloads {
  const evictedPods = withoutStoredWorkloads(podsOnNodes, stored).filter(
    (pod) => shouldBeReady(pod) && !belongsToNode(pod),
  );
  const storedCount = new Set(stored.workloads.map(([uid]) => uid)).size;
  const added = [...groupByNonEmptyKey(evictedPods, workloadOf)].slice(
    0,
    maximumEvictedWorkloads - storedCount,
  );

  // The two lists are matched by index, so a workload whose facts were dropped gets empty ones.
  const workloads = [...stored.workloads];
  const facts = workloads.map((_, index) => stored.workloadFacts?.[index] ?? {});

  const podsByWorkload = groupByNonEmptyKey(allPods, workloadOf);
  for (const [uid, [evictedPod]] of added) {
    const pods = podsByWorkload.get(uid) ?? [];
    workloads.push([uid, countWhere(pods, isActiveAndReady)]);
    facts.push(collectFacts(evictedPod, pods));
  }

  const factsThatFit = itemsThatFit(facts, maximumFactCharacters);
  return { workloads, workloadFacts: factsThatFit.length > 0 ? factsThatFit : undefined };
}

/** Defaults are left undefined, so that they take no room in the record. */
function collectFacts(evictedPod: Pod, pods: readonly Pod[]): WorkloadFacts {
  const crashingCount = countWhere(pods, isCrashLooping);
  const restartPolicy = evictedPod.spec?.restartPolicy ?? 'Always';

  return {
    owner: formatOwner(evictedPod),
    crashing: crashingCount > 0 ? crashingCount : undefined,
    isFinite: restartPolicy === 'Always' ? undefined : true,
  };
}

/** Names a pod's controller as `kind/namespace/name`. */
export function formatOwner(pod: Pod): string {
  const { apiVersion = '', kind = '', name = '' } = controllerOf(pod) ?? {};

  // Extensions have kinds of the same names, such as the StatefulSet of OpenKruise. So a group with
  // a domain is added to the kind.
  const group = apiVersion.includes('.') ? `.${apiVersion.split('/')[0]}` : '';
  return `${kind}${group}/${pod.metadata?.namespace ?? ''}/${name}`;
}

/** The object that `formatOwner` names. Its resource is undefined unless it is a built-in one. */
export function parseOwner(owner: string) {
  const [kind, namespace = '', name = ''] = owner.split('/');
  return {
    resource: workloadResources.find((resource) => resource.kind === kind),
    object: { namespace, name },
  };
}

/** A workload whose desired number of replicas a plan needs. */
export interface AwaitedWorkload {
  readonly uid: string;
  readonly resource: ResourceType;
  readonly object: { readonly namespace: string; readonly name: string };
}

/**
 * Returns the evicted workloads that have fewer pods than were ready before. Only the workload
 * itself shows whether it was scaled down, or cannot create its pods.
 */
export function workloadsToRead(
  progress: RolloutProgress,
  allPods: readonly Pod[],
): readonly AwaitedWorkload[] {
  const awaited: AwaitedWorkload[] = [];
  for (const { uid, owner, pods, readyBefore } of readEvictedWorkloads(progress, allPods)) {
    if (owner === undefined || pods.length >= readyBefore) continue;

    const { resource, object } = parseOwner(owner);
    if (resource !== undefined) awaited.push({ uid, resource, object });
  }
  return awaited.slice(0, maximumReads);
}
