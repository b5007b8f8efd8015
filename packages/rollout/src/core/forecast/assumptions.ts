// What a forecast assumes about the future: how long an update takes, and that nodes, pods and
// disruption budgets are healthy afterwards. A pod that its node waits for uses its whole timeout.
// A node whose wait has no known end is reported as not updated.
import {
  type Input,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
} from '@gardener-inplace/api';
import { requireTime } from '@gardener-inplace/api/internal';
import { day, minute } from '../../objects/time.js';
import type { Rules } from '../../policy/rules.js';

/** What a simulation cannot read from the objects. */
export interface RolloutAssumptions {
  /** Start, RFC 3339. */
  readonly now: string;
  /**
   * Minutes from a node's first eviction until it is back. The policy's `loadBalancerDelay` is
   * added. Default: the median of the nodes measured so far, or else the policy's
   * `expectedNodeDuration`, which defaults to 10 minutes.
   */
  readonly minutesPerNode?: number;
  /** Maximum number of steps of the simulated clock. Default: 10,000 plus four for each node. */
  readonly maximumRounds?: number;
  /** Whether to work out the forecast's `delay`, which takes up to 7 more runs. Default: false. */
  readonly explainsDelay?: boolean;
}

/** The assumptions with their defaults applied. Times and durations are in milliseconds. */
export interface ResolvedAssumptions {
  /** When the simulation starts. */
  readonly startTime: number;
  /** How long one node takes, including the policy's `loadBalancerDelay`. */
  readonly timePerNode: number;
  readonly maximumRounds: number;
  /** The simulation stops at this time, and reports the nodes that have not started as left. */
  readonly horizon: number;
}

/** What the defaults are derived from. */
interface PoolFacts {
  readonly rules: Rules;
  /** How long the finished updates took, in milliseconds. */
  readonly durations: readonly number[];
  /** The number of nodes. */
  readonly size: number;
}

const hundredYears = 36_500 * day;
const minutesPerNodeLimit = 1e9;

/**
 * Checks the caller's assumptions, and applies their defaults.
 *
 * @param caller the name of the public function, for error messages
 * @throws TypeError if `now` or `minutesPerNode` is invalid
 */
export function resolveAssumptions(
  caller: string,
  assumptions: Input<RolloutAssumptions>,
  pool: PoolFacts,
): ResolvedAssumptions {
  const startTime = requireTime(assumptions?.now, `${caller}: now`);
  const { minutesPerNode, maximumRounds = 10_000 + 4 * pool.size } = assumptions;
  if (minutesPerNode !== undefined && !isValidMinutesPerNode(minutesPerNode)) {
    throw new TypeError(`${caller}: minutesPerNode must be a number of minutes, such as 10.`);
  }

  const timePerNode = Math.round(estimateTimePerNode(minutesPerNode, pool));
  return { startTime, timePerNode, maximumRounds, horizon: startTime + hundredYears };
}

const isValidMinutesPerNode = (minutes: number): boolean =>
  minutes >= 0 && minutes < minutesPerNodeLimit;

function estimateTimePerNode(
  minutesPerNode: number | undefined,
  { rules, durations }: PoolFacts,
): number {
  if (minutesPerNode !== undefined) return minutesPerNode * minute + rules.loadBalancerDelay;

  const median = durations.toSorted((a, b) => a - b)[Math.floor(durations.length / 2)];
  return median ?? rules.expectedNodeDuration;
}

/**
 * Returns when a node is back whose update began at `since`. An update that is overdue or nearly
 * finished when the simulation starts still takes a tenth of the usual time.
 */
export function simulatedUpdateEnd(
  { startTime, timePerNode }: ResolvedAssumptions,
  since: number,
): number {
  const earliestEnd = startTime + Math.round(timePerNode / 10);
  return Math.max(since + timePerNode, earliestEnd);
}

/** All copies share these lists, because a cluster may have 150,000 pods. */
const healthyStatus: Pod['status'] = {
  conditions: [{ type: 'Ready', status: 'True' }],
  containerStatuses: [],
  initContainerStatuses: [],
};

/** Returns a ready copy of the pod. A simulation cannot know when a workload will recover. */
export const healthyPod = (pod: Pod): Pod => ({
  ...pod,
  status: { ...pod.status, ...healthyStatus },
});

/** Returns the Node as it is after its update: ready, schedulable and no longer selected. */
export function healthyNode({ metadata }: Node): Node {
  const { [marks.selected]: _, ...labels } = metadata?.labels ?? {};
  return {
    metadata: { ...metadata, labels },
    spec: {},
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

/** Returns the budget as it is once the pods that a rollout has evicted are ready again. */
export function recoveredBudget(budget: PodDisruptionBudget): PodDisruptionBudget {
  const { expectedPods = 0, desiredHealthy = 0 } = budget.status ?? {};
  const canAllowDisruptions = expectedPods > desiredHealthy;
  if (!canAllowDisruptions) return budget;

  return {
    ...budget,
    status: {
      ...budget.status,
      currentHealthy: expectedPods,
      disruptionsAllowed: expectedPods - desiredHealthy,
    },
  };
}
