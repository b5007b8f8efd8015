import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { allowedBy, asksBudgets, blockerOf, indexBudgets, lastingRefusal, passesUnready } from '../drain/budgets.js';
import { groupBy } from '../node-pool/node-objects.js';
import { nameOf } from '../pool/decision.js';

/** How disruption budgets limit a simulated rollout. */
export interface BudgetModel {
  /** Why the node can never be drained. `drainDespiteImpossibleBudgets` does not overrule a budget that cannot be computed. */
  readonly impossible: (node: string, isOverruled: boolean) => string | undefined;
  /** Those of the nodes, in order, that can start together while the nodes `away` are being updated. */
  readonly admit: (nodes: Iterable<Node>, away: Iterable<string>) => Iterable<Node>;
}

/** A pod uses its budget for as long as its node is away. An exhausted budget is assumed to recover. */
export function modelBudgets(pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): BudgetModel {
  const budgetsOf = indexBudgets(budgets);
  const evictions = pods
    .filter((pod) => asksBudgets(pod))
    .map((pod) => ({ pod, covering: budgetsOf(pod) }))
    .filter(({ pod, covering }) => covering.length > 1 || covering.some((budget) => !passesUnready(pod, budget)));
  const byNode = groupBy(evictions, ({ pod }) => pod.spec?.nodeName);
  const needs = new Map([...byNode].map(([node, onNode]) => [node, onNode.flatMap(({ covering }) => covering)]));
  return {
    impossible(node, isOverruled) {
      const blocker = (byNode.get(node) ?? [])
        .filter(({ covering }) => covering.length > 1 || covering.some(lastingRefusal))
        .flatMap(({ pod, covering }) => blockerOf(pod, covering) ?? [])
        .find(({ code }) => !isOverruled || code === 'BUDGET_USED_UP');
      return blocker && `pod ${blocker.pod}: ${blocker.detail} (${blocker.budgets.join(', ')}); ${blocker.help}`;
    },
    *admit(nodes, away) {
      const used = new Map<PodDisruptionBudget, number>();
      const use = (node: string): void => {
        for (const budget of needs.get(node) ?? []) used.set(budget, (used.get(budget) ?? 0) + 1);
      };
      const isExhausted = (budget: PodDisruptionBudget): boolean => (used.get(budget) ?? -1) >= (allowedBy(budget) ?? 1);
      for (const node of away) use(node);
      for (const node of nodes) {
        if (needs.get(nameOf(node))?.some(isExhausted) === true) continue;
        use(nameOf(node));
        yield node;
      }
    },
  };
}

/** The budget once the pods that a rollout has evicted are ready again. */
export function recovered(budget: PodDisruptionBudget): PodDisruptionBudget {
  const { expectedPods = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (expectedPods <= desiredHealthy) return budget;
  return { ...budget, status: { ...budget.status, currentHealthy: expectedPods, disruptionsAllowed: expectedPods - desiredHealthy } };
}
