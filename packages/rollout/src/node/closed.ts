// The taint that keeps new pods off a node while its jobs finish. A cordon would have no owner that
// others can see, could not be distinguished from one that a user adds later, and would make
// operators move their pods hours before the drain.
import { marks, type Node, type Taint } from '@gardener-inplace/api';

/**
 * Returns who has closed the node to new pods, or undefined if the node is open. The result is
 * empty if the node is closed by a taint that names no owner.
 */
export function closedBy({ spec }: Node): string | undefined {
  const taint = spec?.taints?.find(isClosingTaint);
  return taint && (taint.value ?? '');
}

export function isClosedBy(node: Node, owner: string): boolean {
  const taintValue = closedBy(node);
  return taintValue !== undefined && taintValue === formatTaintValue(owner);
}

/**
 * Returns the merge patch that closes a node to new pods, or undefined if the node has the taint
 * already. The taint of another owner stays as it is.
 */
export function closingPatch(node: Node, owner: string): object | undefined {
  if (closedBy(node) !== undefined) return undefined;

  const taints = node.spec?.taints ?? [];
  const taint: Taint = { key: marks.closed, value: formatTaintValue(owner), effect: 'NoSchedule' };
  return taintsPatch(node, [...taints, taint]);
}

/** Returns the merge patch that opens a node again, or undefined unless this owner closed it. */
export function openingPatch(node: Node, owner: string): object | undefined {
  if (!isClosedBy(node, owner)) return undefined;

  const otherTaints = node.spec?.taints?.filter((taint) => !isClosingTaint(taint)) ?? [];
  return taintsPatch(node, otherTaints);
}

function isClosingTaint({ key, effect }: Taint): boolean {
  return key === marks.closed && effect === 'NoSchedule';
}

/** Converts an owner to the value of a taint, which has the syntax of a label's value. */
function formatTaintValue(owner: string): string {
  return owner
    .replace(/[^\w.-]/g, '-')
    .slice(0, 63)
    .replace(/^[_.-]+|[_.-]+$/g, '');
}

/**
 * Returns a patch that replaces the whole list of taints, so it must never apply without a
 * precondition. If the node's version is unknown, the patch fails: no stored object has version 1.
 */
function taintsPatch({ metadata }: Node, taints: readonly Taint[]): object {
  return {
    metadata: { resourceVersion: metadata?.resourceVersion || '1' },
    spec: { taints: taints.length > 0 ? taints : null },
  };
}
