import { marks, requireOptions } from '@gardener-inplace/api';
import type {
  Check,
  Clock,
  EventRecorder,
  KubeClient,
  KubeObject,
  Metrics,
} from '@gardener-inplace/kube-runtime';
import {
  type Call,
  type CallAnswer,
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  type DecisionKind,
  type NodeObjects,
  planConductor,
  type PoolPolicy,
  type PoolStatus,
  type Write,
} from '@gardener-inplace/rollout';
import {
  conductorLease,
  readConductorRecord,
  runningPolicyWrites,
} from '@gardener-inplace/rollout/conductor';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import type { Step } from '../loop/driver.js';
import type { NodePoolKind } from './driver.js';
import { isLabel } from './reader.js';
import { runNodePool } from './run.js';
import { createUnusedMarks, type UnusedMarks } from './unused-marks.js';

/** The pool that `runConductor` rolls, when it ends, and where it reports. */
export interface ConductorOptions {
  /** API server that holds Nodes and Pods. */
  readonly target: KubeClient;
  /** Value of the node label `worker.gardener.cloud/pool`. The pool must be manual. */
  readonly pool: string;
  /** The limit and the rollout policy. Default: one node at a time. */
  readonly policy?: PoolPolicy | undefined;
  /**
   * Whether checks and hooks may be commands. They run as this process, so set it only if you trust
   * the policy. Default: false.
   */
  readonly allowCommands?: boolean | undefined;
  /**
   * Returns what the nodes are updated to, which a conductor cannot see. It is asked before each
   * hook. Default: hooks get no target.
   */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
  /**
   * Whether to end with this plan, once its drains are over. Default: never, so the pool is rolled
   * whenever it has candidates.
   */
  readonly isFinal?: ((plan: ConductorPlan) => boolean) | undefined;
  /**
   * Applies one plan without storing, calling or retrying anything. `server` sends the writes as
   * dry runs. Default: off.
   */
  readonly dryRun?: 'client' | 'server' | undefined;
  /**
   * Pass a `createServerClock()` so that a wrong clock cannot shorten a soak. Default: the system
   * clock.
   */
  readonly clock?: Clock | undefined;
  /** Records Kubernetes Events on the nodes and on the pool's Lease. Default: none are recorded. */
  readonly recorder?: EventRecorder | undefined;
  /** Registry for the same metrics as those of `runPoolController`. Default: none are collected. */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with the checks for a liveness and a readiness probe. */
  readonly onWatching?:
    | ((checks: { readonly live: Check; readonly ready: Check }) => void)
    | undefined;
  /**
   * Awaited before the first write, for example to ask for confirmation. A KubeError is retried;
   * any other rejection ends the conductor. `objectsOf` returns what `checkDrain` needs for some
   * nodes, except what it needs to look for free capacity.
   */
  readonly onStart?:
    | ((
        plan: ConductorPlan,
        objectsOf: (nodes: readonly string[]) => NodeObjects,
      ) => Promise<void> | void)
    | undefined;
  /** Called before the writes of each plan, with the same arguments as `onStart`. */
  readonly onPlan?:
    | ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => void)
    | undefined;
  /**
   * Called after each write that the server accepted. Evictions are left out, here and in the plans
   * of the other callbacks.
   */
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  /**
   * Called when a plan has been applied completely. The snapshot holds only the objects that
   * concern the pool.
   */
  readonly onApplied?: ((plan: ConductorPlan, snapshot: ConductorSnapshot) => void) | undefined;
  /**
   * Called after each hook, and when a check fails, fails differently or passes again. `output` is
   * the end of what a failed command has printed, and may hold secrets.
   */
  readonly onAnswer?:
    | ((call: Call, answer: CallAnswer, output: string | undefined) => void)
    | undefined;
  /**
   * Called with a sentence about a problem that the conductor waits out or works around. The same
   * one may come many times.
   */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/**
 * Drains and selects the nodes of a manual pool, a few at a time, as `kubectl inplace roll` does.
 * Without the right to evict pods it only selects them. It needs no Machine objects. Resolves with
 * the first final plan, or with undefined once the signal aborts. A write that is on its way is not
 * aborted. However it ends, it first gives back the nodes that it has closed or cordoned and not
 * yet selected.
 *
 * @throws KubeError if requests have failed for ten minutes or one is invalid; StartError
 *   `LEASE_MISSING` if the pool's Lease does not exist and may not be created; TypeError if an
 *   option is invalid.
 * @example
 * await runConductor(
 *   {
 *     target: client,
 *     pool: 'gpu',
 *     policy: { maxUnavailable: 2 },
 *     isFinal: ({ state }) => state === 'done',
 *   },
 *   signal,
 * );
 */
export async function runConductor(
  options: ConductorOptions,
  signal: AbortSignal,
): Promise<ConductorPlan | undefined> {
  requireOptions('runConductor', options, ['target', 'pool']);
  const { pool, dryRun = 'client' } = options;
  if (pool === '' || !isLabel([marks.pool, pool])) {
    throw new TypeError('runConductor: "pool" must be the name of one pool.');
  }
  if (dryRun !== 'client' && dryRun !== 'server') {
    throw new TypeError('runConductor: "dryRun" must be "client" or "server".');
  }
  refuseTypos('runConductor', options.policy ?? {});
  if (options.allowCommands !== true) {
    refuseCommands(
      'runConductor',
      options.policy ?? {},
      'use a url instead, or set "allowCommands"',
    );
  }
  const unused = createUnusedMarks(options);
  const onPlan: ConductorOptions['onPlan'] = (plan, objectsOf) => {
    unused.begin();
    options.onPlan?.(plan, objectsOf);
  };
  try {
    return await runNodePool(
      manualPool(options, unused),
      { ...options, onPlan, isFinal: afterDrains(options) },
      signal,
    );
  } finally {
    await unused.withdraw();
  }
}

/** A caller that ends after each plan would otherwise cordon a node and give it back for ever. */
function afterDrains({ isFinal }: ConductorOptions): (plan: ConductorPlan) => boolean {
  let awaited: readonly string[] | undefined;
  return (plan) => {
    const isEnding = (node: string) =>
      plan.writes.some(({ purpose, object }) => purpose === 'select' && object.name === node);
    const draining =
      plan.record?.slots.flatMap(({ node, isDraining }) =>
        isDraining && !isEnding(node) ? node : [],
      ) ?? [];
    awaited = isFinal?.(plan)
      ? draining.filter((node) => awaited?.includes(node) ?? true)
      : undefined;
    return awaited?.length === 0;
  };
}

const kinds: Readonly<Record<ConductorWrite['purpose'], DecisionKind>> = {
  record: 'record',
  select: 'select',
  'remove-stray-selection': 'repair',
  autoscaler: 'configure',
  stage: 'configure',
  close: 'configure',
  open: 'configure',
  cordon: 'drain',
  'give-back': 'configure',
  note: 'configure',
};

function manualPool(
  { pool, policy = {}, dryRun, onWrite }: ConductorOptions,
  unused: UnusedMarks,
): NodePoolKind<ConductorPlan, ConductorSnapshot> {
  /** The limit holds only if the conductor stops at its first failed write. */
  function buildStep(write: ConductorWrite | (Write & { readonly purpose: 'drain' })): Step {
    const step = {
      subject: `${write.resource.kind}/${write.object.name}`,
      writes: [write],
      isRequired: write.verb !== 'evict',
    };
    if (write.purpose === 'drain') {
      return { ...step, kind: 'drain', why: 'the node must be empty before it is selected' };
    }
    const refusal = (write.body as KubeObject).metadata?.annotations?.[marks.drainRefused]?.replace(
      /^\S+ /,
      '',
    );
    return {
      ...step,
      kind: refusal === undefined ? kinds[write.purpose] : 'give-up',
      why:
        refusal ??
        (write.purpose === 'select'
          ? `selected for the update of pool ${pool}`
          : write.purpose.replaceAll('-', ' ')),
      isRecord: write.purpose === 'record',
      onApplied: () => onWrite?.(write),
      doesWithout: (denial) => unused.isDenied(write, denial),
    };
  }
  return {
    pool,
    policy,
    labels: { [marks.pool]: pool },
    lease: conductorLease(pool),
    storedIn: (lease) => ({ lease }),
    async plan(
      objects,
      {
        now,
        isFirst,
        isAfterGap,
        unwritable,
        answers,
        evictions,
        heartbeats,
        otherNodes,
        replicas,
      },
    ) {
      const facts = {
        isAfterGap,
        unwritable,
        answers: dryRun === undefined ? answers : undefined,
        replicas: await replicas(objects),
      };
      const snapshot = {
        ...objects,
        pool,
        ...facts,
        heartbeats,
        otherNodes: otherNodes(),
        isStagingDenied: unused.wasDenied('stage'),
      };
      const mayDrain = await unused.mayDrain(evictions);
      const conductorPlan = planConductor(
        { ...snapshot, evictions: mayDrain ? evictions : undefined },
        policy,
        now,
      );
      const forPolicy = isFirst ? runningPolicyWrites(snapshot, conductorPlan, policy) : [];
      // The plan still waits for the checks and hooks that this write takes out of the record.
      const isStale = forPolicy.length > 0 && conductorPlan.blocker?.code === 'CHECK_MISSING';
      const writes = [
        ...forPolicy,
        ...(isStale
          ? []
          : conductorPlan.writes.filter(({ purpose }) => !unused.wasDenied(purpose))),
      ];
      const plan = {
        ...conductorPlan,
        writes: writes.filter((write) => write.purpose !== 'drain'),
        ...(isStale && {
          blocker: undefined,
          requeueAt: now.toISOString(),
          poolStatus: unblocked(conductorPlan.poolStatus),
        }),
      };
      unused.note(snapshot, plan);
      const requeueAt = plan.requeueAt === undefined ? Infinity : Date.parse(plan.requeueAt);
      return {
        plan,
        snapshot,
        steps: writes.map(buildStep),
        requeueAt,
        stored: () => storedIn(objects),
        isReleasedByOthers: true,
      };
    },
  };
}

const unblocked = (status: PoolStatus): PoolStatus => ({
  ...status,
  state: 'waiting',
  blocker: undefined,
  needsPerson: undefined,
});

function storedIn({ lease }: Pick<ConductorSnapshot, 'lease'>) {
  const stored = readConductorRecord(lease);
  const running = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  return { isRunning: running !== undefined, away: running?.slots.map(({ node }) => node) };
}
