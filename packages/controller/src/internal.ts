// Unsupported: any release may change these names. They are for this project's other packages and
// tests. A package that imports them depends on the exact version of this one.

export { controlAccess, eventAccess, targetAccess } from './access.js';
export { callSecretAccess } from './calls/policy.js';
export { parseControllerConfig } from './config.js';
export { callKeysOf, noteKeyPrefix, updatesLeaseOf } from './node-pools/updates-lease.js';
