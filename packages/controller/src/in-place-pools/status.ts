// The status of InPlacePools: when it is written, and the Events and metrics that follow from it.
import { type InPlacePool, type InPlacePoolStatus, resources } from '@gardener-inplace/api';
import { findCondition, nameOf, sameContent } from '@gardener-inplace/api/helpers';
import type { EventRecorder, Informer } from '@gardener-inplace/kube-runtime';
import type { Decision, InPlacePoolPlan } from '@gardener-inplace/state-machine';
import type { Step } from '../loop/driver.js';
import { type Occasion, recordEvent } from '../loop/events.js';
import type { Loop } from '../loop/loop.js';

/** Counts and messages change with every step of every node, so they wait for a write that is due anyway, or this long. */
const paceMilliseconds = 15_000;
/** After this long, the cache is trusted again even if it has not shown a write. */
const behindMilliseconds = 10_000;

const holds = (status: InPlacePoolStatus | undefined, type: string): boolean =>
  findCondition({ status: status ?? {} }, type)?.status === 'True';

/** What the next plans, other pools, `kubectl wait` and deployment tools act on. */
const urgentPart = (status: InPlacePoolStatus | undefined): string =>
  JSON.stringify([
    status?.record,
    status?.observedGeneration,
    status?.pendingKubernetesVersion,
    ...['Complete', 'Blocked', 'Ready', 'Reconciling', 'Stalled'].map((type) => holds(status, type)),
  ]);

function stateOf(status: InPlacePoolStatus) {
  if (holds(status, 'Complete')) return 'done';
  return status.updatingNodes ? 'rolling' : holds(status, 'Blocked') ? 'stopped' : 'waiting';
}

/** Its state is safe to lose. */
export function createStatusWriter({ clock, metrics }: Loop, cache: Informer<InPlacePool>, recorder: EventRecorder | undefined) {
  /** By pool: when its status was last written, and the version that this replaced. */
  const written = new Map<string, { readonly at: number; readonly replaced: string | undefined }>();
  const started = new Set<string>();
  const report = (occasion: Occasion, { metadata }: InPlacePool, note = '', action?: string): void =>
    recordEvent(
      recorder,
      occasion,
      { apiVersion: 'inplace.gardener.cloud/v1alpha1', kind: 'InPlacePool', ...(metadata && { metadata }) },
      note,
      action,
    );

  function onWritten(pool: InPlacePool, status: InPlacePoolStatus): void {
    written.set(nameOf(pool), { at: clock.monotonic(), replaced: pool.metadata?.resourceVersion });
    const { reason, message } = findCondition({ status }, 'Blocked') ?? {};
    // Events with the same action become a series, which keeps its first note.
    if (holds(status, 'Blocked') && reason !== findCondition(pool, 'Blocked')?.reason)
      report('stopped', pool, message, `StoppingFor${reason}`);
    if (!holds(status, 'Complete') || holds(pool.status, 'Complete')) return;
    started.delete(nameOf(pool));
    report('completed', pool, findCondition({ status }, 'Complete')?.message);
  }

  return {
    /** The write that comes before all others of a plan, or the milliseconds until it is due. */
    plan(pool: InPlacePool, { status, phases }: InPlacePoolPlan) {
      const name = nameOf(pool);
      metrics?.countNodes(name, phases);
      metrics?.setState(name, stateOf(status));
      let isStored = urgentPart(status) === urgentPart(pool.status);
      const wait = isStored ? (written.get(name)?.at ?? -Infinity) + paceMilliseconds - clock.monotonic() : 0;
      const isSame = sameContent(status, pool.status);
      const body = { metadata: { resourceVersion: pool.metadata?.resourceVersion }, status: { pendingKubernetesVersion: null, ...status } };
      const step: Step = {
        ...{ kind: isStored ? 'status' : 'record', subject: `InPlacePool/${name}`, why: 'the status has changed', isRequired: !isStored },
        writes: [
          {
            store: 'target',
            resource: resources.inPlacePools,
            object: { name },
            verb: 'patch',
            type: 'merge',
            subresource: 'status',
            body,
          },
        ],
        onApplied() {
          isStored = true;
          onWritten(pool, status);
        },
      };
      return { steps: isSame || wait > 0 ? [] : [step], delay: isSame || wait <= 0 ? undefined : wait, isStored: () => isStored };
    },

    decided(pool: InPlacePool, { kind }: Decision): void {
      if (kind !== 'select' || started.has(nameOf(pool))) return;
      started.add(nameOf(pool));
      report('start', pool, 'nodes are being updated');
    },

    /** Whether the cache has yet to show what was written to any pool. */
    isBehind: (): boolean =>
      [...written].some(
        ([name, { at, replaced }]) =>
          cache.get(name)?.metadata?.resourceVersion === replaced && clock.monotonic() < at + behindMilliseconds,
      ),

    /** The pool is gone, so its alerts have to resolve. */
    forget(name: string): void {
      written.delete(name);
      started.delete(name);
      metrics?.countNodes(name, []);
      metrics?.setState(name, 'done');
    },
  };
}
