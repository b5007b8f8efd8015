// Unsupported: any release may change these names. They are for this project's other packages and
// tests. A package that imports them depends on the exact version of this one.

export { parseAdmissionConfig } from './config.js';
export { admissionAccess } from './questions.js';
