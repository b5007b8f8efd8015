import type { Pod } from '@gardener-inplace/api';

const annotations = [
  ['inplace.gardener.cloud/do-not-disturb', 'true'],
  ['cluster-autoscaler.kubernetes.io/safe-to-evict', 'false'],
  ['karpenter.sh/do-not-disrupt', 'true'],
] as const;

/** The annotation by which a pod asks not to be evicted, as `key=value`. */
export const doNotDisturbMark = ({ metadata }: Pod): string | undefined =>
  annotations.find(([key, value]) => metadata?.annotations?.[key] === value)?.join('=');
