// The objects of a pool with Machines whose deployment has just got a new template.
import type { Machine, MachineDeployment, MachineSet, Node } from '@gardener-inplace/api';
import type { PoolSnapshot } from '@gardener-inplace/rollout';
import { templateHashOf } from '@gardener-inplace/rollout/internal';

const apiVersion = 'machine.sapcloud.io/v1alpha1' as const;

const deployment = (className: string, replicas: number): MachineDeployment => ({
  apiVersion,
  kind: 'MachineDeployment',
  metadata: { name: 'pool', namespace: 'shoot', uid: 'uid-pool', generation: 2 },
  spec: {
    replicas,
    selector: { matchLabels: { name: 'pool' } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxUnavailable: '10%', maxSurge: 0, orchestrationType: 'Auto' },
    },
    template: {
      metadata: { labels: { name: 'pool' } },
      spec: { class: { kind: 'MachineClass', name: className } },
    },
  },
});

/** A set as the controller makes it for the template of a deployment. */
const setFor = (name: string, replicas: number, of: MachineDeployment): MachineSet => {
  const labels = { name: 'pool', 'machine-template-hash': templateHashOf(of) };
  return {
    apiVersion,
    kind: 'MachineSet',
    metadata: {
      name,
      namespace: 'shoot',
      uid: `uid-${name}`,
      labels,
      ownerReferences: [
        { apiVersion, kind: 'MachineDeployment', name: 'pool', uid: 'uid-pool', controller: true },
      ],
    },
    spec: { replicas, selector: { matchLabels: labels }, template: of.spec.template },
  };
};

const machine = (index: number): Machine => ({
  apiVersion,
  kind: 'Machine',
  metadata: {
    name: `machine-${index}`,
    namespace: 'shoot',
    uid: `uid-machine-${index}`,
    labels: { name: 'pool', node: `node-${index}` },
    ownerReferences: [
      { apiVersion, kind: 'MachineSet', name: 'pool-old', uid: 'uid-pool-old', controller: true },
    ],
  },
  spec: { class: { kind: 'MachineClass', name: 'metal-v1' } },
  status: { currentStatus: { phase: 'Running' } },
});

/** The Machine of a node that joins this set. */
export const machineIn = ({ metadata, spec }: MachineSet, nodeName: string): Machine => ({
  apiVersion,
  kind: 'Machine',
  metadata: {
    name: nodeName.replace('node', 'machine'),
    namespace: 'shoot',
    labels: { ...metadata?.labels, node: nodeName },
    ownerReferences: [
      {
        apiVersion,
        kind: 'MachineSet',
        name: metadata!.name!,
        uid: metadata!.uid!,
        controller: true,
      },
    ],
  },
  spec: { class: spec.template!.spec!.class! },
  status: { currentStatus: { phase: 'Running' } },
});

const node = (index: number): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: {
    name: `node-${index}`,
    uid: `uid-node-${index}`,
    labels: { 'topology.kubernetes.io/zone': `zone-${index % 3}` },
  },
  spec: {},
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

/**
 * Parsed, as a client hands objects out: how they lie in memory is a part of what reading them
 * costs.
 */
export const poolOf = (nodes: number): PoolSnapshot => {
  const indexes = Array.from({ length: nodes }, (_, index) => index);
  const former = deployment('metal-v1', nodes);
  const wanted = deployment('metal-v2', nodes);
  const pool: PoolSnapshot = {
    deployments: [wanted],
    machineSets: [setFor('pool-old', nodes, former), setFor('pool-new', 0, wanted)],
    machines: indexes.map(machine),
    nodes: indexes.map(node),
  };
  return JSON.parse(JSON.stringify(pool)) as PoolSnapshot;
};
