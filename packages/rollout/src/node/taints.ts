import { marks, type Node, type Taint } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { isHardTaint } from '@gardener-inplace/node-state/internal';
import { findCondition, isReady, isTerminating } from '../objects/helpers.js';
import { updateTimes } from './history.js';

/** Set by autoscalers on nodes that they are about to delete. */
export const removalTaints: readonly string[] = [
  'ToBeDeletedByClusterAutoscaler',
  'karpenter.sh/disrupted',
  'karpenter.sh/disruption',
];

/** Kubernetes uses this prefix for the cordon, and for conditions such as `not-ready`. */
export function isCordonOrConditionTaint(key: string | undefined): boolean {
  return key?.startsWith('node.kubernetes.io/') === true;
}

/**
 * Startup taints, which a component removes once it is running: those of Gardener's critical
 * components, Cilium, CSI drivers, cloud controllers and the cluster autoscaler.
 */
const isStartupTaint = ({ key }: Taint): boolean =>
  key === marks.criticalComponentsTaint ||
  key.startsWith('startup-taint.cluster-autoscaler.kubernetes.io/') ||
  /(^|[./-])(not-ready|uninitialized|unregistered)$/.test(key);

/**
 * The key of a startup taint that still keeps pods off the node. Such a node counts as unavailable.
 */
export const startingTaint = (node: Node): string | undefined =>
  node.spec?.taints?.find((taint) => isHardTaint(taint) && isStartupTaint(taint))?.key;

/**
 * How long a new taint holds up a release. It is limited because a user may have set the taint
 * during the update.
 */
const timeoutMilliseconds = 60 * 60_000;

/** When that wait ends, in milliseconds. NaN if the time of the update is not known. */
export const taintWaitEnd = (nodeMarks: NodeMarks): number =>
  (updateTimes(nodeMarks, nodeMarks.claim?.since)?.ended ?? NaN) + timeoutMilliseconds;

/**
 * A taint that appeared during the node's update and is not among the `wanted`. No pod can run
 * there yet, so the next node has to wait, for an hour at most.
 */
export function taintOfUpdate(
  node: Node,
  nodeMarks: NodeMarks,
  wanted: unknown,
  now: string,
): string | undefined {
  if (!(Date.parse(now) < taintWaitEnd(nodeMarks))) return undefined;
  // Earlier releases did not record the taints. Then only startup taints count as new.
  const before = node.metadata?.annotations?.[marks.taintsBefore];
  const known = new Set([
    ...(before ?? '').split(','),
    ...(Array.isArray(wanted) ? wanted.map((taint: Partial<Taint> | null) => taint?.key) : []),
  ]);
  return node.spec?.taints?.find(
    (taint) =>
      isHardTaint(taint) &&
      !known.has(taint.key) &&
      (before !== undefined || isStartupTaint(taint)),
  )?.key;
}

/**
 * What shows that the node is being removed. machine-controller-manager sets the condition before
 * it drains a deleted machine.
 */
export function whyBeingRemoved(node: Node): string | undefined {
  const taint = node.spec?.taints?.find(({ key }) => removalTaints.includes(key));
  if (taint !== undefined) return `its taint ${taint.key} says that the node is being removed`;
  const { status, reason } = findCondition(node, 'Terminating') ?? {};
  return isTerminating(node) || (status === 'True' && reason !== 'Unhealthy')
    ? 'the node is being deleted'
    : undefined;
}

/** @source machine-controller-manager, machine_util.go */
const usualProblems: readonly string[] = [
  'KernelDeadlock',
  'ReadonlyFilesystem',
  'DiskPressure',
  'NetworkUnavailable',
];

/**
 * The conditions that make a node unhealthy when they are true, from a list that is separated by
 * commas.
 */
export const parseProblemConditions = (configured: string | undefined): readonly string[] =>
  configured?.split(',').map((type) => type.trim()) ?? usualProblems;

export const isHealthyNode = (node: Node, problemConditions: string | undefined): boolean =>
  !isTerminating(node) &&
  isReady(node) &&
  parseProblemConditions(problemConditions).every(
    (type) => (findCondition(node, type)?.status ?? 'False') === 'False',
  );

/** Why a node that holds no slot takes no pods. */
export function describeNodeOutage(node: Node): string {
  if (isTerminating(node)) return 'being deleted';
  if (!isReady(node)) return 'not ready';
  return node.spec?.unschedulable ? 'cordoned' : `tainted ${startingTaint(node) ?? ''}`;
}
