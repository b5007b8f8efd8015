// Unsupported: any release may change these names. They are for this project's other packages and
// tests. A package that imports them depends on the exact version of this one.

export { misspeltGates } from './declared-features.js';
export { poolsOf, type Unchecked } from './server-defaults.js';
