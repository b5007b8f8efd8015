// Flags that several commands take together.
import type { FlagName } from '../command-line/flags.js';

type Flags = readonly FlagName[];

export const cluster = [
  'kubeconfig',
  'target-kubeconfig',
  'context',
  'namespace',
  'all-namespaces',
  'request-timeout',
] as const satisfies Flags;
export const garden = [
  'kubeconfig',
  'context',
  'namespace',
  'request-timeout',
] as const satisfies Flags;
export const pools = [
  ...cluster,
  'filename',
  'recursive',
  'output',
  'policy',
] as const satisfies Flags;
export const nodes = [...cluster, 'filename', 'recursive', 'output'] as const satisfies Flags;
export const rules = [
  'cloudprofile',
  'strict',
  'vocabulary',
  'feature-gates',
  'output',
] as const satisfies Flags;
