// A control plane on which Kubernetes' own scheduler, workload controllers and eviction API decide
// whether a drain ends.
import type { Undo } from '@gardener-inplace-tests/cluster';
import { startControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { until } from '@gardener-inplace-tests/cluster/until';
import { type Pod, type PodDisruptionBudget, resources } from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import {
  createInformer,
  createKubeClient,
  isKubeError,
  type KubeClient,
} from '@gardener-inplace/kube-runtime';
import type { SmallCluster, Workload } from './clusters.js';

export interface Stage {
  readonly client: KubeClient;
  readonly kubeconfig: string;
  readonly pods: () => readonly Pod[];
  /**
   * Repeats `act` until every pod runs or has been refused by the scheduler, and nothing has
   * changed for a while.
   */
  readonly settle: (act?: () => Promise<unknown>) => Promise<void>;
}

/** Several times the scheduler's backoff. */
const quietMilliseconds = 5000;

const isRunning = ({ status }: Pod): boolean => status?.phase === 'Running';
const isEnding = ({ metadata }: Pod): boolean => metadata?.deletionTimestamp !== undefined;
const referenceTo = (pod: Pod) => ({ namespace: pod.metadata!.namespace!, name: nameOf(pod) });
const merge = (body: object) => ({ type: 'merge', body }) as const;

function unlessRefused(error: unknown): void {
  if (!isKubeError(error) || ![404, 409, 429].includes(error.code)) throw error;
}

export async function raiseStage(undo: Undo): Promise<Stage> {
  const controlPlane = await startControlPlane({
    controllers: ['replicaset-controller', 'statefulset-controller', 'disruption-controller'],
    scheduler: { podMaxBackoffSeconds: 1 },
    apiServerFlags: ['--enable-priority-and-fairness=false', '--max-mutating-requests-inflight=0'],
  });
  await undo.add(() => controlPlane.stop());
  const kubeconfig = controlPlane.kubeconfig();
  const client = await createKubeClient({ kubeconfig, userAgent: 'end-to-end/1' });
  await undo.add(() => client.close());
  const stopping = new AbortController();
  const pods = createInformer<Pod>(client, resources.pods);
  const budgets = createInformer<PodDisruptionBudget>(client, resources.podDisruptionBudgets);
  const watching = Promise.all([pods.start(stopping.signal), budgets.start(stopping.signal)]);
  await undo.add(() => {
    stopping.abort();
    return watching;
  });

  const started = merge({
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  });
  async function playKubelets(): Promise<void> {
    const starting = pods.list().filter((pod) => pod.spec?.nodeName && !isRunning(pod));
    await inTurns(starting, (pod) =>
      client
        .patch(resources.pods, referenceTo(pod), started, { subresource: 'status' })
        .catch(unlessRefused),
    );
    // If a pod of a StatefulSet is back before its budget has seen it go, the budget stays closed
    // for two minutes.
    const isUnseen = (pod: Pod): boolean =>
      budgets
        .list()
        .some(
          ({ metadata, status }) =>
            metadata?.namespace === pod.metadata?.namespace && status?.disruptedPods?.[nameOf(pod)],
        );
    const ending = pods.list().filter((pod) => isEnding(pod) && !isUnseen(pod));
    await inTurns(ending, (pod) =>
      client
        .delete(resources.pods, referenceTo(pod), {
          preconditions: { uid: pod.metadata!.uid! },
          gracePeriodSeconds: 0,
        })
        .catch(unlessRefused),
    );
  }
  const versions = (): string =>
    [...pods.list(), ...budgets.list()].map(({ metadata }) => metadata?.resourceVersion).join();
  const isDecided = (pod: Pod): boolean =>
    isRunning(pod) || findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable';

  async function settle(act?: () => Promise<unknown>): Promise<void> {
    let last = { versions: '', at: Date.now() };
    async function isQuiet(): Promise<boolean> {
      await act?.();
      await playKubelets();
      if (versions() !== last.versions) last = { versions: versions(), at: Date.now() };
      const isEvicting =
        pods.list().some(isEnding) ||
        budgets.list().some(({ status }) => status?.disruptedPods !== undefined);
      return (
        Date.now() - last.at > quietMilliseconds && !isEvicting && pods.list().every(isDecided)
      );
    }
    await until('the pods to settle', isQuiet, { seconds: 600, pauseMilliseconds: 500 });
  }
  return { client, kubeconfig, pods: () => pods.list(), settle };
}

/** A few at a time. */
async function inTurns<T>(items: readonly T[], act: (item: T) => Promise<unknown>): Promise<void> {
  for (let index = 0; index < items.length; index += 16) {
    await Promise.all(items.slice(index, index + 16).map(act));
  }
}

const statefulSets = { ...resources.replicaSets, plural: 'statefulsets', kind: 'StatefulSet' };
const resourceOf = ({ volumes }: Workload) =>
  volumes === undefined ? resources.replicaSets : statefulSets;

async function createWorkload(
  client: KubeClient,
  namespace: string,
  workload: Workload,
): Promise<void> {
  const { name, replicas, spec, volumes } = workload;
  const accessModes = ['ReadWriteOnce'];
  const claim = { accessModes, resources: { requests: { storage: '1Gi' } } };
  for (const [index, { key, value }] of (volumes ?? []).entries()) {
    const claimRef = { namespace, name: `data-${name}-${index}` };
    const volumeName = `${namespace}-${claimRef.name}`;
    const nodeAffinity = {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [value] }] }],
      },
    };
    await client.create(resources.persistentVolumes, {
      metadata: { name: volumeName },
      spec: {
        accessModes,
        capacity: { storage: '1Gi' },
        local: { path: '/data' },
        claimRef,
        nodeAffinity,
      },
    });
    await client.create(resources.persistentVolumeClaims, {
      metadata: { ...claimRef, annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
      spec: { ...claim, volumeName },
    });
  }
  const labels = { app: name };
  await client.create(resourceOf(workload), {
    metadata: { namespace, name },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { ...spec, nodeSelector: { cluster: namespace } } },
      ...(volumes && {
        podManagementPolicy: 'Parallel',
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      }),
    },
  });
}

/**
 * Creates the clusters. Replicas that fit nowhere are dropped, so that every drain begins in a
 * healthy cluster.
 */
export async function install(
  { client, pods, settle }: Stage,
  clusters: readonly SmallCluster[],
): Promise<void> {
  await inTurns(clusters, async ({ name, nodes }) => {
    await client.create(resources.namespaces, { metadata: { name } });
    for (const node of nodes) {
      await client.create(resources.nodes, node);
      await client.patch(resources.nodes, { name: nameOf(node) }, merge({ spec: { taints: [] } }));
    }
  });
  const all = clusters.flatMap(({ name: namespace, workloads }) =>
    workloads.map((workload) => ({ namespace, workload })),
  );
  await inTurns(all, ({ namespace, workload }) => createWorkload(client, namespace, workload));
  await settle();
  await inTurns(all, async ({ namespace, workload }) => {
    const { name, budget, volumes } = workload;
    const pending = pods().filter(
      (pod) =>
        !isRunning(pod) &&
        pod.metadata?.namespace === namespace &&
        pod.metadata.labels?.['app'] === name,
    );
    const ordinals = pending.map(({ metadata }) =>
      Number(metadata?.labels?.['apps.kubernetes.io/pod-index']),
    );
    const replicas =
      volumes === undefined ? workload.replicas - pending.length : Math.min(...ordinals);
    if (pending.length > 0) {
      await client.patch(resourceOf(workload), { namespace, name }, merge({ spec: { replicas } }));
    }
    const spec = { ...budget, selector: { matchLabels: { app: name } } };
    if (budget !== undefined) {
      await client.create(resources.podDisruptionBudgets, { metadata: { namespace, name }, spec });
    }
  });
  await settle();
}

/**
 * Drains the nodes as `kubectl drain` does, and returns those that still have pods when nothing
 * moves any more.
 */
export async function hangingDrains(
  { client, pods, settle }: Stage,
  nodes: readonly string[],
): Promise<ReadonlySet<string>> {
  // The taint is the work of the node lifecycle controller, which would also take nodes without a
  // kubelet for dead.
  const cordon = merge({
    spec: {
      unschedulable: true,
      taints: [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }],
    },
  });
  await inTurns(nodes, (name) => client.patch(resources.nodes, { name }, cordon));
  const left = (): readonly Pod[] =>
    pods().filter((pod) => !isEnding(pod) && nodes.includes(pod.spec?.nodeName ?? ''));
  await settle(() =>
    inTurns(left(), (pod) =>
      client.evict(referenceTo(pod), { uid: pod.metadata!.uid! }).catch(unlessRefused),
    ),
  );
  return new Set(left().map(({ spec }) => spec!.nodeName!));
}
