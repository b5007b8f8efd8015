// Turns either kind of profile into the CloudProfile that applies to a Shoot.
import type { NamespacedCloudProfile } from '../kinds/cloud-profile.js';
import type { ObjectMeta } from '../kinds/meta.js';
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
  return isMerged
    ? { kind: 'CloudProfile', metadata: markAsMerged(metadata), spec: merged }
    : { ...profile, kind: 'NamespacedCloudProfile' };
}

/**
 * A NamespacedCloudProfile that is merged with its parent has the kind `CloudProfile`, so this
 * annotation tells the two apart. A namespace does not: kustomize gives one to every kind that it
 * does not know. The annotation exists only in memory.
 */
export const mergedAnnotation = 'gardener-inplace/merged';

/** The metadata for a NamespacedCloudProfile that is merged with its parent. */
export const markAsMerged = (metadata: ObjectMeta | undefined): ObjectMeta => ({
  ...metadata,
  annotations: { ...metadata?.annotations, [mergedAnnotation]: 'true' },
});
