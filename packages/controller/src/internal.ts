// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { controlAccess, eventAccess, targetAccess } from './access.js';
export { callSecretAccess } from './calls/policy.js';
export { parseControllerConfig } from './config.js';
export { callKeysOf, noteKeyPrefix, updatesLeaseOf } from './node-pools/updates-lease.js';
