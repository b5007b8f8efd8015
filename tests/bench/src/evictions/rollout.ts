import { until } from '@gardener-inplace-tests/cluster/until';
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { isReady, nameOf } from '@gardener-inplace/api/helpers';
import { runNodeRollout } from '@gardener-inplace/controller';
import { createInformer, type KubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { memoryHost, startKubelets } from '@gardener-inplace/simulation';

export const size = { nodes: 12, room: 9, deployments: 24, replicas: 3 };

/** `anchor`: every node is tainted before the rollout, until it is updated. */
export type Variant = 'ours' | 'anchor';

const podCount = size.deployments * size.replicas;
const softTaint = { key: marks.preferNoSchedule, value: 'True', effect: 'PreferNoSchedule' };
const limitMilliseconds = 20 * 60_000;

function nodeOf(pool: string, index: number, variant: Variant): Node {
  const name = `${pool}-${String(index).padStart(2, '0')}`;
  const capacity = { cpu: String(size.room), memory: `${size.room * 4}Gi`, pods: '110' };
  return {
    metadata: {
      name,
      labels: { pool, 'kubernetes.io/hostname': name, [marks.zone]: `zone-${index % 3}` },
    },
    spec: { taints: variant === 'anchor' ? [softTaint] : [] },
    status: { capacity, allocatable: capacity },
  };
}

function deploymentOf(pool: string, index: number, schedulerName: string) {
  const labels = { pool, app: `${pool}-${index}` };
  const spec = {
    schedulerName,
    nodeSelector: { pool },
    terminationGracePeriodSeconds: 0,
    containers: [
      { name: 'app', image: 'app', resources: { requests: { cpu: '1', memory: '4Gi' } } },
    ],
  };
  return {
    metadata: { name: labels.app, namespace: 'default' },
    spec: {
      replicas: size.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  };
}

/** Plays the agent of a drained node. A conflict is left to the next call. */
async function update(client: KubeClient, node: Node, variant: Variant): Promise<void> {
  const next = transitionNode(node, 'update-succeeded', { now: new Date() });
  const spec = {
    taints:
      node.spec?.taints?.filter(({ key }) => variant !== 'anchor' || key !== softTaint.key) ?? [],
  };
  for (const { body } of next.ok ? next.patches : []) {
    await client
      .patch(resources.nodes, { name: nameOf(node) }, { type: 'merge', body: { ...body, spec } })
      .catch(() => undefined);
  }
}

/**
 * Updates a new pool one node at a time, and returns how often a pod was evicted on average. The
 * cluster needs a scheduler and a controller for Deployments.
 */
export async function evictionsPerPod(
  client: KubeClient,
  pool: string,
  variant: Variant,
  schedulerName: string,
): Promise<number> {
  const stopping = new AbortController();
  const { signal } = stopping;
  const nodes = createInformer<Node>(client, resources.nodes, { labelSelector: `pool=${pool}` });
  const pods = createInformer<Pod>(client, resources.pods, { labelSelector: `pool=${pool}` });
  const delays = { podStartMilliseconds: 0, podStopMilliseconds: 0 };
  const kubelets = startKubelets({ client, log: silentLogger, leases: 'none', ...delays }, signal);
  const running: Promise<unknown>[] = [kubelets.stopped, nodes.start(signal), pods.start(signal)];
  const deadline = Date.now() + limitMilliseconds;
  const waitOn = (isOver: () => boolean | Promise<boolean>): Promise<void> =>
    until(`the rollout of ${pool}`, isOver, {
      seconds: (deadline - Date.now()) / 1_000,
      pauseMilliseconds: 100,
    });
  const areRunning = (excludedNode?: Node): boolean =>
    pods
      .list()
      .filter(
        ({ spec, status }) =>
          status?.phase === 'Running' && spec?.nodeName !== excludedNode?.metadata?.name,
      ).length === podCount;
  let evictions = 0;
  pods.onChange({
    deleted: () => {
      evictions += 1;
    },
  });
  const deployments = Array.from({ length: size.deployments }, (_, index) =>
    deploymentOf(pool, index, schedulerName),
  );
  try {
    for (let index = 0; index < size.nodes; index += 1) {
      kubelets.join(
        nodeOf(pool, index, variant),
        memoryHost({ osImage: 'Garden Linux 1592.4.0', kubeletVersion: '1.36.2' }),
      );
    }
    const isOpen = (node: Node): boolean =>
      isReady(node) && !node.spec?.taints?.some(({ effect }) => effect === 'NoSchedule');
    await waitOn(() => nodes.list().filter(isOpen).length === size.nodes);
    for (const deployment of deployments) await client.create(resources.deployments, deployment);
    await waitOn(() => areRunning());
    let isComplete = false;
    const lease = { namespace: 'default', name: pool };
    running.push(
      runNodeRollout(
        {
          client,
          labels: { pool },
          lease,
          target: 'v2',
          isFinal: (plan) => {
            isComplete = plan.isComplete;
            return isComplete;
          },
        },
        signal,
      ),
    );
    await waitOn(async () => {
      const drained = nodes.list().find((node) => decodeNode(node).phase === 'Ready');
      // A reboot takes longer than scheduling, so a node returns only once its pods run elsewhere.
      if (drained !== undefined && areRunning(drained)) await update(client, drained, variant);
      return isComplete;
    });
    return evictions / podCount;
  } finally {
    stopping.abort();
    await Promise.all(running);
  }
}
