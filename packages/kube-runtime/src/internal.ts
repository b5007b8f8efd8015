// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { missingAccess } from './access-review/missing-access.js';
export { brandError } from './brand.js';
export { inClusterNamespace } from './client/access/in-cluster.js';
export { readKubeconfigContexts } from './client/access/kubeconfig-files.js';
export { hasCertificate } from './client/connection-options.js';
export { isExpired } from './client/list-all.js';
export { mergePatchOf } from './client/patch-if-changed.js';
export { createHttpAgent } from './client/proxy/agent.js';
export { readServerVersion } from './client/server-version.js';
export { createBackoff } from './clock/backoff.js';
export { microTime } from './clock/micro-time.js';
export { sleep } from './clock/sleep.js';
export { evictionOutcomeOf } from './eviction/evict-pod.js';
export { createOwnWrites } from './informer/own-writes.js';
export { nextRetryDelay, resumeVersionOf } from './informer/watch-errors.js';
export { type AccessManifestOptions, accessManifests } from './manifests/access-manifests.js';
export { programManifests } from './manifests/program-manifests.js';
export { describeStartFailure } from './process/start-failure.js';
export { configTypes } from './program/config-schema.js';
export { type ConfigFormat, defineConfig } from './program/define-config.js';
export { lineFinder } from './yaml/parse.js';
export { createAnchors, kubeconfigYaml } from './yaml/values.js';

export { decodeText, streamAsUtf8, TextError } from './text/decode-text.js';
export { readTextFile } from './text/read-text-file.js';
