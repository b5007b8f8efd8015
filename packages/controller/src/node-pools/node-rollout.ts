// `runNodeRollout`: runs the loop for a pool of nodes without Machines, beside the calls of its
// option `update` and its other replicas.
import { resources } from '@gardener-inplace/api';
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import type { NodesPlan, NodesSnapshot } from '@gardener-inplace/rollout';
import { type AnnotationChanges, choosePlanWarnings } from '@gardener-inplace/rollout/internal';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import { CallbackGuard, requireSynchronousIsFinal } from './callbacks.js';
import { CompetingTargets } from './competing-targets.js';
import { describeErrorForLog } from './error-text.js';
import { createLabelledPool } from './labelled-pool.js';
import { type NodeRolloutOptions, requireValidOptions } from './node-rollout-options.js';
import { runNodePool } from './run.js';
import { TargetReader } from './target-reader.js';
import type { Update } from './update-context.js';
import { Updates } from './updates.js';
import { withoutRepeats } from './warnings.js';

const resignMilliseconds = 5000;

/**
 * Updates a pool of nodes that have no Machine, with `planNodes`: it drains them, calls `update` or
 * waits for their agents, and returns them to service. Several replicas may run at once. Resolves
 * with the first final plan, or with undefined once the signal aborts. Before it resolves or
 * rejects, it waits for the calls of `update` that are running.
 *
 * Nodes with the label `worker.gardener.cloud/pool` are left out, because Gardener updates them.
 * The rollout is not complete while `labels` matches one.
 *
 * If `update` throws, its node fails and `runNodeRollout` keeps running. If a gate or another
 * callback, such as `onApplied`, throws, `runNodeRollout` rejects.
 *
 * Aborting uncordons no node, and the next run continues a drain. If `update` throws because of the
 * abort, its node does not fail, and the next run drains and updates it again. If `update` still
 * succeeds, the result is saved.
 *
 * Two updates at once can ruin a machine. So a process that calls `update` writes a heartbeat to
 * the Lease `NAME-updates`, where `NAME` is the name of the pool's Lease. Without the permission to
 * write that Lease, it does not call `update`, and the node fails after `updateTimeout`.
 *
 * Another process repeats the update once it has seen no heartbeat for a whole `updateTimeout`, and
 * for at least 20 seconds. The node fails if three processes die during the same update.
 * `kubectl inplace retry` refuses a node while the heartbeat continues, even after a timeout.
 *
 * @param signal stops the rollout, and aborts the running calls of `update`. Default: it runs until
 *   `isFinal` ends it.
 * @throws the errors of `runConductor`; TypeError if an option is misspelt, misplaced or invalid,
 *   or if the first target or the result of a gate is invalid.
 * @example
 * await runNodeRollout({
 *   client,
 *   labels: { pool: 'metal' },
 *   lease: { namespace: 'ops', name: 'metal' },
 *   target: 'v2',
 *   update,
 *   isFinal: (plan) => plan.isComplete,
 * });
 */
export function runNodeRollout<N = unknown>(
  options: NodeRolloutOptions<N>,
  signal?: AbortSignal,
): Promise<NodesPlan | undefined>;
export async function runNodeRollout(
  options: NodeRolloutOptions,
  signal?: AbortSignal,
): Promise<NodesPlan | undefined> {
  requireValidOptions(options, signal);
  return new NodeRollout(options, signal ?? new AbortController().signal).run();
}

/** One replica of a rollout. Call `run` once, because only that ends the work of `updates`. */
class NodeRollout {
  private readonly guard = new CallbackGuard();
  private readonly callbacks: ReturnType<typeof guardCallbacks>;
  private readonly competingTargets: CompetingTargets;
  /** Undefined if agents update the nodes. */
  private readonly updates: Updates | undefined;
  /** Identifies what the last plan has asked a user to do, so that the next does not repeat it. */
  private lastAlertKey: string | undefined;

  constructor(
    private readonly options: NodeRolloutOptions,
    private readonly stop: AbortSignal,
  ) {
    const { client, lease, update, clock = systemClock } = options;
    this.callbacks = guardCallbacks(options, this.guard, clock);

    const policy = resolvePolicy(options.policy ?? {});
    const timeoutMilliseconds = policy.updateTimeoutMilliseconds;
    const { onWarning, warnOutsideLoop, onUpdateFailed } = this.callbacks;
    this.competingTargets = new CompetingTargets(clock, timeoutMilliseconds, onWarning);

    const updateOptions = {
      client,
      lease,
      update: update as Update,
      timeoutMilliseconds,
      drainPodSelector: policy.drainPodSelector,
      clock,
      onWarning: warnOutsideLoop,
      onUpdateFailed,
      isStandingBy: () => this.competingTargets.isStandingBy(),
    };
    this.updates = update === undefined ? undefined : new Updates(updateOptions, stop);
  }

  async run(): Promise<NodesPlan | undefined> {
    let finalPlan: NodesPlan | undefined;
    try {
      finalPlan = await this.runLoop();
      this.guard.signal.throwIfAborted();
    } catch (error) {
      if (this.updates?.isBusy()) {
        this.callbacks.warnOutsideLoop(
          `the rollout ends once its running updates have finished: ${describeErrorForLog(error)}`,
        );
      }
      throw error;
    } finally {
      await this.updates?.close();
      await resign(this.options, this.competingTargets.resignation());
      this.guard.end();
    }

    // A callback may have failed while the last updates were finishing.
    this.guard.signal.throwIfAborted();
    return finalPlan;
  }

  private runLoop(): Promise<NodesPlan | undefined> {
    const { client, clock, recorder, metrics } = this.options;
    const { onWarning, isFinal } = this.callbacks;
    const target = new TargetReader(this.options.target, onWarning);
    return runNodePool(
      createLabelledPool(this.options, this.competingTargets, target),
      {
        ...this.callbacks,
        // A plan for the last valid target says nothing about the one that is meant.
        isFinal: isFinal && ((plan) => target.isValid() && isFinal(plan)),
        target: client,
        clock,
        recorder,
        metrics,
        onApplied: (plan, snapshot) => this.onApplied(plan, snapshot),
        isBusy: () => this.updates?.isBusy() ?? false,
      },
      AbortSignal.any([this.stop, this.guard.signal]),
    );
  }

  private onApplied(plan: NodesPlan, snapshot: NodesSnapshot): void {
    const { competingTargets, callbacks } = this;
    // A standby's plan only reports an abandoned rollout, so its record was not stored.
    const hasStoredRecord = plan.record !== snapshot.record && !competingTargets.isStandingBy();
    if (hasStoredRecord) competingTargets.noteWrite('record', snapshot.target);
    this.updates?.startDueUpdates(snapshot);

    const { warnings, alertKey } = choosePlanWarnings(plan, this.lastAlertKey);
    for (const warning of warnings) callbacks.onWarning(warning);
    this.lastAlertKey = alertKey;
    callbacks.onApplied?.(plan, snapshot);
  }
}

/** Wraps the caller's callbacks, so that an error of one ends the rollout and not the process. */
function guardCallbacks(options: NodeRolloutOptions, guard: CallbackGuard, clock: Clock) {
  const writeToStandardError = (text: string): unknown =>
    process.stderr.write(`warning: pool ${options.lease.name}: ${text}\n`);
  const warnAlways = guard.catchRejections(options.onWarning) ?? writeToStandardError;
  const onWarning = withoutRepeats(warnAlways, clock);
  return {
    onWatching: guard.catchRejections(options.onWatching),
    onAnswer: guard.catchRejections(options.onAnswer),
    onApplied: guard.catchRejections(options.onApplied?.bind(options)),
    onWarning,
    warnOutsideLoop: guard.catchThrows(onWarning),
    // A retry may fail like the attempt before it, which is news all the same.
    onUpdateFailed: guard.catchThrows(warnAlways),
    isFinal: options.isFinal && requireSynchronousIsFinal(options.isFinal),
  };
}

/** Tells other replicas that this one has stopped. If that fails, they only wait longer. */
async function resign(
  { client, lease: { namespace, name } }: NodeRolloutOptions,
  annotations: AnnotationChanges | undefined,
): Promise<void> {
  if (annotations === undefined) return;

  const body = { metadata: { annotations } };
  const signal = AbortSignal.timeout(resignMilliseconds);
  await client
    .patch(resources.leases, { namespace, name }, { type: 'merge', body }, { signal })
    .catch(() => undefined);
}
