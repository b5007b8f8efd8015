// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { misspeltGates } from './declared-features.js';
export { poolsOf, type Unchecked } from './server-defaults.js';
