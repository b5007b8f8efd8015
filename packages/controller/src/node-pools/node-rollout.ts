import { marks, type Node, resources } from '@gardener-inplace/api';
import { annotationsOf, listed, nameOf } from '@gardener-inplace/api/helpers';
import { type KubeObject, systemClock } from '@gardener-inplace/kube-runtime';
import {
  type Blocker,
  type Gate,
  type NodesOptions,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type Write,
} from '@gardener-inplace/rollout';
import { describeNodesLease } from '@gardener-inplace/rollout/nodes';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import type { Step } from '../loop/driver.js';
import { isOver } from '../loop/events.js';
import { createCallbackGuard, refusingPromises } from './callbacks.js';
import type { NodePoolKind } from './driver.js';
import { type NodeRolloutOptions, requireValidOptions } from './node-rollout-options.js';
import { hasLabels } from './reader.js';
import {
  createCompetingTargets,
  questionAnnotation,
  type CompetingTargets,
  targetAnnotation,
} from './competing-targets.js';
import { runNodePool } from './run.js';
import { startUpdates, type Update } from './updates.js';
import { describeError, warnOnStandardError } from './warnings.js';

/** Lease annotation, set by `runNodeRollout`. The stored state of the rollout. */
const recordAnnotation = 'inplace.gardener.cloud/nodes-record';
/**
 * Lease annotation, set by `runNodeRollout`. While a rollout runs, the nodes that are not back in
 * service.
 */
const updatingAnnotation = 'inplace.gardener.cloud/nodes-updating';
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
 * @param signal stops the rollout, and aborts the running calls of `update`. Default: it runs until
 *   `isFinal` ends it.
 * @throws the errors of `runConductor`; TypeError if an option is misspelt, misplaced or invalid,
 *   or if the target or the result of a gate is invalid.
 * @example
 * await runNodeRollout({
 *   client,
 *   labels: { pool: 'metal' },
 *   lease: { namespace: 'ops', name: 'metal' },
 *   target: 'v2',
 *   update,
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
  const { client, lease, clock = systemClock, recorder, metrics, update } = options;
  const guard = createCallbackGuard();
  const onWatching = guard.withRejections(options.onWatching);
  const onAnswer = guard.withRejections(options.onAnswer);
  const tellApplied = guard.withRejections(options.onApplied?.bind(options));
  const onWarning =
    guard.withRejections(options.onWarning) ?? warnOnStandardError(lease.name, clock);
  const isFinal = options.isFinal && refusingPromises(options.isFinal);
  const stop = signal ?? new AbortController().signal;
  const { updateTimeoutMilliseconds: timeoutMilliseconds, drainPodSelector } = resolvePolicy(
    options.policy ?? {},
  );
  const competingTargets = createCompetingTargets(clock, timeoutMilliseconds, onWarning);
  const { isStandingBy } = competingTargets;
  function warnOfUpdate(text: string): void {
    try {
      onWarning(text);
    } catch (error) {
      guard.fail(error);
    }
  }
  const forUpdates = {
    client,
    lease,
    timeoutMilliseconds,
    drainPodSelector,
    clock,
    onWarning: warnOfUpdate,
    isStandingBy,
  };
  const updates = update && startUpdates({ ...forUpdates, update: update as Update }, stop);

  let lastAlert: string | undefined;
  const onApplied: NodeRolloutOptions['onApplied'] = (plan, snapshot) => {
    if (plan.record !== snapshot.record && !isStandingBy()) {
      competingTargets.stored(snapshot.target);
    }
    updates?.follow(snapshot.target, snapshot.nodes as readonly Node[]);
    // The policy cannot change, so `runNodePool` warns of deletions once.
    for (const { code, detail, help } of plan.warnings) {
      if (code !== 'DELETES_PROTECTED_PODS') onWarning(`${detail}; ${help}`);
    }
    const alert = plan.poolStatus.needsPerson ?? (isEmpty(plan) ? plan.blocker : undefined);
    const subject = alert && `${alert.code} ${alert.action?.node}`;
    if (alert !== undefined && subject !== lastAlert) onWarning(alert.detail);
    lastAlert = subject;
    tellApplied?.(plan, snapshot);
  };
  const isBusy = updates?.isBusy;
  const shared = {
    target: client,
    clock,
    recorder,
    metrics,
    onWatching,
    onAnswer,
    onWarning,
    isFinal,
    onApplied,
    isBusy,
  };
  let plan: NodesPlan | undefined;
  try {
    plan = await runNodePool(
      labelledPool(options, competingTargets),
      shared,
      AbortSignal.any([stop, guard.signal]),
    );
    guard.signal.throwIfAborted();
  } catch (error) {
    if (isBusy?.()) {
      warnOfUpdate(
        `the rollout ends once its running updates have finished: ${describeError(error)}`,
      );
    }
    throw error;
  } finally {
    await updates?.close();
    await resign(options, competingTargets.resignation());
    guard.end();
  }
  guard.signal.throwIfAborted();
  return plan;
}

/** Tells other replicas that this one has stopped. If that fails, they only wait longer. */
async function resign(
  { client, lease: { namespace, name } }: NodeRolloutOptions,
  annotations: object | undefined,
): Promise<void> {
  if (annotations === undefined) return;
  const body = { metadata: { annotations } };
  const signal = AbortSignal.timeout(resignMilliseconds);
  await client
    .patch(resources.leases, { namespace, name }, { type: 'merge', body }, { signal })
    .catch(() => undefined);
}

function labelledPool(
  options: NodeRolloutOptions,
  competingTargets: CompetingTargets,
): NodePoolKind<NodesPlan, NodesSnapshot> {
  const { labels, policy = {}, gates = [], isUpdated } = options;
  const address = { namespace: options.lease.namespace, name: options.lease.name };
  const settings = () => ({
    target: typeof options.target === 'function' ? options.target() : options.target,
    setAside: options.setAside?.(),
    updateStrategy: resolveStrategy(options),
  });
  return {
    pool: address.name,
    lease: address,
    labels,
    policy,
    settings,
    followsDepartedNodes: true,
    standBy(lease) {
      const { target } = settings();
      const next = competingTargets.decide(
        lease,
        target,
        annotationOf(lease, updatingAnnotation) !== undefined,
      );
      if (next !== 'ask') return next === 'wait' ? [] : undefined;
      const question = leaseStep(address, lease, { annotations: { [questionAnnotation]: target } });
      return [{ ...question, isRecord: false, onApplied: () => competingTargets.asked(target) }];
    },
    async plan(
      { lease, ...objects },
      { now, unwritable, evictions, answers, heartbeats, otherNodes, replicas },
    ) {
      const matched = objects.nodes.filter((node) => hasLabels(node, labels));
      const nodes = matched.filter((node) => !isGardeners(node));
      const others = new Map(
        [...otherNodes(), ...objects.nodes].map((node) => [nameOf(node), node]),
      );
      const stored = { record: annotationOf(lease, recordAnnotation), pods: objects.pods };
      const steering = lease?.metadata?.annotations ?? {};
      const facts = {
        unwritable,
        evictions,
        answers,
        heartbeats,
        steering,
        replicas: await replicas(stored),
      };
      const { updateStrategy, setAside, target: own } = settings();
      const abandoned = competingTargets.abandonedTarget();
      const target = abandoned ?? own;
      const snapshot = {
        ...objects,
        ...stored,
        target,
        setAside,
        ...facts,
        nodes,
        otherNodes: [...others.values()],
      };
      const refusals: Refusals = new Map();
      const asked = {
        gates: gates.map((gate) => noting(gate, refusals)),
        isUpdated: isUpdated && ((node: Node) => isUpdated(node, target)),
        updateStrategy,
      };
      const nodesPlan = planNodes(snapshot, policy, now, asked);
      const reported = () => ({ isRunning: annotationOf(lease, updatingAnnotation) !== undefined });
      if (abandoned !== undefined) {
        return {
          plan: asAbandoned(nodesPlan, snapshot, own),
          snapshot,
          steps: [],
          requeueAt: Infinity,
          stored: reported,
        };
      }
      const explained = withGardenersNodes(
        withHelpForLabels(nodesPlan, labels),
        matched.filter(isGardeners),
      );
      const plan = options.update === undefined ? explained : forOwnUpdates(explained);
      // Null removes the annotation in a patch, but would be stored as an empty string in a new
      // Lease.
      const updating = isOver(plan.poolStatus) ? lease && null : findUnavailableAfter(plan).join();
      const annotations = {
        ...(plan.record !== stored.record && {
          [recordAnnotation]: plan.record,
          [targetAnnotation]: target,
          [updatingAnnotation]: updating,
        }),
        ...competingTargets.annotationsFor(lease, target),
      };
      const described = describeNodesLease(lease, {
        ...snapshot,
        labels,
        policy,
        options: asked,
        refusals,
      });
      const metadata =
        Object.keys(annotations).length === 0
          ? described
          : { ...described, annotations: { ...described?.annotations, ...annotations } };
      return {
        plan,
        snapshot,
        steps: [
          ...(metadata === undefined ? [] : [leaseStep(address, lease, metadata)]),
          ...plan.decisions,
        ],
        requeueAt: now.getTime() + (plan.requeueAfter ?? Infinity),
        stored: reported,
      };
    },
    storedIn: (lease) => ({ record: annotationOf(lease, recordAnnotation) }),
  };
}

/** A function that returns undefined must not turn a manual pool into an automatic one. */
function resolveStrategy({ updateStrategy }: NodeRolloutOptions): NodesOptions['updateStrategy'] {
  if (typeof updateStrategy !== 'function') return updateStrategy;
  const strategy: NodesOptions['updateStrategy'] = updateStrategy();
  if (strategy === undefined) {
    throw new TypeError(
      'runNodeRollout: "updateStrategy" must return AutoInPlaceUpdate or ManualInPlaceUpdate.',
    );
  }
  return strategy;
}

type Refusals = Map<string, NonNullable<ReturnType<Gate>>>;

/**
 * Notes the refusals of a caller's gate, which the Lease then shows to `kubectl inplace`. What is
 * not a function is left for `planNodes` to refuse.
 */
function noting(gate: Gate, refusals: Refusals): Gate {
  if (typeof gate !== 'function') return gate;
  return (node, facts) => {
    const answer = gate(node, facts);
    if (answer !== undefined) refusals.set(nameOf(node), answer);
    return answer;
  };
}

const annotationOf = (lease: KubeObject | undefined, key: string): string | undefined =>
  lease?.metadata?.annotations?.[key];

/** Of two replicas that read the same Lease, or none, only one succeeds. */
function leaseStep(
  object: NodeRolloutOptions['lease'],
  lease: KubeObject | undefined,
  metadata: object,
): Step {
  const address = { store: 'target', resource: resources.leases, object } as const;
  const write: Write =
    lease === undefined
      ? { ...address, verb: 'create', body: { metadata: { ...object, ...metadata } } }
      : {
          ...address,
          verb: 'patch',
          type: 'merge',
          body: { metadata: { resourceVersion: lease.metadata?.resourceVersion, ...metadata } },
        };
  return {
    kind: 'record',
    subject: `Lease/${object.name}`,
    why: write.verb,
    writes: [write],
    isRequired: true,
    isRecord: true,
  };
}

/**
 * The planner times an update from its ready mark, which another clock may have written, and which
 * may be older than the call after an outage or a crash. So the process that calls `update` keeps
 * its deadline instead. It also records every attempt, so that a bare success label ends no update.
 */
const forOwnUpdates = (plan: NodesPlan): NodesPlan => ({
  ...plan,
  decisions: plan.decisions.filter(
    ({ kind, writes }) => kind !== 'fail-overdue' && !writes.some(recordsAttempt),
  ),
});

const recordsAttempt = (write: Write): boolean =>
  write.verb === 'patch' && typeof annotationsOf(write.body)[marks.attempt] === 'string';

const isEmpty = ({ nodes, blocker }: NodesPlan): boolean =>
  nodes.length === 0 && blocker?.code === 'NOTHING_TO_SELECT';

/** The planner's help for an empty pool names its own argument. */
function withHelpForLabels(plan: NodesPlan, labels: NodeRolloutOptions['labels']): NodesPlan {
  if (!isEmpty(plan)) return plan;
  const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  const cause = `the pool has no nodes, because none has the labels ${selector.join()}`;
  const help = 'check the option "labels", or label the nodes';
  const blocker: Blocker = { ...plan.blocker!, cause, help, detail: `${cause}; ${help}` };
  const { poolStatus } = plan;
  return {
    ...plan,
    blocker,
    poolStatus: { ...poolStatus, blocker, needsPerson: poolStatus.needsPerson && blocker },
  };
}

/**
 * machine-controller-manager acts on the same marks, so it would update such a node a second time.
 */
const isGardeners = ({ metadata }: Node): boolean => metadata?.labels?.[marks.pool] !== undefined;

/** Once the other nodes are done, names those that were left out. */
function withGardenersNodes(plan: NodesPlan, nodes: readonly Node[]): NodesPlan {
  if (nodes.length === 0 || (!plan.isComplete && plan.nodes.length > 0)) return plan;
  const cause = `Gardener updates ${listed(nodes.map(nameOf))}, as the label ${marks.pool} shows`;
  return stoppedBy(plan, cause, 'choose labels that match only nodes without a Machine');
}

/**
 * What a replica on standby reports once the one in charge is gone. It writes nothing, and calls no
 * check or hook.
 */
function asAbandoned(
  plan: NodesPlan,
  { target, record = plan.record }: NodesSnapshot,
  own: string,
): NodesPlan {
  const cause = `the replica with the target ${target} is gone, and the Lease does not show its rollout as finished`;
  const help = `start a replica with ${target} to finish it, or restart this one to return the pool to ${own}`;
  return stoppedBy(
    { ...plan, record, decisions: [], calls: [], reliesOn: [], warnings: [] },
    cause,
    help,
  );
}

function stoppedBy(plan: NodesPlan, cause: string, help: string): NodesPlan {
  const blocker: Blocker = { code: 'MANAGED_ELSEWHERE', cause, help, detail: `${cause}; ${help}` };
  return {
    ...plan,
    isComplete: false,
    blocker,
    poolStatus: { ...plan.poolStatus, state: 'stopped', blocker, needsPerson: blocker },
  };
}

/**
 * The nodes that are not back once the plan is applied. At most as many as a pool has slots, so
 * that they fit beside the record.
 */
const findUnavailableAfter = ({ decisions, poolStatus }: NodesPlan): readonly string[] =>
  [
    ...new Set([
      ...decisions
        .filter(({ kind }) => kind === 'select')
        .map(({ subject }) => subject.replace('Node/', '')),
      ...poolStatus.nodes
        .filter(({ state }) => state === 'updating' || state === 'failed')
        .map(({ name }) => name),
    ]),
  ].slice(0, 200);
