// Warns of keys in a valid policy that do not do what a user may expect.
import { requireKind, requireOneOf } from '@gardener-inplace/api/internal';
import { type DriverName, type KeyName, keyRows } from './keys.js';
import { matchesEntry } from './patterns.js';
import { millisecondKeys, type PoolPolicy, resolvedDefaults, resolvePolicy } from './policy.js';

type PolicyWarning = ReturnType<typeof policyWarnings>[number];

/** A key of a policy that has no effect under a driver. */
interface IgnoredKey {
  readonly key: KeyName;
  readonly why: string;
}

const drivers: readonly DriverName[] = ['machines', 'manual', 'nodes', 'by-hand'];

/**
 * Returns one warning for each key of a valid policy that deletes protected pods without
 * `onDrainTimeout`, or has no effect under a driver. A key at its default gives no warning.
 * `explain`, `explainNodePool` and `planNodes` include these warnings.
 *
 * @param driver `machines` is `planPool`, `manual` is `planConductor`, and `nodes` is `planNodes`.
 *   `by-hand` gives only the keys that a pool also skips if users select its nodes.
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
  requireKind(policy, 'policy');
  requireOneOf(driver, drivers, 'policyWarnings: driver');
  requireOneOf(orchestrationType, ['Auto', 'Manual'], 'policyWarnings: orchestrationType');
  if (driver === 'by-hand') return ignoredKeys(policy, driver).map(describeIgnoredKey);

  const ignored =
    orchestrationType === 'Manual'
      ? ignoredKeysInManualPool(policy, driver)
      : ignoredKeys(policy, driver);
  return [
    ...deletionWarnings(policy),
    ...ignored.map(describeIgnoredKey),
    ...(podNamespaces === undefined ? [] : namespaceWarnings(policy, podNamespaces)),
  ];
}

/**
 * Lists the keys that a driver cannot honor. A key at its default is not listed, so a resolved
 * policy gives the same result.
 */
export function ignoredKeys(policy: PoolPolicy, driver: DriverName): readonly IgnoredKey[] {
  const resolved = resolvePolicy(policy);
  const ignored: IgnoredKey[] = [];
  for (const [name, row] of keyRows) {
    const why = row.ignoredBy?.[driver];
    if (why === undefined) continue;

    // A timeout is compared in milliseconds, but reported under the key that the user wrote.
    const comparedKey = millisecondKeys.get(name) ?? name;
    const defaultValue = resolvedDefaults[comparedKey] ?? row.default;
    const value = resolved[comparedKey] ?? defaultValue;
    if (value === defaultValue) continue;

    ignored.push({ key: policy[name] === undefined ? comparedKey : name, why });
  }
  return ignored;
}

/**
 * Lists the ignored keys if users select the nodes: those of the planner, and those of the mode
 * `by-hand`. `planNodes` ignores `manualMaximumParallel` only in an automatic pool, so that key is
 * not listed.
 */
function ignoredKeysInManualPool(policy: PoolPolicy, driver: DriverName): readonly IgnoredKey[] {
  return [
    ...ignoredKeys(policy, driver).filter(({ key }) => key !== 'manualMaximumParallel'),
    ...ignoredKeys(policy, 'by-hand'),
    ...findIgnoredLimit(policy, driver),
    ...findIgnoredPodHolds(policy, driver),
  ];
}

/** In a manual pool, `maxUnavailable` is only the default of `manualMaximumParallel`. */
function findIgnoredLimit(policy: PoolPolicy, driver: DriverName): readonly IgnoredKey[] {
  // A Shoot's pool has no such default, as in Gardener.
  const isUsedAsDefault = driver === 'nodes' && policy.manualMaximumParallel === undefined;
  if (policy.maxUnavailable === undefined || isUsedAsDefault) return [];
  return [{ key: 'maxUnavailable', why: 'a manual pool uses manualMaximumParallel instead' }];
}

function findIgnoredPodHolds(policy: PoolPolicy, driver: DriverName): readonly IgnoredKey[] {
  if (driver === 'nodes') return [];

  return (['podHoldTimeout', 'podHoldSelector'] as const)
    .filter((key) => policy[key] !== undefined)
    .map((key) => ({ key, why: 'a node of a Shoot that you select waits for no pod' }));
}

function describeIgnoredKey({ key, why }: IgnoredKey): PolicyWarning {
  return {
    code: 'KEY_IGNORED',
    detail: `${key} has no effect: ${why}`,
    help: 'remove it from the policy',
  };
}

/**
 * Warns that `drainDespiteImpossibleBudgets` deletes pods, which its name does not say. The text is
 * short, because an API server may cut a long warning.
 */
export function deletionWarnings(policy: PoolPolicy): readonly PolicyWarning[] {
  if (policy.onDrainTimeout !== undefined || policy.drainPodSelector === 'none') return [];

  // The key is a flag or a list of budgets. `false` and an empty list override none.
  const overridesBudgets = [policy.drainDespiteImpossibleBudgets].flat().some(Boolean);
  if (!overridesBudgets) return [];

  return [
    {
      code: 'DELETES_PROTECTED_PODS',
      detail: 'drainDespiteImpossibleBudgets lets a drain delete protected pods',
      help: 'set onDrainTimeout to give-back or force',
    },
  ];
}

/** Warns of namespaces without pods, because a mistyped entry would let a bad version pass. */
export function namespaceWarnings(
  { workloadNamespaces = [] }: PoolPolicy,
  podNamespaces: readonly string[],
): readonly PolicyWarning[] {
  const unmatched = [...new Set(workloadNamespaces)].filter(
    (entry) => !podNamespaces.some((name) => matchesEntry(entry, name)),
  );
  return unmatched.map((entry) => ({
    code: 'NAMESPACE_UNMATCHED',
    detail: `workloadNamespaces has "${entry}", which matches no pod`,
    help: 'correct it, since only workloads in the listed namespaces can stop the rollout',
  }));
}
