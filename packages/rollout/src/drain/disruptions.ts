import type { Pod } from '@gardener-inplace/api';
import { groupBy, lazy, memoized, podName } from '../objects/helpers.js';
import { inOrder } from '../objects/read.js';
import { allowedBy, budgetName, type DrainBlocker } from './budgets.js';
import {
  type Eviction,
  type EvictionFacts,
  type Evictions,
  indexEvictions,
  Reservations,
} from './evictions.js';
import { type Override, bindingBlocker } from './override.js';

export interface DisruptionFacts extends EvictionFacts {
  /** The nodes that are being drained or are about to be, in any pool. */
  readonly draining: readonly string[];
  readonly override: Override;
  /**
   * Whether a drain can be canceled. If not, even a budget that cannot be judged lets only one
   * node start.
   */
  readonly canGiveBack: boolean;
}

/**
 * What disruption budgets say about the drains of a pool. Each node is looked at once for a plan.
 */
export interface Disruptions extends Evictions {
  readonly facts: DisruptionFacts;
  /** Why waiting will not let a pod leave, unless the policy overrides that. */
  readonly binding: (eviction: Eviction) => DrainBlocker | undefined;
  /**
   * A pod of the node whose budget has no evictions left beside those that the running drains need.
   */
  readonly short: Reservations['shortage'];
  /** A fresh copy of those reservations, to add nodes to. */
  readonly reservations: () => Reservations;
}

export function indexDisruptions(facts: DisruptionFacts): Disruptions {
  const { draining, override, canGiveBack } = facts;
  const evictions = indexEvictions(facts);
  const reserving = canGiveBack
    ? (node: string) => evictions.on(node).filter(needsReservation)
    : evictions.on;
  const reservations = (): Reservations => new Reservations(reserving, draining);
  const reserved = lazy(reservations);
  return {
    ...evictions,
    facts,
    reservations,
    binding: (eviction) => bindingBlocker(eviction, override),
    short(node) {
      const usedUp = evictions.on(node).find(({ blocker }) => blocker?.code === 'BUDGET_USED_UP');
      return usedUp === undefined
        ? reserved().shortage(node)
        : { pod: podName(usedUp.pod), budget: budgetName(usedUp.budgets[0]!) };
    },
  };
}

/**
 * Whether an eviction is reserved in its budget. A reservation does not help a pod with several
 * budgets, with one that never allows anything, or with one that has not been computed.
 */
const needsReservation = ({ blocker, budgets }: Eviction): boolean =>
  (blocker === undefined || blocker.code === 'BUDGET_USED_UP') &&
  allowedBy(budgets[0]!) !== undefined;

const noPods: readonly Pod[] = [];

/** The pods of each node, by namespace and name, so that the order of a list changes no plan. */
export function indexPods(pods: readonly Pod[]): (node: string) => readonly Pod[] {
  const byNode = lazy(() => groupBy(pods, ({ spec }) => spec?.nodeName));
  const sorted = memoized((node: string) => inOrder(byNode().get(node) ?? []));
  return (node) => (byNode().has(node) ? sorted(node) : noPods);
}
