// Which pods need another node for a drain to end, and how many of them each budget allows to be
// unavailable at once.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/helpers';
import { countWhere, isTerminating, memoized } from '../../objects/helpers.js';
import { isBackedOff, landedAt } from '../../objects/pod-status.js';
import { minute } from '../../objects/time.js';
import { allowedBy, isHealthyForBudget } from '../budgets.js';
import { asks, isReplaced, maximumDisruptions } from '../evictions.js';
import { toleratesCordon } from '../pods.js';
import type { DrainFacts } from '../risks.js';
import type { PodFinder } from './pod-rules.js';

/** A pod that needs another node. */
export interface Move {
  readonly pod: Pod;
  /** The budget that gains an eviction once the pod runs again. */
  readonly budget: PodDisruptionBudget | undefined;
  /** Whether that budget protects the pod, which can then leave only if the budget allows it. */
  readonly isProtectedByBudget: boolean;
}

export interface Departure {
  /** The pods that leave, and those without a node that their budgets are waiting for already. */
  readonly moves: readonly Move[];
  /**
   * The evictions that each budget allows once its starting pods are ready. Negative if it has to
   * regain several pods first.
   */
  readonly slacks: ReadonlyMap<PodDisruptionBudget, number>;
}

export const podsUnder = (
  { metadata, spec }: PodDisruptionBudget,
  find: PodFinder,
): readonly Pod[] => find(metadata?.namespace ?? '', spec?.selector);

const longestStartMilliseconds = 30 * minute;

function isStartingOnNode(pod: Pod, now = ''): boolean {
  const isOverdue = Date.parse(now) - (landedAt(pod) ?? NaN) > longestStartMilliseconds;
  return (
    Boolean(pod.spec?.nodeName) && !isOverdue && !pod.status?.containerStatuses?.some(isBackedOff)
  );
}

export function indexDepartures(
  find: PodFinder,
  { budgetsOf, now }: DrainFacts,
): (node: string, pods: readonly Pod[]) => Departure {
  const lackingIn = memoized((budget: PodDisruptionBudget) =>
    allowedBy(budget) === maximumDisruptions(budget)
      ? []
      : podsUnder(budget, find).filter((pod) => !isHealthyForBudget(pod)),
  );

  function createMove(pod: Pod): Move {
    const [only, another] = isReplaced(pod) ? budgetsOf(pod) : [];
    // More free capacity does not help against a budget that never allows an eviction.
    const budget = only && !another && maximumDisruptions(only) ? only : undefined;
    return { pod, budget, isProtectedByBudget: budget !== undefined && asks(pod, [budget]) };
  }

  function countSlack(budget: PodDisruptionBudget, node: string): number {
    const { currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
    const starting = countWhere(
      lackingIn(budget),
      (pod) => pod.spec?.nodeName !== node && isStartingOnNode(pod, now),
    );
    return (allowedBy(budget) || Math.min(0, currentHealthy - desiredHealthy)) + starting;
  }

  const awaitedBy = (budget: PodDisruptionBudget): readonly Move[] =>
    lackingIn(budget).flatMap((pod) =>
      pod.spec?.nodeName ? [] : { pod, budget, isProtectedByBudget: false },
    );

  return (node, pods) => {
    // A pod that tolerates the cordon can come back.
    const leaving = pods
      .filter((pod) => !isTerminating(pod) && !toleratesCordon(pod))
      .map(createMove);
    const budgets = [...groupBy(leaving, ({ budget }) => budget).keys()];
    return {
      moves: budgets.flatMap(awaitedBy).concat(leaving),
      slacks: new Map(budgets.map((budget) => [budget, countSlack(budget, node)])),
    };
  };
}

/** Whether the drain has to wait for a replacement before its last eviction. */
export function needsReplacements({ moves, slacks }: Departure): boolean {
  const protectedMoves = groupBy(moves, ({ budget, isProtectedByBudget }) =>
    isProtectedByBudget ? budget : undefined,
  );
  return [...protectedMoves].some(([budget, { length }]) => length > slacks.get(budget)!);
}
