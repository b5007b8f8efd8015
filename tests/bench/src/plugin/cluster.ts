import { createHash } from 'node:crypto';
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { nodeAt, podAt } from '../informer/objects.js';

// A cluster whose objects compress about as well as real ones. A pod has 8 kB, five pods are a
// Deployment, and every tenth has a budget.

export const podsPerNode = 30;
const replicas = 5;
const namespaces = 40;

const hashOf = (text: string): string =>
  `f${createHash('sha256').update(text).digest('hex').slice(1)}`;

export const appOf = (pod: number): number => Math.floor(pod / replicas);
export const namespaceOf = (app: number): string => `team-${app % namespaces}`;
export const templateHashOf = (app: number): string => `f${app}`;
/** Spreads the replicas of a workload over the nodes. */
export const placeOf = (pod: number, nodes: number): number =>
  (Math.imul(pod + 1, 0x9e3779b1) >>> 0) % nodes;

/** Every tenth node is in `pool-0`. */
export function node(index: number, isRolling: boolean, isFull = false): Node {
  const { metadata, status, ...rest } = nodeAt(index) as Node;
  const images = Array.from({ length: 30 }, (_, each) => (index * 7 + each * 13) % 400).map(
    (image) => ({
      names: [
        `registry.example/app-${image}@sha256:${hashOf(`image ${image}`)}`,
        `registry.example/app-${image}:1.2.3`,
      ],
      sizeBytes: 123_456_789 + image,
    }),
  );
  const labels = {
    ...metadata?.labels,
    ...(isRolling && index % 10 === 0 && { [marks.candidate]: 'true' }),
  };
  const allocatable = { ...status?.allocatable, ...(isFull && { cpu: '1' }) };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    ...rest,
    metadata: { ...metadata, labels },
    status: { ...status, images, allocatable },
  } as Node;
}

export const budgets = (nodes: number): readonly object[] =>
  Array.from(
    { length: (nodes * podsPerNode) / replicas / 10 },
    (_, index) => index * 10 + (index % 10),
  ).map((app) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: {
      name: `app-${app}`,
      namespace: namespaceOf(app),
      uid: hashOf(`budget ${app}`).slice(0, 36),
      generation: 1,
    },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: `app-${app}` } } },
    status: {
      observedGeneration: 1,
      expectedPods: 5,
      currentHealthy: 5,
      desiredHealthy: 4,
      disruptionsAllowed: 1,
    },
  }));

/** Each budget allows one pod of its namespace to be unavailable. */
export function namespaceBudgets(nodes: number): readonly object[] {
  const pods = (nodes * podsPerNode) / namespaces;
  return Array.from({ length: namespaces }, (_, index) => ({
    metadata: { name: 'all', namespace: namespaceOf(index), generation: 1 },
    spec: { maxUnavailable: 1, selector: {} },
    status: {
      observedGeneration: 1,
      expectedPods: pods,
      currentHealthy: pods,
      desiredHealthy: pods - 1,
      disruptionsAllowed: 1,
    },
  }));
}

const sample = podAt(0, 1) as Pod;
const containers = ['main', 'proxy', 'logs', 'metrics', 'config'];

/**
 * A pod with words in capitals where `podText` fills in. Encoding each of 150,000 pods would take
 * longer than what is measured.
 */
export const podTemplate = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    ...sample.metadata,
    name: 'OWNER-NUMBER',
    namespace: 'NAMESPACE',
    uid: 'pod-NUMBER',
    labels: { app: 'APP', 'pod-template-hash': 'TEMPLATE' },
    annotations: { 'checksum/config': 'SHARED' },
    ownerReferences: [
      {
        apiVersion: 'apps/v1',
        kind: 'ReplicaSet',
        name: 'OWNER',
        uid: 'uid-OWNER',
        controller: true,
      },
    ],
  },
  spec: {
    ...sample.spec,
    nodeName: 'HOST',
    containers: containers.map((name) => ({
      ...sample.spec?.containers?.[0],
      name,
      image: `registry.example/APP-${name}:1.2.3`,
    })),
  },
  status: {
    ...sample.status,
    containerStatuses: containers.map((name) => ({
      name,
      ready: true,
      restartCount: 0,
      imageID: 'SHARED',
      containerID: 'RANDOM',
    })),
  },
};

/** Fills in `podTemplate`, encoded in any format. */
export function podText(template: string, index: number, nodes: number): string {
  const app = appOf(index);
  const values: Readonly<Record<string, string>> = {
    NUMBER: String(index),
    APP: `app-${app}`,
    TEMPLATE: templateHashOf(app),
    OWNER: `app-${app}-${templateHashOf(app)}`,
    NAMESPACE: namespaceOf(app),
    HOST: `node-${placeOf(index, nodes)}`,
    SHARED: hashOf(`app ${app}`),
  };
  return template.replace(
    /NUMBER|APP|TEMPLATE|OWNER|NAMESPACE|HOST|SHARED|RANDOM/g,
    (word, at) => values[word] ?? hashOf(`${index} ${at}`),
  );
}
