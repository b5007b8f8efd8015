import { isRecord, marks, type Node, requireOptions, resources } from '@gardener-inplace/api';
import { listed, nameOf, own } from '@gardener-inplace/api/helpers';
import { type KubeClient, type KubeObject, readReplicas } from '@gardener-inplace/kube-runtime';
import {
  awaitedWorkloads,
  type Blocker,
  blockerCodes,
  describeNodesLease,
  evictedWorkloads,
  type Gate,
  holdsSlot,
  type NodeReport,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  type Write,
} from '@gardener-inplace/state-machine';
import { refuseCommands } from '../calls/policy.js';
import type { ConductorOptions } from './conductor.js';
import { isOver } from './observe.js';
import type { NodePoolPlan, NodePoolPlanner } from './planner.js';
import { hasLabels, isLabel } from './reader.js';
import { runNodePool } from './run.js';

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

interface RolloutPlan extends NodePoolPlan {
  readonly source: NodesPlan;
  readonly target: string;
}

const recordAnnotation = 'inplace.gardener.cloud/nodes-record';
/** The record is opaque, so its target is stored beside it. While a rollout runs, so are the nodes that are not back. */
const targetAnnotation = 'inplace.gardener.cloud/nodes-target';
const updatingAnnotation = 'inplace.gardener.cloud/nodes-updating';

/**
 * Updates a pool of nodes that have no Machine, with `planNodes`: it drains them, waits for their agents and returns them to service.
 * Several replicas may run at once. Resolves with the first final plan, or with undefined once the signal aborts.
 *
 * Nodes with the label `worker.gardener.cloud/pool` are left out, because Gardener updates them. The rollout is not complete while `labels`
 * matches one.
 *
 * @throws the errors of `runConductor`; TypeError if an option, the target or the answer of a gate is invalid.
 * @example await runNodeRollout({ client, labels: { pool: 'metal' }, lease: { namespace: 'ops', name: 'metal' }, target: 'v2' }, signal);
 */
export async function runNodeRollout(options: NodeRolloutOptions, signal: AbortSignal): Promise<NodesPlan | undefined> {
  requireOptions('runNodeRollout', options, ['client', 'labels', 'lease', 'target']);
  const { client, labels, lease, clock, recorder, metrics, onWatching, onAnswer, onWarning, isFinal, onApplied } = options;
  requireOptions('runNodeRollout: lease', lease, ['namespace', 'name']);
  if (!isRecord(labels) || !Object.entries(labels).every(isLabel))
    throw new TypeError('runNodeRollout: "labels" must map label keys to label values, such as { pool: "metal" }.');
  if (Object.keys(labels).length === 0) throw new TypeError('runNodeRollout: "labels" is empty, which would select every node.');
  if (Object.hasOwn(labels, marks.pool)) throw new TypeError(`runNodeRollout: Gardener updates ${marks.pool} pools; use runConductor.`);
  refuseCommands('runNodeRollout', options.policy ?? {});
  const last = await runNodePool(
    nodesPlanner(options),
    {
      ...{ target: client, clock, recorder, metrics, onWatching, onAnswer, onWarning },
      isFinal: ({ source }) => isFinal?.(source) ?? false,
      onApplied({ source }, snapshot) {
        for (const { detail, help } of source.warnings) onWarning?.(`${detail}; ${help}`);
        onApplied?.(source, snapshot);
      },
    },
    signal,
  );
  return last?.source;
}

function nodesPlanner(options: NodeRolloutOptions): NodePoolPlanner<RolloutPlan, NodesSnapshot> {
  const { client, labels, policy = {}, gates = [], isUpdated } = options;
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
    async plan({ lease, ...objects }, { now, skipped, evictions, answers, otherNodes, signal }) {
      const matched = objects.nodes.filter((node) => hasLabels(node, labels));
      const nodes = matched.filter((node) => !isGardeners(node));
      const others = new Map([...otherNodes(), ...objects.nodes].map((node) => [nameOf(node), node]));
      const stored = { record: annotationOf(lease, recordAnnotation), pods: objects.pods };
      const replicas = await readReplicas(client, awaitedWorkloads(stored), { signal });
      const snapshot = {
        ...objects,
        ...stored,
        ...settings(),
        nodes,
        otherNodes: [...others.values()],
        evictions,
        replicas,
        ...(answers && { answers }),
      };
      const { target } = snapshot;
      const writable: Gate = (node) =>
        skipped.has(nameOf(node)) ? { code: 'NODES_SKIPPED', cause: skipped.get(nameOf(node))! } : undefined;
      const refusals: Refusals = new Map();
      const asked = {
        gates: [writable, ...gates.map((gate) => noting(gate, refusals))],
        isUpdated: isUpdated && ((node: Node) => isUpdated(node, target)),
      };
      const found = planNodes(snapshot, policy, now, asked);
      const source = withGardenersNodes(found, matched.filter(isGardeners));
      if (source !== found) options.onWarning?.(source.blocker!.detail);
      const status = statusOf(source);
      // Null removes the annotation in a patch, but would be stored as an empty string in a new Lease.
      const updating = isOver(status.state) ? lease && null : awayAfter(source, status).join();
      const annotations = { [recordAnnotation]: source.record, [targetAnnotation]: target, [updatingAnnotation]: updating };
      const described = describeNodesLease(lease, { ...snapshot, labels, policy, options: asked, refusals });
      const metadata =
        source.record === stored.record ? described : { ...described, annotations: { ...described?.annotations, ...annotations } };
      const writes = metadata === undefined ? [] : [leaseWrite(address, lease, metadata)];
      const requeueAt = source.requeueAfter === undefined ? undefined : new Date(now.getTime() + source.requeueAfter).toISOString();
      return { snapshot, plan: { ...source, ...status, source, target, writes, requeueAt } };
    },
    kindOf: () => 'record',
    startsRollout: ({ state, target }, lease) => state !== 'done' && annotationOf(lease, targetAnnotation) !== target,
    updating: (lease) => annotationOf(lease, updatingAnnotation)?.split(','),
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
function leaseWrite(object: NodeRolloutOptions['lease'], lease: KubeObject | undefined, metadata: object): Write {
  const address = { store: 'target', resource: resources.leases, object } as const;
  return lease === undefined
    ? { ...address, verb: 'create', body: { metadata: { ...object, ...metadata } } }
    : { ...address, verb: 'patch', type: 'merge', body: { metadata: { resourceVersion: lease.metadata?.resourceVersion, ...metadata } } };
}

/** machine-controller-manager acts on the same marks, so it would update such a node a second time. */
const isGardeners = ({ metadata }: Node): boolean => metadata?.labels?.[marks.pool] !== undefined;

/** Once the other nodes are done, names those that were left out. */
function withGardenersNodes(plan: NodesPlan, nodes: readonly Node[]): NodesPlan {
  if (nodes.length === 0 || (!plan.isComplete && plan.nodes.length > 0)) return plan;
  const cause = `Gardener updates ${listed(nodes.map(nameOf))}, as the label ${marks.pool} shows`;
  const help = 'choose labels that match only nodes without a Machine';
  return { ...plan, isComplete: false, blocker: { code: 'MANAGED_ELSEWHERE', cause, help, detail: `${cause}; ${help}` } };
}

const needsPerson = (blocker: Blocker | undefined): boolean =>
  own<{ readonly needs?: string }>(blockerCodes, blocker?.code ?? '')?.needs === 'person';

/** The plan in the words of the Events and metrics. */
function statusOf({ isComplete, blocker, nodes: reports }: NodesPlan): Pick<NodePoolPlan, 'state' | 'nodes'> {
  const nodes = reports.map((report) => ({ name: report.node, state: stateOf(report), detail: report.detail }));
  if (isComplete) return { nodes, state: 'done' };
  if (nodes.some(({ state }) => state === 'updating')) return { nodes, state: 'rolling' };
  const open = reports.filter(({ isUpdated }) => !isUpdated);
  if (open.length > 0 && open.every(({ waitsFor }) => waitsFor === 'HELD')) return { nodes, state: 'held' };
  return { nodes, state: needsPerson(blocker) || nodes.some(({ state }) => state === 'failed') ? 'stopped' : 'waiting' };
}

/** The nodes that are not back once the plan is applied. At most as many as a pool has slots, so that they fit beside the record. */
const awayAfter = ({ decisions }: NodesPlan, { nodes }: Pick<NodePoolPlan, 'nodes'>): readonly string[] =>
  [
    ...decisions.filter(({ kind }) => kind === 'select').map(({ subject }) => subject.replace('Node/', '')),
    ...nodes.filter(({ state }) => state === 'updating' || state === 'failed').map(({ name }) => name),
  ].slice(0, 200);

function stateOf({ phase, isUpdated, waitsFor, blocker }: NodeReport): NodePoolPlan['nodes'][number]['state'] {
  if (waitsFor === 'SET_ASIDE') return 'waiting';
  if (phase === 'Failed') return 'failed';
  // `until` is when such a node begins to count as failed.
  if (waitsFor === 'NODE_LOST' || waitsFor === 'NODE_WORSE') return blocker.until === undefined ? 'failed' : 'updating';
  return isUpdated ? 'done' : holdsSlot(phase) ? 'updating' : 'waiting';
}
