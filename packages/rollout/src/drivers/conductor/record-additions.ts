// What later releases have added to the Lease's record is stored where the first conductors leave
// it alone.
import { isRecord } from '@gardener-inplace/api';
import { checkPolicyInUse } from '../../policy/check.js';
import { type CanonicalPolicy, type PoolPolicy, configuredEntries } from '../../policy/policy.js';
import { formatProgress, parseProgress, readProgress } from '../../core/record/progress-format.js';

/**
 * The keys that the first conductors know. They discard a stored policy with any other, and roll on
 * without window or soak. Later keys are therefore stored beside it, as `morePolicy`. Never add to
 * this list.
 */
const firstKeys: ReadonlySet<string> = new Set(
  `window timeZone excludedDays expectedNodeDuration canary soak pauseBetweenWaves stopAfterFailures waitForPods podHoldTimeout order
  maxUnavailable failureBudget manualMaximumParallel vocabulary owner skipForeignCordons drainDespiteImpossibleBudgets taintAfterUpdate
  replaceUnhealthy waitMinReadySeconds drainTimeout updateTimeout healthTimeout drainTimeoutMilliseconds updateTimeoutMilliseconds
  healthTimeoutMilliseconds maximumRejectedResults maximumParallelEvictions`.split(/\s+/),
);

const isFirst = ([key, value]: readonly [string, unknown]): boolean =>
  firstKeys.has(key) && !(key === 'drainDespiteImpossibleBudgets' && Array.isArray(value));

export function splitPolicy(policy: PoolPolicy | undefined): {
  readonly policy?: object;
  readonly morePolicy?: object;
} {
  if (policy === undefined) return {};
  const entries = configuredEntries(policy);
  const more = entries.filter((entry) => !isFirst(entry));
  return {
    policy: Object.fromEntries(entries.filter(isFirst)),
    ...(more.length > 0 && { morePolicy: Object.fromEntries(more) }),
  };
}

/** The stored policy, or why it cannot be read. */
export function joinPolicy(
  policy: unknown,
  more: unknown,
): { readonly policy?: CanonicalPolicy | undefined; readonly policyError?: string } {
  if (policy === undefined && more === undefined) return {};
  const parts = [policy, more].filter((part) => part !== undefined);
  const checked = checkPolicyInUse(
    parts.every(isRecord) ? Object.fromEntries(parts.flatMap(configuredEntries)) : null,
  );
  if (checked.ok) return { policy: checked.value };
  const [{ field, detail } = { field: '', detail: '' }] = checked.errors;
  return { policy: undefined, policyError: `${field || 'it'} ${detail.split('; ')[0]}` };
}

/**
 * The first conductors drop these fields from `progress` with each write. If they were stored
 * there, each such write would cause another one, without end.
 */
const laterFields: ReadonlySet<string> = new Set(
  `tracked baselines traces unseenSince broken closed lateSince checks checkedAt hooks wasReady ill trial unproven failedWorkloads
  exposed awaitsFirstPod failedTrials hasTriedRelease unplacedSince proven harms successor`.split(
    /\s+/,
  ),
);

export function splitProgress(text: string | undefined): {
  readonly progress?: string;
  readonly moreProgress?: object;
} {
  const progress = parseProgress(text);
  const more = Object.entries(progress ?? {}).filter(([key]) => laterFields.has(key));
  if (progress === undefined || more.length === 0) return {};
  const first = { ...progress, ...Object.fromEntries(more.map(([key]) => [key, undefined])) };
  return { progress: formatProgress(first), moreProgress: Object.fromEntries(more) };
}

/**
 * Undefined if a part is damaged. The first conductors leave `more` behind when they end a rollout.
 */
export function joinProgress(
  text: string | undefined,
  more: unknown,
): { readonly progress?: string } | undefined {
  if (text === undefined) return {};
  const first = parseProgress(text);
  if (first === undefined || more === undefined) return first && {};
  const whole = isRecord(more) ? readProgress({ ...first, ...more }) : undefined;
  return whole && { progress: formatProgress(whole) };
}
