import { marks, type Node, resources } from '@gardener-inplace/api';
import { own } from '@gardener-inplace/api/helpers';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  listAll,
  missingAccess,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type {
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
  EvictionAnswer,
} from '@gardener-inplace/rollout';
import {
  conductorLease,
  readConductorRecord,
  withdrawalWrites,
} from '@gardener-inplace/rollout/conductor';
import { find } from '../loop/live-nodes.js';
import type { Refusal } from '../loop/perform.js';
import { sendWrites } from '../send-writes.js';

/**
 * Looks after the marks that a conductor sets ahead of a selection: taint, request to stage and
 * cordon. Its state is safe to lose.
 */
export interface UnusedMarks {
  /** Call it with each plan. */
  note(snapshot: ConductorSnapshot, plan: ConductorPlan): void;
  /** The conductor has begun to write. Before that, it leaves the nodes as it found them. */
  begin(): void;
  /**
   * Whether the server denies setting such a mark, as an admission policy of an earlier release
   * does.
   */
  isDenied(write: ConductorWrite, refusal: Refusal): boolean;
  /** Whether writes with this purpose were just denied. */
  wasDenied(purpose: string): boolean;
  /** Whether the conductor may cordon nodes and evict pods. */
  mayDrain(evictions: Readonly<Record<string, EvictionAnswer>>): Promise<boolean>;
  /**
   * Takes the marks back, because nothing else would before the next run. A failure is a warning.
   */
  withdraw(): Promise<void>;
}

/** `ConductorOptions` describes them. */
interface Options {
  readonly target: KubeClient;
  readonly pool: string;
  readonly dryRun?: string | undefined;
  readonly clock?: Clock | undefined;
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** What a conductor does without if it is denied, and what that is good for. */
const optional: Readonly<Record<string, (node: string) => readonly [what: string, help: string]>> =
  {
    close: (node) => [`taint node ${node} NoSchedule`, 'let its jobs finish'],
    stage: (node) => [
      `ask node ${node} to stage its update`,
      'let nodes download before their drain',
    ],
    cordon: (node) => [`cordon node ${node}`, 'drain nodes before they are selected'],
  };

const evictionRule = { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] };

const retryMilliseconds = 60_000;
/** Well within the 30 seconds that a pod has to stop. */
const withdrawMilliseconds = 10_000;
/** Kubelets and other conductors write too. */
const attempts = 5;

export function createUnusedMarks({
  target,
  pool,
  dryRun,
  clock = systemClock,
  onWrite,
  onWarning,
}: Options): UnusedMarks {
  const deniedAt = new Map<string, number>();
  const wasDenied: UnusedMarks['wasDenied'] = (purpose) =>
    clock.monotonic() - (deniedAt.get(purpose) ?? -Infinity) < retryMilliseconds;
  let mayBeMarked = false;
  let mayBeCordoned = false;
  let hasBegun = false;
  let hasWarnedOfNote = false;
  let review = { at: -Infinity, mayEvict: dryRun === 'client' };

  /** Returns why marks may be left. */
  async function takeBack(signal: AbortSignal): Promise<string | undefined> {
    const lease = await find(target, resources.leases, conductorLease(pool), signal);
    const { items: nodes } = await listAll<Node>(target, resources.nodes, {
      labelSelector: `${marks.pool}=${pool}`,
      signal,
    });
    let failure: string | undefined;
    for (const write of withdrawalWrites({ pool, lease, nodes })) {
      const result = await sendWrites([write], target, { signal });
      if (result.applied) onWrite?.(write);
      else failure ??= result.reason;
    }
    return failure;
  }

  return {
    note({ nodes, lease }, { writes, record }) {
      // The Lease is never cached, but a cached node may not show its cordon yet.
      const stored = readConductorRecord(lease);
      mayBeCordoned =
        !stored.ok ||
        [record, stored.value].some((each) => each?.slots.some(({ isDraining }) => isDraining)) ||
        writes.some(({ purpose }) => purpose === 'give-back');
      mayBeMarked ||=
        writes.some(({ purpose }) => purpose === 'close' || purpose === 'stage') ||
        nodes.some(
          ({ metadata, spec }) =>
            metadata?.annotations?.[marks.stagingRequest] ??
            metadata?.annotations?.[marks.drainNotBefore] ??
            spec?.taints?.some((taint) => taint?.key === marks.closed),
        );
    },
    begin: () => {
      hasBegun = true;
    },
    isDenied({ purpose, object }, { error }) {
      // A drain cannot do without its marks: it would evict pods from a node that is still in its
      // load balancers.
      const isUnknownMark =
        error !== undefined && /the conductor may (change only the|exclude)/.test(error.message);
      if (purpose === 'note' && isUnknownMark && !hasWarnedOfNote) {
        hasWarnedOfNote = true;
        onWarning?.(
          `may not label or annotate node ${object.name} (${error.message}); apply the manifests again to let its drain go on`,
        );
      }
      const [what, help] = own(optional, purpose)?.(object.name) ?? [];
      if (what === undefined || error === undefined || ![400, 403, 422].includes(error.code)) {
        return false;
      }
      // One node that refuses writes must not make the conductor hand over the others with their
      // pods.
      if (purpose === 'cordon' && !error.message.includes('the conductor may')) return false;
      if (!deniedAt.has(purpose)) {
        onWarning?.(`may not ${what} (${error.message}); apply the manifests again to ${help}`);
      }
      deniedAt.set(purpose, clock.monotonic());
      return true;
    },
    wasDenied,
    async mayDrain(evictions) {
      // Only the server's word on the right counts. Failed evictions prove nothing, and a selection
      // ends in force.
      const isForbidden = Object.values(evictions).some(({ outcome }) => outcome === 'forbidden');
      if ((isForbidden || !review.mayEvict) && clock.monotonic() - review.at >= retryMilliseconds) {
        // If the access check gets no answer, the conductor tries to drain, because a drain can be
        // canceled and a selection cannot. A server that has just restarted denies everything for a
        // moment, so a right that was there has to be denied twice.
        const missing = await missingAccess(target, [evictionRule], {
          clock,
          patienceMilliseconds: review.mayEvict ? 1 : 0,
        }).catch(() => []);
        review = { at: clock.monotonic(), mayEvict: missing.length === 0 };
      }
      return review.mayEvict && !wasDenied('cordon');
    },
    async withdraw() {
      if (!hasBegun || !(mayBeMarked || mayBeCordoned) || dryRun !== undefined) return;
      const signal = AbortSignal.timeout(withdrawMilliseconds);
      let failure: string | undefined;
      for (let attempt = 0; attempt < attempts && !signal.aborted; attempt += 1) {
        failure = await takeBack(signal).catch((error: unknown) => {
          if (isKubeError(error)) return error.message;
          if (signal.aborted) return 'the server did not answer in time';
          throw error;
        });
        if (failure === undefined) return;
      }
      onWarning?.(
        `nodes of pool ${pool} may still be tainted, cordoned or asked to stage (${failure}); run again, or uncordon those that are not selected and remove the taint ${marks.closed} and the annotation ${marks.stagingRequest}`,
      );
    },
  };
}
