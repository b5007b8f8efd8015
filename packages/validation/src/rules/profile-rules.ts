import type { KubernetesOverrides, NamespacedProfileState, ProfileState } from '../image/profile-context.js';
import type { Block } from '../runner.js';
import { minimumWithinReach, readableMinimum, readableVersion } from './cloud-profile.js';
import { kubernetesOverrides, overrideExpiration, overrideOnlyExpiration, overtakenVersionUnchanged } from './namespaced-cloud-profile.js';
import { oneVocabulary } from './one-vocabulary.js';
import { readable } from './readable.js';

/** A CloudProfile by itself. */
export const cloudProfileRules: readonly Block<ProfileState>[] = [
  [readable, oneVocabulary],
  [readableVersion, readableMinimum, minimumWithinReach],
];

/** A NamespacedCloudProfile against its parent; versions of its own are judged as in a CloudProfile. */
export const namespacedCloudProfileRules: readonly Block<NamespacedProfileState & KubernetesOverrides>[] = [
  [readable, oneVocabulary],
  [
    kubernetesOverrides,
    overrideOnlyExpiration,
    overrideExpiration,
    overtakenVersionUnchanged,
    readableVersion,
    readableMinimum,
    minimumWithinReach,
  ],
];
