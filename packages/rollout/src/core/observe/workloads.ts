import { type Pod, resources, type ResourceType } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { controllerOf, countWhere, groupBy, isReady, own } from '../../objects/helpers.js';
import { inOrder } from '../../objects/read.js';
import type { RolloutProgress, WorkloadFacts } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { itemsThatFit } from './baseline.js';
import {
  isActive,
  isCrashLooping,
  isActiveAndReady,
  isUnreadyAndUnfinished,
  describeUnreadyPod,
  shouldBeReady,
  workloadOf,
} from './pods.js';
import { templateHashSuffix } from './workload-names.js';

/** These keep the stored progress well below the 256 KiB that annotations may take. */
const maximumEvictedWorkloads = 2000;
const maximumFactCharacters = 20_000;
/** At most this many workloads are read for one plan. */
const maximumReads = 100;

/**
 * Built-in controllers with `spec.replicas`. Of other kinds, neither the resource nor the meaning
 * of that field is known.
 */
const workloadResources: readonly ResourceType[] = [
  resources.replicaSets,
  resources.deployments,
  { ...resources.deployments, plural: 'statefulsets', kind: 'StatefulSet' },
];

export function formatOwner(pod: Pod): string {
  const { apiVersion = '', kind = '', name = '' } = controllerOf(pod) ?? {};
  // Extensions have kinds of the same names, such as the StatefulSet of OpenKruise.
  const group = apiVersion.includes('.') ? `.${apiVersion.split('/')[0]}` : '';
  return `${kind}${group}/${pod.metadata?.namespace ?? ''}/${name}`;
}

/** The object that `formatOwner` names. Its resource is undefined unless it is a built-in one. */
export function workloadNamed(owner: string) {
  const [kind, namespace = '', name = ''] = owner.split('/');
  return {
    resource: workloadResources.find((each) => each.kind === kind),
    object: { namespace, name },
  };
}

type Workloads = Pick<RolloutProgress, 'workloads' | 'workloadFacts'>;

/**
 * The workloads that lose a pod when nodes with the pods `onNodes` are drained, after those that
 * are still waited for.
 */
export function addEvictedWorkloads(
  onNodes: readonly Pod[],
  all: readonly Pod[],
  earlier: Workloads,
): Workloads {
  const known = new Set<string | undefined>(earlier.workloads.map(([uid]) => uid));
  const evicted = onNodes.filter(
    (pod) => shouldBeReady(pod) && staysBecause(pod) === undefined && !known.has(workloadOf(pod)),
  );
  const byWorkload = groupBy(all, workloadOf);
  const added = [...groupBy(evicted, workloadOf)]
    .slice(0, maximumEvictedWorkloads - known.size)
    .map(([uid, [pod]]) => {
      const pods = byWorkload.get(uid) ?? [];
      const isFinite = (pod!.spec?.restartPolicy ?? 'Always') !== 'Always' || undefined;
      const facts: WorkloadFacts = {
        owner: formatOwner(pod!),
        crashing: countWhere(pods, isCrashLooping) || undefined,
        isFinite,
      };
      return { counted: [uid, countWhere(pods, isActiveAndReady)] as const, facts };
    });
  const workloads = [
    ...earlier.workloads.map((counted, index) => ({
      counted,
      facts: earlier.workloadFacts?.[index] ?? {},
    })),
    ...added,
  ];
  const facts = itemsThatFit(
    workloads.map((each) => each.facts),
    maximumFactCharacters,
  );
  return {
    workloads: workloads.map(({ counted }) => counted),
    workloadFacts: facts.length > 0 ? facts : undefined,
  };
}

function evictedWorkloadsWithPods(
  { workloads, workloadFacts = [] }: RolloutProgress,
  all: readonly Pod[],
) {
  const byWorkload = groupBy(workloads.length === 0 ? [] : all.filter(isActive), workloadOf);
  return workloads.map(([uid, before], index) => ({
    uid,
    before,
    pods: inOrder(byWorkload.get(uid) ?? []),
    ...workloadFacts[index],
  }));
}

/** A workload whose desired number of replicas a plan needs. */
export interface AwaitedWorkload {
  readonly uid: string;
  readonly resource: ResourceType;
  readonly object: { readonly namespace: string; readonly name: string };
}

/**
 * Those with fewer pods than were ready before. Only the workload itself tells a scale-down from
 * pods that cannot be created.
 */
export const workloadsToRead = (
  progress: RolloutProgress,
  all: readonly Pod[],
): readonly AwaitedWorkload[] =>
  evictedWorkloadsWithPods(progress, all)
    .filter(({ pods, before }) => pods.length < before)
    .flatMap(({ uid, owner = '' }) => {
      const { resource, object } = workloadNamed(owner);
      return resource === undefined ? [] : [{ uid, resource, object }];
    })
    .slice(0, maximumReads);

/** A ReplicaSet is named after its Deployment. */
const describeOwner = (owner: string): string =>
  owner.startsWith('ReplicaSet/') && templateHashSuffix.test(owner)
    ? owner.replace(templateHashSuffix, '').replace('ReplicaSet/', 'Deployment ')
    : owner.replace('/', ' ');

/** Why the pods of the last wave do not count as ready again. */
export interface RecoveryProblem {
  readonly cause: string;
  /** Pods do not exist. `wanted`: their workload asks for them. `unseen`: it cannot be read. */
  readonly missing?: 'wanted' | 'unseen';
}

/**
 * A workload has recovered when it has as many ready pods as before, or as it wants now, and no
 * more crash loops than before.
 */
export function recoveryProblem(
  { pods: all = [], replicas, rules }: StartContext,
  progress: RolloutProgress,
  onNodes: readonly Pod[],
): RecoveryProblem | undefined {
  let unseen: RecoveryProblem | undefined;
  for (const { uid, before, pods, owner, crashing = 0, isFinite } of evictedWorkloadsWithPods(
    progress,
    all,
  )) {
    const namespace =
      owner === undefined ? pods[0]?.metadata?.namespace : workloadNamed(owner).object.namespace;
    if (namespace !== undefined && !rules.countsWorkloadsIn(namespace)) continue;
    const crashes = pods.filter(isCrashLooping);
    if (crashes.length > crashing) return { cause: describeUnreadyPod(crashes[0]!) };
    const desired = own(replicas, uid);
    const isUp = (pod: Pod): boolean =>
      isFinite === true ? !isUnreadyAndUnfinished(pod) : isReady(pod);
    const ready = countWhere(pods, isUp);
    const wanted = Math.min(before, desired ?? before);
    if (ready >= wanted) continue;
    const unready = pods.find((pod) => !isUp(pod));
    if (unready !== undefined) return { cause: describeUnreadyPod(unready) };
    const cause = `${owner === undefined ? `the workload with UID ${uid}` : describeOwner(owner)} has ${ready} of ${wanted} pods`;
    if (desired !== undefined) return { cause, missing: 'wanted' };
    if (isFinite !== true) unseen ??= { cause, missing: 'unseen' };
  }
  const evicted = new Set<string | undefined>(progress.workloads.map(([uid]) => uid));
  const others = onNodes.filter((pod) => !evicted.has(workloadOf(pod)));
  const pod =
    others.find(isCrashLooping) ??
    others.find((each) => shouldBeReady(each) && isUnreadyAndUnfinished(each));
  return pod === undefined ? unseen : { cause: describeUnreadyPod(pod) };
}
