// Lists the rules for Shoots in the order in which they run. Rules are grouped into blocks. When a
// rule with `decisive: true` fails, the rest of its block is skipped, but the next block still
// runs.
//
// In Gardener, most `V-SHOOT` rules are in pkg/api/core/validation/shoot.go, the `V-ADM` rules in
// plugin/pkg/shoot/validator, and the defaults in plugin/pkg/shoot/mutator.

import type { AdmissionContext } from '../model/admission.js';
import type { ShootState, ShootUpdate } from '../model/shoot-update.js';
import type { Block } from '../rule.js';
import {
  bindingStays,
  noEncryptionChangeInRotation,
  noHibernationInRotation,
  oneBinding,
  rotationCompletion,
  rotationPeriods,
  rotationStart,
} from './shoot/credentials.js';
import { addressesForPods, kubeletImages, kubeletSwap, kubeletValues } from './shoot/kubelet.js';
import { featuresOfMinor, fieldsOfMinor } from './shoot/kubernetes-minors.js';
import {
  comparableControlPlaneVersion,
  comparablePoolVersion,
  controlPlaneVersion,
  noMinorVersionSkip,
  noPoolDowngrade,
  noStepBackToPreRelease,
  versionSkew,
} from './shoot/kubernetes-versions.js';
import {
  comparableImageVersion,
  frozenAcrossSwitch,
  frozenContainerRuntime,
  frozenImageName,
  frozenMachineType,
  frozenVolume,
  frozenWhenUnset,
  imageVersionPresent,
  noImageDowngrade,
} from './shoot/machine-stays.js';
import {
  knownArchitecture,
  knownContainerRuntime,
  machineFields,
  volumes,
} from './shoot/machine.js';
import { nodeCABundle, nodeMetadata, nodeSysctls, nodeTaints } from './shoot/node-settings.js';
import {
  imageFitsMachineType,
  machineTypeOffered,
  reservedBelowCapacity,
  volumeOffered,
} from './shoot/offered-hardware.js';
import {
  exactMinimum,
  imageAvailable,
  imageHasRuntimes,
  imageReachableInPlace,
  imageRunsKubelet,
  imageUsableForNewPool,
  knownImage,
  kubernetesOffered,
} from './shoot/offered-software.js';
import {
  compatibleOperations,
  knownOperation,
  operationWhileHibernated,
  rolloutWorkersOperation,
  rotateRolloutWorkersOperation,
} from './shoot/operations.js';
import {
  profileSwitch,
  regionOffered,
  sameProvider,
  unchangedInMigration,
  withinNodeLimit,
  zonesOffered,
} from './shoot/placement.js';
import {
  controllerSettings,
  poolName,
  poolSize,
  roomForSystemComponents,
  uniquePoolNames,
} from './shoot/pool-size.js';
import { controlPlaneStays, selfHostedLayout, unmanagedStrategy } from './shoot/self-hosted.js';
import {
  boundsAllowProgress,
  boundsFormat,
  healthTimeoutOnlyInPlace,
  inPlaceTimeoutNotNegative,
  inPlaceTimeoutOnlyInPlace,
  manualBounds,
} from './shoot/update-limits.js';
import {
  featureGateForNewPools,
  featureGateOnCreation,
  knownUpdateStrategy,
  noSwitchToInPlace,
  noSwitchToRolling,
  pendingLock,
  pendingLockControlPlaneVersion,
  pendingLockPoolVersion,
} from './shoot/update-strategy.js';
import {
  noChangeInDeletion,
  nodeLocalDNS,
  workerlessFields,
  workersOrWorkerless,
} from './shoot/whole-shoot.js';
import { oneVocabulary, readable } from './structure.js';

/** Structural rules, which run first. */
const inputRules: Block<ShootState> = [readable, oneVocabulary];

/** Rules for operation annotations. An unknown operation ends the block. */
export const operationRules: Block<ShootState> = [
  knownOperation,
  compatibleOperations,
  operationWhileHibernated,
  rotationStart,
  rotationCompletion,
  rotateRolloutWorkersOperation,
  rolloutWorkersOperation,
];

/** Rules for every pool on every write, whether or not the pool changed. */
const poolRules: Block<ShootState> = [
  uniquePoolNames,
  machineFields,
  knownUpdateStrategy,
  boundsFormat,
  manualBounds,
  boundsAllowProgress,
  volumes,
  knownContainerRuntime,
  inPlaceTimeoutOnlyInPlace,
  inPlaceTimeoutNotNegative,
  healthTimeoutOnlyInPlace,
  versionSkew,
  poolName,
  poolSize,
  roomForSystemComponents,
  controllerSettings,
  knownArchitecture,
  nodeMetadata,
  nodeTaints,
  nodeSysctls,
  nodeCABundle,
];

/** Rules for the kubelet settings and for fields that apply to the whole Shoot. */
const settingRules: Block<ShootState> = [
  kubeletValues,
  kubeletSwap,
  kubeletImages,
  addressesForPods,
  fieldsOfMinor,
  featuresOfMinor,
  selfHostedLayout,
  unmanagedStrategy,
  oneBinding,
  rotationPeriods,
  workerlessFields,
];

/**
 * Rules that compare the new spec with the old. The block ends early for a Shoot that is being
 * deleted, or gains or loses all workers.
 */
const specUpdateRules: Block<ShootUpdate> = [
  noChangeInDeletion,
  bindingStays,
  comparableControlPlaneVersion,
  controlPlaneVersion,
  workersOrWorkerless,
  featureGateForNewPools,
  noSwitchToRolling,
  noSwitchToInPlace,
  frozenMachineType,
  frozenImageName,
  frozenContainerRuntime,
  frozenVolume,
  controlPlaneStays,
  comparablePoolVersion,
  noPoolDowngrade,
  noMinorVersionSkip,
  imageVersionPresent,
  comparableImageVersion,
  noImageDowngrade,
  frozenAcrossSwitch,
  frozenWhenUnset,
  noStepBackToPreRelease,
];

/** The rules that reject changes to a pool while it is being updated in place. */
export const pendingLockRules: Block<ShootUpdate> = [
  pendingLockControlPlaneVersion,
  pendingLockPoolVersion,
  pendingLock,
];

/** The rules for a new Shoot, in Gardener's order. */
export const shootCreateRules: readonly Block<ShootState>[] = [
  inputRules,
  [featureGateOnCreation],
  operationRules,
  poolRules,
  settingRules,
];

/** The rules for a Shoot update, in Gardener's order. */
export const shootUpdateRules: readonly Block<ShootUpdate>[] = [
  inputRules,
  specUpdateRules,
  operationRules,
  poolRules,
  settingRules,
  [noHibernationInRotation, noEncryptionChangeInRotation],
  [nodeLocalDNS],
  pendingLockRules,
];

/**
 * The rules that check a Shoot against its CloudProfile. They follow Gardener's
 * plugin/pkg/shoot/validator.
 */
export const admissionRules: readonly Block<AdmissionContext>[] = [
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
