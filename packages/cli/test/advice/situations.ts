// Clusters in which the plugin has something to advise.
import {
  type InPlacePool,
  type InPlacePoolSpec,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import { describeNodesLease, templateHashOf } from '@gardener-inplace/rollout/internal';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { namespace, poolFixture } from '../landscape/pools.js';
import {
  failedNode,
  plainNode,
  plainPool,
  startPlainCluster,
} from '../plain-pools/plain-cluster.js';

export type Situation = () => Promise<Landscape>;
type Marks = Readonly<Record<string, string>>;

/** Commands run at noon. */
const earlier = '2026-11-30T11:30:00Z';

export const marked = (node: Node, labels: Marks, annotations: Marks = {}): Node => ({
  ...node,
  metadata: {
    ...node.metadata,
    labels: { ...node.metadata?.labels, ...labels },
    annotations: { ...node.metadata?.annotations, ...annotations },
  },
});

export const withCondition = (node: Node, type: string, status: string, reason = ''): Node => {
  const others = node.status?.conditions?.filter((each) => each.type !== type) ?? [];
  return {
    ...node,
    status: {
      ...node.status,
      conditions: [...others, { type, status, reason, lastTransitionTime: earlier }],
    },
  } as Node;
};

/** The situation after further changes, or after commands. */
export const after =
  (
    start: Situation,
    ...steps: readonly (string | ((landscape: Landscape) => unknown))[]
  ): Situation =>
  async () => {
    const landscape = await start();
    for (const step of steps) {
      if (typeof step === 'string') {
        const { code, stderr } = await landscape.inplace(...step.split(' '));
        if (code !== 0) throw new Error(stderr);
      } else {
        step(landscape);
      }
    }
    return landscape;
  };

export const change = (name: string, how: (node: Node) => Node) => (landscape: Landscape) =>
  landscape.changeNode(name, how);

export const withMachines =
  (type: 'Auto' | 'Manual'): Situation =>
  () =>
    startLandscape([poolFixture('gpu', type, 2)]);

export const failing = (node: Node): Node =>
  withCondition(
    marked(node, { [marks.selected]: 'true', [marks.updateResult]: 'failed' }),
    marks.inPlaceCondition,
    'True',
    'UpdateFailed',
  );

/** The Shoot's own cluster, without machines. */
export const shoot =
  (size = 2): Situation =>
  () =>
    startPlainCluster(
      Array.from({ length: size }, (_, index) => ({
        kind: 'Node',
        ...gpuNode(`gpu-${index + 1}`, candidate),
      })),
    );

/** The InPlacePool `os`, whose first nodes have failed. */
export const inPlace =
  (spec: Partial<InPlacePoolSpec> = {}, failed = 0): Situation =>
  () => {
    const pool = plainPool('os', spec);
    const nodes = ['os-1', 'os-2', 'os-3'].map((name, index) =>
      index < failed ? failedNode(name, pool) : plainNode(name, pool, 'outdated'),
    );
    return startPlainCluster([pool, ...nodes]);
  };

const nodesRecord = (target: string, more: object): string =>
  JSON.stringify({ version: 1, templateHash: target, selected: {}, ...more });
const progress = { running: [], lastWave: [], durations: [], canaries: [], workloads: [] };

/** Gives the pool `os` a record. */
export const recording = (more: object) => (landscape: Landscape) => {
  const pool = landscape.cluster.store.get(resources.inPlacePools, {
    name: 'os',
  }) as unknown as InPlacePool;
  const target = `${assignmentOf(landscape.node('os-3'), [pool]).revision}:1`;
  const record = nodesRecord(target, { startedAt: earlier, progress: { ...progress, ...more } });
  landscape.cluster.store.put(resources.inPlacePools, {
    ...pool,
    status: { ...pool.status, record },
  } as never);
};

export const lostNode = {
  tracked: [
    {
      name: 'os-9',
      uid: 'uid-9',
      startedAt: earlier,
      state: 'lost',
      since: earlier,
      hasFailed: true,
    },
  ],
};

const shop = {
  kind: 'Deployment',
  name: 'apps/shop',
  lastingName: 'apps/shop-1',
  witness: 'shop',
  trouble: 'fails',
  nodes: ['os-9'],
};
export const failedWorkload = {
  failedWorkloads: [
    { ...shop, seen: 'it crashes', seenAt: earlier, stands: true, unattendedSince: earlier },
  ],
};

/** The pool `metal` under `runNodeRollout`, whose first node has this state. */
export const leased =
  (first: (node: Node) => Node = (node) => node): Situation =>
  async () => {
    const labels = { pool: 'metal' };
    const metal = (name: string): Node =>
      withCondition(
        { kind: 'Node', metadata: { name, uid: name, labels: { ...labels, ...candidate } } },
        'Ready',
        'True',
      );
    const nodes = [first(metal('m1')), metal('m2')];
    const landscape = await startPlainCluster(nodes);
    const described = describeNodesLease(undefined, {
      labels,
      nodes,
      target: 'v2',
      policy: {},
      options: {},
      steering: {},
      refusals: new Map(),
    });
    landscape.cluster.store.put(resources.leases, {
      metadata: { namespace, name: 'metal', ...described },
    });
    return landscape;
  };

export const claimed = (node: Node, target: string): Node => ({
  ...marked(
    node,
    { [marks.selected]: 'true' },
    { [marks.target]: target, [marks.selectedSince]: '2026-11-30T11:59:00Z' },
  ),
  spec: { unschedulable: true },
});

/**
 * Our controller has claimed and cordoned the node, for the revision in its agent's report if it
 * has one.
 */
export function draining(node: Node): Node {
  const revision = hostReportOf(node)?.revision;
  const claim = {
    [marks.target]: revision === undefined ? 'v2' : `${revision}:1`,
    [marks.selectedSince]: '2026-11-30T11:59:00Z',
  };
  return {
    ...marked(
      node,
      { [marks.candidate]: 'true' },
      { ...claim, [marks.cordonOwner]: 'gardener-inplace' },
    ),
    spec: { unschedulable: true },
  };
}

/** The node has reported success, but a condition that its machine lists is true. */
export const unhealthyAfterUpdate: Situation = () => {
  const { deployment, machines, nodes, oldSet } = poolFixture('gpu', 'Auto', 1);
  const target = templateHashOf(deployment);
  const ended = '2026-11-30T11:59:30Z';
  const attempt = JSON.stringify({
    target,
    bootID: 'boot-1',
    started: '2026-11-30T11:59:10Z',
    ended,
  });
  const updated = marked(
    claimed(nodes[0]!, target),
    { [marks.updateResult]: 'successful' },
    { [marks.attempt]: attempt },
  );
  const watching = machines.map((machine) => ({
    ...machine,
    spec: { ...machine.spec, nodeConditions: 'DiskPressure' },
  }));
  return startLandscape([
    {
      deployment,
      machines: watching,
      oldSet,
      nodes: [withCondition(updated, 'DiskPressure', 'True')],
    },
  ]);
};

export const putLease =
  (where: string, name: string, spec: object, annotations?: Marks) => (landscape: Landscape) =>
    landscape.cluster.store.put(resources.leases, {
      metadata: { namespace: where, name, ...(annotations && { annotations }) },
      spec,
    } as never);

export const renewed = (time: string) => ({
  holderIdentity: 'pod-1',
  leaseDurationSeconds: 15,
  renewTime: `2026-11-30T${time}Z`,
});

export const putPod =
  (nodeName: string, container: object = {}, annotations: object = {}) =>
  (landscape: Landscape) =>
    landscape.cluster.store.put(resources.pods, {
      metadata: { namespace: 'lab', name: `on-${nodeName}`, annotations },
      spec: { nodeName, containers: [{ name: 'app', image: 'app', ...container }] },
      status: { phase: 'Running' },
    } as never);
