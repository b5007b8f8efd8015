// The names by which users know a pod's workload.
import type { Pod } from '@gardener-inplace/api';
import { controllerOf, nameOf, podName } from '../../objects/helpers.js';
import type { Rules } from '../../policy/rules.js';
import { stableNameOf } from './pods.js';

/** The same for all releases of a workload. */
export interface NamedWorkload {
  readonly kind: string;
  /** `namespace/name`. */
  readonly name: string;
}

/**
 * The hash of a pod template at the end of a ReplicaSet's name (apimachinery, `SafeEncodeString`).
 */
export const templateHashSuffix = /-[bcdf4-9]{6,10}$/;

export function identifyWorkload(pod: Pod): NamedWorkload {
  const { namespace = '', labels } = pod.metadata ?? {};
  const { kind, name = '' } = controllerOf(pod) ?? {};
  const without = (suffix: string, whole = name): string =>
    `${namespace}/${whole.endsWith(suffix) ? whole.slice(0, -suffix.length) : whole}`;
  if (kind === undefined) return { kind: 'pod', name: podName(pod) };
  if (kind === 'Node') return { kind: 'static pod', name: without(`-${name}`, nameOf(pod)) };
  if (kind === 'Job') return { kind, name: `${namespace}/${name.replace(/-\d{8}$/, '')}` };
  if (kind !== 'ReplicaSet') return { kind, name: `${namespace}/${name}` };
  const hash = labels?.['pod-template-hash'];
  if (hash !== undefined) return { kind: 'Deployment', name: without(`-${hash}`) };
  // Argo Rollouts names its ReplicaSets in the same way, and uses another label.
  return { kind: 'workload', name: `${namespace}/${name.replace(templateHashSuffix, '')}` };
}

export const workloadTitle = ({ kind, name }: NamedWorkload): string => `${kind} ${name}`;

export const isPodOf = (workload: NamedWorkload, pod: Pod | undefined): boolean =>
  pod !== undefined && workloadTitle(identifyWorkload(pod)) === workloadTitle(workload);

/**
 * Whether the policy names the pod's workload, its ReplicaSet or, in a StatefulSet, the pod itself.
 */
export const mayChange = (rules: Rules, pod: Pod): boolean =>
  rules.policy.mayChange !== undefined &&
  (rules.mayChange(identifyWorkload(pod).name) || rules.mayChange(stableNameOf(pod)));
