// Writes what gardenlet reads to judge the node's health: the agent's Lease, and a Node condition.
import { resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { microTime } from '@gardener-inplace/kube-runtime/internal';
import {
  currentNode,
  type PeriodicTask,
  type PeriodicTaskContext,
  type SetCondition,
} from '@gardener-inplace/node-update/internal';

export const leasePrefix = 'gardener-node-agent-';
const leaseDurationSeconds = 40;
export const heartbeatInterval = 10_000;

/**
 * Renews the Lease by which gardenlet knows that the node has an agent. The Node owns it, so both
 * are deleted together.
 *
 * @source gardener-node-agent, lease controller
 */
export const heartbeat =
  (client: KubeClient, { ports, signal }: PeriodicTaskContext): PeriodicTask =>
  async () => {
    const { name, uid } = (await currentNode(ports))?.metadata ?? {};
    if (name === undefined || uid === undefined) return;

    const reference = { namespace: 'kube-system', name: `${leasePrefix}${name}` };
    const owner = { apiVersion: 'v1', kind: 'Node', name, uid, controller: true };
    const lease = {
      metadata: { ...reference, ownerReferences: [owner] },
      spec: {
        holderIdentity: reference.name,
        leaseDurationSeconds,
        renewTime: microTime(ports.clock.now()),
      },
    };

    // A request that hangs is given up in time for the next renewal, so that the Lease does not
    // expire.
    const options = { signal, timeoutMilliseconds: heartbeatInterval };
    try {
      await client.patch(resources.leases, reference, { type: 'merge', body: lease }, options);
    } catch (error) {
      if (!isKubeError(error, 'NotFound')) throw error;
      await client.create(resources.leases, lease, options);
    }
  };

/** Returns a function that sets one condition of a Node. */
export const conditionWriter =
  (client: KubeClient, signal: AbortSignal): SetCondition =>
  async (name, condition) => {
    // A strategic patch merges by type, and leaves the conditions of others alone.
    const body = { status: { conditions: [condition] } };
    await client.patch(
      resources.nodes,
      { name },
      { type: 'strategic', body },
      { subresource: 'status', signal },
    );
  };
