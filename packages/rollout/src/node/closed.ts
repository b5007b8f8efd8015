// The taint that keeps new pods off a node while its jobs finish. A cordon would have no owner that
// others can see, could not be distinguished from one that a user adds later, and would make
// operators move their pods hours before the drain.
import { marks, type Node, type Taint } from '@gardener-inplace/api';

const isClosing = ({ key, effect }: Taint): boolean =>
  key === marks.closed && effect === 'NoSchedule';

/** The value of a taint has the syntax of a label's value. */
const formatTaintValue = (owner: string): string =>
  owner
    .replace(/[^\w.-]/g, '-')
    .slice(0, 63)
    .replace(/^[_.-]+|[_.-]+$/g, '');

/** Who has closed the node to new pods. Undefined if it is open. */
export function closedBy({ spec }: Node): string | undefined {
  const taint = spec?.taints?.find(isClosing);
  return taint && (taint.value ?? '');
}

export const isClosedBy = (node: Node, owner: string): boolean => {
  const taintValue = closedBy(node);
  return taintValue !== undefined && taintValue === formatTaintValue(owner);
};

/**
 * The merge patch that closes a node to new pods. Undefined if it has the taint already: the taint
 * of another owner stays as it is.
 */
export const closingPatch = (node: Node, owner: string): object | undefined =>
  closedBy(node) === undefined
    ? taintsPatch(node, [
        ...(node.spec?.taints ?? []),
        { key: marks.closed, value: formatTaintValue(owner), effect: 'NoSchedule' },
      ])
    : undefined;

/**
 * The merge patch that opens a node to new pods again. Undefined unless the taint is this owner's.
 */
export const openingPatch = (node: Node, owner: string): object | undefined =>
  isClosedBy(node, owner)
    ? taintsPatch(node, node.spec?.taints?.filter((taint) => !isClosing(taint)) ?? [])
    : undefined;

/**
 * It replaces the whole list, so it must never apply without a version. No stored object has
 * version 1.
 */
const taintsPatch = ({ metadata }: Node, taints: readonly Taint[]): object => ({
  metadata: { resourceVersion: metadata?.resourceVersion || '1' },
  spec: { taints: taints.length > 0 ? taints : null },
});
