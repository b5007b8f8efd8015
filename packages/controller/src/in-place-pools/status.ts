// When the status of an InPlacePool is written, and what it says while no plan can be made.
import {
  type InPlacePool,
  type InPlacePoolCondition,
  type InPlacePoolStatus,
  resources,
} from '@gardener-inplace/api';
import { findCondition, nameOf, sameContent } from '@gardener-inplace/api/helpers';
import type { Clock, Informer } from '@gardener-inplace/kube-runtime';
import type { Step } from '../loop/driver.js';
import { formatReason } from '../loop/events.js';
import type { Interruption } from '../loop/failing-reads.js';

/**
 * Counts and messages change with every step of every node, so they wait for a write that is due
 * anyway, or this long.
 */
const paceMilliseconds = 15_000;
/** After this long, the cache is trusted again even if it has not shown a write. */
const cacheLagTimeoutMilliseconds = 10_000;

const holds = (status: InPlacePoolStatus | undefined, type: string): boolean =>
  findCondition({ status: status ?? {} }, type)?.status === 'True';

/** What the next plans, other pools, `kubectl wait` and deployment tools act on. */
const urgentPart = (status: InPlacePoolStatus | undefined): string =>
  JSON.stringify([
    status?.record,
    status?.observedGeneration,
    status?.pendingKubernetesVersion,
    ...['Complete', 'Blocked', 'Ready', 'Reconciling', 'Stalled'].map((type) =>
      holds(status, type),
    ),
  ]);

/**
 * The stored status with the cause in its conditions. Only a plan may change the record and the
 * counts.
 */
export function interruptedStatus(
  pool: InPlacePool,
  { blocker, needsPerson }: Interruption,
  now: number,
): InPlacePoolStatus {
  const { status: stored = {} } = pool;
  if (!needsPerson && holds(stored, 'Blocked')) return stored;
  const buildCondition = (type: string, isTrue: boolean): InPlacePoolCondition => {
    const status = isTrue ? 'True' : 'False';
    const before = findCondition(pool, type);
    const lastTransitionTime =
      before?.status === status
        ? before.lastTransitionTime
        : new Date(now).toISOString().replace(/\.\d+/, '');
    const message = `${blocker.cause}; ${blocker.help}`;
    return {
      type,
      status,
      observedGeneration: pool.metadata?.generation ?? 0,
      lastTransitionTime,
      reason: formatReason(blocker),
      message,
    };
  };
  const whileWaiting = holds(stored, 'Ready')
    ? { Complete: false }
    : { Complete: false, Ready: false, Reconciling: true };
  const wanted = needsPerson
    ? { Complete: false, Blocked: true, Ready: false, Reconciling: false, Stalled: true }
    : whileWaiting;
  const changed = Object.entries(wanted).map(([type, isTrue]) => buildCondition(type, isTrue));
  const byType = new Map(
    [...(stored.conditions ?? []), ...changed].map((each) => [each.type, each]),
  );
  return { ...stored, conditions: [...byType.values()] };
}

/** Its state is safe to lose. */
export function createStatusWriter(clock: Clock, cache: Informer<InPlacePool>) {
  /** By pool: when its status was last written, and the version that this replaced. */
  const written = new Map<string, { readonly at: number; readonly replaced: string | undefined }>();
  return {
    /** The write that comes before all others of a plan, or the milliseconds until it is due. */
    plan(pool: InPlacePool, status: InPlacePoolStatus) {
      const name = nameOf(pool);
      const replaced = pool.metadata?.resourceVersion;
      const isUrgent = urgentPart(status) !== urgentPart(pool.status);
      const wait = isUrgent
        ? 0
        : (written.get(name)?.at ?? -Infinity) + paceMilliseconds - clock.monotonic();
      const isSame = sameContent(status, pool.status);
      const body = {
        metadata: { resourceVersion: replaced },
        status: { pendingKubernetesVersion: null, ...status },
      };
      const address = {
        store: 'target',
        resource: resources.inPlacePools,
        object: { name },
      } as const;
      const step: Step = {
        kind: isUrgent ? 'record' : 'status',
        subject: `InPlacePool/${name}`,
        why: 'the status has changed',
        writes: [{ ...address, verb: 'patch', type: 'merge', subresource: 'status', body }],
        isRequired: isUrgent,
        isRecord: isUrgent,
        onApplied: () => written.set(name, { at: clock.monotonic(), replaced }),
      };
      return {
        steps: isSame || wait > 0 ? [] : [step],
        delay: isSame || wait <= 0 ? Infinity : wait,
      };
    },

    /** Whether the cache has yet to show what was written to any pool. */
    isBehind: (): boolean =>
      [...written].some(
        ([name, { at, replaced }]) =>
          cache.get(name)?.metadata?.resourceVersion === replaced &&
          clock.monotonic() < at + cacheLagTimeoutMilliseconds,
      ),

    forget: (name: string): void => {
      written.delete(name);
    },
  };
}
