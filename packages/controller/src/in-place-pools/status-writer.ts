// Decides when the status of an InPlacePool is written. Urgent changes are written at once, and
// others at a limited rate.
import { type InPlacePool, type InPlacePoolStatus, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { sameContent } from '@gardener-inplace/api/internal';
import type { Clock, Informer } from '@gardener-inplace/kube-runtime';
import type { Step } from '../loop/driver.js';
import { isConditionTrue } from './interrupted-status.js';

interface StatusWrite {
  /** One step if the write is due, and otherwise none. */
  readonly steps: readonly Step[];
  /** When a postponed write is due. Infinity if no write is postponed. */
  readonly dueInMilliseconds: number;
}

interface LastWrite {
  /** The time of the write, by the monotonic clock. */
  readonly at: number;
  /** The resource version that the write has replaced. */
  readonly replacedVersion: string | undefined;
}

/**
 * Counts and messages change with every step of every node. So they wait for the next urgent write,
 * but no longer than this after the last write.
 */
const minIntervalMilliseconds = 15_000;
/** After this long, the cache is trusted again even if it has not shown a write. */
const cacheLagTimeoutMilliseconds = 10_000;

/** Paces the status writes of all pools. Its state is safe to lose. */
export class StatusWriter {
  /** By the name of the pool. */
  private readonly lastWrites = new Map<string, LastWrite>();

  constructor(
    private readonly clock: Clock,
    private readonly cache: Informer<InPlacePool>,
  ) {}

  /** Plans the write of a new status. It must come before all other writes of a plan. */
  plan(pool: InPlacePool, status: InPlacePoolStatus): StatusWrite {
    if (sameContent(status, pool.status)) return { steps: [], dueInMilliseconds: Infinity };

    const name = nameOf(pool);
    const isUrgent = serializeUrgentFields(status) !== serializeUrgentFields(pool.status);
    const lastWriteAt = this.lastWrites.get(name)?.at ?? -Infinity;
    const wait = isUrgent ? 0 : lastWriteAt + minIntervalMilliseconds - this.clock.monotonic();
    if (wait > 0) return { steps: [], dueInMilliseconds: wait };

    const step: Step = {
      kind: isUrgent ? 'record' : 'status',
      subject: `InPlacePool/${name}`,
      why: 'the status has changed',
      writes: [buildStatusPatch(pool, status)],
      isRequired: isUrgent,
      isRecord: isUrgent,
      onApplied: () => {
        const replacedVersion = pool.metadata?.resourceVersion;
        this.lastWrites.set(name, { at: this.clock.monotonic(), replacedVersion });
      },
    };
    return { steps: [step], dueInMilliseconds: Infinity };
  }

  /** Whether the cache has yet to show what was written to any of the pools. */
  isCacheBehind(): boolean {
    return [...this.lastWrites].some(([name, { at, replacedVersion }]) => {
      const hasOldVersion = this.cache.get(name)?.metadata?.resourceVersion === replacedVersion;
      return hasOldVersion && this.clock.monotonic() < at + cacheLagTimeoutMilliseconds;
    });
  }

  /** Drops the state of a deleted pool. */
  forget(name: string): void {
    this.lastWrites.delete(name);
  }
}

/** Serializes what the next plans, other pools, `kubectl wait` and deployment tools act on. */
function serializeUrgentFields(status: InPlacePoolStatus | undefined): string {
  const conditionTypes = ['Complete', 'Blocked', 'Ready', 'Reconciling', 'Stalled'];
  return JSON.stringify([
    status?.record,
    status?.observedGeneration,
    status?.pendingKubernetesVersion,
    ...conditionTypes.map((type) => isConditionTrue(status, type)),
  ]);
}

function buildStatusPatch(pool: InPlacePool, status: InPlacePoolStatus): Step['writes'][number] {
  return {
    store: 'target',
    resource: resources.inPlacePools,
    object: { name: nameOf(pool) },
    verb: 'patch',
    type: 'merge',
    subresource: 'status',
    body: {
      metadata: { resourceVersion: pool.metadata?.resourceVersion },
      // A merge patch keeps a field that it leaves out. Only null removes it.
      status: { pendingKubernetesVersion: null, ...status },
    },
  };
}
