// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { collectFiles } from './diff/files.js';
export { needsEmptyNode, noFlags } from './diff/in-place-flags.js';
export { compareKubeletConfig, type KubeletConfiguration } from './diff/kubelet-config.js';
export { minorUpdateResult } from './diff/kubelet-version.js';
export { detectOsVersion, osMatchResult, runningOsVersionFor } from './diff/os-version.js';
export { rotationChanges } from './diff/rotation-changes.js';
export { diffUnits, mergeUnits } from './diff/units.js';
export { generationChange } from './gardenlet/generation.js';
export { maintenanceVersions } from './gardenlet/maintenance-versions.js';
export { releaseManualPools, wakesShootStatus } from './gardenlet/manual-pools.js';
export { inPlaceSectionOf } from './gardenlet/operating-system-config.js';
export { clearPendingAfterWorkerReady } from './gardenlet/pending-pools.js';
export { recordedHashes } from './gardenlet/recorded-hashes.js';
export {
  type DeploymentRollout,
  machineDeploymentHealth,
  rolloutAnswer,
} from './gardenlet/rollout-wait.js';
export { advanceRotations } from './gardenlet/rotation-phase.js';
export { agentSecretNameOf } from './hash/agent-secret-name.js';
export { inPlaceHash, inPlaceHashItems } from './hash/in-place-hash.js';
export {
  operatingSystemConfigKey,
  type OperatingSystemConfigKeyInput,
} from './hash/operating-system-config-key.js';
export { lastInitiationTime } from './hash/rotation-time.js';
export { workerPoolHash, type WorkerPoolHashInput } from './hash/worker-pool-hash.js';
export { checkNodeConfig } from './node-config/check-config.js';
export { findLostOctals } from './node-config/file-modes.js';
export { kubeletConfigPath } from './node-config/kubelet-files.js';
export { buildNodeAgentSecret, secretChecksum } from './node-config/node-agent-secret.js';
export { operationsIn } from './operations.js';
export { shareOf } from './zones.js';
