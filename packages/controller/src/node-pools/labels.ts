// The labels by which a pool knows its nodes, in the caches and in requests to the server.
import type { KubeObject } from '@gardener-inplace/kube-runtime';

export type Labels = Readonly<Record<string, string>>;

export const hasLabels = ({ metadata }: KubeObject, labels: Labels): boolean =>
  Object.entries(labels).every(([key, value]) => metadata?.labels?.[key] === value);

export const formatSelector = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join();

/**
 * Whether a key and a value have only the characters of a label. Any other character could mean one
 * thing to `hasLabels` and another in a label selector.
 */
export const isLabel = ([key, value]: readonly [string, unknown]): boolean =>
  typeof value === 'string' && /^[\w./-]+=[\w.-]*$/.test(`${key}=${value}`);
