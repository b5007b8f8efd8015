import { marks, type Node, type Pod, type PodDisruptionBudget, resources } from '@gardener-inplace/api';
import {
  createInformer,
  isKubeError,
  type KubeObject,
  listAll,
  type ObjectReference,
  readReplicas,
  type Resource,
  sleep,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { awaitedWorkloads, conductorLease, type ConductorSnapshot, type NodeObjects } from '@gardener-inplace/state-machine';
import type { Cluster } from '../cluster/cluster.js';
import { shootInfoReference } from './access.js';
import { otherNodes, watchVolumes } from './beyond-pool.js';
import { createWatchCheck } from './watch-check.js';

/** Reads what a conductor decides on. */
export interface PoolReader {
  /** Cached nodes are good enough to show progress. A write needs `live` ones, which are at least as new as the Lease. */
  snapshot(nodes: 'cached' | 'live'): Promise<ConductorSnapshot>;
  /** The snapshot with the pods of these nodes from the server, and the desired replicas of the workloads that lack pods. */
  complete(snapshot: ConductorSnapshot, nodes?: readonly string[]): Promise<ConductorSnapshot>;
  /** The cached objects of all pools. */
  objects(): Required<NodeObjects>;
  /** Resolves once something has changed since the last snapshot, the time is up, or the command is interrupted. */
  waitForChange(milliseconds: number): Promise<void>;
}

interface ConfigMap extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
}

/** Watches nodes, pods and budgets while `work` runs. Rejects if the first lists fail. */
export async function withPoolReader<T>(
  cluster: Cluster,
  { pool, needsShootInfo }: { readonly pool: string; readonly needsShootInfo: boolean },
  work: (reader: PoolReader) => Promise<T>,
): Promise<T> {
  const { target, options } = cluster;
  const ending = new AbortController();
  let changed = new AbortController();
  const wake = (): void => changed.abort();
  const end = (): void => [ending, changed].forEach((each) => each.abort());
  let fail: (error: unknown) => void = () => undefined;
  const failed = new Promise<never>((_, reject) => (fail = reject));
  const onFailure = (error: unknown): void => {
    for (const check of checks) check();
    fail(error);
  };
  const nodes = createInformer<Node>(target, resources.nodes, { onFailure, transform: trimNode });
  const pods = createInformer<Pod>(target, resources.pods, { onFailure, transform: withoutCommands });
  const budgets = createInformer<PodDisruptionBudget>(target, resources.podDisruptionBudgets, { onFailure });
  const volumes = watchVolumes(cluster, onFailure);
  const informers = [nodes, pods, budgets] as const;
  for (const informer of informers) informer.onChange({ added: wake, updated: wake, deleted: wake });

  const checks = informers.map(createWatchCheck);

  const objects: PoolReader['objects'] = () => ({
    nodes: nodes.list(),
    pods: pods.list(),
    budgets: budgets.list(),
    volumes: volumes.list(),
  });
  const snapshot: PoolReader['snapshot'] = async (source) => {
    changed = new AbortController();
    // The cache of a watch that stays broken would hide a canary whose pods crash.
    const broken = checks.map((check) => check()).find((failure) => failure !== undefined);
    if (broken !== undefined) throw broken;
    const shootInfo = needsShootInfo ? (await find<ConfigMap>(cluster, resources.configMaps, shootInfoReference))?.data : undefined;
    const lease = await readLease(cluster, pool);
    if (source === 'cached') return { pool, lease, shootInfo, ...objects() };
    const live = await listAll<Node>(target, resources.nodes, { ...options, labelSelector: `${marks.pool}=${pool}`, transform: trimNode });
    const others = await otherNodes(cluster, pool, nodes.list());
    return { pool, lease, shootInfo, ...objects(), nodes: [...others, ...live.items] };
  };

  const complete: PoolReader['complete'] = async (found, names = []) => {
    const lists = names.map((name) =>
      listAll<Pod>(target, resources.pods, { ...options, fieldSelector: `spec.nodeName=${name}`, transform: withoutCommands }),
    );
    const live = (await Promise.all(lists)).flatMap(({ items }) => items);
    const read = { ...found, pods: [...found.pods.filter((pod) => !names.includes(pod?.spec?.nodeName ?? '')), ...live] };
    return { ...read, replicas: await readReplicas(target, awaitedWorkloads(read), options) };
  };

  options.signal?.throwIfAborted();
  options.signal?.addEventListener('abort', end);
  const running = Promise.all([...informers, volumes].map((informer) => informer.start(ending.signal)));
  try {
    await Promise.race([Promise.all([...informers, volumes].map(({ synced }) => synced)), failed]);
    options.signal?.throwIfAborted();
    return await work({ snapshot, complete, objects, waitForChange: (milliseconds) => sleep(systemClock, milliseconds, changed.signal) });
  } finally {
    options.signal?.removeEventListener('abort', end);
    end();
    await running;
  }
}

export const readLease = (cluster: Cluster, pool: string): Promise<KubeObject | undefined> =>
  find(cluster, resources.leases, conductorLease(pool));

async function find<T extends KubeObject>({ target, options }: Cluster, resource: Resource, name: ObjectReference): Promise<T | undefined> {
  try {
    return await target.get<T>(resource, name, options);
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

const without = <T extends object>(object: T, ...keys: readonly string[]): T =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key))) as T;

const trimNode = (node: Node): Node => ({
  ...node,
  metadata: without(node.metadata ?? {}, 'managedFields'),
  status: without(node.status ?? {}, 'images'),
});

/** Environments and command lines are the bulk of a pod, may contain secrets, and decide nothing. */
function withoutCommands(pod: Pod): Pod {
  if (pod.spec?.containers === undefined) return pod;
  const containers = pod.spec.containers.map((container) => without(container, 'env', 'command', 'args'));
  return { ...pod, spec: { ...pod.spec, containers } };
}
