// Reads the other pods of a workload, wherever they run.
import type { LabelSelector, Pod } from '@gardener-inplace/api';
import { formatOwner, parseOwner } from '../core/observe/evicted-workloads.js';
import type { RolloutProgress } from '../core/record/progress.js';
import { isHealthyForBudget } from '../drain/budget-status.js';
import { workloadKeyOf } from '../drain/facts.js';
import { staysBecause } from '../drain/pods.js';
import { runsToCompletion } from '../drain/risks.js';
import { groupByNonEmptyKey } from '../objects/helpers.js';
import { neverReadAll, type PodLists, type PodSourceInput, usualReplicas } from './pod-lists.js';
import { buildPodQuery, type PodQuery, splitIntoBatches } from './pod-query.js';

const templateHashLabel = 'pod-template-hash';
/** Labels in which the replicas of one workload differ. */
const varyingLabels = [
  templateHashLabel,
  'controller-revision-hash',
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
];
/** Reading one workload is estimated to cost as much as this many pods in an uncompressed list. */
const costPerWorkload = 2;

/**
 * Reads the pods of workloads. If a workload's selector cannot be read, its whole namespace is
 * listed.
 *
 * @param owners the workloads, as `formatOwner` names them
 * @param fieldSelectors by workload, a field selector for the pods that are still needed
 */
export async function readWorkloads(
  lists: PodLists,
  owners: readonly string[],
  fieldSelectors?: ReadonlyMap<string, string>,
): Promise<void> {
  const distinctOwners = [...new Set(owners)];
  await lists.readAllIfCheaper(distinctOwners.length * costPerWorkload);
  if (lists.isComplete) return;

  const queries = await Promise.all(
    distinctOwners.map((owner) =>
      buildWorkloadQuery(lists.source, owner, fieldSelectors?.get(owner)),
    ),
  );
  // Their cost has been weighed above.
  await lists.read(queries, neverReadAll);
}

async function buildWorkloadQuery(
  source: PodSourceInput,
  owner: string,
  fieldSelector: string | undefined,
): Promise<PodQuery> {
  const { resource, object } = parseOwner(owner);
  const selector = resource && (await source.selectorOf(resource, object));
  if (!selector) return buildPodQuery(object.namespace);

  const query = buildPodQuery(object.namespace, withoutVaryingLabels(selector));
  return fieldSelector === undefined ? query : { ...query, fieldSelector };
}

function withoutVaryingLabels({ matchLabels = {}, ...rest }: LabelSelector): LabelSelector {
  const sharedLabels = Object.entries(matchLabels).filter(([key]) => !varyingLabels.includes(key));
  return { ...rest, matchLabels: Object.fromEntries(sharedLabels) };
}

/** Reads a ready replica on another node for each of these pods, if there is one. */
export async function readReplicasElsewhere(lists: PodLists, pods: readonly Pod[]): Promise<void> {
  const podsByWorkload = groupByNonEmptyKey(pods.filter(isServingReplica), workloadKeyOf);

  // A few pods with the same labels nearly always include such a replica. So this asks for one pod,
  // then for a few, and only then for all running pods of the workload on other nodes.
  for (const limit of [1, usualReplicas]) {
    const lonePods = findLonePods(lists, podsByWorkload);
    await lists.read(lonePods.map((pod) => buildReplicaQuery(pod, limit)));
  }

  const lonePods = findLonePods(lists, podsByWorkload);
  const fieldSelectors = new Map(lonePods.map((pod) => [formatOwner(pod), runningElsewhere(pod)]));
  await readWorkloads(lists, [...fieldSelectors.keys()], fieldSelectors);
}

/** Whether a drain would evict the pod, and its workload would then have one ready replica less. */
function isServingReplica(pod: Pod): boolean {
  const isEvicted = staysBecause(pod) === undefined;
  return isEvicted && isHealthyForBudget(pod) && !runsToCompletion(pod);
}

/** Returns the first pod of each workload whose known ready replicas all run on that pod's node. */
function findLonePods(
  lists: PodLists,
  podsByWorkload: ReadonlyMap<string, readonly [Pod, ...Pod[]]>,
): readonly Pod[] {
  if (lists.isComplete) return [];

  const readyByWorkload = groupByNonEmptyKey(lists.pods.filter(isHealthyForBudget), workloadKeyOf);
  return [...podsByWorkload].flatMap(([workload, [pod]]) => {
    const ready = readyByWorkload.get(workload);
    const isAlone = ready?.every(({ spec }) => spec?.nodeName === pod.spec?.nodeName);
    return isAlone ? [pod] : [];
  });
}

function buildReplicaQuery(pod: Pod, limit: number): PodQuery {
  const selector = withoutVaryingLabels({ matchLabels: pod.metadata?.labels ?? {} });
  return {
    ...buildPodQuery(pod.metadata?.namespace ?? '', selector),
    fieldSelector: runningElsewhere(pod),
    limit,
  };
}

/** Returns the field selector for pods that run on another node than this pod. */
function runningElsewhere({ spec }: Pod): string {
  return `spec.nodeName!=${spec?.nodeName ?? ''},status.phase=Running`;
}

/** Reads the pods of the workloads that the last wave has evicted. */
export async function readEvictedWorkloads(
  lists: PodLists,
  { workloads, workloadFacts = [] }: RolloutProgress,
): Promise<void> {
  // The record may lack the owner of a workload, and no query can select its pods by the UID.
  const owners = workloads.map((_, index) => workloadFacts[index]?.owner ?? '');
  if (owners.includes('')) return lists.readAll();

  // The pods of all Deployments are requested together, by their template hashes. An API server
  // compresses only long lists, so that costs less than a list for each Deployment.
  const hashes = [...new Set(owners.map(findTemplateHash).filter((hash) => hash !== undefined))];
  await lists.read(splitIntoBatches(hashes).map(buildTemplateHashQuery));

  const listedPods = lists.pods.filter(({ metadata }) =>
    hashes.includes(metadata?.labels?.[templateHashLabel] ?? ''),
  );
  const listedOwners = new Set(listedPods.map(formatOwner));
  const otherOwners = owners.filter((owner) => !listedOwners.has(owner));
  await readWorkloads(lists, otherOwners);
}

/** Returns the last part of a ReplicaSet's name, which a Deployment sets to the template's hash. */
function findTemplateHash(owner: string): string | undefined {
  return /^ReplicaSet\/.*-(\w+)$/.exec(owner)?.[1];
}

function buildTemplateHashQuery(hashes: readonly string[]): PodQuery {
  return { labelSelector: `${templateHashLabel} in (${hashes.join(',')})` };
}

/**
 * Reads the pods that have no node yet. The other pods of their workloads are read too, because
 * they show whether a drain has left a workload short.
 */
export async function readUnplacedPods(lists: PodLists): Promise<void> {
  await lists.read([{ fieldSelector: 'status.phase=Pending,spec.nodeName=' }]);

  const unplaced = lists.pods.filter(({ spec }) => !spec?.nodeName);
  await readWorkloads(lists, unplaced.map(formatOwner));
}
