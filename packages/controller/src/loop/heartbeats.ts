// The Leases of the kubelets. They are listed while a pool has work: a watch of 5,000 would deliver
// 500 events a second.
import { marks, resources } from '@gardener-inplace/api';
import {
  type Clock,
  type KubeClient,
  type KubeObject,
  listAll,
} from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { type Heartbeats, observeLeases } from '@gardener-inplace/rollout';
import { type ClusterCaches, isTaken } from './cluster-caches.js';
import type { Work } from './driver.js';
import { isRefusal, type OnRefused } from './optional-caches.js';

/**
 * A restarting API server refuses requests too, but not for this long. The right is then tried
 * again at the same interval.
 */
const refusalMilliseconds = 60_000;

type KubeletLease = Parameters<typeof observeLeases>[0][number] & KubeObject;
const trimLease = ({ metadata: { name = '' } = {}, spec = {} }: KubeletLease): KubeletLease => ({
  metadata: { name },
  spec,
});

export type HeartbeatReader = ReturnType<typeof createHeartbeatReader>;

/** One for all pools. Its state is safe to lose. */
export function createHeartbeatReader(
  target: KubeClient,
  { nodes }: ClusterCaches,
  clock: Clock,
  onRefused: OnRefused,
) {
  let heartbeats: Heartbeats | undefined;
  let reading: Promise<void> | undefined;
  let readAt = 0;
  let lifetime = 0;
  let interval = 2000;
  let refusedSince = Infinity;
  let hasWarned = false;

  async function list(signal: AbortSignal): Promise<void> {
    // Taken first: a renewal that this list does not show has happened after this time.
    const now = clock.now();
    try {
      const { items } = await listAll(target, resources.leases, {
        namespace: 'kube-node-lease',
        transform: trimLease,
        signal,
      });
      heartbeats = observeLeases(items, nodes.list(), heartbeats, new Date(now));
      interval = Math.min(Math.max(2 * items.length, 2000), 15_000);
      readAt = now;
      lifetime = interval;
      refusedSince = Infinity;
      hasWarned = false;
    } catch (error) {
      refusedSince = isRefusal(error) ? Math.min(refusedSince, now) : Infinity;
      if (
        !isRefusal(error) ||
        (heartbeats !== undefined && now - refusedSince < refusalMilliseconds)
      ) {
        throw error;
      }
      if (!hasWarned) {
        onRefused(
          'Leases in kube-node-lease',
          'a stopped kubelet is noticed only when its node is not ready',
          error,
        );
      }
      heartbeats = undefined;
      readAt = now;
      lifetime = refusalMilliseconds;
      hasWarned = true;
    }
  }

  const cached = ({ nodes: names }: Work) => names.flatMap((name) => nodes.get(name) ?? []);
  return {
    /** Undefined without the right to list Leases. Any other failure rejects. */
    async read(signal: AbortSignal): Promise<Heartbeats | undefined> {
      // The wall clock also runs while a laptop sleeps.
      const age = clock.now() - readAt;
      if (age < 0 || age >= lifetime) {
        reading ??= list(signal).finally(() => {
          reading = undefined;
        });
        await reading;
      }
      return heartbeats;
    },
    areNeeded: (work: Work): boolean =>
      work.isRunning ||
      cached(work).some(
        (node) => node.metadata.labels?.[marks.candidate] !== undefined || isTaken(node),
      ),
    /**
     * Milliseconds after which to plan again, if the pool may be waiting for a renewal. No watch
     * reports one.
     */
    requeueAfter(work: Work): number | undefined {
      const isAnySilent = Object.values(heartbeats ?? {}).some(({ isSilent }) => isSilent);
      const isWaitingToReboot = ({ metadata }: KubeObject): boolean =>
        !['ask', 'agreed'].includes(metadata?.annotations?.[marks.reboot] ?? 'ask');
      return isAnySilent ||
        cached(work).some(
          (node) => isWaitingToReboot(node) || decodeNode(node).phase === 'Succeeded',
        )
        ? interval
        : undefined;
    },
  };
}
