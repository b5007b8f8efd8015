// Turns the schedule of a policy, which is the keys that say when a node may start, into numbers
// and predicates. The rules in `core/gates/` read them to decide which nodes start.
import type { LabelSelector } from '@gardener-inplace/api';
import { minute } from '../objects/time.js';
import { checkPolicyInUse, formatErrors } from './check.js';
import { type KeyName, scheduleKeys } from './keys.js';
import { matchesEntry } from './patterns.js';
import { requirePodSelector } from './pod-selector.js';
import { type CanonicalPolicy, millisecondsOf, type PoolPolicy, settingOf } from './policy.js';
import { canonicalPolicy } from './spellings.js';

/** A checked schedule with its defaults. Durations are whole milliseconds. */
export interface Rules {
  /** The policy in its canonical form. */
  readonly policy: CanonicalPolicy;
  /** The number of canaries. */
  readonly canary: number;
  readonly soak: number;
  readonly pauseBetweenWaves: number;
  /** Undefined if the policy sets no limit. */
  readonly podHoldTimeout: number | undefined;
  readonly podHoldSelector: LabelSelector | undefined;
  /** Unlike the key of the policy, this includes `loadBalancerDelay`. */
  readonly expectedNodeDuration: number;
  readonly loadBalancerDelay: number;
  /** Whether nodes start only when no other is being updated. */
  readonly hasWaves: boolean;
  readonly comparesWithBaseline: boolean;
  readonly recoveryTimeout: number;
  /** Whether an update may change the resource, taint, condition or workload of that name. */
  readonly mayChange: (name: string) => boolean;
  /** Whether the workloads of a namespace can stop the rollout. */
  readonly countsWorkloadsIn: (namespace: string | undefined) => boolean;
  /** Whether the policy has checks or hooks. */
  readonly hasCalls: boolean;
}

/**
 * The soak of a policy that has canaries and sets no `soak`. A kubelet renews its Lease for half a
 * minute after its container runtime has died, and only then reports the failure.
 */
const defaultCanarySoak = minute;

const checkedKeys = [
  ...Object.keys(scheduleKeys),
  'maxUnavailablePer',
  'loadBalancerDelay',
] as readonly KeyName[];

/**
 * Checks the schedule of a policy, and fills in its defaults.
 *
 * @throws TypeError if the schedule is invalid: ignoring a misspelt window would update nodes at
 *   the wrong time.
 */
export function resolveRules(written: PoolPolicy): Rules {
  requireValidSchedule(written);

  const policy = canonicalPolicy(written) as CanonicalPolicy;
  const soak = resolveSoak(policy);
  const pauseBetweenWaves = Math.ceil(millisecondsOf(policy, 'pauseBetweenWaves'));
  const loadBalancerDelay = Math.ceil(millisecondsOf(policy, 'loadBalancerDelay'));
  return {
    policy,
    canary: policy.canary ?? (soak > 0 ? 1 : 0),
    soak,
    pauseBetweenWaves,
    podHoldTimeout: resolvePodHoldTimeout(policy),
    podHoldSelector: resolvePodHoldSelector(policy),
    expectedNodeDuration:
      Math.ceil(millisecondsOf(policy, 'expectedNodeDuration')) + loadBalancerDelay,
    loadBalancerDelay,
    hasWaves: pauseBetweenWaves > 0 || settingOf(policy, 'waitForPods'),
    comparesWithBaseline: settingOf(policy, 'compareWithBaseline'),
    recoveryTimeout: Math.ceil(millisecondsOf(policy, 'recoveryTimeout')),
    mayChange: createNameMatcher(policy.mayChange ?? []),
    countsWorkloadsIn: createNameMatcher(policy.workloadNamespaces ?? ['*']),
    hasCalls: Boolean(policy.checks?.length || policy.hooks?.length),
  };
}

function requireValidSchedule(policy: PoolPolicy): void {
  const configuredKeys = checkedKeys.filter((key) => policy[key] !== undefined);
  if (configuredKeys.length === 0) return;

  const schedule = Object.fromEntries(configuredKeys.map((key) => [key, policy[key]]));
  const checked = checkPolicyInUse(schedule);
  if (!checked.ok) throw new TypeError(formatErrors(checked.errors));
}

function resolveSoak(policy: CanonicalPolicy): number {
  if (policy.soak === undefined && policy.canary) return defaultCanarySoak;
  return Math.ceil(millisecondsOf(policy, 'soak'));
}

/** Returns milliseconds, or undefined if the policy sets no limit. */
export function resolvePodHoldTimeout(policy: PoolPolicy): number | undefined {
  if (policy.podHoldTimeout === undefined) return undefined;
  return Math.ceil(millisecondsOf(policy, 'podHoldTimeout'));
}

export function resolvePodHoldSelector({ podHoldSelector }: PoolPolicy): LabelSelector | undefined {
  return podHoldSelector === undefined ? undefined : requirePodSelector(podHoldSelector);
}

function createNameMatcher(entries: readonly string[]): (name: string | undefined) => boolean {
  return (name = '') => entries.some((entry) => matchesEntry(entry, name));
}

/** Returns whether the policy depends on what happened earlier in the rollout. */
export function needsHistory({ policy, canary, hasWaves, hasCalls }: Rules): boolean {
  const updatesInGroups = canary > 0 || hasWaves || policy.order === 'zone-by-zone';
  const hasCalendar = policy.window !== undefined || policy.excludedDays !== undefined;
  return updatesInGroups || hasCalls || hasCalendar;
}
