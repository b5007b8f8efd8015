import { marks, resources } from '@gardener-inplace/api';
import { afterEach, expect, it } from '@jest/globals';
import { type Fleet, type FleetOptions, startFleet } from './fleet.js';

let fleet: Fleet;
afterEach(() => fleet.stop());

/** Two members of a store, each with a disk on node-0. One may be unavailable. */
async function startWithStore(
  options: Partial<FleetOptions> = {},
  nodeOfSecond = 'node-0',
): Promise<void> {
  fleet = await startFleet({ nodes: 1, ...options });
  fleet.cluster.store.put(resources.nodes, { metadata: { name: 'spare' } });
  for (const [index, nodeName] of ['node-0', nodeOfSecond].entries()) {
    const name = `data-${index}`;
    const nodeSelectorTerms = [
      { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [nodeName] }] },
    ];
    const spec = {
      claimRef: { namespace: 'default', name },
      nodeAffinity: { required: { nodeSelectorTerms } },
    };
    fleet.cluster.store.put(resources.persistentVolumes, { metadata: { name }, spec });
    fleet.cluster.store.put(resources.pods, {
      metadata: { namespace: 'default', name: `store-${index}`, labels: { app: 'store' } },
      spec: {
        nodeName,
        containers: [{ name: 'main' }],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }],
      },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
  }
  const budget = {
    metadata: { namespace: 'default', name: 'store' },
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'store' } } },
  };
  await fleet.client.create(resources.podDisruptionBudgets, budget);
  await fleet.run(() => false, 1);
}

const isCordoned = (): boolean => fleet.node('node-0').spec?.unschedulable === true;

it('does not cordon a node whose drain can only end by force', async () => {
  await startWithStore();
  await fleet.update(isCordoned, 5);
  expect(isCordoned()).toBe(false);
});

it('is ready and rolls without the right to read volumes', async () => {
  await startWithStore({ forbidden: 'persistentvolumes' });
  await fleet.update(isCordoned, 5);
  expect([isCordoned(), fleet.whyNotReady()]).toEqual([true, undefined]);
});

it('leaves a budget to the node of another pool that is being drained', async () => {
  await startWithStore({}, 'other');
  fleet.cluster.store.put(resources.nodes, {
    metadata: { name: 'other', annotations: { [marks.target]: 'v2' } },
  });
  await fleet.update(isCordoned, 5);
  expect(isCordoned()).toBe(false);
});
