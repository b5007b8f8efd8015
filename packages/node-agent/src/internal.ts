// Unsupported: any release may change these names. They are for this project's other packages and
// tests. A package that imports them depends on the exact version of this one.

export { createTokenSync, defaultTimeouts, paths } from '@gardener-inplace/node-update/internal';
export { agentAccess, agentLeaseAccess, agentSecretAccessTo } from './access.js';
