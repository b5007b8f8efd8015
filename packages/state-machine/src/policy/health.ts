import type { Node, Pod } from '@gardener-inplace/api';
import { podName, staysBecause } from '../drain/pods.js';
import { minute } from './calendar.js';
import type { RolloutProgress } from './progress.js';
import { lastCrashOf } from './restarts.js';

/** A pod that is merely starting must not restart a soak. */
const startupAllowance = 5 * minute;
/** Keeps the stored progress well below the 256 KiB that annotations may take. */
const maximumWorkloads = 2000;

const readyCondition = ({ status }: Node | Pod) => status?.conditions?.find(({ type }) => type === 'Ready');
const isReady = (object: Node | Pod): boolean => readyCondition(object)?.status === 'True';
const controllerOf = ({ metadata }: Pod) => metadata?.ownerReferences?.find(({ controller }) => controller === true);

/** The UID of the pod's controller. */
export const workloadOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid;

const isActive = ({ metadata, status }: Pod): boolean =>
  metadata?.deletionTimestamp === undefined && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

/** A Job's pod may wait in a queue or never become ready, and still be fine. */
const shouldBeReady = (pod: Pod): boolean => isActive(pod) && controllerOf(pod)?.kind !== 'Job';

const isCrashLooping = (pod: Pod): boolean =>
  isActive(pod) &&
  [pod.status?.initContainerStatuses, pod.status?.containerStatuses].some((statuses) =>
    statuses?.some(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff'),
  );

function podProblem(pods: readonly Pod[], isMissed: (unready: Pod) => boolean): string | undefined {
  const crashing = pods.find(isCrashLooping);
  if (crashing !== undefined) return `pod ${podName(crashing)} is crash-looping`;
  const unready = pods.find((pod) => shouldBeReady(pod) && !isReady(pod) && isMissed(pod));
  return unready && `pod ${podName(unready)} is not ready`;
}

/** Why an updated canary does not count as healthy. */
export function canaryProblem(node: Node, pods: readonly Pod[], time: number): string | undefined {
  if (!isReady(node)) return 'the node is not ready';
  if (node.spec?.unschedulable === true) return 'the node is cordoned';
  const unreadySince = (pod: Pod): number => Date.parse(readyCondition(pod)?.lastTransitionTime ?? pod.metadata?.creationTimestamp ?? '');
  return podProblem(pods, (pod) => time - unreadySince(pod) > startupAllowance);
}

/** When a canary that is healthy now last had trouble. The objects keep these times even while no controller is watching. */
export function troubleTimes(node: Node, pods: readonly Pod[]): readonly number[] {
  const containers = pods
    .filter(isActive)
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]);
  return [readyCondition(node)?.lastTransitionTime, ...containers.map(lastCrashOf)].flatMap((time) => Date.parse(time ?? '') || []);
}

/** The workloads that lose a pod when nodes with the pods `onNodes` are drained. */
export function workloadsOf(onNodes: readonly Pod[], all: readonly Pod[]): RolloutProgress['workloads'] {
  const evicted = onNodes.filter((pod) => shouldBeReady(pod) && staysBecause(pod) === undefined);
  const ready = readyCounts(all);
  const uids = new Set(evicted.flatMap((pod) => workloadOf(pod) ?? []));
  return [...uids].slice(0, maximumWorkloads).map((uid) => [uid, ready.get(uid) ?? 0]);
}

/**
 * Why the pods of the last wave do not count as ready again. A workload is waited for only while it has an unready pod and fewer ready
 * ones than before, so that neither a scale-down nor a replica that was already pending stops the rollout.
 */
export function recoveryProblem(onNodes: readonly Pod[], all: readonly Pod[], workloads: RolloutProgress['workloads']): string | undefined {
  const before = new Map<string | undefined, number>(workloads);
  const related = all.filter((pod) => before.has(workloadOf(pod)));
  const ready = readyCounts(related);
  const isShort = (pod: Pod): boolean => (ready.get(workloadOf(pod)) ?? 0) < (before.get(workloadOf(pod)) ?? Infinity);
  return podProblem([...related, ...onNodes], isShort);
}

function readyCounts(pods: readonly Pod[]): ReadonlyMap<string | undefined, number> {
  const counts = new Map<string | undefined, number>();
  for (const uid of pods.filter((pod) => isActive(pod) && isReady(pod)).map(workloadOf)) counts.set(uid, (counts.get(uid) ?? 0) + 1);
  return counts;
}
