// The entry `/gardenlet`: the pending pools and the constraint in a Shoot's status, as gardenlet
// keeps them.

export { manualConstraint, type ManualConstraint } from './gardenlet/manual-pools.js';
export { addPendingPools, prunePendingPools } from './gardenlet/pending-pools.js';
