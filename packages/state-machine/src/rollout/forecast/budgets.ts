import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { causeOf, lastingRefusal } from '../../drain/budgets.js';
import { indexPods } from '../../drain/disruptions.js';
import { indexEvictions, Reservations } from '../../drain/evictions.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { lastingBlocker, type Override, standingBlocker } from '../../drain/override.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';

/** How disruption budgets limit a simulated rollout. */
export interface BudgetModel {
  /** Why the node can never be drained. `drainDespiteImpossibleBudgets` does not overrule a budget that cannot be computed. */
  readonly impossible: (node: string, chosen: Override['budgets']) => Blocker | undefined;
  /** The pods that leave only because of `drainDespiteImpossibleBudgets`. */
  readonly overridden: (chosen: Override['budgets']) => readonly Pod[];
  /** Those of the nodes, in order, that can start together while the nodes `away` are being updated. */
  readonly admit: (nodes: Iterable<Node>, away: Iterable<string>) => Iterable<Node>;
}

interface Surroundings {
  readonly nodes?: readonly Node[];
  readonly volumes?: readonly PersistentVolume[] | undefined;
}

/** A pod uses its budget for as long as its node is away. A budget that is exhausted, or closed by the rollout, is assumed to recover. */
export function modelBudgets(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
  { nodes = [], volumes }: Surroundings = {},
): BudgetModel {
  const evictions = indexEvictions({ nodes, podsOn: indexPods(pods), budgets, volumes });
  return {
    impossible(node, chosen) {
      for (const eviction of evictions.on(node)) {
        const isStuck = eviction.blocker?.code === 'BUDGET_USED_UP' && eviction.budgets.some(lastingRefusal);
        const blocker = isStuck ? eviction.blocker : standingBlocker(eviction, { budgets: chosen });
        if (blocker !== undefined) return blocked('DRAIN_IMPOSSIBLE', causeOf(blocker), { help: blocker.help });
      }
      return undefined;
    },
    overridden: (chosen) =>
      nodes
        .flatMap((node) => evictions.on(nameOf(node)))
        .filter((eviction) => lastingBlocker(eviction) !== undefined && standingBlocker(eviction, { budgets: chosen }) === undefined)
        .map(({ pod }) => pod),
    admit: (candidates, away) => new Reservations(evictions.on, away).admit(candidates),
  };
}

/** The budget once the pods that a rollout has evicted are ready again. */
export function recovered(budget: PodDisruptionBudget): PodDisruptionBudget {
  const { expectedPods = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (expectedPods <= desiredHealthy) return budget;
  return { ...budget, status: { ...budget.status, currentHealthy: expectedPods, disruptionsAllowed: expectedPods - desiredHealthy } };
}
