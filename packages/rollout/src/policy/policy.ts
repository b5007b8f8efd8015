// Reads the keys of a policy with their defaults, and converts a policy between the forms in which
// it is written, used and stored.
import { toPlain } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { requireKind } from '@gardener-inplace/api/internal';
import { own } from '../objects/helpers.js';
import { type DriverName, type KeyRow, type KeyName, keyRows, policyKeys } from './keys.js';
import { canonicalPolicy } from './spellings.js';
import type { CanonicalPolicy, PoolPolicy, ResolvedPolicy } from './types.generated.js';

export type {
  CanonicalPolicy,
  PoolPolicy,
  ResolvedPolicy,
  RolloutSchedule,
} from './types.generated.js';
export type { CandidateView, TimeWindow } from './values.js';

/** The names of the keys that have a default of the given type. */
type KeyWithDefault<Type = unknown> = {
  [Name in KeyName]: (typeof policyKeys)[Name] extends { readonly default: Type } ? Name : never;
}[KeyName];

/** The names of the keys whose default is a duration such as `10m`. */
type DurationKey = KeyWithDefault<`${number}${string}`>;

/** Maps each timeout that has a second key in milliseconds to that key. */
export const millisecondKeys: ReadonlyMap<KeyName, KeyName> = new Map(
  keyRows.flatMap(([name, row]) =>
    row.millisecondsOf === undefined ? [] : [[row.millisecondsOf as KeyName, name]],
  ),
);

/**
 * The defaults that `resolvePolicy` fills in. A key such as `drainTimeoutMilliseconds` has no
 * default of its own, and gets that of its duration, here `drainTimeout`.
 */
export const resolvedDefaults: Partial<ResolvedPolicy> = Object.fromEntries(
  keyRows
    .filter(([, row]) => row.isResolved)
    .map(([name, row]) => [
      name,
      row.default ?? millisecondsOf({}, row.millisecondsOf as DurationKey),
    ]),
);

/** Fills in the defaults, and converts the timeouts to milliseconds. */
export function resolvePolicy(policy: PoolPolicy): ResolvedPolicy {
  requireKind(policy, 'policy');
  const resolved: Record<string, unknown> = Object.assign({}, resolvedDefaults);
  for (const [durationKey, millisecondKey] of millisecondKeys) {
    if (policy[durationKey] === undefined) continue;
    resolved[millisecondKey] = millisecondsOf(policy, durationKey as DurationKey);
  }
  resolved['isDrainTimeoutStated'] =
    policy.drainTimeoutMilliseconds !== undefined || policy.drainTimeout !== undefined;

  // `toPlain` drops the keys that are undefined, so those keep their defaults.
  const configured = toPlain<PoolPolicy>(policy);
  return { ...resolved, ...withParsedWindow(configured) } as ResolvedPolicy;
}

/** Returns the value of a key, or its default. */
export function settingOf<Name extends KeyWithDefault>(
  policy: PoolPolicy,
  name: Name,
): NonNullable<PoolPolicy[Name]> {
  return policy[name] ?? (policyKeys[name].default as NonNullable<PoolPolicy[Name]>);
}

/** Returns the value of a duration, or its default, in milliseconds. */
export function millisecondsOf(policy: PoolPolicy, name: DurationKey): number {
  const milliseconds = readDuration(String(settingOf(policy, name)));
  if (milliseconds === undefined) {
    throw new TypeError(`policy.${name} must be ${policyKeys[name].value.schema.title}`);
  }
  return milliseconds;
}

/**
 * Returns the policy with its window as an object, which is the form that results have. An input
 * may give the window as a string. A misspelt window stays as it is, so that `checkPolicy` and the
 * planners can refuse it.
 */
export function withParsedWindow(policy: PoolPolicy): CanonicalPolicy {
  let isMisspelt = false;
  const { window } = canonicalPolicy({ window: policy.window }, () => {
    isMisspelt = true;
  });
  const hasValidWindow = window !== undefined && !isMisspelt;
  return (hasValidWindow ? { ...policy, window } : policy) as CanonicalPolicy;
}

/**
 * Replaces keys of a policy, and checks nothing. A soak without a canary is invalid, so
 * `{ canary: 0 }` also turns off the policy's soak, unless `changes` has a `soak` of its own.
 */
export function overridePolicy<Policy extends object>(
  policy: Policy,
  changes: Policy & { readonly canary?: unknown },
): Policy {
  const implied = changes.canary === 0 ? { soak: '0s' } : {};
  return { ...policy, ...implied, ...changes };
}

/** Returns the policy without the keys that the driver cannot honor. */
export function withoutIgnored(policy: PoolPolicy, driver: DriverName): PoolPolicy {
  return Object.fromEntries(Object.entries(policy).filter(([name]) => !isIgnoredBy(driver, name)));
}

function isIgnoredBy(driver: DriverName, name: string): boolean {
  return own<KeyRow>(policyKeys, name)?.ignoredBy?.[driver] !== undefined;
}

/**
 * Returns the entries of a policy without those that `resolvePolicy` derives. A stored policy must
 * not have those: a default drain timeout would be read as one that a user has set.
 */
export function configuredEntries(policy: object): readonly [string, unknown][] {
  return Object.entries(policy).filter(
    ([key, value]) => value !== undefined && !isDerivedKey(policy, key),
  );
}

const millisecondSuffix = 'Milliseconds';

/**
 * Whether `resolvePolicy` has added the key. These are:
 *
 * - `isDrainTimeoutStated`, which says whether a user has set a drain timeout
 * - `drainTimeoutMilliseconds`, if no user has
 * - a key in milliseconds whose duration is there too, such as `updateTimeoutMilliseconds` beside
 *   `updateTimeout`
 */
function isDerivedKey(policy: object, key: string): boolean {
  if (key === 'isDrainTimeoutStated') return true;
  if (!key.endsWith(millisecondSuffix)) return false;

  const isDefaultDrainTimeout =
    key === 'drainTimeoutMilliseconds' && Reflect.get(policy, 'isDrainTimeoutStated') === false;
  const durationKey = key.slice(0, -millisecondSuffix.length);
  return isDefaultDrainTimeout || Boolean(Reflect.get(policy, durationKey));
}
