import { parseQuantity, type ValueError } from '@gardener-inplace/api';
import { isAbsent } from '../values.js';
import { stableJson } from '../encoding.js';

/**
 * The fields of a `KubeletConfiguration` (kubelet.config.k8s.io) that need a drain when they
 * change.
 */
export interface KubeletConfiguration {
  readonly evictionHard?: Readonly<Record<string, string | undefined>> | null | undefined;
  readonly kubeReserved?: Readonly<Record<string, string | number | undefined>> | null | undefined;
  readonly cpuManagerPolicy?: string | null | undefined;
  readonly [setting: string]: unknown;
}

/** Which of the kubelet settings that need a drain differ between two configurations. */
export interface KubeletConfigChange {
  /** Hard eviction thresholds or reserved resources differ. */
  readonly configChanged: boolean;
  readonly cpuManagerPolicyChanged: boolean;
  /** Set if a reserved resource is not a valid quantity. `configChanged` is then meaningless. */
  readonly error?: ValueError;
}

const evictionSignals = [
  'memory.available',
  'imagefs.available',
  'imagefs.inodesFree',
  'nodefs.available',
  'nodefs.inodesFree',
];
const reservedResources = ['cpu', 'memory', 'ephemeral-storage', 'pid'];

/**
 * Finds the kubelet configuration changes that need a drain. Values are compared as strings, as
 * they appear in the file on the node. For whole configurations, use `diffOperatingSystemConfig`.
 *
 * ```ts
 * compareKubeletConfig({ cpuManagerPolicy: 'none' }, { cpuManagerPolicy: 'static' });
 * // { configChanged: false, cpuManagerPolicyChanged: true }
 * ```
 * @source gardener-node-agent, `ComputeKubeletConfigChange`
 */
export function compareKubeletConfig(
  applied: KubeletConfiguration,
  desired: KubeletConfiguration,
): KubeletConfigChange {
  const cpuManagerPolicyChanged =
    (applied?.cpuManagerPolicy ?? '') !== (desired?.cpuManagerPolicy ?? '');
  if (differ(applied?.evictionHard, desired?.evictionHard, evictionSignals)) {
    return { configChanged: true, cpuManagerPolicyChanged };
  }
  const error = firstBadQuantity(applied) ?? firstBadQuantity(desired);
  if (error !== undefined) return { configChanged: false, cpuManagerPolicyChanged, error };
  return {
    configChanged: differ(applied?.kubeReserved, desired?.kubeReserved, reservedResources),
    cpuManagerPolicyChanged,
  };
}

type Settings = Readonly<Record<string, string | number | undefined>> | null | undefined;

const differ = (applied: Settings, desired: Settings, keys: readonly string[]): boolean =>
  keys.some((key) => toComparableText(applied?.[key]) !== toComparableText(desired?.[key]));

const toComparableText = (value: unknown): string | undefined => {
  if (isAbsent(value)) return undefined;
  return typeof value === 'string' ? value : stableJson(value);
};

function firstBadQuantity(config: KubeletConfiguration): ValueError | undefined {
  const kubeReserved = config?.kubeReserved;
  for (const resource of reservedResources) {
    const amount = kubeReserved?.[resource];
    const parsed = isAbsent(amount) ? undefined : parseQuantity(amount);
    if (parsed && !parsed.ok) {
      return { ...parsed.error, detail: `kubeReserved.${resource} ${parsed.error.detail}` };
    }
  }
  return undefined;
}
