// Works out which node selector the replacement of a pod will have. Kueue's topology-aware
// scheduling adds the place that it has chosen to a pod's `nodeSelector`. The pod then looks tied
// to that place, although Kueue may choose another one for its replacement.
import type { Pod } from '../kinds/pod.js';

/** A pod has one of these annotations if Kueue chooses its place (kueue, `IsTAS`). */
const topologyAnnotations = [
  'kueue.x-k8s.io/podset-required-topology',
  'kueue.x-k8s.io/podset-preferred-topology',
  'kueue.x-k8s.io/podset-unconstrained-topology',
];
/** Before version 0.14, Kueue marked the pods whose place it chooses with this label. */
const legacyTopologyLabel = 'kueue.x-k8s.io/tas';
/** Kueue sets this label on the pods that it manages directly, rather than through their Job. */
const managedLabel = 'kueue.x-k8s.io/managed';
/** The key of the label or annotation that names a pod's group. */
export const kueueGroupKey = 'kueue.x-k8s.io/pod-group-name';
const hostnameLabel = 'kubernetes.io/hostname';

/** The annotations that this file reads, which `trimPod` therefore has to keep. */
export const kueueAnnotations: readonly string[] = [...topologyAnnotations, kueueGroupKey];

/**
 * Returns the part of a pod's `nodeSelector` that its replacement is known to have too. Undefined
 * if the pod has no selector, or if no part of it is known to remain.
 */
export function replacementSelector(pod: Pod): Readonly<Record<string, string>> | undefined {
  const selector = pod.spec?.nodeSelector;
  if (selector === undefined) return undefined;
  if (!isPlacedByKueue(pod) || !isWorkloadOfItsOwn(pod)) return selector;

  // If the topology goes down to single hosts, Kueue adds only the hostname.
  const { [hostnameLabel]: hostname, ...selectorWithoutHostname } = selector;
  if (hostname !== undefined) return selectorWithoutHostname;

  // Otherwise Kueue adds a key for each level of the topology. The pod does not say which keys
  // those are, so any key of the selector may be Kueue's.
  return undefined;
}

function isPlacedByKueue({ metadata }: Pod): boolean {
  if (metadata?.labels?.[legacyTopologyLabel] === 'true') return true;
  return topologyAnnotations.some((key) => metadata?.annotations?.[key] !== undefined);
}

/**
 * Whether Kueue admits the pod by itself, as it does with the pods of a Deployment. Kueue then
 * chooses again for the replacement. The place of a Job, or of a group such as a StatefulSet,
 * outlasts the pod, and the replacement is sent there too (kueue, topology_ungater.go).
 */
function isWorkloadOfItsOwn({ metadata }: Pod): boolean {
  const { labels = {}, annotations = {} } = metadata ?? {};
  const isInGroup = Boolean(labels[kueueGroupKey] || annotations[kueueGroupKey]);
  return labels[managedLabel] === 'true' && !isInGroup;
}
