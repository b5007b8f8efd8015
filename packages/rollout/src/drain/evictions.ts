import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { drainNoteOf } from '@gardener-inplace/node-state/internal';
import {
  controllerOf,
  countWhere,
  isTerminating,
  memoized,
  nameOf,
  podName,
} from '../objects/helpers.js';
import { openingHelp } from './budget-help.js';
import {
  allowedBy,
  asksBudgets,
  budgetName,
  type DrainBlocker,
  evictionBlocker,
  indexBudgets,
  operators,
  passesUnready,
} from './budgets.js';
import { indexTiedClaims, type PersistentVolume } from './local-volumes.js';
import { indexHosts } from './placement.js';
import { selectedPods } from '../policy/pod-selector.js';
import { staysBecause, toleratesCordon } from './pods.js';
import { volumeClaimsOf } from './volumes.js';

/** A pod that a drain evicts and that a disruption budget protects. */
export interface Eviction {
  readonly pod: Pod;
  readonly budgets: readonly PodDisruptionBudget[];
  /** Why the API server refuses it now. */
  readonly blocker: DrainBlocker | undefined;
  /**
   * Set if the budget needs replacements that no other node could take, so that the drain can only
   * end by force.
   */
  readonly deadlock: DrainBlocker | undefined;
  /**
   * How many evictions the budget must allow at once while these nodes are unavailable too. A pod
   * without a host does not come back.
   */
  readonly room: (unavailableNodes: ReadonlySet<string>) => number;
}

export interface EvictionFacts {
  readonly nodes: readonly Node[];
  /**
   * The rest of the cluster, which is read only if none of `nodes` could take a pod. Undefined if
   * the caller has not said.
   */
  readonly otherNodes?: (() => readonly Node[]) | undefined;
  readonly podsOn: (node: string) => readonly Pod[];
  readonly podSelector?: string | undefined;
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes?: readonly PersistentVolume[] | undefined;
  /** The start of the node's drain, if it has begun. */
  readonly drainSince?: ((node: string) => string | undefined) | undefined;
  /**
   * Whether a configured limit or the node's health ends its drain. That overrides a budget that is
   * used up, unless volumes are the cause.
   */
  readonly hasLimit?: (node: string) => boolean;
}

/** The evictions that each node's drain needs from disruption budgets. */
export interface Evictions {
  readonly on: (node: string) => readonly Eviction[];
  /** The pods that have yet to be evicted from the node, ready or not, by their budgets. */
  readonly coveredOn: (node: string) => ReadonlyMap<PodDisruptionBudget, readonly Pod[]>;
}

/** Computes a node's evictions on first use, and caches them. */
export function indexEvictions(facts: EvictionFacts): Evictions {
  const {
    nodes,
    otherNodes,
    podsOn,
    podSelector,
    budgets,
    volumes = [],
    drainSince,
    hasLimit,
  } = facts;
  if (budgets.length === 0) return { on: () => [], coveredOn: () => new Map() };
  const budgetsOf = indexBudgets(budgets);
  const tiedClaims = memoized(indexTiedClaims(volumes));
  const byName = new Map(nodes.map((node) => [nameOf(node), node]));
  const searches = [indexHosts(() => nodes), indexHosts(otherNodes ?? (() => []))];
  const leaving = memoized((name: string) =>
    selectedPods(podsOn(name), podSelector)
      .filter((pod) => !isTerminating(pod) && staysBecause(pod, drainSince?.(name)) === undefined)
      .map((pod) => ({ pod, budgets: budgetsOf(pod) })),
  );
  const coveredOn = memoized((name: string) => {
    const podsByBudget = new Map<PodDisruptionBudget, Pod[]>();
    for (const { pod, budgets: own } of leaving(name)) {
      for (const budget of own) {
        podsByBudget.set(budget, [...(podsByBudget.get(budget) ?? []), pod]);
      }
    }
    return podsByBudget;
  });
  /** Healthy pods that are on none of the nodes show that the caller has left nodes out. */
  const hasUnseenHosts = memoized(
    (budget: PodDisruptionBudget) =>
      otherNodes === undefined &&
      (budget.status?.currentHealthy ?? 0) >
        nodes.reduce((sum, node) => sum + (coveredOn(nameOf(node)).get(budget)?.length ?? 0), 0),
  );

  function assessEviction(name: string, pod: Pod, own: readonly PodDisruptionBudget[]): Eviction {
    const [budget] = own as [PodDisruptionBudget];
    const eviction = {
      pod,
      budgets: own,
      blocker: evictionBlocker(pod, own),
      deadlock: undefined,
      room: () => 1,
    };
    const most = own.length === 1 ? maximumDisruptions(budget) : undefined;
    if (most === undefined) return eviction;
    const node = byName.get(name) ?? {};
    const siblings = coveredOn(name).get(budget)!;
    const lacksHost = (sibling: Pod, unavailableNodes?: ReadonlySet<string>): boolean =>
      !toleratesCordon(sibling) &&
      !searches.some((hostsOf) =>
        hostsOf(sibling).some((host) => host !== name && !unavailableNodes?.has(host)),
      ) &&
      !hasUnseenHosts(budget);
    const isTied = (sibling: Pod): boolean =>
      volumeClaimsOf(sibling).some((claim) => tiedClaims(node).has(claim));
    const isStranded = (sibling: Pod, unavailableNodes?: ReadonlySet<string>): boolean =>
      isReplaced(sibling) &&
      (isTied(sibling) || (hasLimit?.(name) !== true && lacksHost(sibling, unavailableNodes)));
    const deadlock = (detail: string, remedy: string): DrainBlocker => ({
      code: 'IMPOSSIBLE_BUDGET',
      pod: podName(pod),
      budgets: [budgetName(budget)],
      detail,
      help: `${remedy}; in an InPlacePool, drainPodSelector can let the pod stay`,
    });
    if (most === 0) {
      // An operator may open the budget of a pod that cannot move, but not without another node to
      // take over.
      const isKnown = otherNodes !== undefined || controllerOf(pod)?.kind === 'ReplicaSet';
      const isAlone =
        isKnown &&
        isReplaced(pod) &&
        lacksHost({ spec: { tolerations: pod.spec?.tolerations ?? [] } });
      if (!isAlone) return eviction;
      const detail = 'its disruption budget allows no eviction, and no other node could take over';
      return {
        ...eviction,
        deadlock: deadlock(detail, `${addHost}, then ${openingHelp(pod, budget)}`),
      };
    }
    const { deadlocks, at } = drainNoteOf(node, drainSince?.(name) ?? '');
    const wasDeadlocked = deadlocks?.includes(budgetName(budget)) === true;
    // A host that is lost during the drain must not expose an ordinary budget to the override.
    const isLate = at !== undefined && hasLimit?.(name) !== true;
    if ((siblings.length === 1 || isLate) && !wasDeadlocked) return eviction;
    const isDeadlocked =
      isStranded(pod) && (wasDeadlocked || countWhere(siblings, (each) => isStranded(each)) > most);
    const needed = (unavailableNodes: ReadonlySet<string>): number =>
      isStranded(pod, unavailableNodes)
        ? countWhere(siblings, (each) => asks(each, own) && isStranded(each, unavailableNodes))
        : 1;
    if (!isDeadlocked) return { ...eviction, room: needed };
    const detail = `its disruption budget lets ${most} of its pods be unavailable, but more than that fit on no other node`;
    const stranded = countWhere(siblings, (each) => isStranded(each));
    const relax = `let the PodDisruptionBudget allow ${Math.max(stranded, most + 1)} unavailable pods`;
    return {
      ...eviction,
      room: (unavailableNodes) => Math.min(most, needed(unavailableNodes)),
      // No other node can mount a volume that is tied to this one.
      deadlock: deadlock(detail, isTied(pod) ? relax : `${addHost}, or ${relax}`),
    };
  }

  return {
    coveredOn,
    on: memoized((name: string) =>
      leaving(name).flatMap(({ pod, budgets: own }) =>
        asks(pod, own) ? assessEviction(name, pod, own) : [],
      ),
    ),
  };
}

const addHost = "add or uncordon a node that fits the pod's selectors, tolerations and volumes";

export const asks = (pod: Pod, budgets: readonly PodDisruptionBudget[]): boolean =>
  asksBudgets(pod) && (budgets.length > 1 || budgets.some((budget) => !passesUnready(pod, budget)));

/** Any other pod may end by itself, and then needs no replacement. */
export const isReplaced = ({ spec }: Pod): boolean =>
  (spec?.restartPolicy ?? 'Always') === 'Always';

/**
 * The evictions that a budget allows when all its pods are healthy. Undefined if it has no current
 * status, or is about to be replaced.
 */
export function maximumDisruptions(budget: PodDisruptionBudget): number | undefined {
  const { expectedPods = 0, desiredHealthy } = budget.status ?? {};
  const isKnown =
    expectedPods > 0 && desiredHealthy !== undefined && allowedBy(budget) !== undefined;
  return isKnown && !operators.isLiftedByEviction(budget)
    ? Math.max(0, expectedPods - desiredHealthy)
    : undefined;
}

/**
 * The evictions that nodes which are being drained, or are about to be, still need from their
 * budgets.
 */
export class Reservations {
  private readonly reserved = new Map<PodDisruptionBudget, number>();
  /** The nodes that have reservations. They count as unavailable. */
  private readonly away = new Set<string>();

  constructor(
    private readonly evictionsOn: Evictions['on'],
    draining: Iterable<string>,
  ) {
    for (const node of draining) this.reserve(node);
  }

  reserve(node: string): void {
    this.away.add(node);
    for (const { budgets } of this.evictionsOn(node)) {
      for (const budget of budgets) this.reserved.set(budget, (this.reserved.get(budget) ?? 0) + 1);
    }
  }

  /**
   * A pod of the node whose budget has too few evictions left after the reservations. A budget that
   * allows none is reported by `blocker` instead.
   */
  shortage(node: string): { readonly pod: string; readonly budget: string } | undefined {
    for (const { pod, budgets, room } of this.evictionsOn(node)) {
      const short = budgets.find(
        (budget) =>
          (this.reserved.get(budget) ?? 0) + room(this.away) > Math.max(1, allowedBy(budget) ?? 1),
      );
      if (short !== undefined) return { pod: podName(pod), budget: budgetName(short) };
    }
    return undefined;
  }

  /** Yields, in order, the nodes that can be drained together, and reserves their evictions. */
  *admit(nodes: Iterable<Node>): Iterable<Node> {
    for (const node of nodes) {
      const name = node.metadata?.name ?? '';
      if (this.shortage(name) !== undefined) continue;
      this.reserve(name);
      yield node;
    }
  }
}
