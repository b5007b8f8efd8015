import { parseQuantity, type Pod } from '@gardener-inplace/api';
import { durationText } from '@gardener-inplace/api/helpers';
import { limit, list, map, object, readAs, text } from '@gardener-inplace/node-state/internal';
import {
  controllerOf,
  counted,
  groupBy,
  isTerminating,
  listed,
  podName,
} from '../objects/helpers.js';
import { minute } from '../objects/time.js';
import { kueueGroup } from './kueue.js';
import { hasOwnMark, staysBecause } from './pods.js';
import { type DrainRisk, runsToCompletion } from './risks.js';

// A job is work that an eviction throws away: pods that run to completion, or that only work as a
// group.

/** Labels that tie pods together across their controllers, the widest first. */
const groupLabels: readonly (readonly [kind: string, ...keys: string[]])[] = [
  ['JobSet', 'jobset.sigs.k8s.io/jobset-name'],
  [
    'LeaderWorkerSet',
    'leaderworkerset.sigs.k8s.io/name',
    'leaderworkerset.sigs.k8s.io/group-index',
  ],
  ['RayCluster', 'ray.io/cluster'],
  ['training job', 'training.kubeflow.org/job-name'],
  ['pod group', 'scheduling.x-k8s.io/pod-group'],
  ['pod group', 'pod-group.scheduling.sigs.k8s.io/name'],
  ['pod group', kueueGroup],
];

/** Volcano's form. It also gives each ordinary workload a group, named `podgroup-UID`. */
export const groupAnnotation = 'scheduling.k8s.io/group-name';

/**
 * The pods of virtual machines and of some storage systems are never restarted either, but they do
 * not finish.
 */
const finiteKinds = /(Job|Workflow|Run|Runner|Task|Build|Application|Pod)$/i;

/** The job that a pod belongs to. */
export interface JobOfPod {
  readonly kind: string;
  readonly name: string;
}

/** Undefined for a pod that is simply replaced. */
export function identifyJob(pod: Pod): JobOfPod | undefined {
  const { labels = {}, annotations = {} } = pod.metadata ?? {};
  const group = groupLabels.find(([, key]) => labels[key!]);
  if (group !== undefined) {
    const [kind, ...keys] = group;
    return { kind, name: keys.flatMap((key) => labels[key] || []).join('-') };
  }
  const annotated = annotations[groupAnnotation];
  if (annotated && !annotated.startsWith('podgroup-')) {
    return { kind: 'pod group', name: annotated };
  }
  const owner = controllerOf(pod);
  if (
    owner === undefined ||
    !((runsToCompletion(pod) && finiteKinds.test(owner.kind)) || owner.kind === 'RayCluster')
  ) {
    return undefined;
  }
  return { kind: owner.kind, name: owner.name };
}

const isRunningAndMustLeave = (pod: Pod): boolean =>
  pod.status?.phase !== 'Pending' && !isTerminating(pod) && staysBecause(pod) === undefined;

type DeviceAmounts = Readonly<Record<string, string | number>>;
type Containers = readonly {
  readonly resources?: { readonly limits?: DeviceAmounts; readonly requests?: DeviceAmounts };
}[];

interface DeviceFields {
  readonly containers?: Containers;
  readonly resourceClaims?: readonly { readonly resourceClaimName?: string }[];
}

const deviceShape = object({
  containers: list(object({ resources: object({ limits: map(limit), requests: map(limit) }) })),
  resourceClaims: list(object({ resourceClaimName: text })),
});

const isExtended = (resource: string): boolean =>
  resource.includes('/') && !/^([^/]*\.)?kubernetes\.io\//.test(resource);

/**
 * The parts of a pod's spec that name devices: extended resources, and claims of dynamic resource
 * allocation.
 */
export function deviceFields({ spec }: Pod): Required<DeviceFields> {
  const { containers = [], resourceClaims = [] } =
    readAs<DeviceFields>(spec, deviceShape).value ?? {};
  return {
    containers: containers.flatMap(({ resources }) => {
      const devices = Object.entries({ ...resources?.requests, ...resources?.limits }).filter(
        ([name]) => isExtended(name),
      );
      return devices.length === 0 ? [] : { resources: { limits: Object.fromEntries(devices) } };
    }),
    resourceClaims: resourceClaims.map(({ resourceClaimName }) =>
      resourceClaimName === undefined ? {} : { resourceClaimName },
    ),
  };
}

/** Such as `32 nvidia.com/gpu`. A claim that several pods share counts once. */
function describeDevices(pods: readonly Pod[]): readonly string[] {
  const fields = pods.map(deviceFields);
  const sums = new Map<string, number>();
  for (const [name, amount] of fields.flatMap(({ containers }) =>
    containers.flatMap((each) => Object.entries(each.resources!.limits!)),
  )) {
    const parsed = parseQuantity(amount);
    if (parsed.ok && parsed.value.nano > 0n) {
      sums.set(name, (sums.get(name) ?? 0) + Number(parsed.value.nano) / 1e9);
    }
  }
  const claims = new Set(
    fields.flatMap(({ resourceClaims }) =>
      resourceClaims.map((claim) => claim.resourceClaimName ?? claim),
    ),
  ).size;
  const extended = [...sums.keys()].sort().map((name) => `${sums.get(name)} ${name}`);
  return claims === 0 ? extended : [...extended, counted(claims, 'device claim')];
}

/**
 * A cluster with CronJobs always has a young Job. If that were a disruption, no check would ever
 * pass.
 */
const youngMilliseconds = 60 * minute;

const podStartTime = ({ metadata, status }: Pod): number =>
  Date.parse(status?.startTime ?? metadata?.creationTimestamp ?? '') || Infinity;

/**
 * A job by the name that its owner knows: that of the controller of its pods, unless a set of
 * several spans them.
 */
function formatJobTitle({ kind, name }: JobOfPod, pods: readonly Pod[]): string {
  const owners = pods.map(controllerOf);
  const isOwned = kind === 'pod group' && owners.every((each) => each?.name === owners[0]?.name);
  const namedOwner =
    kind === 'training job' ? owners.find((each) => each?.name === name) : undefined;
  const owner = isOwned ? owners[0] : namedOwner;
  return `${owner?.kind ?? kind} ${owner?.name ?? name}`;
}

const adviceIfUnmarked =
  'the annotation inplace.gardener.cloud/do-not-disturb=true on its pods gives it podHoldTimeout to finish';
const adviceIfMarked = 'set podHoldTimeout to the time that it still needs';

/** One risk for each job that runs on one of these nodes, about the first of its pods there. */
export function jobRisks(
  pods: readonly Pod[],
  nodeNames: ReadonlySet<string>,
  now: string | undefined,
): readonly DrainRisk[] {
  const jobKey = (pod: Pod): string | undefined => {
    const job = pod.spec?.nodeName && isRunningAndMustLeave(pod) ? identifyJob(pod) : undefined;
    return job && `${pod.metadata?.namespace ?? ''}/${job.kind}/${job.name}`;
  };
  const risks = [...groupBy(pods, jobKey).values()].flatMap((all): DrainRisk | [] => {
    const members = all.toSorted((a, b) => (podName(a) < podName(b) ? -1 : 1));
    const first = members.find(({ spec }) => nodeNames.has(spec!.nodeName!));
    if (first === undefined) return [];
    const name = formatJobTitle(identifyJob(first)!, members);
    const nodes = [...new Set(members.map(({ spec }) => spec!.nodeName!))].sort();
    const devices = describeDevices(members);
    const age =
      Date.parse(now ?? '') -
      members.reduce((start, pod) => Math.min(start, podStartTime(pod)), Infinity);
    const facts = [
      Number.isFinite(age) ? `has been running for ${durationText(age)}` : 'is running',
      ...(nodes.length > 1 ? [`on ${nodes.length} nodes (${listed(nodes, 4)})`] : []),
      ...(devices.length > 0 ? [`with ${devices.join(' and ')}`] : []),
    ];
    const isSmall =
      nodes.length === 1 && devices.length === 0 && Number.isFinite(age) && age < youngMilliseconds;
    return {
      node: first.spec!.nodeName!,
      pod: podName(first),
      kind: 'RUNNING_JOB',
      effect: isSmall ? 'delays' : 'disrupts',
      detail: `belongs to ${name}, which ${facts.join(' ')}`,
      help: helpForJob(members, nodes),
      job: { name, nodes },
    };
  });
  return risks.sort((a, b) => (a.pod < b.pod ? -1 : 1));
}

function helpForJob(members: readonly Pod[], nodes: readonly string[]): string {
  if (nodes.length > 1) {
    return 'each of these drains can restart the whole job; let it finish or save a checkpoint, and hold its nodes until then';
  }
  const advice = members.every(hasOwnMark) ? adviceIfMarked : adviceIfUnmarked;
  return `an eviction loses its unsaved work; ${advice}`;
}
