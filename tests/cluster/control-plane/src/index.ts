export { findControlPlane } from './assets/find-control-plane.js';
export { findGo } from './assets/find-go.js';
export { linkerFlagsOf } from './assets/go-module.js';
export { runGo } from './assets/run-go.js';
export {
  type AskedIdentity,
  type Authority,
  createAuthority,
  type KeyPair,
  serviceAccountKeys,
  signingRequest,
} from './certificates/authority.js';
export { logFolder, logsVariable, withOwnLogs } from './logs.js';
export type { ControlPlane, ControlPlaneOptions } from './server/control-plane.js';
export { defaultControllers } from './server/arguments.js';
export { freePorts, retryTakenPorts } from './server/free-ports.js';
export { startControlPlane } from './server/start-control-plane.js';
