import type { Block } from '../runner.js';
import type { ShootState, ShootUpdate } from '../shoot/shoot-context.js';
import { oneVocabulary } from './one-vocabulary.js';
import { readable } from './readable.js';
import { bindingStays, noEncryptionChangeInRotation, oneBinding, rotationPeriods } from './shoot/credentials.js';
import { comparableImageVersion, imageVersionPresent, noImageDowngrade } from './shoot/image-versions.js';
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
  frozenAcrossSwitch,
  frozenContainerRuntime,
  frozenImageName,
  frozenMachineType,
  frozenVolume,
  frozenWhenUnset,
} from './shoot/machine-stays.js';
import { knownArchitecture, knownContainerRuntime, machineFields, volumes } from './shoot/machine.js';
import { nodeCABundle, nodeMetadata, nodeSysctls, nodeTaints } from './shoot/node-settings.js';
import { compatibleOperations, knownOperation, operationWhileHibernated } from './shoot/operations.js';
import { pendingLock, pendingLockControlPlaneVersion, pendingLockPoolVersion } from './shoot/pending-lock.js';
import { controllerSettings, poolName, poolSize, roomForSystemComponents, uniquePoolNames } from './shoot/pool-size.js';
import { rolloutWorkersOperation, rotateRolloutWorkersOperation } from './shoot/rollouts.js';
import { noHibernationInRotation, rotationCompletion, rotationStart } from './shoot/rotations.js';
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
} from './shoot/update-strategy.js';
import { noChangeInDeletion, nodeLocalDNS, workerlessFields, workersOrWorkerless } from './shoot/whole-shoot.js';

/** What the object itself must be before anything else is judged. */
export const inputRules: Block<ShootState> = [readable, oneVocabulary];

/** Operations asked for by annotations: an unknown one ends it. */
export const operationRules: Block<ShootState> = [
  knownOperation,
  compatibleOperations,
  operationWhileHibernated,
  rotationStart,
  rotationCompletion,
  rotateRolloutWorkersOperation,
  rolloutWorkersOperation,
];

/** Pools by themselves. Asked of every pool on every write, changed or not. */
export const poolRules: Block<ShootState> = [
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

/** Kubelet settings, and what the Shoot as a whole may set. */
export const settingRules: Block<ShootState> = [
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

/** The new spec against the old one. A Shoot in deletion, or one that gains or loses its workers, ends it. */
export const specUpdateRules: Block<ShootUpdate> = [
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

/** Pools that are being updated stay as they are. An unreadable control plane version ends it. */
export const pendingLockRules: Block<ShootUpdate> = [pendingLockControlPlaneVersion, pendingLockPoolVersion, pendingLock];

/** Everything asked when a Shoot is created, in upstream's order. */
export const shootCreateRules: readonly Block<ShootState>[] = [
  inputRules,
  [featureGateOnCreation],
  operationRules,
  poolRules,
  settingRules,
];

/** Everything asked when a Shoot is updated, in upstream's order. */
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
