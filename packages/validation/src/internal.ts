// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { defaultPool } from './defaulting/default-shoot.js';
export { defaultMachineImages } from './defaulting/machine-images.js';
export { profileChangeErrors } from './impact/cloud-profile-impact.js';
export { shootState, shootUpdate } from './model/shoot-update.js';
export { runRules } from './rule.js';
export { type RuleDescription, ruleDescriptions } from './rules/all-rules.js';
export { profileErrors } from './rules/kinds.js';
export { pendingLockRules } from './rules/shoot-rules.js';
export { knownFeatures } from './rules/shoot/kubernetes-minors.js';
export { profileNamedBy } from './rules/shoot/named-profile.js';
export { requireKnownOptions } from './verdict/mistakes.js';
export { runAdmissionRules, runCreateRules, runUpdateRules } from './verdict/single-steps.js';
