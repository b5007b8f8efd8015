// The entry `@gardener-inplace/validation/rules`. It exports single rules, for callers that pass
// only some of them to `runRules` and want to leave the others out of their bundle. These names are
// public API: add to them, but do not rename or remove one.

export {
  kubernetesOverrides,
  minimumWithinReach,
  overrideExpiration,
  overrideOnlyExpiration,
  overtakenVersionUnchanged,
  readableMinimum,
  readableVersion,
} from './rules/cloud-profile.js';
export {
  immutableOperatingSystemConfigFields,
  immutableWorkerFields,
  inPlaceSectionComplete,
  unchangedInDeletion,
  workerFields,
} from './rules/extensions.js';
export { additionsComplete, knownFlavors, knownImageSettings } from './rules/image-contents.js';
export {
  poolCommands,
  poolInterval,
  poolSelectorValues,
  poolWithinBounds,
} from './rules/in-place-pool/form.js';
export {
  noNodeDowngrade,
  noNodeMinorSkip,
  notAheadOfApiServer,
  readableKubeletVersion,
} from './rules/in-place-pool/node-versions.js';
export {
  noControllerCommands,
  noCycleOfPools,
  noOwnerOfPool,
  ownSecretsOnly,
  replacedVariables,
  pendingPoolVersion,
} from './rules/in-place-pool/pool.js';
export {
  boundsMakeSense,
  inPlaceBounds,
  knownStrategy,
  machineClass,
  orchestrationType,
  replicas,
  selectorMatchesTemplate,
} from './rules/machine-deployment.js';
export {
  bindingStays,
  noEncryptionChangeInRotation,
  noHibernationInRotation,
  oneBinding,
  rotationCompletion,
  rotationPeriods,
  rotationStart,
} from './rules/shoot/credentials.js';
export {
  addressesForPods,
  kubeletImages,
  kubeletSwap,
  kubeletValues,
} from './rules/shoot/kubelet.js';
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
  comparableImageVersion,
  frozenAcrossSwitch,
  frozenContainerRuntime,
  frozenImageName,
  frozenMachineType,
  frozenVolume,
  frozenWhenUnset,
  imageVersionPresent,
  noImageDowngrade,
} from './rules/shoot/machine-stays.js';
export {
  knownArchitecture,
  knownContainerRuntime,
  machineFields,
  volumes,
} from './rules/shoot/machine.js';
export {
  nodeCABundle,
  nodeMetadata,
  nodeSysctls,
  nodeTaints,
} from './rules/shoot/node-settings.js';
export {
  imageFitsMachineType,
  machineTypeOffered,
  reservedBelowCapacity,
  volumeOffered,
} from './rules/shoot/offered-hardware.js';
export {
  exactMinimum,
  imageAvailable,
  imageHasRuntimes,
  imageReachableInPlace,
  imageRunsKubelet,
  imageUsableForNewPool,
  knownImage,
  kubernetesOffered,
} from './rules/shoot/offered-software.js';
export {
  compatibleOperations,
  knownOperation,
  operationWhileHibernated,
  rolloutWorkersOperation,
  rotateRolloutWorkersOperation,
} from './rules/shoot/operations.js';
export {
  profileSwitch,
  regionOffered,
  sameProvider,
  unchangedInMigration,
  withinNodeLimit,
  zonesOffered,
} from './rules/shoot/placement.js';
export {
  controllerSettings,
  poolName,
  poolSize,
  roomForSystemComponents,
  uniquePoolNames,
} from './rules/shoot/pool-size.js';
export {
  frozenAzureInfrastructure,
  frozenDataVolumes,
  frozenProviderConfig,
  zonesOnlyAppended,
} from './rules/shoot/providers.js';
export {
  controlPlaneStays,
  selfHostedLayout,
  unmanagedStrategy,
} from './rules/shoot/self-hosted.js';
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
  pendingLock,
  pendingLockControlPlaneVersion,
  pendingLockPoolVersion,
} from './rules/shoot/update-strategy.js';
export {
  noChangeInDeletion,
  nodeLocalDNS,
  workerlessFields,
  workersOrWorkerless,
} from './rules/shoot/whole-shoot.js';
export { oneVocabulary, readable } from './rules/structure.js';
export {
  distinctVersions,
  latestVersionStays,
  oneSupportedPerMinor,
  soundLifeCycle,
  staysAvailable,
  versionsOffered,
} from './rules/version-lists.js';
