import type { ProfileAdmission } from '../model/admission.js';
import { newestMinor } from '../model/feature-history.generated.js';
import type { ShootUpdate } from '../model/shoot-update.js';
import { minorOf } from '../model/versions.js';
import { runRules, type Rule } from '../rule.js';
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
import { reasonOf, type ChoiceReason } from './reasons.js';

/** The kind of version that a form changes. */
export type Subject = 'image' | 'kubernetes';

/**
 * Blocks of rules in the order of the verdict, each rule with the kinds of version that its findings depend on. `minor` is for a rule that
 * decides by the minor of a Kubernetes version, and treats all minors alike that are newer than the known ones.
 */
export type ChoiceRules<Context> = readonly (readonly (readonly [Rule<Context>, ...(Subject | 'minor')[]])[])[];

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
    [compatibleOperations, 'minor'],
    [operationWhileHibernated],
    [rotationStart],
    [rotationCompletion, 'minor'],
    [rotateRolloutWorkersOperation],
    [rolloutWorkersOperation],
  ],
  [
    [versionSkew, 'kubernetes'],
    // A pool that gets a version of its own has the kubelet settings that it inherits checked again.
    [kubeletValues, 'minor'],
    [kubeletSwap, 'minor'],
    [kubeletImages, 'minor'],
    [fieldsOfMinor, 'minor'],
    [featuresOfMinor, 'minor'],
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
    [reservedBelowCapacity, 'minor'],
  ],
];

/** Runs rules on a Shoot with this Kubernetes version in the field of a list. No version stands for the stored Kubernetes versions. */
export type Runner<Context> = (version: string | undefined, context: Context) => readonly ChoiceReason[];

/**
 * Does what `runBlocks` does, for the versions of one list. A rule that doesn't depend on their kind runs once, on the unchanged Shoot.
 * One that depends on the minor runs on the first version of each, unless its errors name that version.
 */
export function runnerOf<Context>(subject: Subject, table: ChoiceRules<Context>, unchanged: Context, strict: boolean): Runner<Context> {
  const blocks = table.map((block) =>
    block.map(([rule, ...reads]) => {
      const run = (context: Context): readonly ChoiceReason[] => runRules([rule], context, strict).map(reasonOf);
      const byMinor =
        subject === 'kubernetes' && reads.includes('minor') ? new Map<number | undefined, readonly ChoiceReason[]>() : undefined;
      return { decisive: rule.decisive, run, byMinor, always: byMinor || reads.includes(subject) ? undefined : run(unchanged) };
    }),
  );
  return (version, context) => {
    const minor = version === undefined ? undefined : Math.min(minorOf(version), newestMinor + 1);
    const reasons: ChoiceReason[] = [];
    for (const block of blocks) {
      for (const { decisive, run, byMinor, always } of block) {
        const known = always ?? byMinor?.get(minor);
        const found = known ?? run(context);
        if (!known && byMinor && !found.some(({ params }) => 'version' in params)) byMinor.set(minor, found);
        for (const reason of found) reasons.push(reason);
        if (decisive && found.length > 0) break;
      }
    }
    return reasons;
  };
}
