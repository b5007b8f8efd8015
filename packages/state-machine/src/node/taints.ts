import { type MachineDeployment, marks, type Node, type Taint } from '@gardener-inplace/api';
import { updateTimes } from './history.js';
import type { NodeMarks } from './marks.js';

/** Kubernetes' own taints repeat what the node's conditions and its cordon say. */
const repeating = 'node.kubernetes.io/';

/** Set by autoscalers on nodes that they are about to delete. */
export const removalTaints: readonly string[] = ['ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted', 'karpenter.sh/disruption'];

/** Whether a taint keeps pods off and tells something new. */
const isHard = ({ key, effect }: Taint): boolean => (effect === 'NoSchedule' || effect === 'NoExecute') && !key.startsWith(repeating);

/**
 * Taints that something on the node takes away once it works: Gardener's for critical components, those of Cilium, CSI drivers and cloud
 * controllers, and startup taints of the cluster autoscaler.
 */
const isPassing = ({ key }: Taint): boolean =>
  key === marks.criticalComponentsTaint ||
  key.startsWith('startup-taint.cluster-autoscaler.kubernetes.io/') ||
  /(^|[./-])(not-ready|uninitialized|unregistered)$/.test(key);

/** The taint by which a node says that it takes no pods yet; it counts as unavailable. */
export const startingTaint = (node: Node): string | undefined => node.spec?.taints?.find((taint) => isHard(taint) && isPassing(taint))?.key;

/** Keys of the taints that a node bears when its update begins, as they are noted on it. */
export const taintsBefore = (node: Node): string =>
  (node.spec?.taints ?? [])
    .filter(isHard)
    .map(({ key }) => key)
    .join(',');

/** A node that should take pods but is still tainted is waited for so long, in case somebody tainted it by hand meanwhile. */
const timeoutMilliseconds = 60 * 60_000;

/**
 * A taint that came to a node with its update and that its deployment does not ask for: nothing may land there yet, so the next node has to
 * wait, for an hour at most.
 */
export function taintOfUpdate(node: Node, found: NodeMarks, { spec }: MachineDeployment, now: string): string | undefined {
  const updated = updateTimes(found, found.claim?.since)?.ended;
  if (updated === undefined || !(Date.parse(now) - updated < timeoutMilliseconds)) return undefined;
  const wanted: unknown = spec.template.spec.nodeTemplate?.spec?.taints;
  // An update that an earlier release began has no such note: which of the others came with it can't be told.
  const before = node.metadata?.annotations?.[marks.taintsBefore];
  const known = new Set([
    ...(before ?? '').split(','),
    ...(Array.isArray(wanted) ? wanted.map((taint: Partial<Taint> | null) => taint?.key) : []),
  ]);
  return node.spec?.taints?.find((taint) => isHard(taint) && !known.has(taint.key) && (before !== undefined || isPassing(taint)))?.key;
}
