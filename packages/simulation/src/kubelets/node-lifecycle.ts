import { type Node, type Pod, resources, type Taint } from '@gardener-inplace/api';
import { findCondition, isReady } from '@gardener-inplace/api/helpers';
import { createInformer, type ReconcileResult, systemClock } from '@gardener-inplace/kube-runtime';
import { asInformers, startActor, type SimulationOptions, unlessGone } from '../actor/actor.js';
import { leaseNamespace, type NodeLease } from './leases.js';
import { demandGiven, isClient, isLog } from '../actor/demand-given.js';

/** How long `startNodeLifecycle` waits for a silent node. */
export interface NodeLifecycleOptions extends SimulationOptions {
  /**
   * How long a Lease may go unrenewed before its node counts as unreachable. Default: 50, as in
   * kube-controller-manager.
   */
  readonly graceSeconds?: number;
}

const unreachable = 'node.kubernetes.io/unreachable';
/** @source Kubernetes, `quarantineTime` of the pod garbage collector */
const quarantineMilliseconds = 40_000;

/**
 * Simulates the node lifecycle controller. When a node's Lease expires, its readiness becomes
 * Unknown, it is tainted as unreachable, and its pods become not ready. Nodes without a Lease are
 * ignored. The pods of a deleted Node are removed unless it is back within 40 s. Not needed if
 * kube-controller-manager runs.
 * @source Kubernetes, `--node-monitor-grace-period`
 */
export function startNodeLifecycle(
  options: NodeLifecycleOptions,
  signal: AbortSignal,
): { readonly stopped: Promise<void> } {
  demandGiven('startNodeLifecycle', options, { client: isClient, log: isLog }, signal, [
    'graceSeconds',
  ]);
  const { client, log, clock = systemClock, graceSeconds = 50 } = options;
  const nodes = createInformer<Node>(client, resources.nodes);
  const leases = createInformer<NodeLease>(client, resources.leases, { namespace: leaseNamespace });
  const pods = createInformer<Pod>(client, resources.pods, {
    indexers: { node: (pod) => [pod.spec?.nodeName ?? ''] },
  });
  /**
   * When a kubelet was last seen to write, by our own clock: those of other machines are not to be
   * trusted.
   */
  const lastHeartbeats = new Map<
    string,
    {
      readonly renewTime: string | undefined;
      readonly readySince: string | undefined;
      readonly at: number;
    }
  >();
  const deletedAt = new Map<string, number>();

  /**
   * Since the lease was renewed, or the kubelet said that it is ready. Undefined without a lease.
   */
  const quietMilliseconds = (name: string): number | undefined => {
    const lease = leases.get(`${leaseNamespace}/${name}`);
    if (lease === undefined) return undefined;
    const { renewTime } = lease.spec ?? {};
    const known = lastHeartbeats.get(name);
    const readySince = readyTimeOf(nodes.get(name)) ?? known?.readySince;
    if (known !== undefined && known.renewTime === renewTime && known.readySince === readySince) {
      return clock.monotonic() - known.at;
    }
    lastHeartbeats.set(name, { renewTime, readySince, at: clock.monotonic() });
    return 0;
  };

  const reconcile = async (name: string, abort: AbortSignal): Promise<ReconcileResult> => {
    const node = nodes.get(name);
    const quiet = quietMilliseconds(name);
    if (node === undefined) return collectPods(name, abort);
    deletedAt.delete(name);
    if (quiet === undefined) return;
    const rest = graceSeconds * 1000 - quiet;
    if (rest <= 0) return declareLost(node, abort);
    if (readinessOf(node) === 'True') await setTaint(node, false, abort);
    return { againAfterMilliseconds: rest };
  };

  const collectPods = async (name: string, abort: AbortSignal): Promise<ReconcileResult> => {
    lastHeartbeats.delete(name);
    const since = deletedAt.get(name);
    if (since === undefined) return;
    const rest = since + quarantineMilliseconds - clock.monotonic();
    if (rest > 0) return { againAfterMilliseconds: rest };
    for (const { metadata: { namespace, name: pod = '', uid } = {} } of pods.byIndex(
      'node',
      name,
    )) {
      const options = { signal: abort, preconditions: { uid }, gracePeriodSeconds: 0 };
      await unlessGone(client.delete(resources.pods, { namespace, name: pod }, options));
    }
    deletedAt.delete(name);
  };

  const declareLost = async (node: Node, abort: AbortSignal): Promise<void> => {
    const name = node.metadata?.name ?? '';
    if (readinessOf(node) !== 'Unknown') {
      const body = {
        status: {
          conditions: [buildNotReadyCondition('Unknown', 'NodeStatusUnknown', clock.now())],
        },
      };
      await unlessGone(
        client.patch(
          resources.nodes,
          { name },
          { type: 'strategic', body },
          { signal: abort, subresource: 'status' },
        ),
      );
      return;
    }
    await setTaint(node, true, abort);
    for (const pod of pods.byIndex('node', name)) {
      if (!isReady(pod)) continue;
      const at = { namespace: pod.metadata?.namespace, name: pod.metadata?.name ?? '' };
      const body = {
        status: { conditions: [buildNotReadyCondition('False', 'NodeNotReady', clock.now())] },
      };
      await unlessGone(
        client.patch(
          resources.pods,
          at,
          { type: 'strategic', body },
          { signal: abort, subresource: 'status' },
        ),
      );
    }
  };

  const setTaint = async (
    { metadata, spec }: Node,
    isWanted: boolean,
    abort: AbortSignal,
  ): Promise<void> => {
    const taints = spec?.taints ?? [];
    if (taints.some(({ key }) => key === unreachable) === isWanted) return;
    const taint: Taint = { key: unreachable, effect: 'NoSchedule' };
    const wanted = isWanted ? [...taints, taint] : taints.filter(({ key }) => key !== unreachable);
    const body = {
      metadata: { resourceVersion: metadata?.resourceVersion },
      spec: { taints: wanted },
    };
    await unlessGone(
      client.patch(
        resources.nodes,
        { name: metadata?.name ?? '' },
        { type: 'merge', body },
        { signal: abort },
      ),
    );
  };

  const actor = startActor(
    { name: 'node-lifecycle', informers: asInformers(nodes, leases, pods), reconcile, log, clock },
    signal,
  );
  const wake = ({ metadata }: Node | NodeLease): void => actor.wake(metadata?.name ?? '');
  const deleted = (node: Node): void => {
    deletedAt.set(node.metadata?.name ?? '', clock.monotonic());
    wake(node);
  };
  nodes.onChange({ added: wake, updated: wake, deleted });
  leases.onChange({ added: wake, updated: wake });
  return { stopped: actor.stopped };
}

const readyTimeOf = (node: Node | undefined): string | undefined =>
  isReady(node) ? findCondition(node, 'Ready')?.lastTransitionTime : undefined;

const readinessOf = (node: Node): string | undefined => findCondition(node, 'Ready')?.status;

const buildNotReadyCondition = (status: 'Unknown' | 'False', reason: string, now: number) => ({
  type: 'Ready',
  status,
  reason,
  message: 'the kubelet has stopped reporting',
  lastTransitionTime: new Date(now).toISOString(),
});
