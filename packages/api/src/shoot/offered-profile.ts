import type { NamespacedCloudProfile } from '../kinds/cloud-profile.js';
import { isRecord } from '../values/record.js';

/**
 * The CloudProfile that Gardener holds a Shoot against. For a stored NamespacedCloudProfile that is
 * its `status.cloudProfileSpec`. Until Gardener has filled that in, the result has the kind
 * `NamespacedCloudProfile`. Any other value is returned as it is.
 *
 * @source Gardener, `GetCloudProfile`
 */
export function offeredProfile(profile: unknown): unknown {
  if (!isRecord(profile)) return profile;
  const { kind, metadata, spec, status } = profile as Partial<NamespacedCloudProfile>;
  // The items of a list have no kind.
  const isNamespaced = kind
    ? kind === 'NamespacedCloudProfile'
    : Boolean(spec?.parent ?? status?.cloudProfileSpec);
  if (!isNamespaced) return profile;
  const merged = status?.cloudProfileSpec;
  // The server sends an empty spec until the merge.
  const isMerged = Boolean(merged?.kubernetes?.versions?.length || merged?.machineImages?.length);
  return isMerged
    ? { kind: 'CloudProfile', metadata, spec: merged }
    : { ...profile, kind: 'NamespacedCloudProfile' };
}
