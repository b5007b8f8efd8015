// Reads from a node's taints and conditions whether it can take pods, and why not: it is still
// starting, its update has left a taint, it is being removed, or it is unhealthy.
import { marks, type Node, type Taint } from '@gardener-inplace/api';
import { isStartupTaint } from '@gardener-inplace/api/internal';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { isHardTaint } from '@gardener-inplace/node-state/internal';
import { findCondition, isReady, isTerminating } from '../objects/helpers.js';
import { minute } from '../objects/time.js';
import { updateTimes } from './history.js';

/** The taints that autoscalers set on nodes which they are about to delete. */
export const removalTaints: readonly string[] = [
  'ToBeDeletedByClusterAutoscaler',
  'karpenter.sh/disrupted',
  'karpenter.sh/disruption',
];

/**
 * Returns the key of a startup taint that still keeps pods off the node. Such a node counts as
 * unavailable.
 */
export function findStartupTaint(node: Node): string | undefined {
  return node.spec?.taints?.find((taint) => isHardTaint(taint) && isStartupTaint(taint))?.key;
}

/**
 * Returns the key of a taint that appeared during the node's update and is not `wanted`. No pod can
 * run on the node yet, so the next node has to wait, for an hour at most.
 *
 * @param wanted the taints that the node is meant to have. Their shape has not been checked.
 */
export function findTaintOfUpdate(
  node: Node,
  nodeMarks: NodeMarks,
  wanted: unknown,
  now: string,
): string | undefined {
  // If the end of the wait is unknown (NaN), this comparison is false, and no taint is awaited.
  const isStillAwaited = Date.parse(now) < taintWaitEnd(nodeMarks);
  if (!isStillAwaited) return undefined;

  const keysBefore = node.metadata?.annotations?.[marks.taintsBefore];
  const wantedTaints: readonly (Partial<Taint> | null)[] = Array.isArray(wanted) ? wanted : [];
  const expectedKeys = new Set([
    ...(keysBefore ?? '').split(','),
    ...wantedTaints.map((taint) => taint?.key),
  ]);

  const isNew = (taint: Taint): boolean => {
    if (expectedKeys.has(taint.key)) return false;
    // If the claim has no annotation `taints-before`, only startup taints count as new.
    return keysBefore !== undefined || isStartupTaint(taint);
  };
  return node.spec?.taints?.find((taint) => isHardTaint(taint) && isNew(taint))?.key;
}

/**
 * How long a new taint holds up a release. It is limited because a user may have set the taint
 * during the update.
 */
const taintWaitMilliseconds = 60 * minute;

/** Returns when a new taint stops holding up the release, in milliseconds, or NaN if unknown. */
export function taintWaitEnd(nodeMarks: NodeMarks): number {
  const times = updateTimes(nodeMarks, nodeMarks.claim?.since);
  return times === undefined ? NaN : times.ended + taintWaitMilliseconds;
}

/** Says what shows that the node is being removed, or returns undefined if nothing does. */
export function whyBeingRemoved(node: Node): string | undefined {
  const taint = node.spec?.taints?.find(({ key }) => removalTaints.includes(key));
  if (taint !== undefined) return `its taint ${taint.key} says that the node is being removed`;

  // machine-controller-manager sets this condition before it drains a deleted machine.
  const { status, reason } = findCondition(node, 'Terminating') ?? {};
  const isMachineDeleted = status === 'True' && reason !== 'Unhealthy';
  return isTerminating(node) || isMachineDeleted ? 'the node is being deleted' : undefined;
}

/**
 * Whether the node is Ready, is not being deleted, and has none of the problem conditions.
 *
 * @param problemConditions see `parseProblemConditions`
 */
export function isHealthyNode(node: Node, problemConditions: string | undefined): boolean {
  if (isTerminating(node) || !isReady(node)) return false;

  const isFalseOrAbsent = (type: string): boolean =>
    (findCondition(node, type)?.status ?? 'False') === 'False';
  return parseProblemConditions(problemConditions).every(isFalseOrAbsent);
}

/** @source machine-controller-manager, machine_util.go */
const defaultProblemConditions: readonly string[] = [
  'KernelDeadlock',
  'ReadonlyFilesystem',
  'DiskPressure',
  'NetworkUnavailable',
];

/**
 * Returns the types of the conditions that make a node unhealthy when they are true.
 *
 * @param configured a list that is separated by commas, or undefined for the default
 */
export function parseProblemConditions(configured: string | undefined): readonly string[] {
  return configured?.split(',').map((type) => type.trim()) ?? defaultProblemConditions;
}

/** Says why a node that holds no slot takes no pods. */
export function describeNodeOutage(node: Node): string {
  if (isTerminating(node)) return 'being deleted';
  if (!isReady(node)) return 'not ready';
  return node.spec?.unschedulable ? 'cordoned' : `tainted ${findStartupTaint(node) ?? ''}`;
}
