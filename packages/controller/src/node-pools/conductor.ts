import { marks, requireOptions } from '@gardener-inplace/api';
import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type KubeObject,
  type Metrics,
  readReplicas,
} from '@gardener-inplace/kube-runtime';
import {
  awaitedWorkloads,
  type Call,
  type CallAnswer,
  conductorLease,
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  type DecisionKind,
  evictedWorkloads,
  type NodeObjects,
  planConductor,
  type PoolPolicy,
  readConductorRecord,
  runningPolicyWrites,
} from '@gardener-inplace/state-machine';
import { refuseCommands } from '../calls/policy.js';
import type { NodePoolPlanner } from './planner.js';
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
  /** Whether checks and hooks may be commands. They run as this process, so set it only if you trust the policy. Default: false. */
  readonly allowCommands?: boolean | undefined;
  /** Returns what the nodes are updated to, which a conductor cannot see. It is asked before each hook. Default: hooks get no target. */
  readonly describeTarget?: (() => Promise<string | undefined>) | undefined;
  /** Whether to end with this plan. Default: never, so the pool is rolled whenever it has candidates. */
  readonly isFinal?: ((plan: ConductorPlan) => boolean) | undefined;
  /** Applies one plan without storing, calling or retrying anything. `server` sends the writes as dry runs. Default: off. */
  readonly dryRun?: 'client' | 'server' | undefined;
  /** Pass a `createServerClock()` so that a wrong clock cannot shorten a soak. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Records Kubernetes Events on the nodes and on the pool's Lease. Default: none are recorded. */
  readonly recorder?: EventRecorder | undefined;
  /** Registry for the same metrics as those of `runPoolController`. Default: none are collected. */
  readonly metrics?: Metrics | undefined;
  /** Called once when the caches start, with the checks for a liveness and a readiness probe. */
  readonly onWatching?: ((checks: { readonly live: Check; readonly ready: Check }) => void) | undefined;
  /**
   * Awaited before the first write, for example to ask for confirmation. A KubeError is retried; any other rejection ends the conductor.
   * `objectsOf` returns what `checkDrain` needs for some nodes.
   */
  readonly onStart?: ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => Promise<void> | void) | undefined;
  /** Called before the writes of each plan, with the same arguments as `onStart`. */
  readonly onPlan?: ((plan: ConductorPlan, objectsOf: (nodes: readonly string[]) => NodeObjects) => void) | undefined;
  /** Called after each write that the server accepted. */
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  /** Called when a plan has been applied completely. The snapshot holds only the objects that concern the pool. */
  readonly onApplied?: ((plan: ConductorPlan, snapshot: ConductorSnapshot) => void) | undefined;
  /**
   * Called after each hook, and when a check fails, fails differently or passes again. `output` is the end of what a failed command has
   * printed, and may hold secrets.
   */
  readonly onAnswer?: ((call: Call, answer: CallAnswer, output: string | undefined) => void) | undefined;
  /** Called with a sentence about trouble that the conductor waits out or works around. The same one may come many times. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/**
 * Selects the nodes of a manual pool, a few at a time, as `kubectl inplace roll` does. It needs no Machine objects. Resolves with the
 * first final plan, or with undefined once the signal aborts. A write that is on its way is not aborted. However it ends, it first opens
 * the nodes that are closed to new pods.
 *
 * @throws KubeError if requests have failed for ten minutes or one is invalid; StartError `LEASE_MISSING` if the pool's Lease does not
 * exist and may not be created; TypeError if an option is invalid.
 * @example await runConductor({ target: client, pool: 'gpu', policy: { maxUnavailable: 2 }, isFinal: ({ state }) => state === 'done' }, signal);
 */
export async function runConductor(options: ConductorOptions, signal: AbortSignal): Promise<ConductorPlan | undefined> {
  requireOptions('runConductor', options, ['target', 'pool']);
  const { pool, dryRun = 'client' } = options;
  if (pool === '' || !isLabel([marks.pool, pool])) throw new TypeError('runConductor: "pool" must be the name of one pool.');
  if (dryRun !== 'client' && dryRun !== 'server') throw new TypeError('runConductor: "dryRun" must be "client" or "server".');
  if (options.allowCommands !== true) refuseCommands('runConductor', options.policy ?? {}, 'use a url instead, or set "allowCommands"');
  const unused = createUnusedMarks(options);
  const onPlan: ConductorOptions['onPlan'] = (plan, objectsOf) => {
    unused.begin();
    options.onPlan?.(plan, objectsOf);
  };
  try {
    return await runNodePool(manualPlanner(options, unused), { ...options, onPlan }, signal);
  } finally {
    await unused.withdraw();
  }
}

const kinds: Readonly<Record<ConductorWrite['purpose'], DecisionKind>> = {
  record: 'record',
  select: 'select',
  'remove-stray-selection': 'repair',
  autoscaler: 'configure',
  stage: 'configure',
  close: 'configure',
  open: 'configure',
};

/** A conductor only selects nodes; machine-controller-manager drains and updates them. */
const manualPlanner = (
  { target, pool, policy = {} }: ConductorOptions,
  unused: UnusedMarks,
): NodePoolPlanner<ConductorPlan, ConductorSnapshot> => ({
  pool,
  policy,
  labels: { [marks.pool]: pool },
  lease: conductorLease(pool),
  async plan(objects, { now, isFirst, isAfterGap, skipped, answers, signal }) {
    const replicas = await readReplicas(target, awaitedWorkloads(objects), { signal });
    const refused = { unwritable: Object.fromEntries(skipped), isStagingDenied: unused.wasDenied('stage') };
    const snapshot = { ...objects, pool, isAfterGap, replicas, answers, ...refused };
    const plan = planConductor(snapshot, policy, now);
    unused.note(snapshot, plan);
    const forPolicy = isFirst ? runningPolicyWrites(snapshot, plan, policy) : [];
    // The plan still waits for the checks and hooks that this write takes out of the record.
    if (forPolicy.length > 0 && plan.blocker?.code === 'CHECK_MISSING')
      return { snapshot, plan: { ...plan, writes: forPolicy, blocker: undefined, requeueAt: now.toISOString() } };
    return { snapshot, plan: { ...plan, writes: [...forPolicy, ...unused.allowed(plan.writes)] } };
  },
  doesWithout: (write, refusal) => unused.isDenied(write, refusal),
  kindOf: ({ purpose }) => kinds[purpose],
  startsRollout: ({ record }, lease) => storedRecord(lease)?.startedAt !== record?.startedAt,
  updating(lease) {
    const record = storedRecord(lease);
    return record === undefined || record.endedAt !== undefined ? undefined : record.slots.map(({ node }) => node);
  },
  evictedWorkloads: (lease) => evictedWorkloads({ lease }),
});

function storedRecord(lease: KubeObject | undefined): ConductorPlan['record'] {
  const stored = readConductorRecord(lease);
  return stored.ok ? stored.value : undefined;
}
