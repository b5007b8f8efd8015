// The rows of `npm run bench`. Each holds us against something that a user could pick instead, or
// against a physical floor. Each is in the first table of docs/reference/performance.md or of
// ../README.md.
import { conductorTime, conductorTimeRow } from './controller-memory/conductor-cost.js';
import { evictionRows, realEvictions, simulatedEvictions } from './evictions/evictions.js';
import { informerCache, informerRows } from './informer/informer-cache.js';
import { jsonFile, jsonFileRow } from './json-file.js';
import { feasibleNodes, feasibleNodesRow } from './libraries/feasible-nodes.js';
import { featureInference, inferenceRow } from './libraries/feature-inference.js';
import { featureMatching, matchingRows } from './libraries/feature-matching.js';
import { featureMemory, memoryRow } from './libraries/feature-memory.js';
import { gardenerValidation, gardenerValidationRow } from './libraries/gardener-validation.js';
import { poolHash, poolHashRow } from './libraries/pool-hash.js';
import { profileImpact, profileImpactRow } from './libraries/profile-impact.js';
import { shootUpdate, shootUpdateRow } from './libraries/shoot-update.js';
import { lacksControlPlane, lacksGo, lacksProc } from './machine-needs.js';
import type { Effort } from './measure.js';
import { lightnessRows, validateStart } from './plugin/lightness.js';
import { rolloutTimeRow, rolloutTimes, timesAgainstWork, totalWorkRow } from './rollout-time.js';
import { rolloutWaits, rolloutWaitsRow } from './rollout-waits.js';
import type { Comparison, Measurement } from './row.js';

export const comparisons = (effort: Effort): readonly Measurement<Comparison>[] => [
  { names: [rolloutWaitsRow], isLong: true, run: rolloutWaits },
  { names: [rolloutTimeRow], isLong: true, run: rolloutTimes },
  { names: [totalWorkRow], isLong: true, run: timesAgainstWork },
  { names: [evictionRows.real], isLong: true, lacks: lacksControlPlane, run: realEvictions },
  { names: [evictionRows.simulated], run: simulatedEvictions },
  { names: [shootUpdateRow], run: () => shootUpdate(effort) },
  {
    names: [gardenerValidationRow],
    isLong: true,
    lacks: lacksGo,
    run: () => gardenerValidation(effort),
  },
  { names: [profileImpactRow], isLong: true, run: () => profileImpact(effort) },
  {
    names: Object.values(matchingRows),
    isLong: true,
    lacks: lacksGo,
    run: () => featureMatching(effort),
  },
  { names: [inferenceRow], isLong: true, lacks: lacksGo, run: () => featureInference(effort) },
  { names: [feasibleNodesRow], run: () => feasibleNodes(effort) },
  { names: [memoryRow], run: featureMemory },
  { names: [poolHashRow], run: () => poolHash(effort) },
  { names: Object.values(informerRows), isLong: true, run: informerCache },
  { names: [conductorTimeRow], isLong: true, lacks: lacksProc, run: conductorTime },
  { names: [jsonFileRow], isLong: true, run: jsonFile },
  { names: [lightnessRows.start], isLong: true, run: validateStart },
];
