// Models how PodDisruptionBudgets limit a simulated rollout. A pod counts against its budget for as
// long as its node is being updated.
import { budgetName } from '../../drain/budget-coverage.js';
import { describeDrainBlocker } from '../../drain/budgets.js';
import { type Eviction, indexEvictions } from '../../drain/evictions.js';
import { blockerAfterOverride } from '../../drain/override.js';
import { indexPods } from '../../drain/pods.js';
import { Reservations } from '../../drain/reservations.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { readOnce } from '../../objects/shared-reading.js';
import type { ForecastInput } from './input.js';

/** Answers questions about the budgets of a pool. Nodes are given by name. */
export interface BudgetModel {
  /** Lists the evictions from the node that need the consent of a budget. */
  readonly evictionsOn: (node: string) => readonly Eviction[];
  /** Returns the budgets that the node's drain needs, as `namespace/name`. */
  readonly neededBy: (node: string) => ReadonlySet<string>;
  /** Returns why the node can never be drained, or undefined if it can. */
  readonly findDrainBlocker: (node: string) => Blocker | undefined;
  /** Returns new reservations that hold the evictions of these nodes. */
  readonly reservedBy: (updating: Iterable<string>) => Reservations;
}

/** Builds the model from the pods and budgets at the start of the forecast. */
export function modelBudgets({
  nodes,
  pods = [],
  budgets = [],
  drains,
}: Pick<ForecastInput, 'nodes' | 'pods' | 'budgets' | 'drains'>): BudgetModel {
  const facts = { nodes: [], ...drains, budgets };
  const evictions = indexEvictions({ ...facts, podsOn: readOnce(facts, indexPods, pods) });
  const settingsByNode = new Map(nodes.map(({ name, settings }) => [name, settings]));

  return {
    evictionsOn: evictions.on,
    neededBy: (node) =>
      new Set(evictions.on(node).flatMap((eviction) => eviction.budgets.map(budgetName))),
    findDrainBlocker(node) {
      const settings = settingsByNode.get(node);
      if (settings === undefined) throw new Error(`the forecast has no node ${node}`);

      // A forced drain deletes pods instead of evicting them, so no budget can refuse it.
      if (settings.isDrainForced === true) return undefined;
      return findImpossibleEviction(evictions.on(node), drains);
    },
    reservedBy: (updating) => new Reservations(evictions.on, updating),
  };
}

function findImpossibleEviction(
  evictions: readonly Eviction[],
  drains: ForecastInput['drains'],
): Blocker | undefined {
  for (const eviction of evictions) {
    // A budget that is used up at the start of a simulation stays used up, and
    // `drainDespiteImpossibleBudgets` does not override such a budget.
    const blocker =
      eviction.blocker?.code === 'BUDGET_USED_UP'
        ? eviction.blocker
        : blockerAfterOverride(eviction, { budgets: drains?.override.budgets });
    if (blocker !== undefined) {
      return blocked('DRAIN_IMPOSSIBLE', describeDrainBlocker(blocker), blocker);
    }
  }
  return undefined;
}
