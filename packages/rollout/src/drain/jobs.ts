// Finds the running jobs that a drain would interrupt, for `checkDrain`. A job is any work that an
// eviction throws away: pods that run to completion, or pods that only work as a group.
import type { Pod } from '@gardener-inplace/api';
import { durationText, kueueGroupKey } from '@gardener-inplace/api/internal';
import {
  controllerOf,
  groupByNonEmptyKey,
  isTerminating,
  listed,
  podName,
} from '../objects/helpers.js';
import { minute } from '../objects/time.js';
import { describeDevices } from './job-devices.js';
import { staysBecause } from './pods.js';
import { type DrainRisk, runsToCompletion } from './risks.js';

/** What identifies a job within its namespace. */
interface JobId {
  /** The kind of a controller, or a description such as `pod group`. */
  readonly kind: string;
  readonly name: string;
}

interface JobPod {
  readonly pod: Pod;
  readonly nodeName: string;
  readonly job: JobId;
}

/** What the drains do to pods. */
interface JobFacts {
  readonly isInterrupted: (pod: Pod) => boolean;
  /** Whether our do-not-disturb annotation would make the pod's node wait for its end. */
  readonly wouldMarkHelp: (pod: Pod) => boolean;
  /** RFC 3339. Without it, the age of the jobs is unknown. */
  readonly now: string | undefined;
}

/**
 * Reports one risk for each job that the drains interrupt. The risk names the job's first such pod,
 * and describes the whole job.
 *
 * @param jobs those of all nodes, because a job may also run on nodes that are not drained
 */
export function findJobRisks(
  jobs: readonly (readonly JobPod[])[],
  { isInterrupted, wouldMarkHelp, now }: JobFacts,
): readonly DrainRisk[] {
  const risks: DrainRisk[] = [];
  for (const sortedPods of jobs) {
    const evictedPod = sortedPods.find(({ pod }) => isInterrupted(pod));
    if (evictedPod === undefined) continue;

    const job = observeJob(evictedPod.job, sortedPods, now);
    risks.push(buildRisk(evictedPod, job, helpForJob(job, wouldMarkHelp)));
  }
  return risks.sort((a, b) => (a.pod < b.pod ? -1 : 1));
}

/** Groups the pods that a drain would interrupt by their job, and sorts each group by name. */
export function listJobs(pods: readonly Pod[]): readonly (readonly JobPod[])[] {
  return [...groupByNonEmptyKey(findJobPods(pods), jobKeyOf).values()].map((jobPods) =>
    jobPods.toSorted((a, b) => (podName(a.pod) < podName(b.pod) ? -1 : 1)),
  );
}

function findJobPods(pods: readonly Pod[]): readonly JobPod[] {
  const jobPods: JobPod[] = [];
  for (const pod of pods) {
    const nodeName = pod.spec?.nodeName;
    if (!nodeName || !wouldDrainInterrupt(pod)) continue;

    const job = identifyJob(pod);
    if (job !== undefined) jobPods.push({ pod, nodeName, job });
  }
  return jobPods;
}

function wouldDrainInterrupt(pod: Pod): boolean {
  if (pod.status?.phase === 'Pending' || isTerminating(pod)) return false;
  return staysBecause(pod) === undefined;
}

function jobKeyOf({ pod, job }: JobPod): string {
  return `${pod.metadata?.namespace ?? ''}/${job.kind}/${job.name}`;
}

// Which job a pod belongs to

const podGroupKind = 'pod group';
const trainingJobKind = 'training job';

/** A label that ties pods together, even if they have different controllers. */
interface GroupLabel {
  readonly kind: string;
  /** The label that has the name of the group. */
  readonly nameKey: string;
  /** The label that tells apart independent groups with the same name. */
  readonly indexKey?: string;
}

/** A pod can have several of these labels. The widest group comes first, and wins. */
const groupLabels: readonly GroupLabel[] = [
  { kind: 'JobSet', nameKey: 'jobset.sigs.k8s.io/jobset-name' },
  {
    kind: 'LeaderWorkerSet',
    nameKey: 'leaderworkerset.sigs.k8s.io/name',
    indexKey: 'leaderworkerset.sigs.k8s.io/group-index',
  },
  { kind: 'RayCluster', nameKey: 'ray.io/cluster' },
  { kind: trainingJobKind, nameKey: 'training.kubeflow.org/job-name' },
  { kind: podGroupKind, nameKey: 'scheduling.x-k8s.io/pod-group' },
  { kind: podGroupKind, nameKey: 'pod-group.scheduling.sigs.k8s.io/name' },
  { kind: podGroupKind, nameKey: kueueGroupKey },
];

/** The annotation in which the Volcano scheduler names a pod's group. */
export const volcanoGroupAnnotation = 'scheduling.k8s.io/group-name';

/**
 * Matches the kinds of controller whose work comes to an end, such as `TFJob` or `TaskRun`. The
 * restart policy alone does not show that: the pods of virtual machines and of some storage systems
 * are never restarted either, but they do not finish.
 */
const finiteWorkKinds = /(Job|Workflow|Run|Runner|Task|Build|Application|Pod)$/i;

/**
 * Finds the job that a pod belongs to. Undefined for a pod that is simply replaced. A group takes
 * precedence over the pod's controller, because a group can span several controllers.
 */
export function identifyJob(pod: Pod): JobId | undefined {
  return findLabeledGroup(pod) ?? findVolcanoGroup(pod) ?? findJobController(pod);
}

function findLabeledGroup({ metadata }: Pod): JobId | undefined {
  const { labels = {} } = metadata ?? {};
  for (const { kind, nameKey, indexKey } of groupLabels) {
    const name = labels[nameKey];
    if (!name) continue;

    const index = indexKey === undefined ? undefined : labels[indexKey];
    return { kind, name: index ? `${name}-${index}` : name };
  }
  return undefined;
}

function findVolcanoGroup({ metadata }: Pod): JobId | undefined {
  const name = metadata?.annotations?.[volcanoGroupAnnotation];

  // Volcano also gives each ordinary workload a group, named `podgroup-UID`. That is not a job.
  if (!name || name.startsWith('podgroup-')) return undefined;
  return { kind: podGroupKind, name };
}

function findJobController(pod: Pod): JobId | undefined {
  const controller = controllerOf(pod);
  if (controller === undefined) return undefined;

  // The pods of a RayCluster need not run to completion, but they only work as a group.
  const { kind, name } = controller;
  const isFiniteWork = runsToCompletion(pod) && finiteWorkKinds.test(kind);
  return isFiniteWork || kind === 'RayCluster' ? { kind, name } : undefined;
}

// What an eviction would cost

interface RunningJob {
  /** The kind and name that the report shows, such as `Job etl`. */
  readonly title: string;
  readonly pods: readonly Pod[];
  /** The nodes that run its pods, sorted. */
  readonly nodeNames: readonly string[];
  /** The devices of all its pods, such as `32 nvidia.com/gpu`. */
  readonly devices: readonly string[];
  /** Undefined if the start of the job or the current time is unknown. */
  readonly ageMilliseconds: number | undefined;
}

function observeJob(job: JobId, jobPods: readonly JobPod[], now: string | undefined): RunningJob {
  const pods = jobPods.map(({ pod }) => pod);
  return {
    title: formatJobTitle(job, pods),
    pods,
    nodeNames: [...new Set(jobPods.map(({ nodeName }) => nodeName))].sort(),
    devices: describeDevices(pods),
    ageMilliseconds: measureAge(pods, now),
  };
}

function formatJobTitle(job: JobId, pods: readonly Pod[]): string {
  const controller = findControllerOfGroup(job, pods);
  return `${controller?.kind ?? job.kind} ${controller?.name ?? job.name}`;
}

/**
 * Finds the controller that represents a whole pod group or training job, because users know such a
 * job by its controller, such as `MPIJob mpi`. Undefined for other jobs, whose kind is already that
 * of a Kubernetes object.
 */
function findControllerOfGroup({ kind, name }: JobId, pods: readonly Pod[]): JobId | undefined {
  const controllers = pods.map(controllerOf);
  if (kind === trainingJobKind) return controllers.find((each) => each?.name === name);
  if (kind !== podGroupKind) return undefined;

  const [first] = controllers;
  return controllers.every((each) => each?.name === first?.name) ? first : undefined;
}

/** Measures the time since the first of these pods started, in milliseconds. */
function measureAge(pods: readonly Pod[], now: string | undefined): number | undefined {
  let earliestStart = Infinity;
  for (const { metadata, status } of pods) {
    // A pod without a valid time gives NaN, and is skipped.
    const start = Date.parse(status?.startTime ?? metadata?.creationTimestamp ?? '');
    if (start) earliestStart = Math.min(earliestStart, start);
  }

  // The difference is not finite if `now` is unknown, or if no pod has a valid time.
  const age = Date.parse(now ?? '') - earliestStart;
  return Number.isFinite(age) ? age : undefined;
}

function buildRisk({ pod, nodeName }: JobPod, job: RunningJob, help: string): DrainRisk {
  return {
    node: nodeName,
    pod: podName(pod),
    kind: 'RUNNING_JOB',
    effect: isCheapToRestart(job) ? 'delays' : 'disrupts',
    detail: `belongs to ${job.title}, which ${describeJob(job)}`,
    help,
    job: { name: job.title, nodes: job.nodeNames },
  };
}

const youngJobMilliseconds = 60 * minute;

/**
 * Whether a job is young, runs on one node and uses no devices. A cluster with CronJobs always has
 * such a job. If evicting it counted as a disruption, no drain check would ever pass there.
 */
function isCheapToRestart({ nodeNames, devices, ageMilliseconds }: RunningJob): boolean {
  if (nodeNames.length > 1 || devices.length > 0) return false;
  return ageMilliseconds !== undefined && ageMilliseconds < youngJobMilliseconds;
}

const maxListedNodes = 4;

/** Describes a job, as in `has been running for 5m on 2 nodes (a, b) with 8 nvidia.com/gpu`. */
function describeJob({ nodeNames, devices, ageMilliseconds }: RunningJob): string {
  const phrases: string[] = [];
  if (ageMilliseconds === undefined) phrases.push('is running');
  else phrases.push(`has been running for ${durationText(ageMilliseconds)}`);

  if (nodeNames.length > 1) {
    phrases.push(`on ${nodeNames.length} nodes (${listed(nodeNames, maxListedNodes)})`);
  }
  if (devices.length > 0) phrases.push(`with ${devices.join(' and ')}`);
  return phrases.join(' ');
}

function helpForJob(
  { pods, nodeNames }: RunningJob,
  wouldMarkHelp: JobFacts['wouldMarkHelp'],
): string {
  const mark =
    'give its pods the annotation inplace.gardener.cloud/do-not-disturb=true to let it finish';
  const doesMarkHelp = pods.every(wouldMarkHelp);
  if (nodeNames.length > 1) {
    const help =
      'each of these drains can restart the whole job; let it finish or save a checkpoint, and hold its nodes until then';
    return doesMarkHelp ? `${help}; or ${mark}` : help;
  }

  const remedy = doesMarkHelp ? mark : 'hold the node until it has finished';
  return `an eviction loses its unsaved work; ${remedy}`;
}
