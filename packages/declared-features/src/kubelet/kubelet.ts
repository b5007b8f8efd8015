import { requireOptions, type Input, type Pod } from '@gardener-inplace/api';
import { settle, type Component } from '../component.js';
import { inferForUpdate, notAPod, requiredForScheduling } from '../inference.js';
import { match } from '../match.js';
import { isOrWarn, readable } from '../reading.js';
import { isSince } from '../registry/releases.js';

/** A running kubelet. Its features are discovered once, at startup. */
export interface Kubelet extends Component {
  readonly declaredFeatures: readonly string[] | null | undefined;
}

/** Whether a kubelet runs a pod, and otherwise the status that the pod fails with. */
export type PodAdmission =
  | { readonly admit: true }
  | {
      readonly admit: false;
      readonly reason: 'PodFeatureUnsupported';
      /** Text of the Warning event. */
      readonly message: string;
      /**
       * What the pod's status becomes. It is final: the pod isn't tried again when the feature
       * comes back.
       */
      readonly status: {
        readonly phase: 'Failed';
        readonly reason: string;
        readonly message: string;
      };
    };

const admitted: PodAdmission = { admit: true };

const unavailable = (names: readonly string[]): string =>
  `Pod requires node features that are not available: ${names.join(', ')}`;

/**
 * Decides whether the kubelet admits a pod. The kubelet checks every new pod, and all existing pods
 * after a restart. For the API server's decision, use `admit`.
 *
 * ```ts
 * admitPod(pod, { version: '1.36.2', declaredFeatures: [] });
 * // { admit: false, reason: 'PodFeatureUnsupported', … }
 * ```
 * @source KEP-5328 "Kubelet admission"
 */
export function admitPod(pod: Input<Pod>, kubelet: Kubelet): PodAdmission {
  requireOptions('admitPod', kubelet, [], ['declaredFeatures']);
  const { isOn, version, registry } = settle(kubelet);
  const required = isOn ? requiredForScheduling(pod, version, registry) : notAPod(pod);
  if (required === undefined) return admitted;
  if (!required.ok) {
    return rejected(`Failed to infer pod's feature requirements: ${required.error.detail}`);
  }
  const answer = match(required.value, kubelet.declaredFeatures);
  return answer.isMatch ? admitted : rejected(unavailable(answer.unsatisfied));
}

const rejected = (message: string): PodAdmission => ({
  admit: false,
  reason: 'PodFeatureUnsupported',
  message,
  status: {
    phase: 'Failed',
    reason: 'PodFeatureUnsupported',
    message: `Pod was rejected: ${message}`,
  },
});

/** The kubelet's response to a pod update. */
export interface PodUpdate {
  /** The warning about a change that the kubelet applies although it lacks a feature. */
  readonly event:
    | {
        readonly type: 'Warning';
        readonly reason: 'FailedNodeDeclaredFeaturesCheck';
        readonly message: string;
      }
    | undefined;
  /** The pod is always synced. */
  readonly isDispatched: true;
  /**
   * From 1.38 on: why the kubelet refuses to allocate the change. The pod keeps running as it was.
   */
  readonly infeasible?: string;
}

/**
 * Checks an update of a running pod as the kubelet does. Without an old pod the check is skipped,
 * even for 1.35, which lacks that guard. Up to 1.37 a missing feature only causes a warning. From
 * 1.38 on, that holds for fields that take effect at once, such as ephemeral containers; other
 * changes are `infeasible`. The old pod is assumed to be what the kubelet has allocated. For the
 * API server's decision, use `admit`.
 *
 * @source KEP-5328 "Kubelet admission"
 */
export function updatePod(
  oldPod: Input<Pod> | null | undefined,
  newPod: Input<Pod>,
  kubelet: Kubelet,
): PodUpdate {
  requireOptions('updatePod', kubelet, [], ['declaredFeatures']);
  const settled = settle(kubelet);
  const arePods = isOrWarn(oldPod, 'Pod') && isOrWarn(newPod, 'Pod');
  if (!arePods || !settled.isOn || !oldPod) return { event: undefined, isDispatched: true };
  const describeMissingFeatures = (before: Input<Pod>, after: Input<Pod>): string | undefined => {
    const required = inferForUpdate(before, after, settled);
    const answer = match(required.ok ? required.value : [], kubelet.declaredFeatures);
    return answer.isMatch ? undefined : unavailable(answer.unsatisfied);
  };
  const allocated = isSince(settled.release, '1.38')
    ? readable(() => beforeAllocation(oldPod, newPod))
    : undefined;
  const message = describeMissingFeatures(oldPod, allocated ?? newPod);
  const infeasible = allocated && describeMissingFeatures(allocated, newPod);
  return {
    event:
      message === undefined
        ? undefined
        : { type: 'Warning', reason: 'FailedNodeDeclaredFeaturesCheck', message },
    isDispatched: true,
    ...(infeasible !== undefined && { infeasible }),
  };
}

/**
 * The fields that need no allocation. Images are left out: no built-in feature reads them. Kubelet,
 * `copyPassthroughFields`.
 */
const immediateFields = [
  'activeDeadlineSeconds',
  'ephemeralContainers',
  'terminationGracePeriodSeconds',
  'tolerations',
];

/** The new pod with only those changes to its spec that take effect at once. */
function beforeAllocation(oldPod: Input<Pod>, newPod: Input<Pod>): Input<Pod> {
  const desired: Readonly<Record<string, unknown>> = { ...newPod.spec };
  return {
    ...newPod,
    spec: {
      ...oldPod.spec,
      ...Object.fromEntries(immediateFields.map((field) => [field, desired[field]])),
    },
  };
}
