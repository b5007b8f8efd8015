import { type Machine, type MachineDeployment, resources, type Shoot } from '@gardener-inplace/api';
import { unlessGone } from '../actor/actor.js';
import type { GardenletOptions } from './options.js';

export const wantsHibernation = ({ spec }: Shoot): boolean => spec.hibernation?.enabled === true;

const forceDeletion = 'force-deletion';

/**
 * The label tells the provider's machine controller to delete a machine without waiting for its
 * pods.
 */
export async function markForForcedDeletion(
  { control, technicalID: namespace }: GardenletOptions,
  signal: AbortSignal,
): Promise<void> {
  const { items } = await control.list<Machine>(resources.machines, { namespace, signal });
  const body = { metadata: { labels: { [forceDeletion]: 'True' } } };
  for (const { metadata: { name = '', labels } = {} } of items) {
    if (labels?.[forceDeletion] === 'True') continue;
    await unlessGone(
      control.patch(resources.machines, { namespace, name }, { type: 'merge', body }, { signal }),
    );
  }
}

/**
 * How far a hibernation is. Gardener stops the provider's machine controller as soon as the
 * deployments report no replicas, and then waits for the nodes to go. A machine that still exists
 * at that moment would never be deleted, so the operation fails.
 *
 * @source Gardener, `waitUntilWantedMachineDeploymentsAvailable` and `HibernateControlPlane`
 */
export async function hibernationState(
  deployments: readonly MachineDeployment[],
  { control, target, technicalID: namespace, log }: GardenletOptions,
  signal: AbortSignal,
): Promise<'Processing' | 'Succeeded' | 'Failed'> {
  if (deployments.some(({ status }) => (status?.replicas ?? 0) > 0)) return 'Processing';
  const { items: machines } = await control.list<Machine>(resources.machines, {
    namespace,
    signal,
  });
  if (machines.length > 0) {
    const names = machines.map(({ metadata }) => metadata?.name);
    log.error(
      { machines: names },
      'Hibernation failed: the MachineDeployments report no replicas, but Machines still exist',
    );
    return 'Failed';
  }
  const { items: nodes } = await target.list(resources.nodes, { signal });
  return nodes.length === 0 ? 'Succeeded' : 'Processing';
}
