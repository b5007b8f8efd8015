import {
  toPlain,
  type Input,
  type OperatingSystemConfig,
  type Result,
} from '@gardener-inplace/api';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import { reducedOperatingSystemConfig } from '../node-config/node-agent-secret.js';
import { map } from '../result.js';
import { isAbsent, refuseKind, refuseOptionalKind, sameContent } from '../values.js';
import { collectFiles, diffFiles, type FileChanges } from './files.js';
import { classify, needsEmptyNode, type InPlaceFlags, type NodeFacts } from './in-place-flags.js';
import { diffUnits, mergeUnits, type UnitChanges } from './units.js';

/** What a node must change to reach a configuration, and whether it must be drained first. */
export interface OperatingSystemConfigChanges {
  /** `whenReady` means that all changes wait until the node is drained. */
  readonly timing: 'nothing' | 'atOnce' | 'whenReady';
  /** Which of the changes need a drain: operating system, kubelet or credentials. */
  readonly flags: InPlaceFlags;
  /**
   * The running OS version differs from the desired one, although the desired one has not changed.
   */
  readonly osDrifted: boolean;
  /** The files to write and to delete. */
  readonly files: FileChanges;
  /** The systemd units to write, remove, restart and stop. */
  readonly units: UnitChanges;
}

const factNames: readonly (keyof NodeFacts)[] = [
  'runningOsVersion',
  'hostName',
  'parse',
  'osDrift',
  'exactOsVersion',
];

/**
 * Computes the changes from the applied configuration to the desired one, and whether they need a
 * drain. On first boot, with no applied configuration, everything is applied immediately.
 *
 * Errors: `OS_VERSION_UNKNOWN`, `OS_VERSION_INCOMPARABLE`, `VERSION_UNPARSABLE`,
 * `KUBELET_CONFIG_MISSING`, `KUBELET_CONFIG_UNREADABLE`, `WRONG_KIND`, or a reserved resource that
 * is not a quantity.
 *
 * @throws TypeError if `facts` has an unknown key.
 * @source gardener-node-agent, `computeOperatingSystemConfigChanges`
 * @example
 * const changes = diffOperatingSystemConfig(applied, desired, {
 *   runningOsVersion: '1592.6',
 *   hostName: 'node-1',
 * });
 * if (changes.ok && changes.value.timing === 'whenReady') waitForReadyMark();
 */
export function diffOperatingSystemConfig(
  appliedInput: Input<OperatingSystemConfig> | undefined,
  desiredInput: Input<OperatingSystemConfig>,
  facts: NodeFacts,
): Result<OperatingSystemConfigChanges> {
  requireKnownKeys(facts, factNames, 'fact');
  const refusal =
    refuseOptionalKind(appliedInput, 'OperatingSystemConfig') ??
    refuseKind(desiredInput, 'OperatingSystemConfig');
  if (refusal) return refusal;

  const applied = toPlain<OperatingSystemConfig | undefined>(appliedInput);
  const desired = toPlain<OperatingSystemConfig>(desiredInput);
  const { hostName } = facts ?? {};
  return map(classify(applied, desired, facts ?? {}), ({ flags, osDrifted }) => {
    const files = diffFiles(
      applied ? collectFiles(applied, hostName) : [],
      collectFiles(desired, hostName),
    );
    const changedPaths = files.changed.map(({ path }) => path);
    const units = diffUnits(applied ? mergeUnits(applied) : [], mergeUnits(desired), changedPaths);
    const isSame =
      !isAbsent(applied) &&
      sameContent(reducedOperatingSystemConfig(applied), reducedOperatingSystemConfig(desired));
    const timingWithoutDrain = isSame ? 'nothing' : 'atOnce';
    const timing = needsEmptyNode(flags) ? 'whenReady' : timingWithoutDrain;
    return { timing, flags, osDrifted, files, units };
  });
}
