// What a stand-in for gardenlet needs: the objects that a Shoot's pools become, and the Shoot's
// status during an update.
export { generationChange, type GenerationChange } from './gardenlet/generation.js';
export {
  buildMachineDeployments,
  type BuildMachineDeployments,
  type MachineDeployments,
} from './gardenlet/machine-deployments.js';
export { maintenanceVersions, type MaintenanceVersions } from './gardenlet/maintenance-versions.js';
export {
  manualConstraint,
  releaseManualPools,
  wakesShootStatus,
  type ManualConstraint,
  type ReleaseManualPools,
  type WorkerEvent,
} from './gardenlet/manual-pools.js';
export {
  buildOperatingSystemConfig,
  inPlaceSectionOf,
  type BuildOperatingSystemConfig,
} from './gardenlet/operating-system-config.js';
export {
  addPendingPools,
  clearPendingAfterWorkerReady,
  desiredHashOf,
  prunePendingPools,
} from './gardenlet/pending-pools.js';
export { recordedHashes, type RecordedHashes } from './gardenlet/recorded-hashes.js';
export {
  machineDeploymentHealth,
  rolloutAnswer,
  type DeploymentHealth,
  type DeploymentRollout,
  type RolloutAnswer,
  type RolloutWait,
} from './gardenlet/rollout-wait.js';
export { advanceRotations } from './gardenlet/rotation-phase.js';
export { buildWorker, type BuildWorker } from './gardenlet/worker.js';
export { agentSecretNameOf } from './hash/agent-secret-name.js';
export {
  nodeAgentSecretOf,
  reducedOperatingSystemConfig,
  secretChecksum,
  type NodeAgentSecret,
} from './node-config/node-agent-secret.js';
