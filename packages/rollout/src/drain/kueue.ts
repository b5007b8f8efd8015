// Kueue's topology-aware scheduling adds the place that it has chosen for a pod to the pod's
// `nodeSelector`.
import type { Pod } from '@gardener-inplace/api';

/** A pod has one of these if Kueue places it (kueue, `IsTAS`). Before 0.14, a label said so. */
const topologyAnnotations = [
  'kueue.x-k8s.io/podset-required-topology',
  'kueue.x-k8s.io/podset-preferred-topology',
  'kueue.x-k8s.io/podset-unconstrained-topology',
];
const topologyLabel = 'kueue.x-k8s.io/tas';
const managedLabel = 'kueue.x-k8s.io/managed';
/** A label or an annotation. */
export const kueueGroup = 'kueue.x-k8s.io/pod-group-name';
const hostname = 'kubernetes.io/hostname';

/** What a trimmed pod has to keep. */
export const kueueAnnotations: readonly string[] = [...topologyAnnotations, kueueGroup];

/**
 * A pod of a Deployment is a workload of its own, so Kueue chooses again for its replacement. The
 * place of a Job, or of a group such as a StatefulSet, outlasts the pod, and the replacement is
 * sent there too (kueue, topology_ungater.go).
 */
function isPlacedAnew({ metadata }: Pod): boolean {
  const { labels = {}, annotations = {} } = metadata ?? {};
  if (labels[managedLabel] !== 'true') return false;
  if (labels[kueueGroup] || annotations[kueueGroup]) return false;
  return (
    labels[topologyLabel] === 'true' ||
    topologyAnnotations.some((key) => annotations[key] !== undefined)
  );
}

/** The part of a pod's `nodeSelector` that its replacement is known to have too. */
export function replacementSelector(pod: Pod): Readonly<Record<string, string>> | undefined {
  const selector = pod.spec?.nodeSelector;
  if (selector === undefined || !isPlacedAnew(pod)) return selector;
  const { [hostname]: host, ...others } = selector;
  // Kueue adds only the host if its topology goes down to hosts. Otherwise it adds every level,
  // under keys that the pod does not name.
  return host === undefined ? undefined : others;
}
