// Takes the baseline of a node before its update: its devices, taints and conditions, and which of
// its own pods are not ready. baseline-comparison.ts reads the same facts after the update.
import { compareQuantities, marks, type Node, type Pod, type Taint } from '@gardener-inplace/api';
import { staysBecause } from '../../drain/pods.js';
import { removalTaints } from '../../node/taints.js';
import { isReady, itemsThatFit } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { Baseline } from '../record/track.js';
import type { StartContext } from '../types.js';
import { countDraDevices } from './dra-devices.js';
import { isOfDaemonSet, stableNameOf } from './pods.js';

export type NodeBaseline = NonNullable<Baseline['node']>;

/** The limit for each list of a baseline. That is about 100 names, and real nodes have a dozen. */
const maximumListCharacters = 4000;

/** Someone has decided to cordon, close or remove the node. The update did not cause these. */
const deliberateTaints: readonly string[] = [
  'node.kubernetes.io/unschedulable',
  marks.closed,
  ...removalTaints,
];

/** These say where a node is in its life, and report no fault. The last five are from KEP-5683. */
const lifeCycleConditions = [
  'InPlaceUpdate',
  'Terminating',
  'MaintenancePlanned',
  'MaintenanceInProgress',
  'DrainInProgress',
  'Drained',
  'GracefulNodeShutdownInProgress',
];

/** Returns what the record keeps about a node that is about to be updated. */
export function captureBaseline(context: StartContext, member: RolloutNode): Baseline {
  const unreadyNames = new Set(unreadyDaemons(context.podsOn(member.name)).map(stableNameOf));
  const unready = fitIntoBaseline([...unreadyNames].sort());

  if (!context.rules.comparesWithBaseline) return { unready };
  return { node: captureNode(context, member), unready };
}

function captureNode({ rules, realPool }: StartContext, { name, node }: RolloutNode): NodeBaseline {
  const baseline = {
    devices: Object.fromEntries(fitIntoBaseline(allocatableDevices(node))),
    taints: fitIntoBaseline(comparableTaints(node).map(taintName).sort()),
    conditions: Object.fromEntries(fitIntoBaseline(comparableConditions(node))),
  };
  const resourceSlices = realPool?.resourceSlices;
  if (!resourceSlices?.length) return baseline;

  const draDevices = [...(countDraDevices(resourceSlices, name, rules.mayChange) ?? [])];
  const counts = fitIntoBaseline(
    draDevices.map(([driver, { all, untainted }]) => [driver, all, untainted] as const),
  );
  return {
    ...baseline,
    drivers: Object.fromEntries(counts.map(([driver, all]) => [driver, all])),
    untainted: Object.fromEntries(counts.map(([driver, , untainted]) => [driver, untainted])),
  };
}

const fitIntoBaseline = <T>(items: readonly T[]): readonly T[] =>
  itemsThatFit(items, maximumListCharacters);

/**
 * Returns the DaemonSet pods and static pods that are not ready. A failed one counts, because the
 * DaemonSet controller replaces it only after a backoff.
 */
export function unreadyDaemons(pods: readonly Pod[]): readonly Pod[] {
  return pods.filter((pod) => {
    const isDaemon = isOfDaemonSet(pod) || isStaticPod(pod);
    return isDaemon && pod.metadata?.deletionTimestamp === undefined && !isReady(pod);
  });
}

/** A static pod that has run to completion is not expected to be ready, so it does not count. */
export function isStaticPod(pod: Pod): boolean {
  return staysBecause(pod) === 'mirror' && pod.status?.phase !== 'Succeeded';
}

/**
 * Returns the devices and huge pages that the node offers. GPUs and huge pages come first, in case
 * a plugin offers more kinds than a baseline holds.
 */
export function allocatableDevices(
  node: Node,
): readonly (readonly [name: string, amount: string])[] {
  const rank = (name: string): number => (/gpu|hugepages/.test(name) ? 0 : 1);
  return Object.entries(node.status?.allocatable ?? {})
    .filter(([name, amount]) => isDevice(name) && isAtLeast(amount, '1'))
    .map(([name, amount]) => [name, String(amount)] as const)
    .sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1));
}

/** CPU, memory and storage are left out, because they shrink whenever more is reserved. */
function isDevice(resource: string): boolean {
  // An extended resource has a domain other than that of Kubernetes.
  const isExtended = resource.includes('/') && !/(^|\.)kubernetes\.io\//.test(resource);
  return isExtended || resource.startsWith('hugepages-');
}

/** Compares two quantities. False if either is malformed. */
export function isAtLeast(amount: string, minimum: string): boolean {
  const order = compareQuantities(amount, minimum);
  return order.ok && order.value >= 0;
}

/** Returns the taints that keep pods off the node, and that an update may have caused. */
export function comparableTaints(node: Node): readonly Taint[] {
  return (node.spec?.taints ?? [])
    .filter(({ effect }) => effect === 'NoSchedule' || effect === 'NoExecute')
    .filter(({ key }) => !deliberateTaints.includes(key));
}

export const taintName = ({ key, effect }: Taint): string => `${key}:${effect}`;

/** Returns the conditions that may report a fault, sorted. `Ready` is judged separately. */
export function comparableConditions(
  node: Node,
): readonly (readonly [type: string, isTrue: boolean])[] {
  return (node.status?.conditions ?? [])
    .filter(({ type }) => type !== 'Ready' && !lifeCycleConditions.includes(type))
    .filter(({ status }) => status === 'True' || status === 'False')
    .map(({ type, status }) => [type, status === 'True'] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}
