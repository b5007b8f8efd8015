// Keeps a conductor's record usable for the first releases of the conductor. What later releases
// have added to the policy and the progress is stored under the keys `morePolicy` and
// `moreProgress`, which those conductors leave alone.
import { isRecord } from '@gardener-inplace/api';
import { checkPolicyInUse } from '../../policy/check.js';
import { type CanonicalPolicy, type PoolPolicy, configuredEntries } from '../../policy/policy.js';
import { formatProgress, parseProgress, readProgress } from '../../core/record/progress-format.js';

/**
 * The policy keys that the first conductors know. They discard a stored policy that has any other
 * key, and continue without its window or soak. Never add to this list.
 */
const firstKeys: ReadonlySet<string> = new Set([
  'window',
  'timeZone',
  'excludedDays',
  'expectedNodeDuration',
  'canary',
  'soak',
  'pauseBetweenWaves',
  'stopAfterFailures',
  'waitForPods',
  'podHoldTimeout',
  'order',
  'maxUnavailable',
  'failureBudget',
  'manualMaximumParallel',
  'vocabulary',
  'owner',
  'skipForeignCordons',
  'drainDespiteImpossibleBudgets',
  'taintAfterUpdate',
  'replaceUnhealthy',
  'waitMinReadySeconds',
  'drainTimeout',
  'updateTimeout',
  'healthTimeout',
  'drainTimeoutMilliseconds',
  'updateTimeoutMilliseconds',
  'healthTimeoutMilliseconds',
  'maximumRejectedResults',
  'maximumParallelEvictions',
]);

/**
 * The fields that the first conductors drop from `progress` with each write. If these fields were
 * stored there, each such write would cause another one, without end.
 */
const laterFields: ReadonlySet<string> = new Set([
  'tracked',
  'baselines',
  'traces',
  'unseenSince',
  'broken',
  'closed',
  'lateSince',
  'checks',
  'checkedAt',
  'hooks',
  'wasReady',
  'ill',
  'trial',
  'unproven',
  'failedWorkloads',
  'exposed',
  'awaitsFirstPod',
  'failedTrials',
  'hasTriedRelease',
  'unplacedSince',
  'proven',
  'harms',
  'successor',
]);

/** Splits a policy into the part that the first conductors know, and the rest. */
export function splitPolicy(policy: PoolPolicy | undefined): {
  readonly policy?: object;
  readonly morePolicy?: object;
} {
  if (policy === undefined) return {};

  const entries = configuredEntries(policy);
  const laterEntries = entries.filter((entry) => !isKnownToFirstConductors(entry));
  return {
    policy: Object.fromEntries(entries.filter(isKnownToFirstConductors)),
    ...(laterEntries.length > 0 && { morePolicy: Object.fromEntries(laterEntries) }),
  };
}

function isKnownToFirstConductors([key, value]: readonly [string, unknown]): boolean {
  // The first conductors know this key, but not with a list as its value.
  if (key === 'drainDespiteImpossibleBudgets') return !Array.isArray(value);
  return firstKeys.has(key);
}

/** Joins the two parts of a stored policy, or says why that policy cannot be read. */
export function joinPolicy(
  policy: unknown,
  morePolicy: unknown,
): { readonly policy?: CanonicalPolicy | undefined; readonly policyError?: string } {
  const parts = [policy, morePolicy].filter((part) => part !== undefined);
  if (parts.length === 0) return {};

  // If a part is not an object, null is checked instead, so that the check supplies the message.
  const joined = parts.every(isRecord)
    ? Object.fromEntries(parts.flatMap(configuredEntries))
    : null;
  const checked = checkPolicyInUse(joined);
  if (checked.ok) return { policy: checked.value };

  const { field, detail } = checked.errors[0] ?? { field: '', detail: '' };
  const [firstClause] = detail.split('; ');
  return { policy: undefined, policyError: `${field || 'it'} ${firstClause}` };
}

/** Moves the `laterFields` out of a serialized progress. Returns no keys if it has none of them. */
export function splitProgress(text: string | undefined): {
  readonly progress?: string;
  readonly moreProgress?: object;
} {
  const progress = parseProgress(text);
  if (progress === undefined) return {};

  const laterEntries = Object.entries(progress).filter(([key]) => laterFields.has(key));
  if (laterEntries.length === 0) return {};

  const removals = Object.fromEntries(laterEntries.map(([key]) => [key, undefined]));
  return {
    progress: formatProgress({ ...progress, ...removals }),
    moreProgress: Object.fromEntries(laterEntries),
  };
}

/**
 * Joins the two parts of a stored progress. Returns no keys if there is nothing to join, and
 * undefined if a part is damaged.
 */
export function joinProgress(
  text: string | undefined,
  moreProgress: unknown,
): { readonly progress?: string } | undefined {
  // The first conductors leave `moreProgress` behind when they end a rollout.
  if (text === undefined) return {};

  const firstPart = parseProgress(text);
  if (firstPart === undefined) return undefined;
  if (moreProgress === undefined) return {};
  if (!isRecord(moreProgress)) return undefined;

  const progress = readProgress({ ...firstPart, ...moreProgress });
  return progress && { progress: formatProgress(progress) };
}
