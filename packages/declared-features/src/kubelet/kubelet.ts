import { requireOptions, type Input, type Pod } from '@gardener-inplace/api';
import { settle, type Component } from '../component.js';
import { requiredForScheduling, requiredForUpdate } from '../inference.js';
import { match } from '../match.js';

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
      /** What the pod's status becomes. It is final: the pod isn't tried again when the feature comes back. */
      readonly status: { readonly phase: 'Failed'; readonly reason: string; readonly message: string };
    };

const admitted: PodAdmission = { admit: true };

const unavailable = (names: readonly string[]): string => `Pod requires node features that are not available: ${names.join(', ')}`;

/**
 * Decides whether the kubelet admits a pod. The kubelet checks every new pod, and all existing pods after a restart. For the API server's
 * decision, use `admit`.
 *
 * ```ts
 * admitPod(pod, { version: '1.36.2', declaredFeatures: [] }); // { admit: false, reason: 'PodFeatureUnsupported', … }
 * ```
 * @source KEP-5328 "Kubelet admission"
 */
export function admitPod(pod: Input<Pod>, kubelet: Kubelet): PodAdmission {
  requireOptions('admitPod', kubelet, [], ['declaredFeatures']);
  const { isOn, version, registry } = settle(kubelet);
  if (!isOn) return admitted;
  const required = requiredForScheduling(pod, version, registry);
  if (!required.ok) return rejected(`Failed to infer pod's feature requirements: ${required.error.detail}`);
  const answer = match(required.value, kubelet.declaredFeatures);
  return answer.isMatch ? admitted : rejected(unavailable(answer.unsatisfied));
}

const rejected = (message: string): PodAdmission => ({
  admit: false,
  reason: 'PodFeatureUnsupported',
  message,
  status: { phase: 'Failed', reason: 'PodFeatureUnsupported', message: `Pod was rejected: ${message}` },
});

/** The kubelet's response to a pod update. It may warn, but always applies the update. */
export interface PodUpdate {
  readonly event: { readonly type: 'Warning'; readonly reason: 'FailedNodeDeclaredFeaturesCheck'; readonly message: string } | undefined;
  readonly isDispatched: true;
}

/**
 * Checks an update of a running pod as the kubelet does. Without an old pod the check is skipped, even for 1.35, which lacks that guard.
 * For the API server's decision, use `admit`.
 *
 * @source KEP-5328 "Kubelet admission"
 */
export function updatePod(oldPod: Input<Pod> | null | undefined, newPod: Input<Pod>, kubelet: Kubelet): PodUpdate {
  requireOptions('updatePod', kubelet, [], ['declaredFeatures']);
  const { isOn, version, registry } = settle(kubelet);
  const required = isOn && oldPod ? requiredForUpdate(oldPod, newPod, version, registry) : undefined;
  const answer = match(required?.ok ? required.value : [], kubelet.declaredFeatures);
  return {
    event: answer.isMatch
      ? undefined
      : { type: 'Warning', reason: 'FailedNodeDeclaredFeaturesCheck', message: unavailable(answer.unsatisfied) },
    isDispatched: true,
  };
}
