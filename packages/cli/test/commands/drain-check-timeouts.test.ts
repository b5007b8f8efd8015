import { expect, it } from '@jest/globals';
import { withFiles } from '../shoots.js';

const apiVersion = 'machine.sapcloud.io/v1alpha1';
const labels = { name: 'pool' };
const ownedBy = (kind: string) => [{ apiVersion, kind, name: 'pool', uid: kind, controller: true }];

/** A pool of one machine, whose pod needs an hour to terminate. */
function poolWith(limits: object): readonly object[] {
  const machineSpec = { class: { kind: 'MachineClass', name: 'v1' }, ...limits };
  const template = { metadata: { labels }, spec: machineSpec };
  const spec = { replicas: 1, selector: { matchLabels: labels }, template };
  const metadata = { name: 'pool', namespace: 'shoot', labels };
  return [
    {
      apiVersion,
      kind: 'MachineDeployment',
      metadata: { ...metadata, uid: 'MachineDeployment' },
      spec: { ...spec, strategy: { type: 'InPlaceUpdate' } },
    },
    {
      apiVersion,
      kind: 'MachineSet',
      metadata: { ...metadata, uid: 'MachineSet', ownerReferences: ownedBy('MachineDeployment') },
      spec,
    },
    {
      apiVersion,
      kind: 'Machine',
      metadata: {
        ...metadata,
        labels: { ...labels, node: 'a' },
        ownerReferences: ownedBy('MachineSet'),
      },
      spec: machineSpec,
      status: { currentStatus: { phase: 'Running' } },
    },
    { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' } },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'db', namespace: 'shop' },
      spec: { nodeName: 'a', terminationGracePeriodSeconds: 3600 },
    },
  ];
}

it.each<[object, object, string]>([
  [{}, { drainTimeout: '10m' }, 'may take up to 1h to terminate'],
  [{}, { drainTimeout: '10m', onDrainTimeout: 'force' }, 'times out after 10m'],
  [{ drainTimeout: '20m' }, { drainTimeout: '10m' }, 'times out after 20m'],
  [{ drainTimeout: '20m' }, { onDrainTimeout: 'give-back' }, 'may take up to 1h to terminate'],
])('drain-check says of a Machine with %j under %j: %s', async (limits, policy, finding) => {
  const { stdout } = await withFiles('drain-check', '-f', poolWith(limits), '--policy', [policy]);
  expect(stdout).toContain(finding);
});
