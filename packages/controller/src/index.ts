export { agentSecretAccess, controlAccess, disruptionAccess, eventAccess, targetAccess } from './access.js';
export { poolKey } from './caches.js';
export { controllerManifests, type ControllerManifestOptions, type ControllerManifests } from './manifests/controller-manifests.js';
export type { Manifest } from '@gardener-inplace/kube-runtime';
export { type ControllerConfig, controllerConfigSchema, parseControllerConfig, readControllerConfig } from './config.js';
export { type ControllerOptions, RivalControllerError, runPoolController } from './controller.js';
export { rivalLeases } from './rival-guard.js';
export { createPoolRecorder, type PoolRecorderOptions } from './pool-recorder.js';
