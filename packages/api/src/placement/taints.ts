// Says which of a node's taints keep pods off, and whether a pod tolerates them.
import type { Node } from '../kinds/node.js';
import type { Pod, Toleration } from '../kinds/pod.js';
import type { Taint } from '../kinds/shoot-worker.js';
import { marks } from '../marks.js';
import { parseInt64 } from './node-selection.js';

/** Kubernetes gives this taint to a cordoned node. */
export const cordonTaint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

/**
 * Whether a toleration matches a taint. As in Kubernetes, an empty effect matches every effect, and
 * `Exists` with an empty key matches every key. `Gt` and `Lt` need no look at their feature gate,
 * because the API server refuses them without it. Any other operator is read as `Equal`.
 *
 * @source kubernetes, `ToleratesTaint` in api/core/v1/toleration.go
 */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  const { key, operator, value, effect } = toleration;
  if (effect && effect !== taint.effect) return false;
  if (operator === 'Exists') return !key || key === taint.key;
  if (key !== taint.key) return false;
  if (operator === 'Gt') return isGreater(taint.value, value);
  if (operator === 'Lt') return isGreater(value, taint.value);
  return (value ?? '') === (taint.value ?? '');
}

function isGreater(a: string | undefined, b: string | undefined): boolean {
  const left = parseCanonicalInteger(a);
  const right = parseCanonicalInteger(b);
  return left !== undefined && right !== undefined && left > right;
}

/** Unlike a node selector, a toleration compares no number with a plus sign or a leading zero. */
function parseCanonicalInteger(text: string | undefined): bigint | undefined {
  const value = parseInt64(text);
  return value?.toString() === text ? value : undefined;
}

/** Whether the pod has a toleration for each of the taints. */
export const toleratesAll = ({ spec }: Pod, taints: readonly Taint[]): boolean =>
  taints.every((taint) => spec?.tolerations?.some((toleration) => tolerates(toleration, taint)));

/**
 * Returns the taints that keep pods off the node, including its cordon. Taints that end with a
 * running update are left out, because the node then takes pods again by itself.
 *
 * @param isBeingUpdated may be costly, so it is asked only about a node that has such taints
 */
export function lastingTaints(
  node: Node,
  isBeingUpdated: (node: Node) => boolean,
): readonly Taint[] {
  const taints = [...(node.spec?.taints ?? [])];
  if (node.spec?.unschedulable) taints.push(cordonTaint);

  const hardTaints = taints.filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !isTemporaryTaint(taint),
  );
  if (hardTaints.length === 0 || !isBeingUpdated(node)) return hardTaints;

  // The node is being updated, so its cordon and taints such as `not-ready` are expected to end.
  return hardTaints.filter(({ key }) => !isCordonOrConditionTaint(key));
}

/** Whether this is our taint against new jobs before a drain, or a startup taint. */
const isTemporaryTaint = (taint: Taint): boolean =>
  taint.key === marks.closed || (isStartupTaint(taint) && !isCordonOrConditionTaint(taint.key));

/** Whether Kubernetes sets a taint with this key for a cordon, or a condition like `not-ready`. */
export function isCordonOrConditionTaint(key: string | undefined): boolean {
  return key?.startsWith('node.kubernetes.io/') === true;
}

/**
 * Whether a component removes this taint once it is running. Gardener's critical components,
 * Cilium, CSI drivers, cloud controllers and the cluster autoscaler have such taints.
 */
export function isStartupTaint({ key = '' }: Partial<Taint>): boolean {
  return (
    key === marks.criticalComponentsTaint ||
    key.startsWith('startup-taint.cluster-autoscaler.kubernetes.io/') ||
    /(^|[./-])(not-ready|uninitialized|unregistered)$/.test(key)
  );
}

/**
 * Whether a node's marks show an update that has begun and has not failed. It is for packages that
 * cannot decode the node's phase with `node-state`.
 */
export function showsRunningUpdate({ metadata }: Node): boolean {
  const labels = metadata?.labels ?? {};
  if (labels[marks.updateResult] === 'failed' || labels[marks.updateFailed] !== undefined) {
    return false;
  }
  // A conductor drains a candidate without selecting it.
  const isCordonedByUs = metadata?.annotations?.[marks.cordonOwner] !== undefined;
  const isConducted = isCordonedByUs && labels[marks.candidate] !== undefined;
  return isConducted || labels[marks.selected] !== undefined;
}
