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
export { boundsMakeSense } from './rules/machine-deployment/bounds-make-sense.js';
export { inPlaceBounds } from './rules/machine-deployment/bounds.js';
export { knownStrategy } from './rules/machine-deployment/known-strategy.js';
export { machineClass } from './rules/machine-deployment/machine-class.js';
export { orchestrationType } from './rules/machine-deployment/orchestration-type.js';
export { replicas } from './rules/machine-deployment/replicas.js';
export { selectorMatchesTemplate } from './rules/machine-deployment/selector-matches-template.js';
export { oneVocabulary } from './rules/one-vocabulary.js';
export { readable } from './rules/readable.js';
export { boundsAllowProgress } from './rules/shoot/bounds-allow-progress.js';
export { boundsFormat } from './rules/shoot/bounds-format.js';
export { comparableImageVersion } from './rules/shoot/comparable-image-version.js';
export { comparableControlPlaneVersion, comparablePoolVersion } from './rules/shoot/comparable-version.js';
export { compatibleOperations } from './rules/shoot/compatible-operations.js';
export { controlPlaneVersion } from './rules/shoot/control-plane-version.js';
export { featureGateForNewPools } from './rules/shoot/feature-gate-for-new-pools.js';
export { featureGateOnCreation } from './rules/shoot/feature-gate-on-creation.js';
export { frozenAcrossSwitch } from './rules/shoot/frozen-across-switch.js';
export { frozenContainerRuntime } from './rules/shoot/frozen-container-runtime.js';
export { frozenImageName } from './rules/shoot/frozen-image-name.js';
export { frozenMachineType } from './rules/shoot/frozen-machine-type.js';
export { frozenVolume } from './rules/shoot/frozen-volume.js';
export { frozenWhenUnset } from './rules/shoot/frozen-when-unset.js';
export { healthTimeoutOnlyInPlace } from './rules/shoot/health-timeout-only-in-place.js';
export { imageVersionPresent } from './rules/shoot/image-version-present.js';
export { inPlaceTimeoutNotNegative } from './rules/shoot/in-place-timeout-not-negative.js';
export { inPlaceTimeoutOnlyInPlace } from './rules/shoot/in-place-timeout-only-in-place.js';
export { knownContainerRuntime } from './rules/shoot/known-container-runtime.js';
export { knownOperation } from './rules/shoot/known-operation.js';
export { knownUpdateStrategy } from './rules/shoot/known-update-strategy.js';
export { machineFields } from './rules/shoot/machine-fields.js';
export { manualBounds } from './rules/shoot/manual-bounds.js';
export { noChangeInDeletion } from './rules/shoot/no-change-in-deletion.js';
export { noHibernationInRotation } from './rules/shoot/no-hibernation-in-rotation.js';
export { noImageDowngrade } from './rules/shoot/no-image-downgrade.js';
export { noMinorVersionSkip } from './rules/shoot/no-minor-version-skip.js';
export { noPoolDowngrade } from './rules/shoot/no-pool-downgrade.js';
export { noStepBackToPreRelease } from './rules/shoot/no-step-back-to-pre-release.js';
export { noSwitchToInPlace } from './rules/shoot/no-switch-to-in-place.js';
export { noSwitchToRolling } from './rules/shoot/no-switch-to-rolling.js';
export { nodeLocalDNS } from './rules/shoot/node-local-dns.js';
export { operationWhileHibernated } from './rules/shoot/operation-while-hibernated.js';
export { pendingLockControlPlaneVersion } from './rules/shoot/pending-lock-control-plane-version.js';
export { pendingLockPoolVersion } from './rules/shoot/pending-lock-pool-version.js';
export { pendingLock } from './rules/shoot/pending-lock.js';
export { rolloutWorkersOperation } from './rules/shoot/rollout-workers.js';
export { rotateRolloutWorkersOperation } from './rules/shoot/rotate-rollout-workers.js';
export { rotationCompletion } from './rules/shoot/rotation-completion.js';
export { rotationStart } from './rules/shoot/rotation-start.js';
export { uniquePoolNames } from './rules/shoot/unique-pool-names.js';
export { versionSkew } from './rules/shoot/version-skew.js';
export { volumes } from './rules/shoot/volumes.js';
export { workersOrWorkerless } from './rules/shoot/workers-or-workerless.js';
