// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

export { customResources, type CustomResourceTraits } from './custom-resources.js';
export { own, parseJson, sameContent } from './helpers/json.js';
export { commandLogs } from './command-logs.js';
export { groupBy, listed } from './helpers/lists.js';
export { controllerOf } from './helpers/objects.js';
export { isSafeInCode, mayBeCode, scriptIndex } from './helpers/scripts.js';
export {
  controlPlaneLabels,
  isControlPlaneNode,
  matches,
  selectsNode,
} from './helpers/selectors.js';
export { unreplacedVariables } from './helpers/unreplaced-variables.js';
export { replaceVariables, versionsText, withOlderNames } from './helpers/variables.js';
export { readClassFields, requireKeptFields } from './input/client-classes.js';
export { kindProblem, requireKind } from './input/kinds.js';
export { editDistance, nearestName, nearMisses } from './input/near-misses.js';
export {
  refuseMisspeltOptions,
  requireKnownKeys,
  requireOneOf,
  requireOptions,
} from './input/options.js';
export { isMoment, requireTime, requireTimestamp, timeOf } from './input/time.js';
export type { InPlaceReason } from './marks.js';
export { kueueAnnotations, kueueGroupKey } from './placement/kueue.js';
export {
  type NodeSelector,
  type NodeSelectorTerm,
  nodeSelectionKey,
  parseInt64,
  podSelectsNode,
  requiredAffinity,
  termSelectsNode,
} from './placement/node-selection.js';
export {
  cordonTaint,
  isCordonOrConditionTaint,
  isStartupTaint,
  lastingTaints,
  showsRunningUpdate,
  tolerates,
  toleratesAll,
} from './placement/taints.js';
export { quoteOutput, replaceQuotedOutput } from './redaction/command-output.js';
export { programOf } from './redaction/commands.js';
export { redactingLogger } from './redaction/log.js';
export { dropCutOffLine, redact, redactMessage } from './redaction/redact.js';
export { inPlacePoolDefinition } from './schemas/in-place-pool-definition.generated.js';
export { markAsMerged, mergedAnnotation, offeredProfile } from './shoot/offered-profile.js';
export { formatDuration } from './values/duration.js';
export { isIntOrPercent } from './values/int-or-percent.js';
export { canonicalQuantity, formatQuantity } from './values/quantity.js';
export { isRecord } from './values/record.js';
export { durationText } from './values/typed-duration.js';
export { minorSkipResult } from './values/version-comparison.js';
export { majorMinor, normalizeVersion } from './values/version.js';
export { writeForce } from './vocabulary/force.js';
export { writeInPlaceConfig } from './vocabulary/image-in-place-updates.js';
export { writeKubeletConfig } from './vocabulary/kubelet-config.js';
export { writeInPlaceSpec, writeOsUpdate } from './vocabulary/operating-system-config.js';
export { writeOrchestrationType } from './vocabulary/orchestration-type.js';
export { writePendingWorkers } from './vocabulary/pending-workers.js';

export { nearestNames } from './input/near-misses.js';
