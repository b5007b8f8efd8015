import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { causeOf, lastingRefusal } from '../../drain/budgets.js';
import { type Eviction, indexEvictions, Reservations, tooLittleRoom } from '../../drain/evictions.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { type Override, standingBlocker } from '../../drain/override.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { groupBy } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { isWaiting, type ObservedNode, observeNode, outages } from './observe.js';
import type { ConductorRecord } from './record.js';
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
  readonly volumes?: readonly PersistentVolume[];
  /** The nodes of other pools. Their drains use the same budgets. */
  readonly otherNodes?: readonly Node[];
  readonly record?: ConductorRecord | undefined;
  readonly tracked: ReadonlySet<string>;
}

/**
 * A selection cannot be taken back, and machine-controller-manager deletes the pods that it could not evict by the end of its drain
 * timeout. So a node is selected only if its drain can begin right away.
 */
export function findObstacles(nodes: readonly ObservedNode[], workloads: Workloads, policy: PoolPolicy): Obstacles {
  const { pods, budgets, volumes, otherNodes = [], record, tracked } = workloads;
  const all = [...nodes, ...(budgets.length === 0 ? [] : otherNodes.map(observeNode))];
  const podsByNode = groupBy(pods, ({ spec }) => spec?.nodeName);
  const evictions = indexEvictions({ nodes: all.map(({ node }) => node), podsOn: (name) => podsByNode.get(name) ?? [], budgets, volumes });
  const draining = all.filter(({ step }) => step === 'selected' || step === 'draining').map(({ name }) => name);
  const reservations = new Reservations(evictions.on, draining);
  const override = { budgets: policy.drainDespiteImpossibleBudgets, rolloutStart: record && rolloutStart(record) };

  const byNode = new Map<string, ConductorBlocker>();
  for (const seen of nodes.filter(isWaiting)) {
    const blocker =
      nodeObstacle(seen, tracked) ?? podObstacle(evictions.on(seen.name), override) ?? inUse(reservations.shortage(seen.name), draining);
    if (blocker !== undefined) byNode.set(seen.name, blocker);
  }
  return { byNode, admit: (ordered) => new Reservations(evictions.on, draining).admit(ordered) };
}

/** Updates that began before the pool was changed again count too. */
const rolloutStart = (record: ConductorRecord): number =>
  Math.min(Date.parse(record.firstStartedAt ?? record.startedAt), ...record.slots.map(({ startedAt }) => Date.parse(startedAt)));

/** machine-controller-manager uncordons every node that it has updated, and force-drains one that is not Ready. */
function nodeObstacle({ name, node, outOfService }: ObservedNode, tracked: ReadonlySet<string>): ConductorBlocker | undefined {
  // If the last update keeps its critical components from starting, only the next one helps.
  if (outOfService !== undefined && !(outOfService === outages.starting && tracked.has(name)))
    return { code: 'OUT_OF_SERVICE', detail: `the node is ${outOfService}; it is updated once it is back in service` };
  if (isUpdatedByGardenlet(node)) return { code: 'MANAGED_ELSEWHERE', detail: 'gardenlet updates this node itself' };
  const isScaledDown = node.spec?.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler');
  return isScaledDown ? { code: 'MANAGED_ELSEWHERE', detail: 'the cluster autoscaler is removing this node' } : undefined;
}

function podObstacle(evictions: readonly Eviction[], override: Override): ConductorBlocker | undefined {
  for (const eviction of evictions) {
    const standing = standingBlocker(eviction, override);
    if (standing !== undefined) return { code: 'DRAIN_IMPOSSIBLE', detail: `${causeOf(standing)}; ${standing.help}` };
    const { blocker, budgets } = eviction;
    if (blocker?.code === 'BUDGET_USED_UP')
      return { code: 'BUDGET_IN_USE', detail: budgets.some(lastingRefusal) ? `${causeOf(blocker)}; ${blocker.help}` : causeOf(blocker) };
  }
  return undefined;
}

function inUse(shortage: ReturnType<Reservations['shortage']>, draining: readonly string[]): ConductorBlocker | undefined {
  const why = draining.length > 0 ? 'is needed for nodes that are being drained' : tooLittleRoom;
  return shortage && { code: 'BUDGET_IN_USE', detail: `the disruption budget ${shortage.budget} ${why}` };
}
