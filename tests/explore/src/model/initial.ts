import type { MachineDeployment } from '@gardener-inplace/api';
import { softTaint } from '../invariants/facts.js';
import { intern, type Stored } from '../store/content.js';
import { versionOf } from '../store/version.js';
import type { Subject } from '../subject.js';
import { driver } from './canary.js';
import type { Configuration } from './configuration.js';
import { hostsOf } from './hosts.js';
import { type Model, versionOfClass, withClass } from './model.js';
import { noRefusals } from './refusals.js';
import type { State } from './state.js';

const apiVersion = 'machine.sapcloud.io/v1alpha1' as const;
const hashLabel = 'machine-template-hash';

/** Marks that others set; they must survive everything. */
export const foreign = {
  label: 'example.com/team',
  annotation: 'example.com/note',
  taint: 'example.com/dedicated',
  condition: 'DiskPressure',
};
/** A user has protected the first node from the autoscaler, for a reason of their own. */
export const autoscalerAnnotation = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';
/** The second node has the taint of waiting nodes before any rollout, so it must keep it. */
export const hasOwnSoftTaint = (uid: string | undefined): boolean => uid === 'uid-n2';

/** Deployments whose class was just changed from `v1` to `v2`; every machine was made for `v1`. */
export function initialState({ subject, configuration }: Model): State {
  const deployments = deploymentsOf(configuration);
  const sets = deployments.map((deployment) => oldSet(subject, deployment));
  const machines = numbersOf(configuration).map((number) =>
    machine(number, sets[(number - 1) % sets.length]!),
  );
  return stateWith(configuration, [
    ...(deployments as unknown as readonly Stored[]),
    ...sets,
    ...machines,
  ]);
}

const numbersOf = ({ nodes }: Configuration): readonly number[] =>
  Array.from({ length: nodes }, (_, index) => index + 1);

function initialPods(configuration: Configuration): readonly Stored[] {
  if (configuration.soak === true) {
    return numbersOf(configuration).map((number) => driver(`n${number}`));
  }
  if (configuration.nodes > 2) return [];
  return [pod('web', 'n1')];
}

/** Nodes that run `v1`, their pods, and these objects in the control cluster. */
export function stateWith(configuration: Configuration, control: readonly Stored[]): State {
  const { nodes, maxSurge, deployments = 1 } = configuration;
  const numbers = numbersOf(configuration);
  const pods = initialPods(configuration);
  const target = [...numbers.map(node), ...pods];
  const hosts = Object.fromEntries(numbers.map((number) => [`n${number}`, { system: 'v1' }]));
  return {
    control: versionOf(control.map(intern)),
    target: versionOf(target.map(intern)),
    pastControl: [],
    pastTarget: [],
    staleControl: undefined,
    staleTarget: undefined,
    pending: [],
    ghost: [],
    hosts: hostsOf(hosts),
    refusals: noRefusals,
    lost: [],
    clock: 0,
    wanted: {
      least: nodes,
      most: nodes + (configuration.mode === 'Auto' ? maxSurge * deployments : 0),
    },
    seen: undefined,
  };
}

/** The nodes are divided among them in turn. */
export function deploymentsOf(configuration: Configuration): readonly MachineDeployment[] {
  const { nodes, deployments = 1 } = configuration;
  const names = Array.from({ length: deployments }, (_, index) =>
    deployments === 1 ? 'pool' : `pool-${index + 1}`,
  );
  return names.map((name, index) =>
    deploymentOf(configuration, name, Math.ceil((nodes - index) / deployments)),
  );
}

const deploymentOf = (
  { maxUnavailable, maxSurge, mode, evictions }: Configuration,
  name: string,
  replicas: number,
): MachineDeployment => ({
  apiVersion,
  kind: 'MachineDeployment',
  metadata: {
    name,
    namespace: 'shoot',
    uid: `uid-${name}`,
    annotations: { [foreign.annotation]: 'keep' },
  },
  spec: {
    replicas,
    selector: { matchLabels: { name } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxUnavailable, maxSurge, orchestrationType: mode },
    },
    template: {
      metadata: { labels: { name } },
      spec: { class: { kind: 'MachineClass', name: 'v2' }, ...drainLimit(evictions) },
    },
  },
});

/** Two retries are enough, unless only the deadline is meant to end the eviction attempts. */
const drainLimit = (evictions: Configuration['evictions']): object =>
  evictions === 'are always refused' ? { drainTimeout: '24h' } : { maxEvictRetries: 2 };

function oldSet(subject: Subject, deployment: MachineDeployment): Stored {
  const before = withClass(deployment, 'v1');
  const hash = subject.templateHashOf(before);
  const { name = '', uid } = deployment.metadata ?? {};
  const labels = { name, [hashLabel]: hash };
  return {
    apiVersion,
    kind: 'MachineSet',
    metadata: {
      name: `${name}-old`,
      namespace: 'shoot',
      uid: `uid-${name}-old`,
      creationTimestamp: '2026-01-01T00:00:00.000Z',
      labels,
      ownerReferences: [{ apiVersion, kind: 'MachineDeployment', name, uid, controller: true }],
    },
    spec: {
      replicas: deployment.spec.replicas,
      selector: { matchLabels: labels },
      template: { ...before.spec.template, metadata: { labels } },
    },
  } as Stored;
}

const machine = (number: number, set: Stored): Stored =>
  ({
    apiVersion,
    kind: 'Machine',
    metadata: {
      name: `m${number}`,
      namespace: 'shoot',
      uid: `uid-m${number}`,
      labels: { ...set.metadata.labels, node: `n${number}`, [foreign.label]: 'a' },
      ownerReferences: [
        {
          apiVersion,
          kind: 'MachineSet',
          name: set.metadata.name,
          uid: set.metadata.uid,
          controller: true,
        },
      ],
    },
    spec: (set.spec as { template: { spec: object } }).template.spec,
    status: { currentStatus: { phase: 'Running' } },
  }) as Stored;

const node = (number: number): Stored =>
  nodeOf(
    `n${number}`,
    `uid-n${number}`,
    'v1',
    number === 1 ? { [autoscalerAnnotation]: 'false' } : {},
  );

/** A node as its kubelet registers it, with the marks of others. */
export const nodeOf = (
  name: string,
  uid: string,
  system: string,
  annotations: Readonly<Record<string, string>> = {},
): Stored => ({
  kind: 'Node',
  metadata: {
    name,
    uid,
    labels: { [foreign.label]: 'a' },
    annotations: { [foreign.annotation]: 'keep', ...annotations },
  },
  spec: {
    taints: [
      { key: foreign.taint, effect: 'PreferNoSchedule' },
      ...(hasOwnSoftTaint(uid) ? [softTaint] : []),
    ],
  },
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      { type: foreign.condition, status: 'False' },
    ],
    nodeInfo: { kubeletVersion: versionOfClass(system) },
  },
});

export const pod = (name: string, nodeName: string): Stored => ({
  kind: 'Pod',
  metadata: {
    name,
    namespace: 'default',
    uid: `uid-${name}`,
    // The model has no workloads, and a node would wait for a pod without a controller.
    annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
  },
  spec: { nodeName },
  status: { phase: 'Running' },
});
