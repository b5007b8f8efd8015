import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';
import { allowedBy, asksBudgets, budgetName, type DrainBlocker, evictionBlocker, indexBudgets, passesUnready } from './budgets.js';
import { indexTiedClaims, type PersistentVolume } from './local-volumes.js';
import { staysBecause } from './pods.js';
import { claimsOf } from './volumes.js';

/** A pod that a drain evicts and that a disruption budget protects. */
export interface Eviction {
  readonly pod: Pod;
  readonly budgets: readonly PodDisruptionBudget[];
  /** Why the API server refuses it now. */
  readonly blocker: DrainBlocker | undefined;
  /** Set if more pods are tied to the node than the budget ever allows to be away, so that the drain can only end by force. */
  readonly deadlock: DrainBlocker | undefined;
  /** How many evictions the budget must allow at once. Pods that are tied to the node do not come back during its drain. */
  readonly room: number;
}

export interface EvictionFacts {
  readonly nodes: readonly Node[];
  readonly podsOn: (node: string) => readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes?: readonly PersistentVolume[] | undefined;
  /** The start of the node's drain, if it has begun. */
  readonly drainSince?: (node: string) => string | undefined;
}

/** The evictions that each node's drain needs from disruption budgets. */
export interface Evictions {
  readonly on: (node: string) => readonly Eviction[];
  /** Whether a budget covers more pods of the node, ready or not, than it allows to leave now. */
  readonly exceedsBudget: (node: string) => boolean;
}

/** Computes a node's evictions on first use, and caches them. */
export function indexEvictions({ nodes, podsOn, budgets, volumes = [], drainSince }: EvictionFacts): Evictions {
  if (budgets.length === 0) return { on: () => [], exceedsBudget: () => false };
  const budgetsOf = indexBudgets(budgets);
  const tiedClaims = indexTiedClaims(volumes);
  const byName = new Map(volumes.length === 0 ? [] : nodes.map((node) => [node.metadata?.name, node]));
  const leaving = (name: string): readonly Pod[] =>
    podsOn(name).filter((pod) => pod.metadata?.deletionTimestamp === undefined && staysBecause(pod, drainSince?.(name)) === undefined);

  function evictionsOn(name: string): readonly Eviction[] {
    const covered = leaving(name).map((pod) => ({ pod, budgets: budgetsOf(pod) }));
    const asking = covered.filter(
      ({ pod, budgets: own }) => asksBudgets(pod) && (own.length > 1 || own.some((one) => !passesUnready(pod, one))),
    );
    const claims = tiedClaims(byName.get(name) ?? {});
    const isTied = (pod: Pod): boolean => claims.size > 0 && claimsOf(pod).some((claim) => claims.has(claim));
    const countTied = (among: typeof covered, budget: PodDisruptionBudget): number =>
      among.filter(({ pod, budgets: own }) => own.includes(budget) && isTied(pod)).length;
    return asking.map(({ pod, budgets: own }) => {
      const [budget] = own as [PodDisruptionBudget];
      const eviction = { pod, budgets: own, blocker: evictionBlocker(pod, own), deadlock: undefined, room: 1 };
      const most = own.length === 1 && isTied(pod) ? mostAway(budget) : undefined;
      if (most === undefined) return eviction;
      const left = drainSince?.(name) === undefined ? 0 : tiedPodsThatLeft(pod, budget, claims, covered);
      const tied = countTied(covered, budget) + left;
      return {
        ...eviction,
        room: Math.min(most, countTied(asking, budget)),
        deadlock: tied > most ? deadlockOf(pod, budget, tied, most) : undefined,
      };
    });
  }

  const found = new Map<string, readonly Eviction[]>();
  return {
    on: (name) => found.get(name) ?? found.set(name, evictionsOn(name)).get(name)!,
    exceedsBudget(name) {
      const uses = leaving(name).flatMap(budgetsOf);
      return [...new Set(uses)].some((budget) => uses.filter((each) => each === budget).length > (allowedBy(budget) ?? Infinity));
    },
  };
}

/** Rook replaces this budget after the first eviction by ones that let the rest of the node go (rook, ceph-managed-disruptionbudgets.md). */
const liftedAfterFirstEviction = 'rook-ceph-osd';

/**
 * The evictions that a budget allows when all its pods are healthy. Undefined if it allows none, has no current status, or is about to be
 * replaced.
 */
function mostAway(budget: PodDisruptionBudget): number | undefined {
  const { expectedPods = 0, desiredHealthy } = budget.status ?? {};
  if (desiredHealthy === undefined || allowedBy(budget) === undefined || budget.metadata?.name === liftedAfterFirstEviction)
    return undefined;
  return expectedPods > desiredHealthy ? expectedPods - desiredHealthy : undefined;
}

/**
 * Estimates how many tied pods this drain has already evicted. Each leaves two traces: its budget lacks a healthy pod, and the node has an
 * unused claim whose name differs from the remaining pod's only in its digits.
 */
function tiedPodsThatLeft(
  pod: Pod,
  { status }: PodDisruptionBudget,
  claims: ReadonlySet<string>,
  onNode: readonly { readonly pod: Pod }[],
): number {
  const stemOf = (claim = ''): string => claim.replace(/\d+(?!.*\/)/g, '');
  const stem = stemOf(claimsOf(pod).find((claim) => claims.has(claim)));
  const used = new Set(onNode.flatMap((each) => claimsOf(each.pod)));
  const unused = [...claims].filter((claim) => stemOf(claim) === stem && !used.has(claim));
  return Math.max(0, Math.min(unused.length, (status?.expectedPods ?? 0) - (status?.currentHealthy ?? 0)));
}

const deadlockOf = (pod: Pod, budget: PodDisruptionBudget, tied: number, most: number): DrainBlocker => ({
  code: 'IMPOSSIBLE_BUDGET',
  pod: podName(pod),
  budgets: [budgetName(budget)],
  detail: `its disruption budget lets ${most} of its pods be away, but ${tied} are tied to the node by their volumes`,
  help: 'allow that many disruptions, or move some of these pods and their data to other nodes',
});

/** Why a node must wait although no other is being drained. In a message it follows the budget's name. */
export const tooLittleRoom = 'does not allow all the pods that are tied to the node to leave now';

/** The evictions that nodes which are being drained, or are about to be, still need from their budgets. */
export class Reservations {
  private readonly reserved = new Map<PodDisruptionBudget, number>();

  constructor(
    private readonly evictionsOn: Evictions['on'],
    draining: Iterable<string>,
  ) {
    for (const node of draining) this.reserve(node);
  }

  reserve(node: string): void {
    for (const { budgets } of this.evictionsOn(node))
      for (const budget of budgets) this.reserved.set(budget, (this.reserved.get(budget) ?? 0) + 1);
  }

  /**
   * A pod of the node whose budget has too few evictions left after the reservations. A budget that allows none is reported by `blocker`
   * instead.
   */
  shortage(node: string): { readonly pod: string; readonly budget: string } | undefined {
    for (const { pod, budgets, room } of this.evictionsOn(node)) {
      const short = budgets.find((budget) => (this.reserved.get(budget) ?? 0) + room > Math.max(1, allowedBy(budget) ?? 1));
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
