import { type Machine, type MachineDeployment, marks, type Node, orchestrationTypeOf, resources } from '@gardener-inplace/api';
import { createInformer, type Informer, type KubeObject, listAll } from '@gardener-inplace/kube-runtime';
import { poolNameOf } from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import { ifVisible, isHidden } from '../cluster/pool-facts.js';
import { Problem } from '../problem/problem.js';

/** The nodes of other pools, whose drains use the same disruption budgets. Those that are selected are read live. */
export async function otherNodes({ target, options }: Cluster, pool: string, cached: readonly Node[]): Promise<readonly Node[]> {
  const { items } = await listAll<Node>(target, resources.nodes, { ...options, labelSelector: `${marks.selected},${marks.pool}!=${pool}` });
  const live = new Set(items.map(({ metadata }) => metadata?.name));
  return [...cached.filter(({ metadata }) => metadata?.labels?.[marks.pool] !== pool && !live.has(metadata?.name)), ...items];
}

/** Watches the PersistentVolumes. Not every user may, so a refusal leaves the cache empty and counts as synced. */
export function watchVolumes(
  { target }: Cluster,
  onFailure: (error: unknown) => void,
): Pick<Informer<KubeObject>, 'start' | 'synced' | 'list'> {
  let giveUpWaiting = (): void => undefined;
  const refused = new Promise<boolean>((resolve) => (giveUpWaiting = () => resolve(true)));
  const { start, synced, list } = createInformer(target, resources.persistentVolumes, {
    onFailure: (error) => (isHidden(error) ? giveUpWaiting() : onFailure(error)),
  });
  return { start, synced: Promise.race([synced, refused]), list };
}

/**
 * Refuses a pool whose MachineDeployments say that it is automatic. The owner of a Shoot sees none, and is not stopped.
 *
 * @throws Problem `NOT_MANUAL`
 */
export async function requireManual({ control, namespace, options }: Cluster, pool: string, nodeNames: readonly string[]): Promise<void> {
  const found = await ifVisible(listAll<MachineDeployment>(control, resources.machineDeployments, { ...options, namespace }));
  const automatic = (found?.items ?? []).filter((deployment) => poolNameOf(deployment) === pool && isAutomatic(deployment));
  for (const at of new Set(automatic.map(({ metadata }) => metadata?.namespace))) {
    // A seed holds the machines of many Shoots, whose pools may have the same name.
    const machines = await ifVisible(listAll<Machine>(control, resources.machines, { ...options, namespace: at }));
    const named = (machines?.items ?? []).flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? []);
    if (named.length > 0 && nodeNames.length > 0 && !named.some((name) => nodeNames.includes(name))) continue;
    throw new Problem('NOT_MANUAL', {
      where: `pool ${pool}`,
      detail: 'the pool selects its nodes automatically',
      help: 'follow the rollout with kubectl inplace status',
    });
  }
}

const isAutomatic = (deployment: MachineDeployment): boolean =>
  deployment.spec?.strategy?.type === 'InPlaceUpdate' && orchestrationTypeOf(deployment).value !== 'Manual';
