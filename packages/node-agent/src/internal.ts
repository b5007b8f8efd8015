// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { createTokenSync, defaultTimeouts, paths } from '@gardener-inplace/node-update/internal';
export { agentAccess, agentLeaseAccess, agentSecretAccessTo } from './access.js';
