import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import fc from 'fast-check';
import { planConductor, type PoolPolicy } from '../../src/index.js';
import { candidate, node, ownedBy, pod, selected } from '../support/builders.js';
import { labelledPool } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';

export const now = '2026-12-01T12:00:00Z';
const size = 8;
const nodeNames = Array.from({ length: size }, (_, index) => `node-0${index + 1}`);
const pool = labelledPool({ nodes: size, zones: 2 });
const ready = { type: 'Ready', status: 'True' } as const;
const inStep = (reason: string, lastTransitionTime: string) => ({
  status: {
    conditions: [ready, { type: 'InPlaceUpdate', status: 'True', reason, lastTransitionTime }],
  },
});
const unavailable = (reason: string) => ({
  metadata: { labels: selected },
  spec: { unschedulable: true },
  ...inStep(reason, now),
});
const back = (time: string) => ({
  metadata: { labels: { [marks.candidate]: null, [marks.selected]: null } },
  spec: { unschedulable: null },
  ...inStep('UpdateSuccessful', time),
});
const idleStates = [
  {},
  {},
  inStep('UpdateSuccessful', '2026-12-01T11:45:00Z'),
  { spec: { unschedulable: true } },
];
const waiting = { metadata: { labels: candidate } };
const longAgo = '2026-11-01T00:00:00Z';
const rollingStates = [
  ...idleStates,
  ...Array.from({ length: 8 }, () => waiting),
  { metadata: { labels: candidate, annotations: { 'inplace.gardener.cloud/hold': '{}' } } },
  inStep('UpdateSuccessful', longAgo),
  ...['SelectedForUpdate', 'ReadyForUpdate', 'UpdateFailed'].map(unavailable),
];
const unready = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };
const tied = {
  spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
};
const marked = { metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } } };
const podStates = [
  {},
  {},
  {},
  unready,
  { status: { ...unready.status, phase: 'Pending' } },
  {
    status: {
      ...unready.status,
      containerStatuses: [{ ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
    },
  },
  { spec: { nodeName: null }, status: { phase: 'Pending', conditions: [] } },
  { metadata: { labels: { role: 'primary' } } },
  marked,
  { metadata: { ownerReferences: [] } },
  { metadata: { deletionTimestamp: now } },
  tied,
  { spec: { restartPolicy: 'Never' } },
  { metadata: { labels: { 'jobset.sigs.k8s.io/jobset-name': 'train' } } },
  { spec: { terminationGracePeriodSeconds: 5400 } },
];
const owners = [
  ['web', 'ReplicaSet', 'a1'],
  ['web', 'ReplicaSet', 'b2'],
  ['db', 'StatefulSet'],
  ['queue', 'Cluster'],
  ['logs', 'DaemonSet'],
] as const;

function budget(
  name: string,
  selector: object,
  [expectedPods, desiredHealthy, currentHealthy]: readonly number[],
): PodDisruptionBudget {
  const disruptionsAllowed = Math.max(0, currentHealthy! - desiredHealthy!);
  const status = {
    observedGeneration: 1,
    expectedPods,
    desiredHealthy,
    currentHealthy,
    disruptionsAllowed,
  };
  return {
    metadata: { namespace: 'shop', name, generation: 1 },
    spec: { selector, minAvailable: 2 },
    ...(expectedPods && { status }),
  } as PodDisruptionBudget;
}
const allowing = [3, 2, 3];
const selectors = [
  ...['web', 'db', 'queue'].map((app) => ({ matchLabels: { app } })),
  { matchLabels: { role: 'primary' } },
  { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web', 'queue'] }] },
];
const policies: readonly PoolPolicy[] = [
  {},
  { maxUnavailable: 3 },
  { canary: 1, soak: '1h', waitForPods: true, maxUnavailable: 2 },
  { waitForPods: true, order: 'zone-by-zone' },
  { waitForPods: true, maxUnavailable: 4 },
  { canary: 2, soak: '10m', maxUnavailable: 4 },
  { order: 'fewest-pods', maxUnavailable: 3 },
  { window: { start: '11:20', end: '12:30' }, maxUnavailable: 2 },
];
const tiedVolume = (host: string) => ({
  spec: {
    claimRef: { namespace: 'shop', name: 'data' },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [
          { matchFields: [{ key: 'metadata.name', operator: 'In', values: [host] }] },
        ],
      },
    },
  },
});
/** Reading all pods is cheaper in a small cluster. */
const unrelatedNodes = Array.from({ length: 150 }, (_, index): Node => ({
  metadata: { name: `other-${index}` },
}));

interface Start {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
}

/**
 * Each step of a rollout takes ten minutes, and the last one is now. Even steps start updates, and
 * odd ones end them.
 */
const minutesAgo = (steps: number, step: number): number => 10 * (steps - 1 - step);

function underController(start: Start, policy: PoolPolicy, steps: number, currentZones: number) {
  const driver = drive({ ...pool, ...start }, policy);
  for (const name of ['pool-z1', 'pool-z2'].slice(0, currentZones)) {
    driver.patchDeployment({ spec: { template: { spec: { class: { name: 'metal-v1' } } } } }, name);
  }
  driver.pass(24 * 60 - 10 * steps);
  for (let step = 0; step < steps; step += 1) {
    driver.pass(10);
    for (const [name, phase] of Object.entries(driver.phases())) {
      if (step % 2 === 1 && phase === 'Ready') driver.report(name, 'successful');
    }
    for (let round = 0; round < (step === 0 ? 3 : 8); round += 1) driver.writeOnly(100);
  }
  const { deployments, machineSets, machines, nodes } = driver.world.snapshot();
  return { deployments, machineSets, machines, nodes, leases: [] };
}

function underConductor(start: Start, policy: PoolPolicy, steps: number) {
  let { nodes } = start;
  let lease: Pick<Node, 'metadata'> | undefined;
  const change = (isChanged: (node: Node) => boolean, patch: object) => {
    nodes = nodes.map((each) => (isChanged(each) ? (mergePatch(each, patch) as Node) : each));
  };
  for (let step = 0; step < steps; step += 1) {
    const time = new Date(Date.parse(now) - minutesAgo(steps, step) * 60_000).toISOString();
    if (step % 2 === 1) {
      change(({ metadata }) => metadata?.labels?.[marks.selected] !== undefined, back(time));
    }
    // The conductor has yet to see the end of the last wave.
    if (step % 2 === 1 && step === steps - 1) break;
    for (const write of planConductor({ ...start, pool: 'gpu', lease, nodes }, policy, time)
      .writes) {
      if (write.purpose === 'select') {
        change(
          ({ metadata }) => metadata?.name === write.object.name,
          unavailable('SelectedForUpdate'),
        );
      }
      if (write.purpose === 'record' && 'body' in write) {
        lease = mergePatch(lease ?? { metadata: { resourceVersion: '1' } }, write.body) as Node;
      }
    }
  }
  return { deployments: [], machineSets: [], machines: [], nodes, leases: lease ? [lease] : [] };
}

const exactly = <T>(count: number, item: fc.Arbitrary<T>) =>
  fc.array(item, { minLength: count, maxLength: count });

const place = fc.constantFrom(...nodeNames, 'node-03', 'cpu-0', 'cpu-1', 'other-1', 'other-1');
const podsIn = (states: readonly object[]) =>
  fc.array(fc.tuple(place, fc.constantFrom(...owners), fc.constantFrom(...states)), {
    minLength: 6,
    maxLength: 30,
    size: 'max',
  });
const budgetsIn = (states: readonly (readonly number[])[]) =>
  fc.array(fc.tuple(fc.constantFrom<object>(...selectors), fc.constantFrom(...states)), {
    maxLength: 3,
  });
const nodesIn = (states: readonly object[]) => exactly(size, fc.constantFrom(...states));

const anything = {
  nodes: fc.constantFrom(idleStates, rollingStates, rollingStates).chain(nodesIn),
  others: exactly(
    2,
    fc.constantFrom<object>(...idleStates, waiting, unavailable('SelectedForUpdate')),
  ),
  pods: fc.constantFrom(podStates, podStates, [{}, unready]).chain(podsIn),
  budgets: budgetsIn([[3, 3, 3], [3, 2, 2], allowing, allowing, [9, 9, 9], []]),
  policy: fc.constantFrom(...policies),
  hasMachines: fc.boolean(),
  steps: fc.integer({ min: 0, max: 4 }),
  showsWorkloads: fc.boolean(),
  /** Those whose machines need no update. */
  currentZones: fc.constantFrom(0, 0, 1, 2),
  hosts: fc.subarray(['node-03']),
};
// Faults that need several things at once would be too rare among those.
const beforeUpdate = {
  ...anything,
  nodes: nodesIn([{}]),
  currentZones: fc.constant(2),
  pods: podsIn([{}, tied]),
  budgets: budgetsIn([allowing]),
};
const beforeWave = {
  ...anything,
  nodes: nodesIn([waiting]),
  steps: fc.constant(0),
  budgets: budgetsIn([allowing]),
  others: exactly(2, fc.constant(unavailable('SelectedForUpdate'))),
  pods: podsIn([{}]),
};
const allResist = {
  ...beforeWave,
  nodes: nodesIn([waiting, {}]),
  others: anything.others,
  pods: podsIn([marked]),
};
const afterWave = {
  ...anything,
  nodes: nodesIn([waiting]),
  steps: fc.constantFrom(2, 4),
  pods: podsIn([{}, {}, {}, {}, unready]),
};
const nothingStarts = {
  ...afterWave,
  hasMachines: fc.constant(true),
  currentZones: fc.constant(0),
  policy: fc.constant({ maxUnavailable: 2 }),
  pods: podsIn([{}, unready, unready]),
};

/** The pool `gpu` at some point of a rollout or outside one, beside the pool `cpu`. */
export const worlds = fc
  .oneof(
    ...[
      anything,
      anything,
      anything,
      beforeUpdate,
      beforeUpdate,
      beforeWave,
      allResist,
      afterWave,
      nothingStarts,
    ].map((parts: typeof anything) => fc.record(parts)),
  )
  .map(({ policy, hasMachines, steps, showsWorkloads, ...given }) => {
    const nodes = pool.nodes.map((each, index) => mergePatch(each, given.nodes[index]!) as Node);
    const others = given.others.map(
      (state, index) =>
        mergePatch(node(`cpu-${index}`, { labels: { [marks.pool]: 'cpu' } }), state) as Node,
    );
    const healthy = given.pods.map(([nodeName, [app, kind, hash]], index) => {
      const labels = { app, ...(hash && { 'pod-template-hash': hash }) };
      const metadata = {
        name: `${app}-${index}`,
        uid: `${index}`,
        labels,
        creationTimestamp: '2026-12-01T11:00:00Z',
      };
      return pod(nodeName, {
        status: { conditions: [ready] },
        metadata: { ...metadata, ...ownedBy(kind, hash ? `${app}-${hash}` : app) },
      });
    });
    const pods = healthy.map((each, index) => mergePatch(each, given.pods[index]![2]) as Pod);
    const budgets = given.budgets.map(([selector, state], index) =>
      budget(`budget-${index}`, selector, state),
    );
    // Pods and budgets were fine until now, or few rollouts would get far.
    const after = (hasMachines ? underController : underConductor)(
      { nodes, pods: healthy, budgets: [] },
      policy,
      steps,
      given.currentZones,
    );
    const objects = {
      ...after,
      nodes: [...after.nodes, ...others, ...unrelatedNodes],
      budgets,
      volumes: given.hosts.map(tiedVolume),
    };
    return { policy, showsWorkloads, pods, objects };
  });

/**
 * The exception that `readNeededPods` states: no rollout runs, and a node was updated more than a
 * day ago.
 */
export const isLongAfterUpdate = ({ objects: { nodes } }: World): boolean =>
  nodes.some(({ status }) =>
    status?.conditions?.some(({ lastTransitionTime }) => lastTransitionTime === longAgo),
  ) &&
  !nodes.some(
    ({ metadata }) =>
      nodeNames.includes(metadata?.name ?? '') && metadata?.labels?.[marks.candidate] !== undefined,
  );

export type World = typeof worlds extends fc.Arbitrary<infer T> ? T : never;
