import { newestMinor } from '../../model/feature-history.generated.js';
import { entriesOf, memberAt, textOf, textsOf } from '../../model/input.js';
import type { ShootState, ShootUpdate } from '../../model/shoot-update.js';
import type { ShootView } from '../../model/shoot.js';
import { parseKubernetesMinor } from '../../model/versions.js';
import { fieldPath, forbidden, invalid, type FieldPath, type Rule } from '../../rule.js';
import {
  collect,
  inKubelets,
  isAmount,
  isImageName,
  numberAt,
  oneOf,
  parseSeconds,
  spelledInErrors,
  withinLimits,
  type Findings,
  type Limit,
  type Limits,
} from '../field-checks.js';

const limits: Limits = {
  maxPods: [0],
  podPidsLimit: [100],
  evictionPressureTransitionPeriod: ['0s'],
  evictionMaxPodGracePeriod: [0],
  imageGCHighThresholdPercent: [0, 100],
  imageGCLowThresholdPercent: [0, 100],
  registryPullQPS: [0],
  registryBurst: [0],
  containerLogMaxFiles: [2],
  containerLogMaxSize: 'quantity',
  streamingConnectionIdleTimeout: ['30s', '4h'],
  maxParallelImagePulls: [1],
};

/** Gardener does not check the fifth signal, nodeFSInodesFree. */
const signals = ['memoryAvailable', 'imageFSAvailable', 'imageFSInodesFree', 'nodeFSAvailable'];
const forAll = (fields: readonly string[], limit: Limit): Limits =>
  Object.fromEntries(fields.map((field) => [field, limit]));

const sections: readonly (readonly [string, Limits])[] = [
  ['evictionMinimumReclaim', forAll(signals, 'quantity')],
  ['evictionSoftGracePeriod', forAll(signals, ['0s'])],
  ['kubeReserved', forAll(['cpu', 'memory', 'ephemeralStorage', 'pid'], 'quantity')],
];

const thresholdFindings = (thresholds: unknown, path: FieldPath): Findings =>
  collect(signals, (signal) => {
    const value = textOf(memberAt(thresholds, signal));
    if (value === undefined || /^0{0,1000}(?:\d?\d|100)%$/.test(value) || isAmount(value)) {
      return [];
    }
    return [invalid(path.child(spelledInErrors(signal)), value, { problem: 'threshold' })];
  });

/** The server drops fractions of a second from these two before it looks at the sign. */
const ageFindings = (kubelet: unknown, path: FieldPath): Findings =>
  withinLimits(kubelet, path, { imageMinimumGCAge: ['0s'], imageMaximumGCAge: ['0s'] }).filter(
    ({ value }) => !(parseSeconds(value) > -1),
  );

/** A kubelet with a value out of range does not start. */
export const kubeletValues: Rule<ShootState> = {
  id: 'V-SHOOT-49',
  sentence: 'Kubelet settings are in range, in the Shoot and in each pool.',
  condition:
    'Invalid for a number, duration, quantity or eviction threshold out of range; NotSupported for an unknown CPU manager policy.',
  source: 'ValidateKubeletConfig',
  messages: {
    'V-SHOOT-49/low': 'must be at least {min}',
    'V-SHOOT-49/high': 'must be at most {max}',
    'V-SHOOT-49/duration': 'must be a duration such as 20m',
    'V-SHOOT-49/quantity': 'must be a quantity of 0 or more, such as 100m or 1Gi',
    'V-SHOOT-49/threshold':
      'must be a quantity of 0 or more, such as 100Mi, or a whole percentage up to 100%',
    'V-SHOOT-49/unknown': '"{value}" is not supported: use one of {supported}',
  },
  check: ({ shoot }) =>
    inKubelets(shoot, (kubelet, path) => [
      ...oneOf(memberAt(kubelet, 'cpuManagerPolicy'), path.child('cpuManagerPolicy'), [
        'none',
        'static',
      ]),
      ...withinLimits(kubelet, path, limits),
      ...ageFindings(kubelet, path),
      ...collect(sections, ([name, ofSection]) =>
        withinLimits(memberAt(kubelet, name), path.child(name), ofSection),
      ),
      ...collect(['evictionHard', 'evictionSoft'], (name) =>
        thresholdFindings(memberAt(kubelet, name), path.child(name)),
      ),
    ]),
};

/** Swap has to be allowed before it can be configured. */
export const kubeletSwap: Rule<ShootState> = {
  id: 'V-SHOOT-50',
  sentence: 'Swap is configured only for a kubelet that allows it.',
  condition:
    'Forbidden with failSwapOn, and for a behavior without the feature gate NodeSwap; NotSupported for an unknown behavior.',
  source: 'ValidateKubeletConfig',
  messages: {
    'V-SHOOT-50/off': 'the kubelet refuses swap: set failSwapOn: false, or remove memorySwap',
    'V-SHOOT-50/gate': 'swapBehavior needs a feature gate: set featureGates.NodeSwap: true',
    'V-SHOOT-50/unknown': '"{value}" is not supported: use one of {supported}',
  },
  check: ({ shoot }) =>
    inKubelets(shoot, (kubelet, parent, version) => {
      if (memberAt(kubelet, 'memorySwap') === undefined) return [];
      const behavior = memberAt(kubelet, 'memorySwap', 'swapBehavior');
      const path = parent.child('memorySwap');
      // The gate is locked, so a later minor may no longer have it.
      const lacksGate =
        behavior !== undefined &&
        !(parseKubernetesMinor(version) > newestMinor) &&
        memberAt(kubelet, 'featureGates', 'NodeSwap') !== true;
      return [
        ...(memberAt(kubelet, 'failSwapOn') === true
          ? [forbidden(path, undefined, { problem: 'off' })]
          : []),
        ...(lacksGate ? [forbidden(path, undefined, { problem: 'gate' })] : []),
        ...oneOf(behavior, path.child('swapBehavior'), ['NoSwap', 'LimitedSwap']),
      ];
    }),
};

const policyField = 'imagePullCredentialsVerificationPolicy';

const policyFindings = (kubelet: unknown, path: FieldPath, version: string): Findings => {
  const policy = memberAt(kubelet, policyField);
  if (policy === undefined) return [];
  return [
    ...(parseKubernetesMinor(version) < 35
      ? [forbidden(path, policy, { problem: 'early', version })]
      : []),
    ...(memberAt(kubelet, 'featureGates', 'KubeletEnsureSecretPulledImages') === false
      ? [forbidden(path, policy, { problem: 'gate' })]
      : []),
    ...oneOf(policy, path, [
      'NeverVerify',
      'NeverVerifyPreloadedImages',
      'NeverVerifyAllowlistedImages',
      'AlwaysVerify',
    ]),
  ];
};

const allowlistFindings = (kubelet: unknown, parent: FieldPath): Findings => {
  const field = 'preloadedImagesVerificationAllowlist';
  const allowlist = memberAt(kubelet, field);
  const path = parent.child(field);
  if (allowlist === undefined) return [];
  if (memberAt(kubelet, policyField) !== 'NeverVerifyAllowlistedImages') {
    return [forbidden(path, undefined, { problem: 'policy' })];
  }
  return collect(entriesOf(allowlist), (entry, index) =>
    typeof entry !== 'string' || /^(?!\s)[^*]{1,1000}\/\*$/.test(entry) || isImageName(entry)
      ? []
      : [invalid(path.index(index), entry, { problem: 'pattern' })],
  );
};

/** The kubelet rejects a configuration whose image settings contradict each other. */
export const kubeletImages: Rule<ShootState> = {
  id: 'V-SHOOT-51',
  sentence:
    'The kubelet settings for container images agree with each other and with the Kubernetes version.',
  condition:
    'Forbidden for settings that contradict each other and for a verification policy before Kubernetes 1.35; NotSupported for an unknown policy; Invalid for a malformed allowlist entry.',
  source: 'ValidateKubeletConfig',
  messages: {
    'V-SHOOT-51/thresholds':
      'is {low} and has to stay below imageGCHighThresholdPercent, which is {high}: change one of them',
    'V-SHOOT-51/serial':
      'images are pulled one at a time: set serializeImagePulls: false, or use 1',
    'V-SHOOT-51/early':
      'needs Kubernetes 1.35 or later, not {version}: remove it or update Kubernetes',
    'V-SHOOT-51/gate':
      'needs a feature gate: set featureGates.KubeletEnsureSecretPulledImages: true',
    'V-SHOOT-51/unknown': '"{value}" is not supported: use one of {supported}',
    'V-SHOOT-51/policy':
      'needs imagePullCredentialsVerificationPolicy: NeverVerifyAllowlistedImages; set that or remove the list',
    'V-SHOOT-51/pattern':
      'must be an image name without tag or digest, or a prefix such as example.com/*',
  },
  check: ({ shoot }) =>
    inKubelets(shoot, (kubelet, path, version) => {
      const low = numberAt(kubelet, 'imageGCLowThresholdPercent');
      const high = numberAt(kubelet, 'imageGCHighThresholdPercent');
      const pulls =
        memberAt(kubelet, 'serializeImagePulls') === true
          ? numberAt(kubelet, 'maxParallelImagePulls')
          : 1;
      return [
        ...(low >= high
          ? [
              forbidden(path.child('imageGCLowThresholdPercent'), low, {
                problem: 'thresholds',
                low,
                high,
              }),
            ]
          : []),
        ...(pulls > 1
          ? [forbidden(path.child('maxParallelImagePulls'), pulls, { problem: 'serial' })]
          : []),
        ...policyFindings(kubelet, path.child(policyField), version),
        ...allowlistFindings(kubelet, path),
      ];
    }),
};

const maskOf = ({ spec }: ShootView): number =>
  numberAt(memberAt(spec, 'kubernetes', 'kubeControllerManager'), 'nodeCIDRMaskSize');

/**
 * Every pod takes an address from its node's subnet, whose first and last addresses are reserved.
 */
export const addressesForPods: Rule<ShootState & Partial<ShootUpdate>> = {
  id: 'V-SHOOT-52',
  sentence: 'The subnet of a node keeps its size and has an address for each of maxPods.',
  condition:
    'Invalid at nodeCIDRMaskSize when it changes, or leaves fewer addresses than the highest maxPods (default 110).',
  source: 'ValidateNodeCIDRMaskWithMaxPod, validateKubeControllerManagerUpdate',
  messages: {
    'V-SHOOT-52/small':
      'leaves each node {addresses} addresses for {maxPods} pods: lower maxPods, or create the Shoot with a lower mask size',
    'V-SHOOT-52/changed':
      'cannot change from {from} to {to}: set it to {from}, since its default follows maxPods',
  },
  check: ({ old, shoot }) => {
    const from = maskOf(old ?? shoot);
    const to = maskOf(shoot);
    if (Number.isNaN(to)) return [];
    const path = fieldPath('spec', 'kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize');
    if (!Number.isNaN(from) && from !== to && !shoot.isInDeletion) {
      return [invalid(path, to, { problem: 'changed', from, to })];
    }
    const networking = memberAt(shoot.spec, 'networking');
    if (networking === undefined) return [];
    const shared =
      shoot.pools.length === 0
        ? 0
        : numberAt(memberAt(shoot.spec, 'kubernetes', 'kubelet'), 'maxPods') || 0;
    const maxPods =
      shoot.pools
        .map(({ kubelet }) => numberAt(kubelet, 'maxPods'))
        .reduce((a, b) => (b > a ? b : a), shared) || 110;
    const addresses =
      2 **
        Math.max(
          0,
          (textsOf(memberAt(networking, 'ipFamilies')).join() === 'IPv6' ? 128 : 32) - to,
        ) -
      2;
    return addresses < maxPods ? [invalid(path, to, { problem: 'small', addresses, maxPods })] : [];
  },
};
