import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { allowedBy, asksBudgets, blockerOf, budgetName, indexBudgets, lastingRefusal, passesUnready } from '../drain/budgets.js';
import { isUpdatedByGardenlet } from '../node/gardenlet.js';
import type { PoolPolicy } from '../pool/policy.js';
import { isWaiting, type ObservedNode } from './observe.js';
import type { ConductorBlocker } from './types.js';

/** What keeps waiting nodes from starting, apart from the limit and the rollout policy. */
export interface Obstacles {
  readonly byNode: ReadonlyMap<string, ConductorBlocker>;
  /** Those of the nodes, in order, that their disruption budgets allow to be drained together. */
  readonly admit: (nodes: readonly Node[]) => Iterable<Node>;
}

interface Workloads {
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
}

/** A pod that a drain evicts, with the budgets that have to allow it. */
interface Eviction {
  readonly pod: Pod;
  readonly budgets: readonly PodDisruptionBudget[];
}

/**
 * A selection cannot be taken back, and machine-controller-manager deletes the pods that it could not evict by the end of its drain
 * timeout. So a node is selected only if its drain can begin right away.
 */
export function findObstacles(nodes: readonly ObservedNode[], workloads: Workloads, policy: PoolPolicy): Obstacles {
  const evictions = evictionsByNode(nodes, workloads);
  const budgetsOn = (node: string): readonly PodDisruptionBudget[] => (evictions.get(node) ?? []).flatMap(({ budgets }) => budgets);
  const reserve = (reserved: Map<PodDisruptionBudget, number>, node: string): void => {
    for (const budget of budgetsOn(node)) reserved.set(budget, (reserved.get(budget) ?? 0) + 1);
  };
  const exhausted = (reserved: ReadonlyMap<PodDisruptionBudget, number>, node: string): PodDisruptionBudget | undefined =>
    budgetsOn(node).find((budget) => (reserved.get(budget) ?? -1) >= (allowedBy(budget) ?? 1));

  const draining = new Map<PodDisruptionBudget, number>();
  for (const { name, step } of nodes) if (step === 'selected' || step === 'draining') reserve(draining, name);

  const byNode = new Map<string, ConductorBlocker>();
  for (const seen of nodes.filter(isWaiting)) {
    const blocker = nodeObstacle(seen) ?? podObstacle(evictions.get(seen.name) ?? [], policy) ?? inUse(exhausted(draining, seen.name));
    if (blocker !== undefined) byNode.set(seen.name, blocker);
  }
  return {
    byNode,
    *admit(ordered) {
      const reserved = new Map(draining);
      for (const node of ordered) {
        const name = node.metadata?.name ?? '';
        if (exhausted(reserved, name) !== undefined) continue;
        reserve(reserved, name);
        yield node;
      }
    },
  };
}

function evictionsByNode(nodes: readonly ObservedNode[], { pods, budgets }: Workloads): ReadonlyMap<string, readonly Eviction[]> {
  const budgetsOf = indexBudgets(budgets);
  const byNode = new Map<string, Eviction[]>(nodes.filter(({ isCandidate }) => isCandidate).map(({ name }) => [name, []]));
  for (const pod of pods) {
    const onNode = byNode.get(pod.spec?.nodeName ?? '');
    const covering = onNode !== undefined && asksBudgets(pod) ? budgetsOf(pod) : [];
    if (covering.length > 1 || covering.some((budget) => !passesUnready(pod, budget))) onNode?.push({ pod, budgets: covering });
  }
  return byNode;
}

/** machine-controller-manager uncordons every node that it has updated, and force-drains one that is not Ready. */
function nodeObstacle({ node, outOfService }: ObservedNode): ConductorBlocker | undefined {
  if (outOfService !== undefined)
    return { code: 'OUT_OF_SERVICE', detail: `the node is ${outOfService}; it is updated once it is back in service` };
  if (isUpdatedByGardenlet(node)) return { code: 'MANAGED_ELSEWHERE', detail: 'gardenlet updates this node itself' };
  const isScaledDown = node.spec?.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler');
  return isScaledDown ? { code: 'MANAGED_ELSEWHERE', detail: 'the cluster autoscaler is removing this node' } : undefined;
}

function podObstacle(evictions: readonly Eviction[], policy: PoolPolicy): ConductorBlocker | undefined {
  for (const { pod, budgets } of evictions) {
    const blocker = blockerOf(pod, budgets);
    if (blocker === undefined) continue;
    const detail = `pod ${blocker.pod}: ${blocker.detail} (${blocker.budgets.join(', ')})`;
    if (blocker.code === 'BUDGET_USED_UP')
      return { code: 'BUDGET_IN_USE', detail: budgets.some(lastingRefusal) ? `${detail}; ${blocker.help}` : detail };
    if (policy.drainDespiteImpossibleBudgets !== true) return { code: 'DRAIN_IMPOSSIBLE', detail: `${detail}; ${blocker.help}` };
  }
  return undefined;
}

const inUse = (budget: PodDisruptionBudget | undefined): ConductorBlocker | undefined =>
  budget && { code: 'BUDGET_IN_USE', detail: `the disruption budget ${budgetName(budget)} is needed for nodes that are being drained` };
