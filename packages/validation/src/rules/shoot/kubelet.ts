// Rules for the kubelet settings of a Shoot and of its pools.

import { newestMinor } from '../../model/feature-history.generated.js';
import { entriesOf, memberAt, textOf, textsOf } from '../../model/input.js';
import type { ShootState, ShootUpdate } from '../../model/shoot-update.js';
import type { ShootView } from '../../model/shoot.js';
import { parseKubernetesMinor } from '../../model/versions.js';
import {
  fieldPath,
  forbidden,
  invalid,
  type FieldPath,
  type Finding,
  type Rule,
} from '../../rule.js';
import {
  checkKubelets,
  collect,
  numberAt,
  oneOf,
  parseSeconds,
  type Findings,
} from '../field-checks.js';
import { isImageName } from '../string-formats.js';
import {
  checkRanges,
  isNonNegativeQuantity,
  toErrorSpelling,
  type Range,
  type Ranges,
} from './value-ranges.js';

const kubeletRanges: Ranges = {
  maxPods: { min: 0 },
  podPidsLimit: { min: 100 },
  evictionPressureTransitionPeriod: { min: '0s' },
  evictionMaxPodGracePeriod: { min: 0 },
  imageGCHighThresholdPercent: { min: 0, max: 100 },
  imageGCLowThresholdPercent: { min: 0, max: 100 },
  registryPullQPS: { min: 0 },
  registryBurst: { min: 0 },
  containerLogMaxFiles: { min: 2 },
  containerLogMaxSize: 'quantity',
  streamingConnectionIdleTimeout: { min: '30s', max: '4h' },
  maxParallelImagePulls: { min: 1 },
};

/** Gardener does not check the fifth signal, nodeFSInodesFree. */
const evictionSignals = [
  'memoryAvailable',
  'imageFSAvailable',
  'imageFSInodesFree',
  'nodeFSAvailable',
];

const sameRangeFor = (fields: readonly string[], range: Range): Ranges =>
  Object.fromEntries(fields.map((field) => [field, range]));

const rangesBySection: readonly (readonly [section: string, ranges: Ranges])[] = [
  ['evictionMinimumReclaim', sameRangeFor(evictionSignals, 'quantity')],
  ['evictionSoftGracePeriod', sameRangeFor(evictionSignals, { min: '0s' })],
  ['kubeReserved', sameRangeFor(['cpu', 'memory', 'ephemeralStorage', 'pid'], 'quantity')],
];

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
    checkKubelets(shoot, (kubelet, path) => [
      ...oneOf(memberAt(kubelet, 'cpuManagerPolicy'), path.child('cpuManagerPolicy'), [
        'none',
        'static',
      ]),
      ...checkRanges(kubelet, path, kubeletRanges),
      ...checkImageAges(kubelet, path),
      ...collect(rangesBySection, ([name, ranges]) =>
        checkRanges(memberAt(kubelet, name), path.child(name), ranges),
      ),
      ...collect(['evictionHard', 'evictionSoft'], (name) =>
        checkEvictionThresholds(memberAt(kubelet, name), path.child(name)),
      ),
    ]),
};

/**
 * Checks that the ages for image garbage collection are not negative. Gardener drops fractions of a
 * second before it checks the sign, so it accepts `-500ms`.
 */
function checkImageAges(kubelet: unknown, path: FieldPath): Findings {
  const ranges = { imageMinimumGCAge: { min: '0s' }, imageMaximumGCAge: { min: '0s' } };
  return checkRanges(kubelet, path, ranges).filter(({ value }) => {
    const seconds = parseSeconds(value);
    return Number.isNaN(seconds) || seconds <= -1;
  });
}

/** A whole percentage from 0% to 100%, with optional leading zeros. */
const percentage = /^0{0,1000}(?:\d?\d|100)%$/;

function checkEvictionThresholds(thresholds: unknown, path: FieldPath): Findings {
  return collect(evictionSignals, (signal) => {
    const value = textOf(memberAt(thresholds, signal));
    if (value === undefined) return [];
    if (percentage.test(value) || isNonNegativeQuantity(value)) return [];
    return [invalid(path.child(toErrorSpelling(signal)), value, { problem: 'threshold' })];
  });
}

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
  check: ({ shoot }) => checkKubelets(shoot, checkSwap),
};

function checkSwap(kubelet: unknown, kubeletPath: FieldPath, version: string): Findings {
  if (memberAt(kubelet, 'memorySwap') === undefined) return [];
  const path = kubeletPath.child('memorySwap');
  const findings: Finding[] = [];

  if (memberAt(kubelet, 'failSwapOn') === true) {
    findings.push(forbidden(path, undefined, { problem: 'off' }));
  }

  const behavior = memberAt(kubelet, 'memorySwap', 'swapBehavior');
  if (behavior === undefined) return findings;
  // Kubernetes has locked the gate NodeSwap, and removes locked gates after a while. So the gate is
  // not required in a minor that is newer than those we know.
  const isNewerThanKnown = parseKubernetesMinor(version) > newestMinor;
  if (!isNewerThanKnown && memberAt(kubelet, 'featureGates', 'NodeSwap') !== true) {
    findings.push(forbidden(path, undefined, { problem: 'gate' }));
  }
  return [...findings, ...oneOf(behavior, path.child('swapBehavior'), ['NoSwap', 'LimitedSwap'])];
}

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
    checkKubelets(shoot, (kubelet, path, version) => [
      ...checkImageGCThresholds(kubelet, path),
      ...checkParallelPulls(kubelet, path),
      ...checkVerificationPolicy(kubelet, path, version),
      ...checkAllowlist(kubelet, path),
    ]),
};

function checkImageGCThresholds(kubelet: unknown, kubeletPath: FieldPath): Findings {
  const low = numberAt(kubelet, 'imageGCLowThresholdPercent');
  const high = numberAt(kubelet, 'imageGCHighThresholdPercent');
  if (low >= high) {
    const path = kubeletPath.child('imageGCLowThresholdPercent');
    return [forbidden(path, low, { problem: 'thresholds', low, high })];
  }
  return [];
}

function checkParallelPulls(kubelet: unknown, kubeletPath: FieldPath): Findings {
  if (memberAt(kubelet, 'serializeImagePulls') !== true) return [];
  const pulls = numberAt(kubelet, 'maxParallelImagePulls');
  const path = kubeletPath.child('maxParallelImagePulls');
  return pulls > 1 ? [forbidden(path, pulls, { problem: 'serial' })] : [];
}

const policyField = 'imagePullCredentialsVerificationPolicy';
const firstMinorWithPolicy = 35;
const policies = [
  'NeverVerify',
  'NeverVerifyPreloadedImages',
  'NeverVerifyAllowlistedImages',
  'AlwaysVerify',
];

function checkVerificationPolicy(
  kubelet: unknown,
  kubeletPath: FieldPath,
  version: string,
): Findings {
  const policy = memberAt(kubelet, policyField);
  if (policy === undefined) return [];
  const path = kubeletPath.child(policyField);
  const findings: Finding[] = [];

  if (parseKubernetesMinor(version) < firstMinorWithPolicy) {
    findings.push(forbidden(path, policy, { problem: 'early', version }));
  }
  if (memberAt(kubelet, 'featureGates', 'KubeletEnsureSecretPulledImages') === false) {
    findings.push(forbidden(path, policy, { problem: 'gate' }));
  }
  return [...findings, ...oneOf(policy, path, policies)];
}

/** A prefix of image names, such as `example.com/*`. */
const imagePrefix = /^(?!\s)[^*]{1,1000}\/\*$/;

function checkAllowlist(kubelet: unknown, kubeletPath: FieldPath): Findings {
  const field = 'preloadedImagesVerificationAllowlist';
  const allowlist = memberAt(kubelet, field);
  if (allowlist === undefined) return [];

  const path = kubeletPath.child(field);
  if (memberAt(kubelet, policyField) !== 'NeverVerifyAllowlistedImages') {
    return [forbidden(path, undefined, { problem: 'policy' })];
  }
  return collect(entriesOf(allowlist), (entry, index) => {
    if (typeof entry !== 'string') return [];
    if (imagePrefix.test(entry) || isImageName(entry)) return [];
    return [invalid(path.index(index), entry, { problem: 'pattern' })];
  });
}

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
    const maskSize = maskSizeOf(shoot);
    if (Number.isNaN(maskSize)) return [];
    const path = fieldPath('spec', 'kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize');

    const oldMaskSize = old ? maskSizeOf(old) : maskSize;
    const hasChanged = !Number.isNaN(oldMaskSize) && oldMaskSize !== maskSize;
    if (hasChanged && !shoot.isInDeletion) {
      return [invalid(path, maskSize, { problem: 'changed', from: oldMaskSize, to: maskSize })];
    }

    const networking = memberAt(shoot.spec, 'networking');
    if (networking === undefined) return [];
    const maxPods = findHighestMaxPods(shoot);
    const addresses = countPodAddresses(networking, maskSize);
    return addresses < maxPods
      ? [invalid(path, maskSize, { problem: 'small', addresses, maxPods })]
      : [];
  },
};

/** Reads `nodeCIDRMaskSize`. Returns NaN if it is not set. */
const maskSizeOf = ({ spec }: ShootView): number =>
  numberAt(memberAt(spec, 'kubernetes', 'kubeControllerManager'), 'nodeCIDRMaskSize');

const defaultMaxPods = 110;

/**
 * Finds the highest `maxPods` of the Shoot and its pools. As in Gardener, 0 counts as not set, and
 * the kubelet's default applies only if no value is set at all.
 */
function findHighestMaxPods({ spec, pools }: ShootView): number {
  if (pools.length === 0) return defaultMaxPods;
  let highest = numberAt(memberAt(spec, 'kubernetes', 'kubelet'), 'maxPods') || 0;
  for (const { kubelet } of pools) {
    const maxPods = numberAt(kubelet, 'maxPods');
    if (maxPods > highest) highest = maxPods;
  }
  return highest === 0 ? defaultMaxPods : highest;
}

/** Counts the addresses in the subnet of a node, without the first and the last. */
function countPodAddresses(networking: unknown, maskSize: number): number {
  const isIPv6Only = textsOf(memberAt(networking, 'ipFamilies')).join() === 'IPv6';
  const addressBits = isIPv6Only ? 128 : 32;
  return 2 ** Math.max(0, addressBits - maskSize) - 2;
}
