export { imageFitsMachineType, machineTypeOffered, reservedBelowCapacity, volumeOffered } from './rules/admission/hardware.js';
export {
  exactMinimum,
  imageAvailable,
  imageReachableInPlace,
  imageUsableForNewPool,
  knownImage,
} from './rules/admission/machine-images.js';
export { imageHasRuntimes, imageRunsKubelet, kubernetesOffered } from './rules/admission/node-software.js';
export { regionOffered, unchangedInMigration, withinNodeLimit, zonesOffered } from './rules/admission/placement.js';
export { profileSwitch, sameProvider } from './rules/admission/profile-reference.js';
export { minimumWithinReach, readableMinimum, readableVersion } from './rules/cloud-profile.js';
export {
  kubernetesOverrides,
  overrideExpiration,
  overrideOnlyExpiration,
  overtakenVersionUnchanged,
} from './rules/namespaced-cloud-profile.js';
export { immutableOperatingSystemConfigFields, immutableWorkerFields } from './rules/extension/immutable-fields.js';
export { inPlaceSectionComplete } from './rules/extension/in-place-section-complete.js';
export { unchangedInDeletion } from './rules/extension/unchanged-in-deletion.js';
export { workerFields } from './rules/extension/worker-fields.js';
export { oneVocabulary } from './rules/one-vocabulary.js';
export { readable } from './rules/readable.js';
export {
  boundsMakeSense,
  inPlaceBounds,
  knownStrategy,
  machineClass,
  orchestrationType,
  replicas,
  selectorMatchesTemplate,
} from './rules/machine-deployment.js';
export { bindingStays, noEncryptionChangeInRotation, oneBinding, rotationPeriods } from './rules/shoot/credentials.js';
export { comparableImageVersion, imageVersionPresent, noImageDowngrade } from './rules/shoot/image-versions.js';
export { addressesForPods, kubeletImages, kubeletSwap, kubeletValues } from './rules/shoot/kubelet.js';
export { featuresOfMinor, fieldsOfMinor, knownFeatures } from './rules/shoot/kubernetes-minors.js';
export {
  comparableControlPlaneVersion,
  comparablePoolVersion,
  controlPlaneVersion,
  noMinorVersionSkip,
  noPoolDowngrade,
  noStepBackToPreRelease,
  versionSkew,
} from './rules/shoot/kubernetes-versions.js';
export {
  frozenAcrossSwitch,
  frozenContainerRuntime,
  frozenImageName,
  frozenMachineType,
  frozenVolume,
  frozenWhenUnset,
} from './rules/shoot/machine-stays.js';
export { knownArchitecture, knownContainerRuntime, machineFields, volumes } from './rules/shoot/machine.js';
export { nodeCABundle, nodeMetadata, nodeSysctls, nodeTaints } from './rules/shoot/node-settings.js';
export { compatibleOperations, knownOperation, operationWhileHibernated } from './rules/shoot/operations.js';
export { pendingLock, pendingLockControlPlaneVersion, pendingLockPoolVersion } from './rules/shoot/pending-lock.js';
export { controllerSettings, poolName, poolSize, roomForSystemComponents, uniquePoolNames } from './rules/shoot/pool-size.js';
export { rolloutWorkersOperation, rotateRolloutWorkersOperation } from './rules/shoot/rollouts.js';
export { noHibernationInRotation, rotationCompletion, rotationStart } from './rules/shoot/rotations.js';
export { controlPlaneStays, selfHostedLayout, unmanagedStrategy } from './rules/shoot/self-hosted.js';
export {
  boundsAllowProgress,
  boundsFormat,
  healthTimeoutOnlyInPlace,
  inPlaceTimeoutNotNegative,
  inPlaceTimeoutOnlyInPlace,
  manualBounds,
} from './rules/shoot/update-limits.js';
export {
  featureGateForNewPools,
  featureGateOnCreation,
  knownUpdateStrategy,
  noSwitchToInPlace,
  noSwitchToRolling,
} from './rules/shoot/update-strategy.js';
export { noChangeInDeletion, nodeLocalDNS, workerlessFields, workersOrWorkerless } from './rules/shoot/whole-shoot.js';
