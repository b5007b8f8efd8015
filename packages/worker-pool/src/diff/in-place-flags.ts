import { inPlaceSpecOf, type OperatingSystemConfig, type Result } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { fromBase64 } from '../encoding.js';
import { kubeletConfigPath } from '../node-config/kubelet-files.js';
import { all, fail, ok } from '../result.js';
import { isAbsent, listOf } from '../values.js';
import { compareKubeletConfig, type KubeletConfiguration } from './kubelet-config.js';
import { minorUpdateResult } from './kubelet-version.js';
import { osMatchResult } from './os-version.js';
import { rotationChanges } from './rotation-changes.js';

/** The changes that need a drain, in the format that node agents store. */
export interface InPlaceFlags {
  readonly operatingSystem: boolean;
  readonly kubelet: {
    readonly minorVersion: boolean;
    readonly config: boolean;
    readonly cpuManagerPolicy: boolean;
  };
  /** Set together, cleared one by one. */
  readonly certificateAuthoritiesRotation: {
    readonly kubelet: boolean;
    readonly nodeAgent: boolean;
  };
  readonly serviceAccountKeyRotation: boolean;
}

/** What is known about the node. */
export interface NodeFacts {
  /** The version in /etc/os-release. Leave it out for a node that is not updated in place. */
  readonly runningOsVersion?: string | undefined;
  /** Files meant for another host are left out. */
  readonly hostName?: string | undefined;
  /**
   * Reads the text of the kubelet's configuration. Default `JSON.parse`; pass a YAML parser where
   * it may be YAML.
   */
  readonly parse?: ((text: string) => unknown) | undefined;
  /**
   * What to do if the running OS version differs from an unchanged desired version: `report` the
   * drift, or `update` as Gardener does. Default `report`, because no drain would be scheduled for
   * such an update, and it would block all other changes.
   */
  readonly osDrift?: 'report' | 'update' | undefined;
  /**
   * Compare all parts of the OS version, and its suffix. Default false: a desired version with one
   * or two parts matches its whole release line.
   */
  readonly exactOsVersion?: boolean | undefined;
}

/** Flags for a change that needs no drain. */
export const noFlags: InPlaceFlags = {
  operatingSystem: false,
  kubelet: { minorVersion: false, config: false, cpuManagerPolicy: false },
  certificateAuthoritiesRotation: { kubelet: false, nodeAgent: false },
  serviceAccountKeyRotation: false,
};

/**
 * Whether any change needs a drain. A missing flag counts as set, since an unnecessary drain is
 * safer than updating under running pods.
 *
 * ```ts
 * needsEmptyNode(noFlags); // false
 * needsEmptyNode({ ...noFlags, operatingSystem: true }); // true
 * ```
 * @source gardener-node-agent, `isInPlaceUpdate`
 */
export const needsEmptyNode = (flags: InPlaceFlags): boolean => {
  const {
    operatingSystem,
    kubelet,
    certificateAuthoritiesRotation: ca,
    serviceAccountKeyRotation,
  }: Partial<InPlaceFlags> = flags ?? {};
  const asked = [
    operatingSystem,
    kubelet?.minorVersion,
    kubelet?.config,
    kubelet?.cpuManagerPolicy,
    ca?.kubelet,
    ca?.nodeAgent,
  ];
  return [...asked, serviceAccountKeyRotation].some((flag) => flag !== false);
};

/** @internal */
export interface Classification {
  readonly flags: InPlaceFlags;
  readonly osDrifted: boolean;
}

/**
 * Only a node whose applied and desired configurations both say what to reach is updated in place:
 * on the first boot, and for rolled pools, everything is applied at once.
 *
 * @internal
 */
export function classify(
  applied: OperatingSystemConfig | undefined,
  desired: OperatingSystemConfig,
  facts: NodeFacts,
): Result<Classification> {
  const before = applied && inPlaceSpecOf(applied).value;
  const after = inPlaceSpecOf(desired).value;
  if (isAbsent(applied) || isAbsent(before) || isAbsent(after)) {
    return ok({ flags: noFlags, osDrifted: false });
  }

  const isWanted = (version: string) =>
    osMatchResult(version, after.operatingSystemVersion, { exact: facts.exactOsVersion });
  // A pool whose machines Gardener does not manage names no version. Any running system will do.
  const running = !after.operatingSystemVersion
    ? ok(true)
    : osMatchResult(facts.runningOsVersion, after.operatingSystemVersion, {
        exact: facts.exactOsVersion,
      });
  const previous = isWanted(before.operatingSystemVersion);
  const isNewWish = !(previous.ok && previous.value);
  const minorVersion = minorUpdateResult(before.kubelet, after.kubelet);
  const configurations = all([
    parseKubeletConfig(applied, facts),
    parseKubeletConfig(desired, facts),
  ]);
  if (!running.ok) return running;
  if (!minorVersion.ok) return minorVersion;
  if (!configurations.ok) return configurations;

  const [appliedConfig = {}, desiredConfig = {}] = configurations.value;
  const config = compareKubeletConfig(appliedConfig, desiredConfig);
  if (config.error !== undefined) return { ok: false, error: config.error };
  const rotation = rotationChanges(before, after);
  const isOther = !running.value;
  const isUpdate = isOther && (isNewWish || facts.osDrift === 'update');
  return ok({
    osDrifted: isOther && !isUpdate,
    flags: {
      operatingSystem: isUpdate,
      kubelet: {
        minorVersion: minorVersion.value,
        config: config.configChanged,
        cpuManagerPolicy: config.cpuManagerPolicyChanged,
      },
      certificateAuthoritiesRotation: {
        kubelet: rotation.certificateAuthorities,
        nodeAgent: rotation.certificateAuthorities,
      },
      serviceAccountKeyRotation: rotation.serviceAccountKey,
    },
  });
}

/** The kubelet's configuration is a file of the control plane, for every host. */
function parseKubeletConfig(
  osc: OperatingSystemConfig,
  { parse = JSON.parse }: NodeFacts,
): Result<KubeletConfiguration> {
  const inline = listOf(osc.spec?.files).find(({ path }) => path === kubeletConfigPath)?.content
    ?.inline;
  if (typeof inline?.data !== 'string') {
    return fail(
      'KUBELET_CONFIG_MISSING',
      kubeletConfigPath,
      `${kubeletConfigPath} is not among the inline files`,
    );
  }
  const text = inline.encoding === 'b64' ? fromBase64(inline.data) : ok(inline.data);
  if (!text.ok) return text;
  try {
    const config = parse(text.value);
    if (isRecord(config)) return ok(config as KubeletConfiguration);
  } catch (error) {
    return fail(
      'KUBELET_CONFIG_UNREADABLE',
      text.value,
      `${kubeletConfigPath} can't be read: ${firstLineOf(error)}`,
    );
  }
  return fail('KUBELET_CONFIG_UNREADABLE', text.value, `${kubeletConfigPath} contains no settings`);
}

/** Further lines quote the text, which may hold a password. */
const firstLineOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).split('\n', 1)[0]!.replace(/:$/, '');
