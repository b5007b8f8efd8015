import { api, pools, validation } from './entries.js';
import { type Calls, plain } from './objects.js';

export const apiCalls: Calls<typeof api> = {
  effectiveKubelet: ({ shoot, pool }) => api.effectiveKubelet(shoot, pool),
  effectiveKubernetesVersion: ({ shoot, pool }) => api.effectiveKubernetesVersion(shoot, pool),
  inPlaceConfigOf: ({ image }) => api.inPlaceConfigOf(image),
  writeInPlaceConfig: ({ image }) => api.writeInPlaceConfig(image, { supported: true }, 'gep'),
  inPlaceSpecOf: ({ config }) => api.inPlaceSpecOf(config),
  osUpdateOf: ({ config }) => api.osUpdateOf(config),
  writeInPlaceSpec: ({ config }) =>
    api.writeInPlaceSpec(config, config?.spec?.inPlaceUpdates, 'gep'),
  writeOsUpdate: ({ config }) => api.writeOsUpdate(config, { command: 'update' }, 'gep'),
  pendingWorkersOf: ({ shoot }) => api.pendingWorkersOf(shoot),
  forceReading: ({ shoot }) => api.forceReading(shoot),
  writePendingWorkers: ({ shoot }) => api.writePendingWorkers(shoot, undefined, 'gep'),
  writeForce: ({ shoot }) => api.writeForce(shoot, true, 'gep'),
  kubeletConfigOf: ({ workerPool }) => api.kubeletConfigOf(workerPool),
  writeKubeletConfig: ({ workerPool }) => api.writeKubeletConfig(workerPool, {}, 'gep'),
  orchestrationTypeOf: ({ deployment }) => api.orchestrationTypeOf(deployment),
  writeOrchestrationType: ({ deployment }) =>
    api.writeOrchestrationType(deployment, 'Manual', 'gep'),
};

const hashed = { poolName: 'a', kubernetesVersion: '1.36.1' };

export const workerPoolCalls: Calls<typeof pools> = {
  inPlaceHash: ({ shoot }) =>
    pools.inPlaceHash({ ...hashed, credentials: shoot?.status?.credentials }),
  inPlaceHashItems: ({ shoot }) =>
    pools.inPlaceHashItems({ ...hashed, credentials: shoot?.status?.credentials }),
  operatingSystemConfigKey: ({ shoot }) =>
    pools.operatingSystemConfigKey({ ...hashed, credentials: shoot?.status?.credentials }),
  workerPoolHash: ({ shoot }) =>
    pools.workerPoolHash({
      ...hashed,
      updateStrategy: 'AutoInPlaceUpdate',
      nodeAgentSecretName: 's',
      credentials: shoot?.status?.credentials,
    }),
  lastInitiationTime: ({ shoot }) =>
    pools.lastInitiationTime(shoot?.status?.credentials?.rotation?.serviceAccountKey, 'a'),
  agentSecretNameOf: ({ shoot, pool }) => pools.agentSecretNameOf(shoot, pool),
  desiredHashOf: ({ shoot, pool }) => pools.desiredHashOf(shoot, pool),
  buildWorker: ({ shoot, cloudProfile }) => pools.buildWorker({ shoot, cloudProfile }),
  buildMachineDeployments: ({ worker, workerPool, deployment }) =>
    pools.buildMachineDeployments({
      worker,
      pool: workerPool,
      technicalID: 'shoot',
      existing: [deployment],
    }),
  buildOperatingSystemConfig: ({ shoot, pool }) =>
    pools.buildOperatingSystemConfig({ shoot, pool }),
  inPlaceSectionOf: ({ shoot, pool }) => pools.inPlaceSectionOf(shoot, pool, 'reconcile'),
  nodeAgentSecretOf: ({ config }) => pools.nodeAgentSecretOf(config),
  checkNodeConfig: ({ config }) => pools.checkNodeConfig(config),
  reviewNodeConfig: ({ config }) => pools.reviewNodeConfig(config),
  collectFiles: ({ config }) => pools.collectFiles(config),
  mergeUnits: ({ config }) => pools.mergeUnits(config),
  diffOperatingSystemConfig: ({ config }) =>
    pools.diffOperatingSystemConfig(plain.config, config, { runningOsVersion: '1.0.0' }),
  runningOsVersionFor: ({ config }) => pools.runningOsVersionFor(config, 'PRETTY_NAME=1.0'),
  rotationChanges: ({ config }) =>
    pools.rotationChanges(plain.config.spec.inPlaceUpdates, config?.spec?.inPlaceUpdates),
  addPendingPools: ({ shoot, worker }) => pools.addPendingPools(shoot, worker),
  releaseManualPools: ({ shoot, worker }) => pools.releaseManualPools(shoot, worker),
  clearPendingAfterWorkerReady: ({ shoot }) => pools.clearPendingAfterWorkerReady(shoot),
  prunePendingPools: ({ shoot }) => pools.prunePendingPools(shoot),
  manualConstraint: ({ shoot }) => pools.manualConstraint(shoot),
  wakesShootStatus: ({ worker }) =>
    pools.wakesShootStatus({ event: 'update', old: plain.worker, worker }),
  advanceRotations: ({ shoot, now }) => pools.advanceRotations(shoot, now),
  recordedHashes: ({ shoot, workerPool, deployment }) =>
    pools.recordedHashes({
      pools: [workerPool],
      machineDeployments: [deployment],
      credentials: shoot?.status?.credentials,
    }),
  generationChange: ({ shoot }) => pools.generationChange(plain.shoot, shoot),
  reviewShoot: ({ shoot, now }) =>
    pools.reviewShoot({ old: shoot, shoot: plain.shoot }, { now }).impact(),
  maintenanceVersions: ({ pool, image }) => pools.maintenanceVersions(pool, [image]),
  machineDeploymentHealth: ({ deployment }) => pools.machineDeploymentHealth(deployment),
  rolloutAnswer: ({ deployment, set, machine }) =>
    pools.rolloutAnswer([
      { machineDeployment: deployment, machineSets: [set], oldMachines: [machine] },
    ]),
};

const versions = (kubernetes: string, version: string) => ({
  kubernetes,
  image: { name: 'gardenlinux', version },
});

export const validationCalls: Calls<typeof validation> = {
  validateShootCreate: ({ shoot, now }) => validation.validateShootCreate(shoot, { now }),
  validateShootUpdate: ({ shoot, now }) => [
    validation.validateShootUpdate(plain.shoot, shoot, { now }),
    validation.validateShootUpdate(shoot, plain.shoot, { now }),
  ],
  runCreateRules: ({ shoot, now }) => validation.runCreateRules(shoot, { now }),
  runUpdateRules: ({ shoot, now }) => validation.runUpdateRules(plain.shoot, shoot, { now }),
  profileErrors: ({ shoot, cloudProfile }) => validation.profileErrors(shoot, cloudProfile),
  runAdmissionRules: ({ shoot, cloudProfile, now }) =>
    validation.runAdmissionRules({ operation: 'create', shoot, cloudProfile }, { now }),
  defaultMachineImages: ({ shoot, cloudProfile, now }) =>
    validation.defaultMachineImages({ old: plain.shoot, shoot, cloudProfile }, { now }),
  judgeShoot: ({ shoot, cloudProfile, now }) => [
    validation.judgeShoot({ shoot, cloudProfile }, { now, defaults: true }),
    validation.judgeShoot(
      { old: shoot, shoot: plain.shoot, cloudProfile },
      { now, defaults: true },
    ),
  ],
  validateCloudProfile: ({ cloudProfile, now }) =>
    validation.validateCloudProfile(cloudProfile, { now }),
  validateNamespacedCloudProfile: ({ cloudProfile, namespacedProfile, now }) =>
    validation.validateNamespacedCloudProfile(
      { profile: namespacedProfile, old: plain.namespacedProfile, parent: cloudProfile },
      { now },
    ),
  mergeCloudProfile: ({ cloudProfile, namespacedProfile }) =>
    validation.mergeCloudProfile(cloudProfile, namespacedProfile),
  validateMachineDeployment: ({ deployment }) => validation.validateMachineDeployment(deployment),
  validateOperatingSystemConfig: ({ config }) =>
    validation.validateOperatingSystemConfig({ operatingSystemConfig: config, old: plain.config }),
  validateWorkerResource: ({ worker }) =>
    validation.validateWorkerResource({ worker, old: plain.worker }),
  nextMaintenance: ({ shoot, cloudProfile, now }) =>
    validation.nextMaintenance({ shoot, cloudProfile, now }),
  cloudProfileImpact: ({ shoot, cloudProfile, namespacedProfile, now }) =>
    validation.cloudProfileImpact(
      {
        old: plain.cloudProfile,
        cloudProfile,
        namespacedProfiles: [namespacedProfile],
        shoots: [shoot],
      },
      { now },
    ),
  asUpdateOf: ({ shoot }) => [
    validation.asUpdateOf(shoot, plain.shoot),
    validation.asUpdateOf(plain.shoot, shoot),
  ],
  defaultPool: ({ pool }) => validation.defaultPool(pool),
  semanticallyEqual: ({ shoot }) => validation.semanticallyEqual(shoot, plain.shoot),
  planUpdatePath: ({ cloudProfile, now }) =>
    validation.planUpdatePath({
      current: versions('1.36.0', '0.9.0'),
      target: versions('1.36.1', '1.1.0'),
      cloudProfile,
      now,
    }),
  checkStructure: ({ node, pod, shoot }) => [
    validation.checkStructure('Shoot', shoot),
    validation.checkStructure('Node', node),
    validation.checkStructure('Pod', pod),
  ],
};
