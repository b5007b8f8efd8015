import { toPlain } from '@gardener-inplace/api';
import { readDuration } from '@gardener-inplace/api/helpers';
import { own } from '../objects/helpers.js';
import { type DriverName, type KeyRow, type KeyName, keyRows, policyKeys } from './keys.js';
import { matchesEntry } from './patterns.js';
import { canonicalPolicy } from './spellings.js';
import type { CanonicalPolicy, PoolPolicy, ResolvedPolicy } from './types.generated.js';

export type {
  CanonicalPolicy,
  PoolPolicy,
  ResolvedPolicy,
  RolloutSchedule,
} from './types.generated.js';
export type { CandidateView, TimeWindow } from './values.js';

type KeyWithDefault<Type = unknown> = {
  [Name in KeyName]: (typeof policyKeys)[Name] extends { readonly default: Type } ? Name : never;
}[KeyName];

/** The value of a key, or its default. */
export const settingOf = <Name extends KeyWithDefault>(
  policy: PoolPolicy,
  name: Name,
): NonNullable<PoolPolicy[Name]> =>
  policy[name] ?? (policyKeys[name].default as NonNullable<PoolPolicy[Name]>);

/** The value of a duration, or its default, in milliseconds. */
export function millisecondsOf(
  policy: PoolPolicy,
  name: KeyWithDefault<`${number}${string}`>,
): number {
  const milliseconds = readDuration(String(settingOf(policy, name)));
  if (milliseconds === undefined) {
    throw new TypeError(`policy.${name} must be ${policyKeys[name].value.schema.title}`);
  }
  return milliseconds;
}

type Duration = Parameters<typeof millisecondsOf>[1];

/** The durations that have a second key in milliseconds, with that key. */
export const twoSpellings: ReadonlyMap<KeyName, KeyName> = new Map(
  keyRows.flatMap(([name, key]) =>
    key.millisecondsOf === undefined ? [] : [[key.millisecondsOf as KeyName, name]],
  ),
);

const resolvedDefaults: Partial<ResolvedPolicy> = Object.fromEntries(
  keyRows
    .filter(([, { isResolved }]) => isResolved)
    .map(([name, key]) => [
      name,
      key.default ?? millisecondsOf({}, key.millisecondsOf as Duration),
    ]),
);

/**
 * A policy as results hold it. An input may give a window as a string, but a result has it as an
 * object. A misspelt window stays as it is, for `checkPolicy` and the planners to refuse.
 */
export function withParsedWindow(policy: PoolPolicy): CanonicalPolicy {
  let isMisspelt = false;
  const { window } = canonicalPolicy({ window: policy.window }, () => {
    isMisspelt = true;
  });
  return (window === undefined || isMisspelt ? policy : { ...policy, window }) as CanonicalPolicy;
}

/** Fills in the defaults, and converts the timeouts to milliseconds. */
export function resolvePolicy(policy: PoolPolicy): ResolvedPolicy {
  const resolved: Record<string, unknown> = Object.assign({}, resolvedDefaults);
  for (const [name, other] of twoSpellings) {
    if (policy[name] !== undefined) resolved[other] = millisecondsOf(policy, name as Duration);
  }
  resolved['isDrainTimeoutStated'] =
    policy.drainTimeoutMilliseconds !== undefined || policy.drainTimeout !== undefined;
  // An option that is undefined keeps its default.
  const configured = toPlain<PoolPolicy>(policy);
  return { ...resolved, ...withParsedWindow(configured) } as ResolvedPolicy;
}

/** A key of a policy that has no effect under a driver. */
export interface IgnoredKey {
  readonly key: KeyName;
  readonly why: string;
}

/**
 * The keys that the driver cannot honor. A key at its default is not listed, so a resolved policy
 * gives the same result.
 */
export function ignoredKeys(policy: PoolPolicy, driver: DriverName): readonly IgnoredKey[] {
  const resolved = resolvePolicy(policy);
  return keyRows.flatMap(([name, key]: readonly [KeyName, KeyRow]) => {
    const why = key.ignoredBy?.[driver];
    const compared = twoSpellings.get(name) ?? name;
    const usual = resolvedDefaults[compared] ?? key.default;
    if (why === undefined || (resolved[compared] ?? usual) === usual) return [];
    return [{ key: policy[name] === undefined ? compared : name, why }];
  });
}

/** The policy without the keys that the driver cannot honour. */
export const withoutIgnored = (policy: PoolPolicy, driver: DriverName): PoolPolicy =>
  Object.fromEntries(
    Object.entries(policy).filter(
      ([name]) => own<KeyRow>(policyKeys, name)?.ignoredBy?.[driver] === undefined,
    ),
  );

const drivers: readonly DriverName[] = ['machines', 'manual', 'nodes', 'by-hand'];

/**
 * The keys that ask for force without saying so. An API server shows 120 characters of a warning,
 * so the words are few.
 */
function deletionWarnings(policy: PoolPolicy): ReturnType<typeof policyWarnings> {
  if (policy.onDrainTimeout !== undefined || policy.drainPodSelector === 'none') return [];
  const { isDrainTimeoutStated, drainDespiteImpossibleBudgets } = resolvePolicy(policy);
  const deletes = 'lets a drain delete protected pods';
  const ofTimeout =
    policy.drainTimeout === undefined
      ? `drainTimeoutMilliseconds ${deletes}`
      : `drainTimeout ${deletes} (deprecated)`;
  const overridesBudgets = [drainDespiteImpossibleBudgets].flat().some(Boolean);
  const details = [
    ...(isDrainTimeoutStated ? [ofTimeout] : []),
    ...(overridesBudgets ? [`drainDespiteImpossibleBudgets ${deletes}`] : []),
  ];
  return details.map((detail) => ({
    code: 'DELETES_PROTECTED_PODS',
    detail,
    help: 'set onDrainTimeout to give-back or force',
  }));
}

/** A mistyped entry would let a bad version pass every check. */
function namespaceWarnings(
  { workloadNamespaces = [] }: PoolPolicy,
  podNamespaces: readonly string[],
): ReturnType<typeof policyWarnings> {
  const unmatched = [...new Set(workloadNamespaces)].filter(
    (entry) => !podNamespaces.some((name) => matchesEntry(entry, name)),
  );
  return unmatched.map((entry) => ({
    code: 'NAMESPACE_UNMATCHED',
    detail: `workloadNamespaces has "${entry}", which matches no pod`,
    help: 'correct it, since only workloads in the listed namespaces can stop the rollout',
  }));
}

/**
 * One warning for each key of a valid policy that deletes protected pods without `onDrainTimeout`,
 * or has no effect under a driver: `machines` is `planPool`, `manual` is `planConductor`, and
 * `nodes` is `planNodes`. `by-hand` gives only the keys that a pool skips on top of that if users
 * select its nodes. A key at its default gives none. `explain`, `explainNodePool` and `planNodes`
 * include these warnings.
 *
 * @param orchestrationType `Manual` if users select the nodes, which adds the warnings of
 *   `by-hand`. Default: `Auto`.
 * @param podNamespaces every namespace that has a pod, in any pool. Adds a warning for each entry
 *   of `workloadNamespaces` that matches none of them. The planners leave that out, because they
 *   may be given only some pods. Default: not checked.
 * @example
 * policyWarnings({ taintAfterUpdate: true }, 'manual');
 * // [{ code: 'KEY_IGNORED', detail: 'taintAfterUpdate has no effect: …' }]
 */
export function policyWarnings(
  policy: PoolPolicy,
  driver: 'machines' | 'manual' | 'nodes' | 'by-hand',
  orchestrationType: 'Auto' | 'Manual' = 'Auto',
  podNamespaces?: readonly string[],
): readonly {
  readonly code: 'DELETES_PROTECTED_PODS' | 'KEY_IGNORED' | 'NAMESPACE_UNMATCHED';
  readonly detail: string;
  readonly help: string;
}[] {
  if (!drivers.includes(driver)) {
    throw new TypeError(`policyWarnings: driver must be one of ${drivers.join(', ')}`);
  }
  const unused = (keys: readonly IgnoredKey[]): ReturnType<typeof policyWarnings> =>
    keys.map(({ key, why }) => ({
      code: 'KEY_IGNORED',
      detail: `${key} has no effect: ${why}`,
      help: 'remove it from the policy',
    }));
  const ignored = ignoredKeys(policy, driver);
  if (driver === 'by-hand') return unused(ignored);
  const unmatched = podNamespaces === undefined ? [] : namespaceWarnings(policy, podNamespaces);
  if (orchestrationType !== 'Manual') {
    return [...deletionWarnings(policy), ...unused(ignored), ...unmatched];
  }
  const inManualPool = [
    ...ignored.filter(({ key }) => key !== 'manualMaximumParallel'),
    ...ignoredKeys(policy, 'by-hand'),
  ];
  return [...deletionWarnings(policy), ...unused(inManualPool), ...unmatched];
}

/**
 * Without what `resolvePolicy` derives, which a stored policy may not contain. A default drain
 * timeout would read as one that was set.
 */
export function configuredEntries(policy: object): readonly [string, unknown][] {
  function isDerived(key: string): boolean {
    if (
      key === 'drainTimeoutMilliseconds' &&
      Reflect.get(policy, 'isDrainTimeoutStated') === false
    ) {
      return true;
    }
    return (
      key === 'isDrainTimeoutStated' ||
      (key.endsWith('Milliseconds') && Boolean(Reflect.get(policy, key.slice(0, -12))))
    );
  }
  return Object.entries(policy).filter(([key, value]) => value !== undefined && !isDerived(key));
}
