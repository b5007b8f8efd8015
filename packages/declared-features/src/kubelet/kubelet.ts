// Checks new and updated pods against the declared features, as the kubelet does.
import type { Input, Pod } from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import { type Component, requireRelease, resolveComponent } from '../component.js';
import {
  errorIfNotPod,
  inferForUpdate,
  requiredForScheduling,
  throwIfMistake,
} from '../inference.js';
import { match } from '../match.js';
import { requireEach, tryRead } from '../reading.js';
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
  const { isEnabled, version, registry } = resolveComponent(kubelet);
  // With the gate off nothing is inferred, but a value that is not a pod is still rejected.
  const required = isEnabled ? requiredForScheduling(pod, version, registry) : errorIfNotPod(pod);
  if (required === undefined) return admitted;
  if (!required.ok) {
    return rejected(`Failed to infer pod's feature requirements: ${required.error.detail}`);
  }

  const result = match(required.value, kubelet.declaredFeatures);
  return result.isMatch ? admitted : rejected(describeUnavailable(result.unsatisfied));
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
 * @throws TypeError if an argument is not what it should be.
 * @source KEP-5328 "Kubelet admission"
 */
export function updatePod(
  oldPod: Input<Pod> | null | undefined,
  newPod: Input<Pod>,
  kubelet: Kubelet,
): PodUpdate {
  requireOptions('updatePod', kubelet, [], ['declaredFeatures']);
  const resolved = resolveComponent(kubelet);
  requireRelease(kubelet);
  requireEach('Pod', [oldPod ?? newPod, newPod]);
  if (!resolved.isEnabled || !oldPod) return { event: undefined, isDispatched: true };

  const describeMissingFeatures = (before: Input<Pod>, after: Input<Pod>): string | undefined => {
    const required = inferForUpdate(before, after, resolved);
    throwIfMistake(required);
    // If a predicate fails, the kubelet applies the update without a warning.
    const result = match(required.ok ? required.value : [], kubelet.declaredFeatures);
    return result.isMatch ? undefined : describeUnavailable(result.unsatisfied);
  };

  // From 1.38 on, an update has two stages: some fields take effect at once, and the others only
  // if the kubelet can allocate them.
  const partlyUpdatedPod = isSince(resolved.release, '1.38')
    ? tryRead(() => applyImmediateFields(oldPod, newPod))
    : undefined;
  if (partlyUpdatedPod === undefined) return dispatched(describeMissingFeatures(oldPod, newPod));

  const update = dispatched(describeMissingFeatures(oldPod, partlyUpdatedPod));
  const infeasible = describeMissingFeatures(partlyUpdatedPod, newPod);
  return infeasible === undefined ? update : { ...update, infeasible };
}

/** Builds the response for a pod that is synced, with a Warning event if there is a message. */
function dispatched(message: string | undefined): PodUpdate {
  if (message === undefined) return { event: undefined, isDispatched: true };
  return {
    event: { type: 'Warning', reason: 'FailedNodeDeclaredFeaturesCheck', message },
    isDispatched: true,
  };
}

/**
 * The fields that take effect without an allocation, as in the kubelet's `copyPassthroughFields`.
 * Images are left out, because no built-in feature reads them.
 */
const immediateFields = [
  'activeDeadlineSeconds',
  'ephemeralContainers',
  'terminationGracePeriodSeconds',
  'tolerations',
];

/** Returns the new pod with only those changes to its spec that take effect at once. */
function applyImmediateFields(oldPod: Input<Pod>, newPod: Input<Pod>): Input<Pod> {
  const newSpec: Readonly<Record<string, unknown>> = { ...newPod.spec };
  return {
    ...newPod,
    spec: {
      ...oldPod.spec,
      ...Object.fromEntries(immediateFields.map((field) => [field, newSpec[field]])),
    },
  };
}

const describeUnavailable = (names: readonly string[]): string =>
  `Pod requires node features that are not available: ${names.join(', ')}`;
