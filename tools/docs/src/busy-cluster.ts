// A sample that works only in a quiet cluster is wrong. So the test clusters of the manual are as
// busy as real ones.
import type { TestCluster } from '@gardener-inplace/test-cluster';

export const nodes = {
  group: '',
  version: 'v1',
  plural: 'nodes',
  kind: 'Node',
  namespaced: false,
} as const;

const heartbeatMilliseconds = 500;
const lagMilliseconds = 300;
/**
 * Without it, a retry could collide again and again with a heartbeat or another writer's turn, and
 * our programs would skip the node.
 */
const quietMilliseconds = 2000;

interface Reporting {
  readonly status?: { readonly conditions?: readonly object[] };
}

/**
 * Kubelets post their status all the time, and just before a write to their Node, which then
 * conflicts. New watches lag.
 */
export function keepBusy(cluster: TestCluster): TestCluster {
  const { store } = cluster;
  let beats = 0;
  const lastHit = new Map<string, number>();
  function beat(name: string): boolean {
    if (performance.now() < (lastHit.get(name) ?? -Infinity) + quietMilliseconds) return false;
    const node = store.get(nodes, { name });
    const { status } = (node ?? {}) as Reporting;
    beats += 1;
    const lastHeartbeatTime = new Date(Date.UTC(2026, 0) + beats * 1000).toISOString();
    const conditions = status?.conditions?.map((each) => ({ ...each, lastHeartbeatTime }));
    if (node !== undefined && conditions !== undefined) {
      store.put(nodes, { ...node, status: { ...status, conditions } });
    }
    return true;
  }
  const timer = setInterval(
    () => store.list(nodes).forEach(({ metadata }) => beat(metadata?.name ?? '')),
    heartbeatMilliseconds,
  ).unref();
  cluster.onRequest(({ verb, resource, name = '' }) => {
    if (resource === 'nodes' && (verb === 'patch' || verb === 'update') && beat(name)) {
      lastHit.set(name, performance.now());
    }
  });
  cluster.faults.add({ effect: { type: 'lag', milliseconds: lagMilliseconds } });
  return {
    ...cluster,
    stop: () => {
      clearInterval(timer);
      return cluster.stop();
    },
  };
}
