// Turns either kind of profile into the CloudProfile that applies to a Shoot.
import type { NamespacedCloudProfile } from '../kinds/cloud-profile.js';
import { isRecord } from '../values/record.js';

/**
 * The CloudProfile against which Gardener checks a Shoot. For a stored NamespacedCloudProfile that
 * is its `status.cloudProfileSpec`. Until Gardener has filled that in, the result has the kind
 * `NamespacedCloudProfile`. Any other value is returned as it is.
 *
 * @source Gardener, `GetCloudProfile`
 */
export function offeredProfile(profile: unknown): unknown {
  if (!isRecord(profile)) return profile;
  const { kind, metadata, spec, status } = profile as Partial<NamespacedCloudProfile>;
  // The items of a list have no kind, so their fields have to tell which kind they are.
  const isNamespaced = kind
    ? kind === 'NamespacedCloudProfile'
    : Boolean(spec?.parent ?? status?.cloudProfileSpec);
  if (!isNamespaced) return profile;

  const merged = status?.cloudProfileSpec;
  // The server sends an empty spec until Gardener has merged the profile with its parent.
  const isMerged = Boolean(merged?.kubernetes?.versions?.length || merged?.machineImages?.length);
  // The member `namespace`, even an empty one, tells the result from a CloudProfile of that name.
  const namespace = metadata?.namespace ?? '';
  return isMerged
    ? { kind: 'CloudProfile', metadata: { ...metadata, namespace }, spec: merged }
    : { ...profile, kind: 'NamespacedCloudProfile' };
}
