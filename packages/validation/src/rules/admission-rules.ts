import type { ProfileAdmission } from '../admission/admission-context.js';
import type { Block } from '../runner.js';
import { imageFitsMachineType, machineTypeOffered, reservedBelowCapacity, volumeOffered } from './admission/hardware.js';
import { exactMinimum, imageAvailable, imageReachableInPlace, imageUsableForNewPool, knownImage } from './admission/machine-images.js';
import { imageHasRuntimes, imageRunsKubelet, kubernetesOffered } from './admission/node-software.js';
import { regionOffered, unchangedInMigration, withinNodeLimit, zonesOffered } from './admission/placement.js';
import { profileSwitch, sameProvider } from './admission/profile-reference.js';
import { oneVocabulary } from './one-vocabulary.js';
import { readable } from './readable.js';

/** A Shoot against the CloudProfile it chooses from. Gardener: plugin/pkg/shoot/validator. */
export const admissionRules: readonly Block<ProfileAdmission>[] = [
  [readable, oneVocabulary],
  [
    profileSwitch,
    unchangedInMigration,
    kubernetesOffered,
    regionOffered,
    withinNodeLimit,
    sameProvider,
    machineTypeOffered,
    knownImage,
    imageUsableForNewPool,
    imageReachableInPlace,
    imageAvailable,
    exactMinimum,
    imageFitsMachineType,
    imageRunsKubelet,
    imageHasRuntimes,
    volumeOffered,
    reservedBelowCapacity,
    zonesOffered,
  ],
];
