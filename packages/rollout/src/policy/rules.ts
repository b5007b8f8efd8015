import { minute } from '../objects/time.js';
import { checkPolicyInUse } from './check.js';
import { type KeyName, scheduleKeys } from './keys.js';
import { matchesEntry } from './patterns.js';
import { millisecondsOf, type CanonicalPolicy, type PoolPolicy, settingOf } from './policy.js';
import { canonicalPolicy } from './spellings.js';

/** A checked schedule with its defaults. Durations are milliseconds. */
export interface Rules {
  /** In its canonical form. */
  readonly policy: CanonicalPolicy;
  readonly canary: number;
  readonly soak: number;
  readonly pause: number;
  readonly podHold: number;
  /** The time of one node, with `loadBalancerDelay`. */
  readonly expected: number;
  readonly loadBalancerDelay: number;
  /** Whether nodes start only when no other is being updated. */
  readonly hasWaves: boolean;
  readonly isCompared: boolean;
  readonly recovery: number;
  readonly mayChange: (name: string) => boolean;
  /** Whether the workloads of a namespace can stop the rollout. */
  readonly countsWorkloadsIn: (namespace: string | undefined) => boolean;
  /** Whether it has checks or hooks. */
  readonly hasCalls: boolean;
}

/**
 * Conductors and InPlacePools respect the autoscalers' marks on pods by default. The other kinds
 * did not in their first release.
 */
export const withPodHold = (policy: PoolPolicy): PoolPolicy => ({
  ...policy,
  podHoldTimeout: settingOf(policy, 'podHoldTimeout'),
});

/**
 * A kubelet renews its Lease for half a minute after its container runtime has died, and only then
 * reports that.
 */
const shortestSoak = minute;

const scheduleNames = [
  ...Object.keys(scheduleKeys),
  'maxUnavailablePer',
  'loadBalancerDelay',
] as readonly KeyName[];

function createNameMatcher(patterns: readonly string[]) {
  return (name = ''): boolean => patterns.some((each) => matchesEntry(each, name));
}

/**
 * @throws TypeError if the schedule is invalid: ignoring a misspelt window would update nodes at
 *   the wrong time.
 */
export function resolveRules(written: PoolPolicy): Rules {
  const configured = scheduleNames.filter((key) => written[key] !== undefined);
  const checked =
    configured.length === 0
      ? undefined
      : checkPolicyInUse(Object.fromEntries(configured.map((key) => [key, written[key]])));
  if (checked?.ok === false) {
    throw new TypeError(
      checked.errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; '),
    );
  }
  const policy = canonicalPolicy(written) as CanonicalPolicy;
  const soak =
    policy.soak === undefined && policy.canary
      ? shortestSoak
      : Math.ceil(millisecondsOf(policy, 'soak'));
  const pause = Math.ceil(millisecondsOf(policy, 'pauseBetweenWaves'));
  const loadBalancerDelay = Math.ceil(millisecondsOf(policy, 'loadBalancerDelay'));
  return {
    policy,
    canary: policy.canary ?? (soak > 0 ? 1 : 0),
    soak,
    pause,
    podHold: Math.ceil(millisecondsOf(policy, 'podHoldTimeout')),
    expected: Math.ceil(millisecondsOf(policy, 'expectedNodeDuration')) + loadBalancerDelay,
    loadBalancerDelay,
    hasWaves: pause > 0 || settingOf(policy, 'waitForPods'),
    isCompared: settingOf(policy, 'compareWithBaseline'),
    recovery: Math.ceil(millisecondsOf(policy, 'recoveryTimeout')),
    mayChange: createNameMatcher(policy.mayChange ?? []),
    countsWorkloadsIn: createNameMatcher(policy.workloadNamespaces ?? ['*']),
    hasCalls: Boolean(policy.checks?.length || policy.hooks?.length),
  };
}

/** Whether the policy depends on what happened earlier in the rollout. */
export const needsHistory = ({ policy, canary, hasWaves, hasCalls }: Rules): boolean =>
  canary > 0 ||
  hasWaves ||
  hasCalls ||
  policy.order === 'zone-by-zone' ||
  policy.window !== undefined ||
  policy.excludedDays !== undefined;
