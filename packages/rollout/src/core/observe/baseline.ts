import { compareQuantities, marks, type Node, type Pod, type Taint } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { parseProblemConditions, removalTaints } from '../../node/taints.js';
import { isReady, own, podName } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Regression } from '../outcome.js';
import type { Baseline } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { draDevices, lostDevices } from './dra-devices.js';
import { isOfDaemonSet, stableNameOf } from './pods.js';
import { identifyWorkload } from './workload-names.js';

/** For each list of a baseline. That is about 100 names; real nodes have a dozen. */
const maximumListCharacters = 4000;

/** The first items that fit. */
export function itemsThatFit<T>(items: readonly T[], room = maximumListCharacters): readonly T[] {
  let used = 0;
  return items.filter((item) => {
    used += JSON.stringify(item).length;
    return used <= room;
  });
}

/**
 * Extended resources have a domain other than Kubernetes' own. CPU, memory and storage shrink
 * whenever more is reserved.
 */
const isDevice = (name: string): boolean =>
  name.startsWith('hugepages-') || (name.includes('/') && !/(^|\.)kubernetes\.io\//.test(name));

const isLess = (amount: string, than: string): boolean => {
  const order = compareQuantities(amount, than);
  return !order.ok || order.value < 0;
};

/** Accelerators first, in case a plugin offers more kinds than a baseline holds. */
export const allocatableDevices = ({
  status,
}: Node): readonly (readonly [name: string, amount: string])[] =>
  Object.entries(status?.allocatable ?? {})
    .filter(([name, amount]) => isDevice(name) && !isLess(amount, '1'))
    .map(([name, amount]) => [name, String(amount)] as const)
    .sort(
      ([a], [b]) =>
        Number(/gpu|hugepages/.test(b)) - Number(/gpu|hugepages/.test(a)) || (a < b ? -1 : 1),
    );

/** A cordon, a closing and a scale-down are decisions, not effects of an update. */
const decided: readonly string[] = [
  'node.kubernetes.io/unschedulable',
  marks.closed,
  ...removalTaints,
];

const hardTaints = ({ spec }: Node): readonly Taint[] =>
  (spec?.taints ?? []).filter(
    ({ key, effect }) =>
      (effect === 'NoSchedule' || effect === 'NoExecute') && !decided.includes(key),
  );

const taintName = ({ key, effect }: Taint): string => `${key}:${effect}`;

/**
 * These say where a node is in its life, and report no fault. The last five are those of KEP-5683.
 */
const lifeCycleConditions = [
  'InPlaceUpdate',
  'Terminating',
  'MaintenancePlanned',
  'MaintenanceInProgress',
  'DrainInProgress',
  'Drained',
  'GracefulNodeShutdownInProgress',
];

const comparableConditions = ({
  status,
}: Node): readonly (readonly [type: string, isTrue: boolean])[] =>
  (status?.conditions ?? [])
    .filter(
      ({ type, status: is }) =>
        type !== 'Ready' &&
        !lifeCycleConditions.includes(type) &&
        (is === 'True' || is === 'False'),
    )
    .map(({ type, status: is }) => [type, is === 'True'] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));

const isStatic = (pod: Pod): boolean =>
  staysBecause(pod) === 'mirror' && pod.status?.phase !== 'Succeeded';

/**
 * Pods that belong to the node. A failed one counts: the DaemonSet controller replaces it only
 * after a backoff.
 */
const unreadyDaemons = (pods: readonly Pod[]): readonly Pod[] =>
  pods.filter(
    (pod) =>
      (isOfDaemonSet(pod) || isStatic(pod)) &&
      pod.metadata?.deletionTimestamp === undefined &&
      !isReady(pod),
  );

const describeDaemonPod = (pod: Pod): string =>
  isStatic(pod)
    ? `static pod ${podName(pod)}`
    : `pod ${podName(pod)} of DaemonSet ${stableNameOf(pod)}`;

/** The DRA part of a baseline. */
function deviceCounts(
  devices: ReturnType<typeof draDevices>,
): Pick<NonNullable<Baseline['node']>, 'drivers' | 'untainted'> {
  const counts = itemsThatFit(
    [...(devices ?? [])].map(([driver, { all, untainted }]) => [driver, all, untainted] as const),
  );
  return {
    drivers: Object.fromEntries(counts.map(([driver, all]) => [driver, all])),
    untainted: Object.fromEntries(counts.map(([driver, , untainted]) => [driver, untainted])),
  };
}

export const captureBaseline = (
  { podsOn, rules, resourceSlices }: StartContext,
  { name, node }: RolloutNode,
): Baseline => ({
  ...(rules.isCompared && {
    node: {
      devices: Object.fromEntries(itemsThatFit(allocatableDevices(node))),
      taints: itemsThatFit(hardTaints(node).map(taintName).sort()),
      conditions: Object.fromEntries(itemsThatFit(comparableConditions(node))),
      ...(resourceSlices?.length &&
        deviceCounts(draDevices(resourceSlices, name, rules.mayChange))),
    },
  }),
  unready: itemsThatFit([...new Set(unreadyDaemons(podsOn(name)).map(stableNameOf))].sort()),
});

/**
 * By convention a condition reports a problem when it is true. These report that something works.
 */
const reportsHealth = (type: string): boolean =>
  /(?<!Not)(Ready|Healthy|Available)$|^EtcdIsVoter$/.test(type);
/**
 * Monitors may add a condition only when there is a problem. A condition that is new counts if its
 * name says so.
 */
const namesProblem = (type: string): boolean =>
  /Pressure|Unavailable|Unhealthy|Unresponsive|NotReady|Problem|Error|Fail|Deadlock|Read[Oo]nly|Corrupt|Frequent/.test(
    type,
  );

/** Whether a condition reports a problem, judged without a baseline. */
export function isProblemCondition(
  type: string,
  status: string | undefined,
  problems: readonly string[],
): boolean {
  if (problems.includes(type)) return status !== 'False';
  if (reportsHealth(type)) return status === 'False';
  return status === 'True' && namesProblem(type);
}

function hasTurnedBad(
  type: string,
  isTrue: boolean,
  wasTrue: boolean | undefined,
  problems: readonly string[] = [],
): boolean {
  if (problems.includes(type)) return isTrue && wasTrue !== true;
  if (reportsHealth(type)) return wasTrue === true && !isTrue;
  return isTrue && (wasTrue === undefined ? namesProblem(type) : !wasTrue);
}

/** machine-controller-manager notes on a node which taints its pool asks for. */
function readPoolTaints({ metadata }: Node): unknown {
  try {
    const text =
      metadata?.annotations?.['node.machine.sapcloud.io/last-applied-anno-labels-taints'] ?? '{}';
    return (JSON.parse(text) as Node).spec?.taints;
  } catch {
    return undefined;
  }
}

const taintKeys = (taints: unknown): readonly unknown[] =>
  Array.isArray(taints) ? taints.map((taint: Partial<Taint> | null) => taint?.key) : [];

export const notReady: Regression = { text: 'the node is not ready' };

/**
 * Lists the regressions of an updated node. Empty if it has none, or is not compared with its
 * baseline.
 */
export function compareWithBaseline(
  { node: before, unready }: Baseline,
  { name: nodeName, node, settings }: RolloutNode,
  pods: readonly Pod[],
  { rules: { isCompared, mayChange }, resourceSlices }: StartContext,
): readonly Regression[] {
  if (before === undefined || !isCompared) return [];
  if (!isReady(node)) return [notReady];
  const amountOf = (name: string): string => String(own(node.status?.allocatable, name) ?? '0');
  const newTaints = hardTaints(node).filter(
    (taint) => !before.taints.includes(taintName(taint)) && !mayChange(taint.key),
  );
  const wanted =
    newTaints.length === 0 ? [] : [settings.wantedTaints, readPoolTaints(node)].flatMap(taintKeys);
  const problemConditions = parseProblemConditions(settings.problemConditions);
  return [
    ...Object.entries(before.devices)
      .filter(([name, amount]) => isLess(amountOf(name), amount) && !mayChange(name))
      .map(([name, amount]) => ({
        subject: name,
        text: `allocatable ${name} fell from ${amount} to ${amountOf(name)}`,
      })),
    ...lostDevices(before, resourceSlices, nodeName, mayChange),
    ...comparableConditions(node)
      .filter(
        ([type, isTrue]) =>
          hasTurnedBad(type, isTrue, own(before.conditions, type), problemConditions) &&
          !mayChange(type),
      )
      .map(([type, isTrue]) => ({ subject: type, text: `condition ${type} is ${isTrue}` })),
    ...newTaints
      .filter(({ key }) => !wanted.includes(key))
      .map((taint) => ({ subject: taint.key, text: `taint ${taintName(taint)} is new` })),
    ...unreadyDaemons(pods)
      .filter((pod) => !unready.includes(stableNameOf(pod)) && !mayChange(stableNameOf(pod)))
      .map((pod) => ({
        subject: identifyWorkload(pod).name,
        text: `${describeDaemonPod(pod)} is not ready`,
      })),
  ];
}
