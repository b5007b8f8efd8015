import { isRecord, marks, type Node, requireOptions, resources } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { type KubeClient, type KubeObject, systemClock } from '@gardener-inplace/kube-runtime';
import {
  type Blocker,
  type Gate,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  type Write,
} from '@gardener-inplace/rollout';
import { describeNodesLease } from '@gardener-inplace/rollout/nodes';
import { resolvePolicy } from '@gardener-inplace/rollout/policy';
import { evictedWorkloads } from '@gardener-inplace/rollout/reading';
import { refuseCommands, refuseTypos } from '../calls/policy.js';
import type { Step } from '../loop/driver.js';
import { isOver } from '../loop/events.js';
import type { ConductorOptions } from './conductor.js';
import type { NodePoolKind } from './driver.js';
import { hasLabels, isLabel } from './reader.js';
import { runNodePool } from './run.js';
import { startUpdates, type Update } from './updates.js';

/** The nodes that `runNodeRollout` updates, what to, and where it keeps its record. The inherited options are those of a conductor. */
export interface NodeRolloutOptions extends Pick<
  ConductorOptions,
  'clock' | 'recorder' | 'metrics' | 'onWatching' | 'onAnswer' | 'onWarning'
> {
  /** API server that holds Nodes and Pods. */
  readonly client: KubeClient;
  /** A node with all of these labels belongs to the pool. At least one is required. Pools must not overlap. */
  readonly labels: Readonly<Record<string, string>>;
  /** The Lease that holds the record, one per pool. It is created if it is missing. Its name is the pool's name in metrics and Events. */
  readonly lease: { readonly namespace: string; readonly name: string };
  /** What the nodes are to run, such as a version. A function is asked at least every 10 seconds. All replicas must agree on it. */
  readonly target: string | (() => string);
  /**
   * Updates one drained node. It has succeeded if it resolves, and failed if it throws. It is called once per attempt, and again only after
   * a crash or a retry. `signal` aborts at the policy's `updateTimeout`, and when the rollout's own signal does. Default: agents update
   * the nodes.
   */
  readonly update?:
    | ((node: Node & { readonly metadata: { readonly name: string } }, target: string, signal: AbortSignal) => unknown)
    | undefined;
  /** The limit and the rollout policy. Default: one node at a time. */
  readonly policy?: PoolPolicy | undefined;
  /** Your own reasons to keep a node from starting. They are asked at least every 30 seconds. Default: none. */
  readonly gates?: readonly Gate[] | undefined;
  /** Whether a node runs the target, for example by its kubelet version. Default: whether a rollout has updated it to the target. */
  readonly isUpdated?: ((node: Node, target: string) => boolean) | undefined;
  /** Returns the nodes that the rollout goes on without, by name. It is asked as often as `target`. Default: none. */
  readonly setAside?: (() => NodesSnapshot['setAside']) | undefined;
  /** Whether to end with this plan. Default: never, so new targets and new nodes are rolled out too. */
  readonly isFinal?: ((plan: NodesPlan) => boolean) | undefined;
  /** Called when the record of a plan is stored and its decisions have been sent, with the snapshot that holds its target. */
  readonly onApplied?: ((plan: NodesPlan, snapshot: NodesSnapshot) => void) | undefined;
}

const recordAnnotation = 'inplace.gardener.cloud/nodes-record';
/** The record is opaque, so its target is stored beside it. While a rollout runs, so are the nodes that are not back. */
const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
const updatingAnnotation = 'inplace.gardener.cloud/nodes-updating';

/**
 * Updates a pool of nodes that have no Machine, with `planNodes`: it drains them, calls `update` or waits for their agents, and
 * returns them to service. Several replicas may run at once. Resolves with the first final plan, or with undefined once the signal aborts.
 * Either way it waits for the calls of `update` that are running.
 *
 * Nodes with the label `worker.gardener.cloud/pool` are left out, because Gardener updates them. The rollout is not complete while `labels`
 * matches one.
 *
 * @throws the errors of `runConductor`; TypeError if an option, the target or the answer of a gate is invalid.
 * @example await runNodeRollout({ client, labels: { pool: 'metal' }, lease: { namespace: 'ops', name: 'metal' }, target: 'v2' }, signal);
 */
export async function runNodeRollout(options: NodeRolloutOptions, signal: AbortSignal): Promise<NodesPlan | undefined> {
  requireOptions('runNodeRollout', options, ['client', 'labels', 'lease', 'target']);
  const { client, labels, lease, clock, recorder, metrics, onWatching, onAnswer, onWarning, isFinal, update } = options;
  requireOptions('runNodeRollout: lease', lease, ['namespace', 'name']);
  if (!isRecord(labels) || !Object.entries(labels).every(isLabel))
    throw new TypeError('runNodeRollout: "labels" must map label keys to label values, such as { pool: "metal" }.');
  if (Object.keys(labels).length === 0) throw new TypeError('runNodeRollout: "labels" is empty, which would select every node.');
  if (Object.hasOwn(labels, marks.pool)) throw new TypeError(`runNodeRollout: Gardener updates ${marks.pool} pools; use runConductor.`);
  refuseCommands('runNodeRollout', options.policy ?? {});
  refuseTypos('runNodeRollout', options.policy ?? {});
  if (update !== undefined && typeof update !== 'function') throw new TypeError('runNodeRollout: "update" must be a function.');
  const timeoutMilliseconds = resolvePolicy(options.policy ?? {}).updateTimeoutMilliseconds;
  const warn = (text: string): void => onWarning?.(text);
  const updates =
    update &&
    startUpdates({ client, lease, update: update as Update, timeoutMilliseconds, clock: clock ?? systemClock, onWarning: warn }, signal);
  const onApplied: NodeRolloutOptions['onApplied'] = (plan, snapshot) => {
    updates?.follow(snapshot.nodes as readonly Node[]);
    for (const { detail, help } of plan.warnings) onWarning?.(`${detail}; ${help}`);
    options.onApplied?.(plan, snapshot);
  };
  const shared = { target: client, clock, recorder, metrics, onWatching, onAnswer, onWarning, isFinal, onApplied };
  const running = runNodePool(labelledPool(options), shared, signal);
  await updates?.close(
    await running.then(
      () => false,
      () => true,
    ),
  );
  return running;
}

function labelledPool(options: NodeRolloutOptions): NodePoolKind<NodesPlan, NodesSnapshot> {
  const { labels, policy = {}, gates = [], isUpdated } = options;
  const address = { namespace: options.lease.namespace, name: options.lease.name };
  const settings = () => ({
    target: typeof options.target === 'function' ? options.target() : options.target,
    setAside: options.setAside?.(),
  });
  return {
    pool: address.name,
    lease: address,
    labels,
    policy,
    settings,
    followsLeavers: true,
    async plan({ lease, ...objects }, { now, unwritable, evictions, answers, heartbeats, otherNodes, replicas }) {
      const matched = objects.nodes.filter((node) => hasLabels(node, labels));
      const nodes = matched.filter((node) => !isGardeners(node));
      const others = new Map([...otherNodes(), ...objects.nodes].map((node) => [nameOf(node), node]));
      const stored = { record: annotationOf(lease, recordAnnotation), pods: objects.pods };
      const steering = lease?.metadata?.annotations ?? {};
      const facts = { unwritable, evictions, answers, heartbeats, steering, replicas: await replicas(stored) };
      const snapshot = { ...objects, ...stored, ...settings(), ...facts, nodes, otherNodes: [...others.values()] };
      const { target } = snapshot;
      const refusals: Refusals = new Map();
      const asked = {
        gates: gates.map((gate) => noting(gate, refusals)),
        isUpdated: isUpdated && ((node: Node) => isUpdated(node, target)),
      };
      const found = planNodes(snapshot, policy, now, asked);
      const plan = withGardenersNodes(found, matched.filter(isGardeners));
      if (plan !== found) options.onWarning?.(plan.blocker!.detail);
      // Null removes the annotation in a patch, but would be stored as an empty string in a new Lease.
      const updating = isOver(plan.poolStatus) ? lease && null : awayAfter(plan).join();
      const annotations = { [recordAnnotation]: plan.record, [targetAnnotation]: target, [updatingAnnotation]: updating };
      const described = describeNodesLease(lease, { ...snapshot, labels, policy, options: asked, refusals });
      const metadata =
        plan.record === stored.record ? described : { ...described, annotations: { ...described?.annotations, ...annotations } };
      return {
        plan,
        snapshot,
        steps: [...(metadata === undefined ? [] : [leaseStep(address, lease, metadata)]), ...plan.decisions],
        requeueAt: now.getTime() + (plan.requeueAfter ?? Infinity),
        stored: () => ({ isRunning: annotationOf(lease, updatingAnnotation) !== undefined }),
      };
    },
    evictedWorkloads: (lease) => evictedWorkloads({ record: annotationOf(lease, recordAnnotation) }),
  };
}

type Refusals = Map<string, NonNullable<ReturnType<Gate>>>;

/** The Lease repeats the answers of the caller's gates, for `kubectl inplace`. What is not a function is left for `planNodes` to refuse. */
function noting(gate: Gate, refusals: Refusals): Gate {
  if (typeof gate !== 'function') return gate;
  return (node, facts) => {
    const answer = gate(node, facts);
    if (answer !== undefined) refusals.set(nameOf(node), answer);
    return answer;
  };
}

const annotationOf = (lease: KubeObject | undefined, key: string): string | undefined => lease?.metadata?.annotations?.[key];

/** Of two replicas that read the same Lease, or none, only one succeeds. */
function leaseStep(object: NodeRolloutOptions['lease'], lease: KubeObject | undefined, metadata: object): Step {
  const address = { store: 'target', resource: resources.leases, object } as const;
  const write: Write =
    lease === undefined
      ? { ...address, verb: 'create', body: { metadata: { ...object, ...metadata } } }
      : { ...address, verb: 'patch', type: 'merge', body: { metadata: { resourceVersion: lease.metadata?.resourceVersion, ...metadata } } };
  return { kind: 'record', subject: `Lease/${object.name}`, why: write.verb, writes: [write], isRequired: true, isRecord: true };
}

/** machine-controller-manager acts on the same marks, so it would update such a node a second time. */
const isGardeners = ({ metadata }: Node): boolean => metadata?.labels?.[marks.pool] !== undefined;

/** Once the other nodes are done, names those that were left out. */
function withGardenersNodes(plan: NodesPlan, nodes: readonly Node[]): NodesPlan {
  if (nodes.length === 0 || (!plan.isComplete && plan.nodes.length > 0)) return plan;
  const cause = `Gardener updates ${listed(nodes.map(nameOf))}, as the label ${marks.pool} shows`;
  const help = 'choose labels that match only nodes without a Machine';
  const blocker: Blocker = { code: 'MANAGED_ELSEWHERE', cause, help, detail: `${cause}; ${help}` };
  return { ...plan, isComplete: false, blocker, poolStatus: { ...plan.poolStatus, state: 'stopped', blocker, needsPerson: blocker } };
}

/** The nodes that are not back once the plan is applied. At most as many as a pool has slots, so that they fit beside the record. */
const awayAfter = ({ decisions, poolStatus }: NodesPlan): readonly string[] =>
  [
    ...new Set([
      ...decisions.filter(({ kind }) => kind === 'select').map(({ subject }) => subject.replace('Node/', '')),
      ...poolStatus.nodes.filter(({ state }) => state === 'updating' || state === 'failed').map(({ name }) => name),
    ]),
  ].slice(0, 200);
