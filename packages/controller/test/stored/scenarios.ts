import {
  type Machine,
  type MachineDeployment,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { type Fleet, namespace } from './fleet.js';

export interface Scenario {
  readonly name: string;
  /** The folder of its states, which is named after a release or after a stored form. */
  readonly folder: string;
  readonly policy: PoolPolicy;
  readonly servers: readonly string[];
  readonly deployments: readonly MachineDeployment[];
  /** Whether the first update of the first node fails. */
  readonly failsOnce?: boolean;
  /**
   * Whether another template is asked for while the first node is drained, and again while it is
   * updated.
   */
  readonly changesItsMind?: boolean;
}

interface Shape {
  readonly zones?: readonly string[];
  readonly replicas?: number;
  readonly surge?: number;
  readonly unavailable?: number;
  readonly type?: 'Auto' | 'Manual';
}

const deploymentsOf = ({
  zones = ['z1'],
  replicas = 2,
  surge = 0,
  unavailable = 1,
  type = 'Auto',
}: Shape): readonly MachineDeployment[] =>
  zones.map((zone) => ({
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineDeployment',
    metadata: { name: `pool-${zone}`, namespace, labels: { [marks.pool]: 'pool' } },
    spec: {
      replicas,
      revisionHistoryLimit: 0,
      selector: { matchLabels: { name: `pool-${zone}` } },
      strategy: {
        type: 'InPlaceUpdate',
        inPlaceUpdate: { maxSurge: surge, maxUnavailable: unavailable, orchestrationType: type },
      },
      template: {
        metadata: { labels: { name: `pool-${zone}`, [marks.pool]: 'pool' } },
        spec: { class: { kind: 'MachineClass', name: 'metal-v1' } },
      },
    },
  }));

const courses: readonly Omit<Scenario, 'policy' | 'folder'>[] = [
  { name: 'automatic', servers: ['node-0', 'node-1'], deployments: deploymentsOf({}) },
  { name: 'manual', servers: ['node-0', 'node-1'], deployments: deploymentsOf({ type: 'Manual' }) },
  {
    name: 'failed',
    servers: ['node-0', 'node-1'],
    deployments: deploymentsOf({}),
    failsOnce: true,
  },
  {
    name: 'retargeted',
    servers: ['node-0', 'node-1'],
    deployments: deploymentsOf({}),
    changesItsMind: true,
  },
  {
    name: 'surge',
    servers: ['node-0', 'node-1', 'node-2'],
    deployments: deploymentsOf({ surge: 1 }),
  },
  {
    name: 'zones',
    servers: ['node-0', 'node-1'],
    deployments: deploymentsOf({ zones: ['z1', 'z2'], replicas: 1 }),
  },
];

/** How nodes are marked matters to one node's way, not to the sizes of sets. */
const isToldByMachines = ({ name }: { readonly name: string }): boolean =>
  name === 'surge' || name === 'zones';

type Course = Omit<Scenario, 'folder'>;

/**
 * Every course of a rollout, in the vocabulary of Gardener's components and in that of GEP-0031.
 */
const withoutCanary: readonly Course[] = courses.flatMap((course) =>
  (isToldByMachines(course) ? (['shipped'] as const) : (['shipped', 'gep'] as const)).map(
    (vocabulary) => ({
      ...course,
      name: `${course.name}-${vocabulary}`,
      policy: { vocabulary },
    }),
  ),
);

export const soakMinutes = 10;

const withCanary: Course = {
  name: 'canary-shipped',
  policy: {
    vocabulary: 'shipped',
    canary: 1,
    soak: `${soakMinutes}m`,
    maxUnavailable: 2,
    pauseBetweenWaves: '1m',
  },
  servers: ['node-0', 'node-1', 'node-2', 'node-3'],
  deployments: deploymentsOf({ replicas: 4, unavailable: 2 }),
};

const storedIn = (folder: string, stored: readonly Course[]): readonly Scenario[] =>
  stored.map((course) => ({ ...course, folder }));

export const scenarios: readonly Scenario[] = [
  // The first stored form, in which a pool's record has slots and no progress.
  ...storedIn('format-1', withoutCanary),
  // A progress without `tracked` and `targets`.
  ...storedIn('progress-without-tracks', [withCanary]),
  ...storedIn('0.1.0', [...withoutCanary, withCanary]),
];

/** Names the machine class that every machine must have from now on. */
export async function useClass({ client, deployments }: Fleet, name: string): Promise<void> {
  const body = { spec: { template: { spec: { class: { name } } } } };
  for (const { metadata } of deployments()) {
    await client.patch(
      resources.machineDeployments,
      { namespace, name: metadata?.name ?? '' },
      { type: 'merge', body },
    );
  }
}

export const isComplete = ({ deployments }: Fleet): boolean =>
  deployments().every(
    ({ spec, status }) =>
      status?.availableReplicas === spec.replicas && status?.replicas === spec.replicas,
  );

const labelsOf = ({ metadata }: Node): Readonly<Record<string, string>> => metadata?.labels ?? {};
export const hasFailed = (node: Node): boolean =>
  labelsOf(node)[marks.updateResult] === 'failed' || marks.updateFailed in labelsOf(node);

/** Class of every machine, in order. */
export const classesOf = (machines: readonly Machine[]): readonly (string | undefined)[] =>
  machines.map(({ spec }) => spec.class.name).toSorted();

/** The class that every machine is to have. */
export const wantedClasses = (
  deployments: readonly MachineDeployment[],
): readonly (string | undefined)[] =>
  deployments
    .flatMap(({ spec }) =>
      Array.from({ length: spec.replicas ?? 0 }, () => spec.template.spec.class.name),
    )
    .toSorted();

/** Records of what is over; they stay. */
const remains: ReadonlySet<string> = new Set([marks.lastUpdate, marks.attempt]);

/** Whether a node shows no other trace of a rollout. */
export const isClean = ({ metadata, spec }: Node): boolean =>
  spec?.unschedulable !== true &&
  Object.keys({ ...metadata?.labels, ...metadata?.annotations }).every(
    (key) =>
      !/^(node\.machine\.sapcloud\.io|inplace\.gardener\.cloud|cluster-autoscaler)/.test(key) ||
      remains.has(key),
  );

const isRolledOut = (fleet: Fleet): boolean =>
  isComplete(fleet) &&
  fleet.deployments().every(({ spec, status }) => status?.updatedReplicas === spec.replicas) &&
  String(classesOf(fleet.machines())) === String(wantedClasses(fleet.deployments())) &&
  fleet.sets().length === fleet.deployments().length &&
  fleet.nodes().every(isClean);

const isManual = ({ deployments }: Scenario): boolean =>
  deployments.some(({ spec }) => spec.strategy?.inPlaceUpdate?.orchestrationType === 'Manual');

/** Whether the node can proceed only if a user selects it or clears its failure. */
export const isWaitingForUser = (node: Node, scenario: Scenario): boolean =>
  hasFailed(node) ||
  (isManual(scenario) && marks.candidate in labelsOf(node) && !(marks.selected in labelsOf(node)));

export const helpFrom = (node: Node): object => ({
  metadata: {
    labels: hasFailed(node)
      ? { [marks.updateResult]: null, [marks.updateFailed]: null }
      : { [marks.selected]: 'true' },
  },
});

/** Lets the rollout go on to its end, with the help of a user. */
export async function rollOut(fleet: Fleet, scenario: Scenario): Promise<void> {
  const isWaiting = (node: Node): boolean => isWaitingForUser(node, scenario);
  for (;;) {
    await fleet.runUntil(() => fleet.nodes().some(isWaiting) || isRolledOut(fleet));
    const node = fleet.nodes().find(isWaiting);
    if (node === undefined) return;
    await fleet.client.patch(
      resources.nodes,
      { name: node.metadata?.name ?? '' },
      { type: 'merge', body: helpFrom(node) },
    );
  }
}
