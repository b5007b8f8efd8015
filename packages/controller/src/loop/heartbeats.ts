// Reads the kubelets' heartbeats from their Leases. The Leases are listed while a pool has work,
// and are not watched: a watch of 5,000 would deliver 500 events a second.
import { marks, type Node, resources } from '@gardener-inplace/api';
import {
  type Clock,
  type KubeClient,
  type KubeObject,
  listAll,
} from '@gardener-inplace/kube-runtime';
import { type CheckedObject, decodeNode } from '@gardener-inplace/node-state';
import { type Heartbeats, observeLeases } from '@gardener-inplace/rollout';
import { type ClusterCaches, isInUpdate } from './cluster-caches.js';
import type { Work } from './driver.js';
import { isForbiddenOrNotFound, type OnRefused } from './optional-informer.js';

export interface HeartbeatReader {
  /**
   * Returns recent heartbeats, or undefined without the permission to list Leases. Any other
   * failure rejects.
   */
  read(signal: AbortSignal): Promise<Heartbeats | undefined>;
  /** Returns whether the plans of a pool with this work need heartbeats. */
  areNeeded(work: Work): boolean;
  /**
   * Returns the milliseconds after which to plan again, if the pool may be waiting for a heartbeat.
   * No watch would report one.
   */
  requeueAfter(work: Work): number | undefined;
}

type KubeletLease = Parameters<typeof observeLeases>[0][number] & KubeObject;

// The more Leases there are, the less often they are listed.
const intervalPerLeaseMilliseconds = 2;
const shortestIntervalMilliseconds = 2000;
const longestIntervalMilliseconds = 15_000;

/**
 * After this long, a refusal means that the permission is missing: a restarting API server refuses
 * requests too, but more briefly. The list is then retried at the same interval.
 */
const refusalMilliseconds = 60_000;

/** Creates the reader that all pools share. What it remembers is safe to lose. */
export function createHeartbeatReader(
  target: KubeClient,
  { nodes }: ClusterCaches,
  clock: Clock,
  onRefused: OnRefused,
): HeartbeatReader {
  let heartbeats: Heartbeats | undefined;
  let lastList = { startedAt: 0, validForMilliseconds: 0 };
  let listInterval = shortestIntervalMilliseconds;
  /** Pools that read at the same time share this request. */
  let pendingRefresh: Promise<void> | undefined;
  /** When the current series of refusals began. Infinity if the last list was not refused. */
  let refusedSince = Infinity;
  let isRefusalReported = false;

  async function read(signal: AbortSignal): Promise<Heartbeats | undefined> {
    // The age is measured by the wall clock, which also runs while a laptop sleeps. That clock can
    // be set back, so a negative age does not count as fresh.
    const age = clock.now() - lastList.startedAt;
    const isFresh = age >= 0 && age < lastList.validForMilliseconds;
    if (isFresh) return heartbeats;

    pendingRefresh ??= refresh(signal).finally(() => {
      pendingRefresh = undefined;
    });
    await pendingRefresh;
    return heartbeats;
  }

  async function refresh(signal: AbortSignal): Promise<void> {
    // The time is taken first, so any renewal that the list does not show has happened after it.
    const startedAt = clock.now();
    try {
      const { items } = await listAll(target, resources.leases, {
        namespace: 'kube-node-lease',
        transform: trimLease,
        signal,
      });
      storeLeases(items, startedAt);
    } catch (error) {
      refusedSince = isForbiddenOrNotFound(error) ? Math.min(refusedSince, startedAt) : Infinity;
      if (!isPermissionMissing(error, startedAt)) throw error;
      continueWithoutLeases(error, startedAt);
    }
  }

  function storeLeases(leases: readonly KubeletLease[], startedAt: number): void {
    heartbeats = observeLeases(leases, nodes.list(), heartbeats, new Date(startedAt));
    listInterval = listIntervalFor(leases.length);
    lastList = { startedAt, validForMilliseconds: listInterval };
    refusedSince = Infinity;
    isRefusalReported = false;
  }

  /**
   * Returns whether a refusal means that the permission is missing. If the list has worked until
   * now, the refusals have to last for a while first.
   */
  function isPermissionMissing(error: unknown, now: number): boolean {
    if (!isForbiddenOrNotFound(error)) return false;
    return heartbeats === undefined || now - refusedSince >= refusalMilliseconds;
  }

  function continueWithoutLeases(error: unknown, startedAt: number): void {
    if (!isRefusalReported) {
      onRefused(
        'Leases in kube-node-lease',
        'a stopped kubelet is noticed only when its node is not ready',
        error,
      );
    }
    isRefusalReported = true;
    heartbeats = undefined;
    lastList = { startedAt, validForMilliseconds: refusalMilliseconds };
  }

  function cachedNodes(work: Work): readonly CheckedObject<Node>[] {
    return work.nodes.map((name) => nodes.get(name)).filter((node) => node !== undefined);
  }

  return {
    read,
    areNeeded: (work) => work.isRunning || cachedNodes(work).some(isCandidateOrInUpdate),
    requeueAfter(work) {
      const isAnyKubeletSilent = Object.values(heartbeats ?? {}).some(({ isSilent }) => isSilent);
      const mayBeWaiting = isAnyKubeletSilent || cachedNodes(work).some(mayWaitForHeartbeat);
      return mayBeWaiting ? listInterval : undefined;
    },
  };
}

function trimLease({ metadata: { name = '' } = {}, spec = {} }: KubeletLease): KubeletLease {
  return { metadata: { name }, spec };
}

function listIntervalFor(leaseCount: number): number {
  const interval = leaseCount * intervalPerLeaseMilliseconds;
  return Math.min(Math.max(interval, shortestIntervalMilliseconds), longestIntervalMilliseconds);
}

function isCandidateOrInUpdate(node: CheckedObject<Node>): boolean {
  return node.metadata.labels?.[marks.candidate] !== undefined || isInUpdate(node);
}

function mayWaitForHeartbeat(node: CheckedObject<Node>): boolean {
  return isWaitingToReboot(node) || decodeNode(node).phase === 'Succeeded';
}

/**
 * Returns whether the agent has asked to reboot and has no permission yet. The annotation goes from
 * `ask` through `asked` and `seen TIME` to `agreed`; see `marks.reboot`.
 */
function isWaitingToReboot({ metadata }: KubeObject): boolean {
  const handshake = metadata?.annotations?.[marks.reboot] ?? 'ask';
  return handshake !== 'ask' && handshake !== 'agreed';
}
