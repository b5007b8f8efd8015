import {
  type Input,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  requireTime,
} from '@gardener-inplace/api';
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
}

/** Times are milliseconds. */
export interface Assumed {
  readonly begun: number;
  readonly perNode: number;
  readonly maximumRounds: number;
  /** What would start later than this is reported as left. */
  readonly horizon: number;
}

export function assume(
  caller: string,
  assumptions: Input<RolloutAssumptions>,
  known: { readonly rules: Rules; readonly durations: readonly number[]; readonly size: number },
): Assumed {
  const begun = requireTime(assumptions?.now, `${caller}: now`);
  const { minutesPerNode, maximumRounds = 10_000 + 4 * known.size } = assumptions;
  if (minutesPerNode !== undefined && !(minutesPerNode >= 0 && minutesPerNode < 1e9)) {
    throw new TypeError(`${caller}: minutesPerNode must be a number of minutes, such as 10.`);
  }
  const { expected, loadBalancerDelay } = known.rules;
  const median = known.durations.toSorted((a, b) => a - b)[Math.floor(known.durations.length / 2)];
  const perNode = Math.round(
    minutesPerNode === undefined
      ? (median ?? expected)
      : minutesPerNode * minute + loadBalancerDelay,
  );
  return { begun, perNode, maximumRounds, horizon: begun + 36_500 * day };
}

/**
 * When a node that started at `since` is back. One that is overdue is given a tenth of the usual
 * time.
 */
export const simulatedUpdateEnd = ({ begun, perNode }: Assumed, since: number): number =>
  Math.max(since + perNode, begun + Math.round(perNode / 10));

/** Workloads are assumed to recover: a simulation cannot know when they will. */
export const healthyPod = (pod: Pod): Pod => ({
  ...pod,
  status: {
    ...pod.status,
    conditions: [{ type: 'Ready', status: 'True' }],
    containerStatuses: [],
    initContainerStatuses: [],
  },
});

/** A node that is back from its update, and no longer selected. */
export function healthyNode({ metadata }: Node): Node {
  const { [marks.selected]: _, ...labels } = metadata?.labels ?? {};
  return {
    metadata: { ...metadata, labels },
    spec: {},
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

/** The budget once the pods that a rollout has evicted are ready again. */
export function recovered(budget: PodDisruptionBudget): PodDisruptionBudget {
  const { expectedPods = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (expectedPods <= desiredHealthy) return budget;
  return {
    ...budget,
    status: {
      ...budget.status,
      currentHealthy: expectedPods,
      disruptionsAllowed: expectedPods - desiredHealthy,
    },
  };
}
