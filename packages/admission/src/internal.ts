// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { parseAdmissionConfig } from './config.js';
export { admissionAccess } from './questions.js';
