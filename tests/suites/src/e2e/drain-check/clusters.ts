// Small clusters from a seed. Many share one control plane: each has a namespace, and its pods
// select its nodes. How often a rule occurs is an assumption, chosen so that every rule stops some
// drains.
import { createRandom, type Random } from '@gardener-inplace-tests/oracle/random';
import { marks, type Node } from '@gardener-inplace/api';

export interface Workload {
  readonly name: string;
  readonly replicas: number;
  /** Of its pods. */
  readonly spec: object;
  readonly budget?: { readonly maxUnavailable: number | string };
  /** If set, it is a StatefulSet. For each replica, the node label that its volume requires. */
  readonly volumes?: readonly { readonly key: string; readonly value: string }[];
}

export interface SmallCluster {
  readonly name: string;
  readonly nodes: readonly Node[];
  readonly workloads: readonly Workload[];
  /** The node to drain. */
  readonly drained: string;
}

const hostname = 'kubernetes.io/hostname';
const gpu = 'nvidia.com/gpu';

function nodeOf(cluster: string, index: number, zones: number, cpus: number, gpus = 0): Node {
  const name = `${cluster}-${index}`;
  const capacity = {
    cpu: String(cpus),
    memory: `${cpus * 4}Gi`,
    pods: '110',
    ...(gpus > 0 && { [gpu]: String(gpus) }),
  };
  return {
    metadata: {
      name,
      labels: { cluster, [hostname]: name, [marks.zone]: `zone-${index % zones}` },
    },
    status: { capacity, allocatable: capacity, conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

const spreadOver = (topologyKey: string, app: string, more: object = {}) => ({
  topologySpreadConstraints: [
    {
      topologyKey,
      maxSkew: 1,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app } },
      ...more,
    },
  ],
});

const antiAffinity = (topologyKey: string, app: string) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey, labelSelector: { matchLabels: { app } } },
      ],
    },
  },
});

function randomWorkload(
  random: Random,
  index: number,
  nodes: readonly Node[],
  replicas: number,
  milliCpus: number,
): Workload {
  const name = `app-${index}`;
  const topologyKey = random.pick([hostname, marks.zone]);
  const resources = {
    requests: { cpu: `${milliCpus}m`, memory: `${milliCpus * random.pick([1, 2, 4, 6])}Mi` },
    ...random.maybe(0.15, 'limits', () => ({ [gpu]: '1' })),
  };
  const ports = random.maybe(0.1, 'ports', () => [
    { containerPort: 80, hostPort: random.pick([80, 443]) },
  ]);
  const initContainer = { name: 'init', image: 'app', resources: { requests: { cpu: '500m' } } };
  const spread = {
    ...random.maybe(0.3, 'nodeTaintsPolicy', () => 'Honor'),
    ...random.maybe(0.2, 'maxSkew', () => 2),
    ...random.maybe(0.1, 'minDomains', () => 3),
  };
  const spec = {
    containers: [{ name: 'app', image: 'app', resources, ...ports }],
    ...random.maybe(0.1, 'initContainers', () => [
      { ...initContainer, ...random.maybe(0.5, 'restartPolicy', () => 'Always') },
    ]),
    ...(random.chance(0.25) && spreadOver(topologyKey, name, spread)),
    ...(random.chance(0.2) &&
      antiAffinity(random.pick([hostname, topologyKey]), `app-${random.below(index + 1)}`)),
  };
  const volume = () => ({
    key: topologyKey,
    value: random.pick(nodes).metadata!.labels![topologyKey]!,
  });
  return {
    name,
    replicas,
    spec,
    ...random.maybe(0.8, 'budget', () => ({ maxUnavailable: random.pick([1, 1, 1, 1, 2, '25%']) })),
    ...random.maybe(0.1, 'volumes', () => Array.from({ length: replicas }, volume)),
  };
}

/** 3 to 8 nodes, whose workloads ask for 50 to 100 % of the CPUs. */
export function randomCluster(seed: number): SmallCluster {
  const random = createRandom(seed);
  const name = `seed-${seed}`;
  const zones = 1 + random.below(3);
  const sizes = Array.from({ length: 3 + random.below(6) }, () => random.pick([4, 4, 8]));
  const nodes = sizes.map((cpus, index) =>
    nodeOf(name, index, zones, cpus, random.pick([0, 2, 4])),
  );
  const workloads: Workload[] = [];
  let milliCpusLeft = sizes.reduce((sum, cpus) => sum + cpus) * (500 + random.below(501));
  while (milliCpusLeft >= 1000) {
    const milliCpus = random.pick(
      [250, 500, 750, 1000, 1500, 2000, 3000].filter((each) => 2 * each <= milliCpusLeft),
    );
    const replicas = Math.min(
      2 + random.below(3 * nodes.length),
      Math.floor(milliCpusLeft / milliCpus),
    );
    workloads.push(randomWorkload(random, workloads.length, nodes, replicas, milliCpus));
    milliCpusLeft -= replicas * milliCpus;
  }
  return { name, nodes, workloads, drained: `${name}-${random.below(nodes.length)}` };
}

/**
 * Nearly empty nodes, none of which can be drained: a cordoned node still counts for the spread.
 */
export const spreadDeadlock: SmallCluster = {
  name: 'spread',
  nodes: [0, 1, 2].map((index) => nodeOf('spread', index, 1, 8)),
  workloads: [
    {
      name: 'web',
      replicas: 6,
      budget: { maxUnavailable: 1 },
      spec: { containers: [{ name: 'app', image: 'app' }], ...spreadOver(hostname, 'web') },
    },
  ],
  drained: 'spread-0',
};
