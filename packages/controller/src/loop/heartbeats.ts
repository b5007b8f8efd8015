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

type KubeletLease = Parameters<typeof observeLeases>[0][number] & KubeObject;

/** A list of the Leases. It has no heartbeats if the permission to list them is missing. */
type LeaseList =
  | { readonly outcome: 'listed'; readonly startedAt: number; readonly heartbeats: Heartbeats }
  | { readonly outcome: 'forbidden'; readonly startedAt: number; readonly heartbeats: undefined };

// The more Leases there are, the less often they are listed.
const intervalPerLeaseMilliseconds = 2;
const shortestIntervalMilliseconds = 2000;
const longestIntervalMilliseconds = 15_000;

/**
 * After this long, a refusal means that the permission is missing: a restarting API server refuses
 * requests too, but more briefly. The list is then retried at the same interval.
 */
const refusalMilliseconds = 60_000;

/** All pools share one reader. What it remembers is safe to lose. */
export class HeartbeatReader {
  /** A list that fails for another reason than a missing permission does not replace this one. */
  private lastList: LeaseList | undefined;
  private listIntervalMilliseconds = shortestIntervalMilliseconds;
  /** Pools that read at the same time share this request. */
  private pendingRefresh: Promise<void> | undefined;
  /** When the current series of refusals began. Infinity if the last request was not refused. */
  private refusedSince = Infinity;

  constructor(
    private readonly target: KubeClient,
    private readonly nodes: ClusterCaches['nodes'],
    private readonly clock: Clock,
    private readonly onRefused: OnRefused,
  ) {}

  /**
   * Returns recent heartbeats, or undefined without the permission to list Leases. Any other
   * failure rejects.
   */
  async read(signal: AbortSignal): Promise<Heartbeats | undefined> {
    if (!this.isLastListFresh()) {
      this.pendingRefresh ??= this.refresh(signal).finally(() => {
        this.pendingRefresh = undefined;
      });
      await this.pendingRefresh;
    }
    return this.lastList?.heartbeats;
  }

  /** Returns whether the plans of a pool with this work need heartbeats. */
  areNeeded(work: Work): boolean {
    return work.isRunning || this.cachedNodes(work).some(isCandidateOrInUpdate);
  }

  /**
   * Returns the milliseconds after which to plan again, if the pool may be waiting for a heartbeat.
   * No watch would report one.
   */
  requeueAfter(work: Work): number | undefined {
    const heartbeats = Object.values(this.lastList?.heartbeats ?? {});
    const isAnyKubeletSilent = heartbeats.some(({ isSilent }) => isSilent);
    const mayBeWaiting = isAnyKubeletSilent || this.cachedNodes(work).some(mayWaitForHeartbeat);
    return mayBeWaiting ? this.listIntervalMilliseconds : undefined;
  }

  private isLastListFresh(): boolean {
    if (this.lastList === undefined) return false;

    const { outcome, startedAt } = this.lastList;
    const maximumAge = outcome === 'listed' ? this.listIntervalMilliseconds : refusalMilliseconds;
    // The age is measured by the wall clock, which also runs while a laptop sleeps. That clock can
    // be set back, so a negative age does not count as fresh.
    const age = this.clock.now() - startedAt;
    return age >= 0 && age < maximumAge;
  }

  private async refresh(signal: AbortSignal): Promise<void> {
    // The time is taken first, so any renewal that the list does not show has happened after it.
    const startedAt = this.clock.now();
    try {
      const { items } = await listAll(this.target, resources.leases, {
        namespace: 'kube-node-lease',
        transform: trimLease,
        signal,
      });
      this.storeLeases(items, startedAt);
    } catch (error) {
      const isRefusal = isForbiddenOrNotFound(error);
      this.refusedSince = isRefusal ? Math.min(this.refusedSince, startedAt) : Infinity;
      if (!isRefusal || this.mayBeRestarting(startedAt)) throw error;
      this.continueWithoutLeases(error, startedAt);
    }
  }

  private storeLeases(leases: readonly KubeletLease[], startedAt: number): void {
    const previous = this.lastList?.heartbeats;
    const heartbeats = observeLeases(leases, this.nodes.list(), previous, new Date(startedAt));
    this.lastList = { outcome: 'listed', startedAt, heartbeats };
    this.listIntervalMilliseconds = listIntervalFor(leases.length);
    this.refusedSince = Infinity;
  }

  /** Returns whether a restart of the API server could explain the current refusals. */
  private mayBeRestarting(now: number): boolean {
    return this.lastList?.outcome === 'listed' && now - this.refusedSince < refusalMilliseconds;
  }

  private continueWithoutLeases(error: unknown, startedAt: number): void {
    if (this.lastList?.outcome !== 'forbidden') {
      this.onRefused(
        'Leases in kube-node-lease',
        'a stopped kubelet is noticed only when its node is not ready',
        error,
      );
    }
    this.lastList = { outcome: 'forbidden', startedAt, heartbeats: undefined };
  }

  private cachedNodes(work: Work): readonly CheckedObject<Node>[] {
    return work.nodes.map((name) => this.nodes.get(name)).filter((node) => node !== undefined);
  }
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
