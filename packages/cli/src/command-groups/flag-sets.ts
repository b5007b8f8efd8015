// Flags that several commands take together.
import type { FlagName } from '../command-line/flags.js';

type Flags = readonly FlagName[];

/** For commands that connect to the clusters of the machines and the nodes. */
export const clusterFlags = [
  'kubeconfig',
  'target-kubeconfig',
  'context',
  'namespace',
  'all-namespaces',
  'request-timeout',
] as const satisfies Flags;

/** For commands that connect to a garden. */
export const gardenFlags = [
  'kubeconfig',
  'context',
  'namespace',
  'request-timeout',
] as const satisfies Flags;

/** For commands that report on pools, from a cluster or from files. */
export const poolFlags = [
  ...clusterFlags,
  'filename',
  'recursive',
  'output',
  'policy',
] as const satisfies Flags;

/** For commands that report on nodes and need no rollout policy. */
export const nodeFlags = [
  ...clusterFlags,
  'filename',
  'recursive',
  'output',
] as const satisfies Flags;

/** For commands that apply Gardener's validation rules. */
export const ruleFlags = [
  'cloudprofile',
  'allow-missing-profile',
  'strict',
  'vocabulary',
  'feature-gates',
  'output',
] as const satisfies Flags;
