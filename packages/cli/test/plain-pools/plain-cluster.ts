import {
  type InPlacePool,
  type InPlacePoolSpec,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { assignmentOf, type HostReport } from '@gardener-inplace/node-state/agent';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import type { PoolFixture } from '../landscape/pools.js';

/** A pool that selects the nodes with a label of its name. A controller has seen it. */
export const plainPool = (name: string, spec: Partial<InPlacePoolSpec> = {}): InPlacePool => ({
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata: { name, generation: 1 },
  spec: {
    nodeSelector: { matchLabels: { [`node-role.kubernetes.io/${name}`]: '' } },
    target: 'v2',
    upToDate: ['true'],
    reboot: 'Always',
    ...spec,
  },
  status: { observedGeneration: 1 },
});

type Marks = Readonly<Record<string, string>>;

const revisionOf = (pool: InPlacePool): string =>
  assignmentOf({ metadata: { labels: pool.spec.nodeSelector.matchLabels ?? {} } }, [pool])
    .revision!;

/** A Ready node of the pool. It is a candidate if its agent reports `outdated`. */
export function plainNode(
  name: string,
  pool: InPlacePool,
  state?: HostReport['state'],
  labels: Marks = {},
  annotations: Marks = {},
): Node {
  const report = {
    revision: revisionOf(pool),
    state,
    at: '2026-11-30T11:00:00Z',
    ...(state === 'error' && { detail: 'exit code 127' }),
  };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        ...pool.spec.nodeSelector.matchLabels,
        ...(state === 'outdated' && { [marks.candidate]: 'true' }),
        ...labels,
      },
      annotations: { ...(state && { [marks.hostReport]: JSON.stringify(report) }), ...annotations },
    },
    status: {
      conditions: [{ type: 'Ready', status: 'True' }],
      nodeInfo: { kubeletVersion: 'v1.33.4', osImage: 'Debian 12' },
    },
  };
}

/** A node that was claimed at 11:30, and whose update failed. */
export const failedNode = (name: string, pool: InPlacePool): Node => ({
  ...plainNode(
    name,
    pool,
    'outdated',
    { [marks.updateFailed]: 'true' },
    {
      [marks.target]: `${revisionOf(pool)}:1`,
      [marks.selectedSince]: '2026-11-30T11:30:00Z',
      [marks.cordonOwner]: 'gardener-inplace',
      [marks.updateFailureMessage]: 'disk full',
    },
  ),
  spec: { unschedulable: true },
});

export const refuse = ({ cluster }: Landscape, resource: string, code: 403 | 404): void => {
  cluster.faults.add({
    match: { resource },
    effect: {
      type: 'error',
      code,
      reason: code === 403 ? 'Forbidden' : 'NotFound',
      message: `no ${resource}`,
    },
  });
};

/** A cluster with these objects. Without `gardenerPools` it has none of Gardener's CRDs. */
export async function startPlainCluster(
  objects: readonly (InPlacePool | Node)[],
  gardenerPools?: readonly PoolFixture[],
): Promise<Landscape> {
  const landscape = await startLandscape(gardenerPools ?? []);
  for (const object of objects) {
    landscape.cluster.store.put(
      object.kind === 'Node' ? resources.nodes : resources.inPlacePools,
      object,
    );
  }
  if (gardenerPools === undefined) {
    for (const resource of ['machinedeployments', 'machinesets', 'machines']) {
      refuse(landscape, resource, 404);
    }
  }
  return landscape;
}
