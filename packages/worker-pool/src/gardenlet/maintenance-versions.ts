import {
  comparisonResult,
  inPlaceConfigOf,
  isInPlace,
  toPlain,
  type Input,
  type MachineImageVersion,
  type ShootWorker,
} from '@gardener-inplace/api';
import { isAbsent, listOf } from '../values.js';

/**
 * The image versions that maintenance may choose from, and whether it must leave the current one.
 */
export interface MaintenanceVersions {
  /** In the order they were given. */
  readonly versions: readonly MachineImageVersion[];
  /**
   * The pool's version is not among them and therefore counts as expired: an update is attempted
   * even where automatic updates are switched off. Never true with `strict`.
   */
  readonly currentCountsAsExpired: boolean;
}

/**
 * Lists the image versions that maintenance may choose for a pool. For an in-place pool, these
 * support in-place updates from its current version. Lower versions are not filtered out.
 *
 * ```ts
 * maintenanceVersions(pool, image.versions).versions.map(({ version }) => version);
 * ```
 * @param options `strict`: a current version that was filtered out is left alone instead of being
 *   replaced
 * @source Gardener, `filterForInPlaceUpdateConstraint`
 */
export function maintenanceVersions(
  pool: Input<Pick<ShootWorker, 'updateStrategy' | 'machine'>>,
  versions: readonly Input<MachineImageVersion>[],
  options: { readonly strict?: boolean | undefined } = {},
): MaintenanceVersions {
  const current = pool?.machine?.image?.version ?? '';
  const offered = listOf(toPlain<readonly MachineImageVersion[]>(versions));
  const kept = isInPlace(pool?.updateStrategy)
    ? offered.filter((version) => isReachable(version, current))
    : offered;
  return {
    versions: kept,
    currentCountsAsExpired: !options?.strict && !kept.some(({ version }) => version === current),
  };
}

function isReachable(offered: MachineImageVersion, current: string): boolean {
  const { supported, minVersionForUpdate: minimum } = inPlaceConfigOf(offered).value ?? {};
  if (supported !== true) return false;
  if (offered.version === current) return true;
  const accepts = isAbsent(minimum) ? undefined : comparisonResult(minimum, '<=', current);
  return accepts?.ok === true && accepts.value;
}
