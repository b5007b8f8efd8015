// Flags that several commands take together.
import type { FlagName } from '../command-line/flags.js';

type Flags = readonly FlagName[];

export const clusterFlags = [
  'kubeconfig',
  'target-kubeconfig',
  'context',
  'namespace',
  'all-namespaces',
  'request-timeout',
] as const satisfies Flags;
export const gardenFlags = [
  'kubeconfig',
  'context',
  'namespace',
  'request-timeout',
] as const satisfies Flags;
export const poolFlags = [
  ...clusterFlags,
  'filename',
  'recursive',
  'output',
  'policy',
] as const satisfies Flags;
export const nodeFlags = [
  ...clusterFlags,
  'filename',
  'recursive',
  'output',
] as const satisfies Flags;
export const ruleFlags = [
  'cloudprofile',
  'strict',
  'vocabulary',
  'feature-gates',
  'output',
] as const satisfies Flags;
