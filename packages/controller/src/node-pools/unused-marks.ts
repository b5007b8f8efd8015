import { marks, type Node, resources } from '@gardener-inplace/api';
import { type Clock, isKubeError, type KubeClient, listAll, systemClock } from '@gardener-inplace/kube-runtime';
import {
  conductorLease,
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  withdrawalWrites,
} from '@gardener-inplace/state-machine';
import { find } from '../loop/live-nodes.js';
import type { Refusal } from '../loop/perform.js';
import { sendWrites } from '../send-writes.js';

/** Looks after the marks that a conductor sets ahead of a drain: the taint that closes a node, and the request to stage. It is safe to lose. */
export interface UnusedMarks {
  /** Call it with each plan. */
  note(snapshot: ConductorSnapshot, plan: ConductorPlan): void;
  /** The conductor has begun to write. Before that, it leaves the nodes as it found them. */
  begin(): void;
  /** Whether the server denies setting such a mark, as an admission policy of an earlier release does. */
  isDenied(write: ConductorWrite, refusal: Refusal): boolean;
  /** Whether writes with this purpose were just denied. */
  wasDenied(purpose: ConductorWrite['purpose']): boolean;
  /** The writes without those that were just denied. */
  allowed(writes: readonly ConductorWrite[]): readonly ConductorWrite[];
  /** Takes the marks back, because nothing else would before the next run. A failure is a warning. */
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

const retryMilliseconds = 60_000;
/** Well within the 30 seconds that a pod has to stop. */
const withdrawMilliseconds = 10_000;
/** Kubelets and other conductors write too. */
const attempts = 5;

export function createUnusedMarks({ target, pool, dryRun, clock = systemClock, onWrite, onWarning }: Options): UnusedMarks {
  const deniedAt = new Map<ConductorWrite['purpose'], number>();
  const wasDenied: UnusedMarks['wasDenied'] = (purpose) => clock.monotonic() - (deniedAt.get(purpose) ?? -Infinity) < retryMilliseconds;
  let mayBeMarked = false;
  let hasBegun = false;

  /** Returns why marks may be left. */
  async function takeBack(signal: AbortSignal): Promise<string | undefined> {
    const lease = await find(target, resources.leases, conductorLease(pool), signal);
    const { items: nodes } = await listAll<Node>(target, resources.nodes, { labelSelector: `${marks.pool}=${pool}`, signal });
    let failure: string | undefined;
    for (const write of withdrawalWrites({ pool, lease, nodes })) {
      const result = await sendWrites([write], target, { signal });
      if (result.applied) onWrite?.(write);
      else failure ??= result.reason;
    }
    return failure;
  }

  return {
    note({ nodes }, { writes }) {
      mayBeMarked ||=
        writes.some(({ purpose }) => purpose === 'close' || purpose === 'stage') ||
        nodes.some(
          ({ metadata, spec }) =>
            metadata?.annotations?.[marks.stagingRequest] ?? spec?.taints?.some((taint) => taint?.key === marks.closed),
        );
    },
    begin: () => void (hasBegun = true),
    isDenied({ purpose, object }, { error }) {
      if ((purpose !== 'close' && purpose !== 'stage') || error === undefined || ![400, 403, 422].includes(error.code)) return false;
      const [what, help] =
        purpose === 'close'
          ? [`close node ${object.name} to new pods`, 'let its jobs finish']
          : [`ask node ${object.name} to stage its update`, 'let nodes download before their drain'];
      if (!deniedAt.has(purpose)) onWarning?.(`may not ${what} (${error.message}); apply the manifests again to ${help}`);
      deniedAt.set(purpose, clock.monotonic());
      return true;
    },
    wasDenied,
    allowed: (writes) => writes.filter(({ purpose }) => !wasDenied(purpose)),
    async withdraw() {
      if (!hasBegun || !mayBeMarked || dryRun !== undefined) return;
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
        `nodes of pool ${pool} may still be closed or asked to stage (${failure}); run again, or remove the taint ${marks.closed} and the annotation ${marks.stagingRequest}`,
      );
    },
  };
}
