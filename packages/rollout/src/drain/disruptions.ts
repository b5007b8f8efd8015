// Gives a plan one view of what PodDisruptionBudgets mean for the drains of a pool. The view joins
// each node's evictions with the policy's overrides and with the drains that are already running.
import { lazy, podName } from '../objects/helpers.js';
import { budgetName } from './budget-coverage.js';
import { allowedDisruptions } from './budget-status.js';
import { type DrainBlocker, isPermanentBlocker } from './budgets.js';
import { type Eviction, type EvictionFacts, type Evictions, indexEvictions } from './evictions.js';
import { blockerAfterOverride, type BudgetOverride } from './override.js';
import { type BudgetShortage, Reservations } from './reservations.js';

export interface DisruptionFacts extends EvictionFacts {
  /** The nodes that are being drained or are about to be, in any pool. */
  readonly draining: readonly string[];
  readonly override: BudgetOverride;
  /**
   * Whether a drain can be canceled. If it cannot, every eviction is reserved in its budgets. Then
   * even a budget without a current status lets only one node start.
   */
  readonly canGiveBack: boolean;
}

/** What disruption budgets say about the drains of a pool. */
export interface Disruptions extends Evictions {
  readonly facts: DisruptionFacts;
  /** Returns why waiting will not let a pod leave, unless the policy overrides that blocker. */
  readonly blockerAfterOverride: (eviction: Eviction) => DrainBlocker | undefined;
  /**
   * Finds a pod of the node whose budget is used up, or has too few evictions left after those that
   * the running drains need.
   */
  readonly findShortage: (node: string) => BudgetShortage | undefined;
  /** Returns a new copy of the running drains' reservations, to which the caller may add nodes. */
  readonly reservations: () => Reservations;
}

/** Builds the view for one plan. The evictions of a node are computed once, on first use. */
export function indexDisruptions(facts: DisruptionFacts): Disruptions {
  const { draining, override, canGiveBack } = facts;
  const evictions = indexEvictions(facts);

  const evictionsToReserve = (node: string): readonly Eviction[] =>
    canGiveBack ? evictions.on(node).filter(needsReservation) : evictions.on(node);
  const createReservations = (): Reservations => new Reservations(evictionsToReserve, draining);
  const runningDrains = lazy(createReservations);

  return {
    ...evictions,
    facts,
    reservations: createReservations,
    blockerAfterOverride: (eviction) => blockerAfterOverride(eviction, override),
    findShortage: (node) => findUsedUpBudget(evictions.on(node)) ?? runningDrains().shortage(node),
  };
}

/**
 * Whether it helps to reserve the eviction in its budget. It does not help if the pod has several
 * budgets, if its budget never allows an eviction, or if that budget has no current status.
 */
const needsReservation = ({ blocker, budgets }: Eviction): boolean =>
  !isPermanentBlocker(blocker) &&
  budgets.every((budget) => allowedDisruptions(budget) !== undefined);

function findUsedUpBudget(evictions: readonly Eviction[]): BudgetShortage | undefined {
  const refused = evictions.find(({ blocker }) => blocker?.code === 'BUDGET_USED_UP');
  if (refused === undefined) return undefined;
  // Only a pod with exactly one budget gets that code.
  return { pod: podName(refused.pod), budget: budgetName(refused.budgets[0]!) };
}
