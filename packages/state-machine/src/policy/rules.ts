import { durationMilliseconds } from '@gardener-inplace/api';
import { checkPolicy } from './check.js';
import type { PoolPolicy } from './policy.js';
import type { RolloutSchedule } from './schedule.js';
import { scheduleProperties } from './schema.js';

/** A checked schedule with its defaults. Durations are milliseconds. */
export interface Rules {
  readonly policy: PoolPolicy;
  readonly canary: number;
  readonly soak: number;
  readonly pause: number;
  readonly podHold: number;
  readonly expected: number;
  /** Whether nodes start only when no other is being updated. */
  readonly hasWaves: boolean;
  readonly isCompared: boolean;
  readonly recovery: number;
  readonly mayChange: (name: string) => boolean;
}

const defaultPodHold = '1h';

/** Unlike the controller, the conductor respects the autoscalers' marks on pods by default. */
export const withPodHold = (policy: PoolPolicy): PoolPolicy => ({ ...policy, podHoldTimeout: policy.podHoldTimeout ?? defaultPodHold });

const scheduleKeys = Object.keys(scheduleProperties) as readonly (keyof RolloutSchedule)[];

/** @throws TypeError if the schedule is invalid: ignoring a misspelt window would update nodes at the wrong time. */
export function rulesOf(policy: PoolPolicy): Rules {
  const checked = checkPolicy(Object.fromEntries(scheduleKeys.map((key) => [key, policy[key]])));
  if (!checked.ok) throw new TypeError(checked.errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; '));
  const soak = milliseconds(policy.soak ?? '0');
  const pause = milliseconds(policy.pauseBetweenWaves ?? '0');
  return {
    policy,
    canary: policy.canary ?? (soak > 0 ? 1 : 0),
    soak,
    pause,
    podHold: milliseconds(policy.podHoldTimeout ?? defaultPodHold),
    expected: milliseconds(policy.expectedNodeDuration ?? '10m'),
    hasWaves: pause > 0 || policy.waitForPods === true,
    isCompared: policy.compareWithBaseline !== false,
    recovery: milliseconds(policy.recoveryTimeout ?? '30m'),
    mayChange: (name) =>
      policy.mayChange?.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each)) === true,
  };
}

/** Whether the policy depends on what happened earlier in the rollout. */
export const needsHistory = ({ policy, canary, hasWaves }: Rules): boolean =>
  canary > 0 || hasWaves || policy.order === 'zone-by-zone' || policy.window !== undefined || policy.excludedDays !== undefined;

function milliseconds(text: string): number {
  const parsed = durationMilliseconds(text);
  if (!parsed.ok) throw new TypeError(`policy: the duration ${text} is too long`);
  return Math.ceil(parsed.value);
}
