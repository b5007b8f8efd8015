// Counts how many evictions several drains need from the same PodDisruptionBudget, so that only
// drains that fit into it start together.
import type { Node, PodDisruptionBudget } from '@gardener-inplace/api';
import { nameOf, podName } from '../objects/helpers.js';
import { budgetName } from './budget-coverage.js';
import { allowedDisruptions } from './budget-status.js';
import type { Eviction, Evictions } from './evictions.js';

/** A pod whose budget has too few evictions left. Both are given as `namespace/name`. */
export interface BudgetShortage {
  readonly pod: string;
  readonly budget: string;
}

/**
 * Counts the evictions that running and planned drains still need from each budget. A budget's
 * status does not show those yet, so two drains could otherwise start on the same allowance.
 */
export class Reservations {
  private readonly reservedByBudget = new Map<PodDisruptionBudget, number>();
  /** The nodes that have reservations. They cannot take the replacements of other nodes' pods. */
  private readonly unavailableNodes = new Set<string>();

  constructor(
    private readonly evictionsOn: Evictions['on'],
    draining: Iterable<string>,
  ) {
    for (const node of draining) this.reserve(node);
  }

  /** Reserves one eviction for each pod of the node, in each budget of that pod. */
  reserve(node: string): void {
    this.unavailableNodes.add(node);
    for (const { budgets } of this.evictionsOn(node)) {
      for (const budget of budgets) this.reservedByBudget.set(budget, this.reservedIn(budget) + 1);
    }
  }

  /** Finds a pod of the node whose budget has too few evictions left after the reservations. */
  shortage(node: string): BudgetShortage | undefined {
    for (const eviction of this.evictionsOn(node)) {
      const budget = eviction.budgets.find((each) => !this.fitsIn(each, eviction));
      if (budget !== undefined) return { pod: podName(eviction.pod), budget: budgetName(budget) };
    }
    return undefined;
  }

  /** Yields, in order, the nodes that can be drained together, and reserves their evictions. */
  *admit(nodes: Iterable<Node>): Iterable<Node> {
    for (const node of nodes) {
      const name = nameOf(node);
      if (this.shortage(name) !== undefined) continue;
      this.reserve(name);
      yield node;
    }
  }

  /**
   * Whether the budget has enough evictions left for this pod. A drain that has been admitted
   * reserves one for each of its pods. But to be admitted, it normally needs only one to be left,
   * because its pods can leave one after another. See `neededDisruptions` for the exception.
   */
  private fitsIn(budget: PodDisruptionBudget, eviction: Eviction): boolean {
    // A budget that allows no eviction, or has no current status, still lets one drain through
    // here. The eviction's `blocker` reports a budget that allows none.
    const allowed = Math.max(1, allowedDisruptions(budget) ?? 1);
    return this.reservedIn(budget) + eviction.neededDisruptions(this.unavailableNodes) <= allowed;
  }

  private reservedIn(budget: PodDisruptionBudget): number {
    return this.reservedByBudget.get(budget) ?? 0;
  }
}
