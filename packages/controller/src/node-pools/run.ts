import {
  type Check,
  type Clock,
  type EventRecorder,
  type KubeClient,
  type KubeError,
  type Metrics,
  type Resource,
  silentLogger,
  StartError,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import type { NodeObjects } from '@gardener-inplace/rollout';
import { createDrainCheckPodReader } from '../loop/cached-objects.js';
import type { Step } from '../loop/driver.js';
import { deletionWarnings } from '../loop/events.js';
import { createLoop, type LoopOptions } from '../loop/loop.js';
import type { Refusal } from '../loop/perform.js';
import { namespaceWarnings } from '../loop/workloads.js';
import { createNodePoolDriver, type NodePoolKind, type NodePoolPlan } from './driver.js';
import { createOutage, isListing, mayPass, outageMilliseconds } from '../loop/outage.js';
import { drainCheckObjects } from './reader.js';

type ObjectsOf = (nodes: readonly string[]) => NodeObjects;

/** `ConductorOptions` describes them. */
interface NodePoolOptions<P extends NodePoolPlan, S> extends NonNullable<LoopOptions['calling']> {
  readonly target: KubeClient;
  readonly isFinal?: ((plan: P) => boolean) | undefined;
  readonly dryRun?: 'client' | 'server' | undefined;
  readonly clock?: Clock | undefined;
  readonly recorder?: EventRecorder | undefined;
  readonly metrics?: Metrics | undefined;
  readonly onWatching?:
    | ((checks: { readonly live: Check; readonly ready: Check }) => void)
    | undefined;
  readonly onStart?: ((plan: P, objectsOf: ObjectsOf) => Promise<void> | void) | undefined;
  readonly onPlan?: ((plan: P, objectsOf: ObjectsOf) => void) | undefined;
  readonly onApplied?: ((plan: P, snapshot: S) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
  /** While this holds, an outage may last any time. */
  readonly isBusy?: (() => boolean) | undefined;
}

/** Changes come in bursts; one pass handles them all. */
const settleMilliseconds = 250;
/** A pass ends at least every 30 seconds. */
const stuckMilliseconds = 10 * 60_000;
/** A server that answers reads has loaded its roles, or is about to. */
const neverAllowedMilliseconds = 10_000;
/**
 * A conductor that loses a race for the Lease has little left to write, so it does not lose this
 * many in a row.
 */
const toleratedConflicts = 5;

/**
 * Runs the loop for one pool until a plan is final, the signal aborts, or an outage has lasted too
 * long.
 */
export async function runNodePool<P extends NodePoolPlan, S>(
  kind: NodePoolKind<P, S>,
  options: NodePoolOptions<P, S>,
  signal: AbortSignal,
): Promise<P | undefined> {
  const {
    dryRun,
    clock = systemClock,
    metrics,
    allowCommands,
    describeTarget,
    onWarning = () => undefined,
  } = options;
  for (const warning of deletionWarnings(kind.policy)) onWarning(warning);
  const stopping = new AbortController();
  const stop = (): void => stopping.abort();
  let end: { readonly plan: P } | { readonly error: unknown } | undefined;
  const endWith = (outcome: NonNullable<typeof end>): void => {
    // Stopping makes running requests fail.
    if ('plan' in outcome || !signal.aborted) end ??= outcome;
    stop();
  };

  const outage = createOutage(clock);
  /** The time for which only the creation of the Lease has been refused. */
  const creation = createOutage(clock);
  let conflicts = 0;
  let unready: string | undefined = 'the pool has not been read yet';
  let lastPass: number | undefined;
  let hasSeenLease = false;
  let hasNamedRead = false;

  function waitOut(error: KubeError | StartError, text: string, why: string): void {
    // The update may be the cause of the outage, as on a sole control plane node.
    if (options.isBusy?.()) outage.end();
    if (stopping.signal.aborted || dryRun !== undefined || outage.failed() >= outageMilliseconds) {
      return endWith({ error });
    }
    unready = why;
    onWarning(`${text}; retrying`);
  }

  function onPassed(): void {
    outage.end();
    unready = undefined;
    hasNamedRead = false;
    conflicts = 0;
  }

  function onFailure(error: unknown): void {
    creation.end();
    if (mayPass(error)) waitOut(error, error.message, `a request failed (${error.reason})`);
    else endWith({ error });
  }

  function onRefused(
    { subject, isRecord }: Step,
    { write, error, isConflictOrGone }: Refusal,
  ): void {
    if (dryRun !== undefined) return endWith({ error });
    if (error === undefined) return;
    // The loop goes on without a node that refuses every write.
    if (!isRecord) {
      return isConflictOrGone
        ? undefined
        : onWarning(`${subject.toLowerCase()}: ${error.message}; retrying`);
    }
    const lease = `the Lease ${write.object.namespace}/${write.object.name}`;
    if (isConflictOrGone) {
      const why = `${lease} changes faster than it can be written to`;
      conflicts += 1;
      if (conflicts > toleratedConflicts) {
        waitOut(error, `${why}; stop what keeps rewriting it`, why);
      }
      return;
    }
    if (write.verb !== 'create' || error.code !== 403) return onFailure(error);
    const why = `${lease} ${hasSeenLease ? 'is gone' : 'does not exist'} and may not be created`;
    const detail = `${why} (${error.message})`;
    const { namespace, name } = write.object;
    const emptyLease = JSON.stringify({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace, name },
    });
    const help = `create it yourself (Argo CD does not sync Leases): echo '${emptyLease}' | kubectl create -f -`;
    const missing = new StartError('LEASE_MISSING', { where: `pool ${kind.pool}`, detail, help });
    if (!hasSeenLease && creation.failed() >= neverAllowedMilliseconds) {
      return endWith({ error: missing });
    }
    waitOut(missing, `${detail}; ${help}`, why);
  }

  /** It is called outside a reconcile, where an error would end the process. */
  const onAnswer: typeof options.onAnswer = (...answered) => {
    try {
      options.onAnswer?.(...answered);
    } catch (error) {
      endWith({ error });
    }
  };

  const loop = createLoop({
    target: withCompleteWrites(options.target, dryRun),
    readPod: createDrainCheckPodReader(),
    log: silentLogger,
    clock,
    metrics,
    recorder: dryRun === undefined ? options.recorder : undefined,
    settleMilliseconds,
    calling: {
      allowCommands,
      describeTarget,
      onAnswer,
      ending: { interrupted: signal, onWarning },
    },
    // The length of the outage decides when to stop waiting.
    syncTimeoutMilliseconds: Infinity,
    onRefused: (what, loss) => onWarning(`may not list ${what}, so ${loss}`),
    isStatusFinal: () => end !== undefined && ('plan' in end || hasNamedRead),
    onReconciled: () => {
      lastPass = clock.monotonic();
    },
  });
  const objectsOf: ObjectsOf = (nodes) => drainCheckObjects(loop.caches, nodes);
  let unmatched: readonly string[] = [];
  function warnOfNamespaces(): void {
    const before = unmatched;
    unmatched = namespaceWarnings(loop.caches, kind.policy);
    for (const warning of unmatched) if (!before.includes(warning)) onWarning(warning);
  }
  const driver = createNodePoolDriver(loop, kind, {
    isFinal: options.isFinal ?? (() => false),
    isDryRun: dryRun !== undefined,
    onStart(plan) {
      // Before a user confirms the rollout.
      warnOfNamespaces();
      return options.onStart?.(plan, objectsOf);
    },
    onPlan(plan, { lease }) {
      hasSeenLease ||= lease !== undefined;
      warnOfNamespaces();
      options.onPlan?.(plan, objectsOf);
    },
    onStep(step, refusal) {
      if (refusal !== undefined) {
        onRefused(step, refusal);
      } else if (step.isRecord) {
        hasSeenLease = true;
        conflicts = 0;
      }
    },
    onApplied(plan, snapshot) {
      onPassed();
      options.onApplied?.(plan, snapshot);
      if (dryRun !== undefined) endWith({ plan });
    },
    onFinal: (plan) => endWith({ plan }),
    onStandBy: onPassed,
    onInterrupted(cause) {
      if (!hasNamedRead) onWarning(cause);
      hasNamedRead = true;
    },
    onFailure(error, source) {
      if (source === 'first-list' && isListing(Object.values({ ...loop.caches }))) outage.end();
      // One broken watch is routine. If it stays broken, the next pass fails.
      if (source !== 'watch') onFailure(error);
    },
  });

  // The first lists of a large cluster may take longer than any limit, so the time counts from the
  // first pass.
  const isStuck = (): boolean =>
    lastPass !== undefined && clock.monotonic() - lastPass > stuckMilliseconds;
  options.onWatching?.({
    live: () => (isStuck() ? 'no reconcile has finished for 10 minutes' : undefined),
    ready: () => unready,
  });
  signal.addEventListener('abort', stop);
  try {
    if (!signal.aborted) await loop.run(driver, stopping.signal, stopping.signal);
  } finally {
    signal.removeEventListener('abort', stop);
    // The caller may now wait for its updates, and must not be restarted for that.
    lastPass = undefined;
  }
  if (end !== undefined && 'error' in end) throw end.error;
  return end?.plan;
}

/** An access review is sent with `create`, but it is a question and stores nothing. */
const isReview = ({ group }: Resource): boolean => group === 'authorization.k8s.io';

/**
 * A write that is aborted on its way might be applied without being reported. Evictions are not
 * reported, and may hang.
 */
function withCompleteWrites(client: KubeClient, mode: 'client' | 'server' | undefined): KubeClient {
  const dryRun = mode === 'server';
  const skipped = mode === 'client' ? Promise.resolve({} as never) : undefined;
  return {
    ...client,
    create(resource, object, call) {
      if (isReview(resource)) return client.create(resource, object, call);
      return skipped ?? client.create(resource, object, { ...call, signal: undefined, dryRun });
    },
    patch: (resource, object, patch, call) =>
      skipped ?? client.patch(resource, object, patch, { ...call, signal: undefined, dryRun }),
    delete: (resource, object, call) =>
      skipped ?? client.delete(resource, object, { ...call, signal: undefined, dryRun }),
    evict: (pod, call) => skipped ?? client.evict(pod, { ...call, dryRun }),
  };
}
