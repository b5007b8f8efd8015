import { resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient, microTime } from '@gardener-inplace/kube-runtime';
import { currentNode, type Duty, type DutyContext } from './duty.js';

export const leasePrefix = 'gardener-node-agent-';
const leaseDurationSeconds = 40;
export const heartbeatInterval = 10_000;

/**
 * Renews the Lease by which gardenlet knows that the node has an agent. The Node owns it, so both are deleted together.
 *
 * @source gardener-node-agent, lease controller
 */
export const heartbeat =
  (client: KubeClient, { ports, signal }: DutyContext): Duty =>
  async () => {
    const { name, uid } = (await currentNode(ports))?.metadata ?? {};
    if (name === undefined || uid === undefined) return;
    const reference = { namespace: 'kube-system', name: `${leasePrefix}${name}` };
    const owner = { apiVersion: 'v1', kind: 'Node', name, uid, controller: true };
    const lease = {
      metadata: { ...reference, ownerReferences: [owner] },
      spec: { holderIdentity: reference.name, leaseDurationSeconds, renewTime: microTime(ports.clock.now()) },
    };
    // One request that hangs must not cost the Lease.
    const options = { signal, timeoutMilliseconds: heartbeatInterval };
    try {
      await client.patch(resources.leases, reference, { type: 'merge', body: lease }, options);
    } catch (error) {
      if (!isKubeError(error, 'NotFound')) throw error;
      await client.create(resources.leases, lease, options);
    }
  };
