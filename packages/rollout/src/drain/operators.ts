// Recognizes the operators whose PodDisruptionBudgets need special treatment. No other rule
// about budgets knows an operator by name.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';

/**
 * Whether this is Rook's default budget for Ceph OSDs. After the first eviction, Rook replaces it
 * with budgets that let the node's other OSDs leave (rook, ceph-managed-disruptionbudgets.md).
 */
export const isRookOsdBudget = ({ metadata }: PodDisruptionBudget): boolean =>
  metadata?.name === 'rook-ceph-osd';

/**
 * Whether CloudNativePG owns the pod. The budget of its primary never allows an eviction, and
 * follows the primary to another pod after a switchover.
 */
export function isCloudNativePgPod({ metadata }: Pod): boolean {
  const owners = metadata?.ownerReferences ?? [];
  return owners.some(({ apiVersion }) => String(apiVersion).startsWith('postgresql.cnpg.io/'));
}
