import { budgetName } from '../../drain/budget-coverage.js';
import { describeDrainBlocker } from '../../drain/budgets.js';
import { indexEvictions } from '../../drain/evictions.js';
import { blockerAfterOverride } from '../../drain/override.js';
import { indexPods } from '../../drain/pods.js';
import { Reservations } from '../../drain/reservations.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import type { ForecastInput } from './input.js';

/**
 * How disruption budgets limit a simulated rollout. A pod uses its budget for as long as its node
 * is being updated.
 */
export interface BudgetModel {
  /** The budgets that the node's drain needs, as `namespace/name`. */
  readonly of: (node: string) => ReadonlySet<string>;
  /** Why the node can never be drained. */
  readonly impossible: (node: string) => Blocker | undefined;
  /** What these nodes take from the budgets. */
  readonly reservedBy: (updating: Iterable<string>) => Reservations;
}

/**
 * `drainDespiteImpossibleBudgets` does not override a budget that is used up and does not recover.
 */
export function modelBudgets({
  nodes,
  pods = [],
  budgets = [],
  drains,
}: Omit<ForecastInput, 'ask'>): BudgetModel {
  const evictions = indexEvictions({ nodes: [], ...drains, podsOn: indexPods(pods), budgets });
  const byName = new Map(nodes.map((each) => [nameOf(each.node), each]));
  return {
    of: (node) =>
      new Set(evictions.on(node).flatMap((eviction) => eviction.budgets.map(budgetName))),
    impossible(node) {
      const { settings } = byName.get(node)!;
      for (const eviction of settings.isDrainForced === true ? [] : evictions.on(node)) {
        const isStuck = eviction.blocker?.code === 'BUDGET_USED_UP';
        const blocker = isStuck
          ? eviction.blocker
          : blockerAfterOverride(eviction, { budgets: drains?.override.budgets });
        if (blocker !== undefined) {
          return blocked('DRAIN_IMPOSSIBLE', describeDrainBlocker(blocker), blocker);
        }
      }
      return undefined;
    },
    reservedBy: (updating) => new Reservations(evictions.on, updating),
  };
}
