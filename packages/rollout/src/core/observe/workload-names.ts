// Names a pod's workload in two ways: as users know it, which is the same for all its releases, and
// by its pod template, which tells the releases of a Deployment or StatefulSet apart.
import type { Pod } from '@gardener-inplace/api';
import { fnv32a } from '@gardener-inplace/api/helpers';
import { controllerOf, nameOf, podName } from '../../objects/helpers.js';
import type { Rules } from '../../policy/rules.js';
import { stableNameOf } from './pods.js';

/** A workload as users know it. It is the same for all releases. */
export interface NamedWorkload {
  readonly kind: string;
  /** `namespace/name`. */
  readonly name: string;
}

/**
 * The hash of a pod template at the end of a ReplicaSet's name (apimachinery, `SafeEncodeString`).
 */
export const templateHashSuffix = /-[bcdf4-9]{6,10}$/;

/** A CronJob names each Job after its scheduled time, in minutes since the epoch. */
const scheduledTimeSuffix = /-\d{8}$/;

/** Derives the workload from the pod alone, without reading the pod's controller. */
export function identifyWorkload(pod: Pod): NamedWorkload {
  const { namespace = '', labels } = pod.metadata ?? {};
  const { kind, name = '' } = controllerOf(pod) ?? {};

  switch (kind) {
    case undefined:
      return { kind: 'pod', name: podName(pod) };
    case 'Node':
      // The kubelet appends the name of its node to that of a static pod.
      return { kind: 'static pod', name: `${namespace}/${withoutSuffix(nameOf(pod), `-${name}`)}` };
    case 'Job':
      return { kind, name: `${namespace}/${name.replace(scheduledTimeSuffix, '')}` };
    case 'ReplicaSet': {
      const hash = labels?.['pod-template-hash'];
      if (hash !== undefined) {
        return { kind: 'Deployment', name: `${namespace}/${withoutSuffix(name, `-${hash}`)}` };
      }
      // Argo Rollouts names its ReplicaSets in the same way, and uses another label.
      return { kind: 'workload', name: `${namespace}/${name.replace(templateHashSuffix, '')}` };
    }
    default:
      return { kind, name: `${namespace}/${name}` };
  }
}

function withoutSuffix(name: string, suffix: string): string {
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

/** The workload as messages name it, such as `Deployment apps/shop`. */
export const workloadTitle = ({ kind, name }: NamedWorkload): string => `${kind} ${name}`;

/** Whether the pod belongs to any release of the workload. */
export const isPodOf = (workload: NamedWorkload, pod: Pod | undefined): boolean =>
  pod !== undefined && workloadTitle(identifyWorkload(pod)) === workloadTitle(workload);

/**
 * Whether the policy's `mayChange` lists the pod's workload, its ReplicaSet or, in a StatefulSet,
 * the pod itself.
 */
export function mayChange(rules: Rules, pod: Pod): boolean {
  if (rules.policy.mayChange === undefined) return false;
  return rules.mayChange(identifyWorkload(pod).name) || rules.mayChange(stableNameOf(pod));
}

/**
 * The key under which the record stores a pod template. It begins with a letter, because an object
 * does not keep the order of keys that look like integers.
 */
export const templateKey = (pod: Pod): string => `w${fnv32a(templateName(pod)).toString(36)}`;

/**
 * Names the pod's template. A StatefulSet keeps its name when its template changes, so its revision
 * is added. All revisions of a DaemonSet have the same name.
 */
export function templateName(pod: Pod): string {
  const { kind, name = '' } = controllerOf(pod) ?? {};
  if (kind !== 'StatefulSet') return stableNameOf(pod);
  return `${pod.metadata?.namespace ?? ''}/${name}@${revisionHashOf(pod)}`;
}

/** The revision of a StatefulSet's or DaemonSet's pod. Empty if the pod has no such label. */
export const revisionHashOf = ({ metadata }: Pod): string =>
  metadata?.labels?.['controller-revision-hash'] ?? '';
