import type { ProfileAdmission } from '../model/admission.js';
import type { ShootUpdate } from '../model/shoot-update.js';
import type { Block, Rule } from '../rule.js';
import { rotationCompletion, rotationStart } from '../rules/shoot/credentials.js';
import { kubeletImages, kubeletSwap, kubeletValues } from '../rules/shoot/kubelet.js';
import { featuresOfMinor, fieldsOfMinor } from '../rules/shoot/kubernetes-minors.js';
import {
  comparableControlPlaneVersion,
  comparablePoolVersion,
  controlPlaneVersion,
  noMinorVersionSkip,
  noPoolDowngrade,
  noStepBackToPreRelease,
  versionSkew,
} from '../rules/shoot/kubernetes-versions.js';
import { comparableImageVersion, frozenImageName, frozenWhenUnset, noImageDowngrade } from '../rules/shoot/machine-stays.js';
import { imageFitsMachineType, reservedBelowCapacity, volumeOffered } from '../rules/shoot/offered-hardware.js';
import {
  exactMinimum,
  imageAvailable,
  imageHasRuntimes,
  imageReachableInPlace,
  imageRunsKubelet,
} from '../rules/shoot/offered-software.js';
import {
  compatibleOperations,
  knownOperation,
  operationWhileHibernated,
  rolloutWorkersOperation,
  rotateRolloutWorkersOperation,
} from '../rules/shoot/operations.js';
import { sameProvider, unchangedInMigration, withinNodeLimit } from '../rules/shoot/placement.js';
import { selfHostedLayout } from '../rules/shoot/self-hosted.js';
import { pendingLock, pendingLockControlPlaneVersion, pendingLockPoolVersion } from '../rules/shoot/update-strategy.js';
import { noChangeInDeletion } from '../rules/shoot/whole-shoot.js';
import { oneVocabulary } from '../rules/structure.js';

/** The kind of version that a form changes. */
export type Subject = 'image' | 'kubernetes';

/** Blocks of rules in the order of the verdict, each rule with the kinds of version that its answer depends on. */
export type ChoiceRules<Context> = readonly (readonly (readonly [Rule<Context>, ...Subject[]])[])[];

/**
 * The part of `shootUpdateRules` that can refuse a stored Shoot with another version. The other rules compare fields that stay the
 * same, or find only what the stored spec has already. They are left out to keep a page small; a test accounts for each.
 */
export const updateRulesOfChoices: ChoiceRules<ShootUpdate> = [
  [[oneVocabulary]],
  [
    [noChangeInDeletion, 'image', 'kubernetes'],
    [comparableControlPlaneVersion, 'kubernetes'],
    [controlPlaneVersion, 'kubernetes'],
    [frozenImageName, 'image'],
    [comparablePoolVersion, 'kubernetes'],
    [noPoolDowngrade, 'kubernetes'],
    [noMinorVersionSkip, 'kubernetes'],
    [comparableImageVersion, 'image'],
    [noImageDowngrade, 'image'],
    [frozenWhenUnset, 'image'],
    [noStepBackToPreRelease, 'kubernetes'],
  ],
  [
    [knownOperation],
    [compatibleOperations, 'kubernetes'],
    [operationWhileHibernated],
    [rotationStart],
    [rotationCompletion, 'kubernetes'],
    [rotateRolloutWorkersOperation],
    [rolloutWorkersOperation],
  ],
  [
    [versionSkew, 'kubernetes'],
    // A pool that gets a version of its own has the kubelet settings that it inherits checked again.
    [kubeletValues, 'kubernetes'],
    [kubeletSwap, 'kubernetes'],
    [kubeletImages, 'kubernetes'],
    [fieldsOfMinor, 'kubernetes'],
    [featuresOfMinor, 'kubernetes'],
    [selfHostedLayout],
  ],
  [
    [pendingLockControlPlaneVersion, 'kubernetes'],
    [pendingLockPoolVersion, 'kubernetes'],
    [pendingLock, 'image', 'kubernetes'],
  ],
];

/** The same part of `admissionRules`. */
export const admissionRulesOfChoices: ChoiceRules<ProfileAdmission> = [
  [[oneVocabulary, 'image']],
  [
    [unchangedInMigration, 'image', 'kubernetes'],
    [withinNodeLimit],
    [sameProvider],
    [imageReachableInPlace, 'image'],
    [imageAvailable, 'image'],
    [exactMinimum, 'image'],
    [imageFitsMachineType, 'image'],
    [imageRunsKubelet, 'image', 'kubernetes'],
    [imageHasRuntimes, 'image'],
    [volumeOffered],
    [reservedBelowCapacity, 'kubernetes'],
  ],
];

/** The rules to run for each version of a list. A rule that doesn't depend on that kind of version runs once, on the unchanged Shoot. */
export const rulesFor = <Context>(subject: Subject, table: ChoiceRules<Context>, unchanged: Context): readonly Block<Context>[] =>
  table.map((block) =>
    block.flatMap(([rule, ...subjects]) => {
      if (subjects.includes(subject)) return [rule];
      const findings = rule.check(unchanged);
      return findings.length === 0 ? [] : [{ ...rule, check: () => findings }];
    }),
  );
