import type { Pod } from '@gardener-inplace/api';

const ownAnnotation = 'inplace.gardener.cloud/do-not-disturb';

const annotations = [
  [ownAnnotation, 'true'],
  ['cluster-autoscaler.kubernetes.io/safe-to-evict', 'false'],
  ['karpenter.sh/do-not-disrupt', 'true'],
] as const;

/** The annotation by which a pod asks not to be evicted, as `key=value`. */
export const doNotDisturbMark = ({ metadata }: Pod): string | undefined =>
  annotations.find(([key, value]) => metadata?.annotations?.[key] === value)?.join('=');

export const hasOwnMark = ({ metadata }: Pod): boolean => metadata?.annotations?.[ownAnnotation] === 'true';
