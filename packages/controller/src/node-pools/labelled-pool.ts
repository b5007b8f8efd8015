// How `runNodeRollout` plans its pool: it builds the snapshot for `planNodes`, and turns the plan
// into steps, of which the first stores the record in the Lease.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import {
  type Gate,
  type NodesOptions,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  type Write,
} from '@gardener-inplace/rollout';
import {
  adaptPlanToPool,
  annotateRecord,
  type AnnotationChanges,
  describeNodesLease,
  isGardenerNode,
  readSharedLease,
  reportAbandonedRollout,
  rolloutIdOf,
} from '@gardener-inplace/rollout/internal';
import type { Step } from '../loop/driver.js';
import { isRolloutOver } from '../loop/pool-status.js';
import type { CompetingTargets } from './competing-targets.js';
import { hasLabels } from './labels.js';
import type { NodeRolloutOptions } from './node-rollout-options.js';
import type { NodePoolKind, PassFacts, PlannerResult } from './pool-kind.js';
import { lastOfEachName, type NodePoolObjects } from './reader.js';
import { invalidTargetRefusal, type TargetReader } from './target-reader.js';

type LeaseAddress = NodeRolloutOptions['lease'];

interface LabelledPool extends Pick<NodeRolloutOptions, 'labels' | 'isUpdated'> {
  /** Each plan reads its `Settings` from these. */
  readonly options: NodeRolloutOptions;
  readonly address: LeaseAddress;
  readonly policy: PoolPolicy;
  readonly gates: NonNullable<NodeRolloutOptions['gates']>;
  readonly competingTargets: CompetingTargets;
  readonly target: TargetReader;
}

/** The options that may be functions, and so may change between plans. */
interface Settings {
  readonly target: string;
  readonly isTargetValid: boolean;
  readonly setAside: NodesSnapshot['setAside'];
  readonly updateStrategy: NodesOptions['updateStrategy'];
}

/** What the caller's gates have refused in one plan, by node name. */
type GateRefusals = Map<string, NonNullable<ReturnType<Gate>>>;

interface LeaseChanges {
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations: AnnotationChanges;
}

export function createLabelledPool(
  options: NodeRolloutOptions,
  competingTargets: CompetingTargets,
  target: TargetReader,
): NodePoolKind<NodesPlan, NodesSnapshot> {
  const { labels, policy = {}, gates = [], isUpdated } = options;
  const address = { namespace: options.lease.namespace, name: options.lease.name };
  const pool = { options, address, labels, policy, gates, isUpdated, competingTargets, target };
  return {
    pool: address.name,
    policy,
    labels,
    lease: address,
    followsDepartedNodes: true,
    storedIn: (lease) => ({ record: readSharedLease(lease).record }),
    plan: (objects, facts) => planPool(pool, objects, facts),
    settings: () => readSettings(pool),
    standBy: (lease) => planStandby(pool, lease),
  };
}

async function planPool(
  pool: LabelledPool,
  { lease, ...objects }: NodePoolObjects,
  facts: PassFacts,
): Promise<PlannerResult<NodesPlan, NodesSnapshot>> {
  const { options, labels, policy, gates, isUpdated, competingTargets } = pool;
  const { record, isRunning } = readSharedLease(lease);
  const reporting = { stored: () => ({ isRunning }) };
  const labelledNodes = objects.nodes.filter((node) => hasLabels(node, labels));
  const knownNodes = lastOfEachName([...facts.otherNodes(), ...objects.nodes]);
  const replicas = await facts.replicas({ record, pods: objects.pods });

  const { target: ownTarget, isTargetValid, setAside, updateStrategy } = readSettings(pool);
  const abandonedTarget = competingTargets.abandonedTarget();
  const target = abandonedTarget ?? ownTarget;
  const snapshot = {
    ...objects,
    id: rolloutIdOf(pool.address),
    record,
    target,
    setAside,
    unwritable: facts.unwritable,
    evictions: facts.evictions,
    answers: facts.answers,
    heartbeats: facts.heartbeats,
    steering: lease?.metadata?.annotations ?? {},
    replicas,
    nodes: labelledNodes.filter((node) => !isGardenerNode(node)),
    otherNodes: knownNodes,
  };

  const refusals: GateRefusals = new Map();
  const allGates = isTargetValid ? gates : [() => invalidTargetRefusal, ...gates];
  const plannerOptions = {
    gates: allGates.map((gate) => collectingRefusals(gate, refusals)),
    isUpdated: isUpdated && ((node: Node) => isUpdated(node, target)),
    updateStrategy,
  };
  const nodesPlan = planNodes(snapshot, policy, facts.now, plannerOptions);
  if (abandonedTarget !== undefined) {
    const report = reportAbandonedRollout(nodesPlan, snapshot, ownTarget);
    return { plan: report, snapshot, steps: [], requeueAt: Infinity, reporting };
  }

  const plan = adaptPlanToPool(nodesPlan, {
    labels,
    gardenerNodes: labelledNodes.filter(isGardenerNode),
    callsUpdate: options.update !== undefined,
  });
  const plannerInput = { ...snapshot, labels, policy, options: plannerOptions, refusals };
  const leaseSteps = planLeaseSteps(pool, lease, plan, plannerInput);
  const requeueAt = facts.now.getTime() + (plan.requeueAfter ?? Infinity);
  return { plan, snapshot, steps: [...leaseSteps, ...plan.decisions], requeueAt, reporting };
}

/**
 * Returns the step that updates the Lease, unless nothing changes. The Lease holds the record,
 * the answer to other replicas, and the description of the pool that `kubectl inplace` reads.
 */
function planLeaseSteps(
  { address, competingTargets }: LabelledPool,
  lease: KubeObject | undefined,
  plan: NodesPlan,
  plannerInput: Parameters<typeof describeNodesLease>[1],
): readonly Step[] {
  const { target } = plannerInput;
  const annotations = {
    ...annotateRecord(lease, { plan, target, isOver: isRolloutOver(plan.poolStatus) }),
    ...competingTargets.answer(lease, target),
  };
  const changes = addAnnotations(describeNodesLease(lease, plannerInput), annotations);
  return changes === undefined ? [] : [buildLeaseStep(address, lease, changes)];
}

/** Returns the steps of a replica that stands by, or undefined if it is this one's turn to plan. */
function planStandby(
  pool: LabelledPool,
  lease: KubeObject | undefined,
): readonly Step[] | undefined {
  const { address, competingTargets } = pool;
  const { target } = readSettings(pool);
  const turn = competingTargets.decide(lease, target);
  if (turn.kind === 'wait') return [];
  if (turn.kind !== 'ask') return undefined;

  const question = buildLeaseStep(address, lease, { annotations: turn.annotations });
  const onApplied = () => competingTargets.noteWrite('question', target);
  return [{ ...question, isRecord: false, onApplied }];
}

const readSettings = ({ options, target }: LabelledPool): Settings => ({
  target: target.read(),
  isTargetValid: target.isValid(),
  setAside: options.setAside?.(),
  updateStrategy: readStrategy(options),
});

function readStrategy({ updateStrategy }: NodeRolloutOptions): NodesOptions['updateStrategy'] {
  if (typeof updateStrategy !== 'function') return updateStrategy;

  // A function that returns undefined must not turn a manual pool into an automatic one.
  const strategy: NodesOptions['updateStrategy'] = updateStrategy();
  if (strategy === undefined) {
    throw new TypeError(
      'runNodeRollout: "updateStrategy" must return AutoInPlaceUpdate or ManualInPlaceUpdate.',
    );
  }
  return strategy;
}

/** Wraps a caller's gate to collect its refusals, which the Lease shows to `kubectl inplace`. */
function collectingRefusals(gate: Gate, refusals: GateRefusals): Gate {
  // `planNodes` reports a gate that is not a function.
  if (typeof gate !== 'function') return gate;

  return (node, facts) => {
    const refusal = gate(node, facts);
    if (refusal !== undefined) refusals.set(nameOf(node), refusal);
    return refusal;
  };
}

function addAnnotations(
  changes: LeaseChanges | undefined,
  annotations: AnnotationChanges,
): LeaseChanges | undefined {
  if (Object.keys(annotations).length === 0) return changes;
  return { ...changes, annotations: { ...changes?.annotations, ...annotations } };
}

/**
 * Builds the step that creates or patches the Lease. If two replicas have read the same Lease, or
 * none, the step succeeds for only one of them.
 */
function buildLeaseStep(
  address: LeaseAddress,
  lease: KubeObject | undefined,
  changes: LeaseChanges,
): Step {
  const destination = { store: 'target', resource: resources.leases, object: address } as const;
  const write: Write =
    lease === undefined
      ? { ...destination, verb: 'create', body: { metadata: { ...address, ...changes } } }
      : {
          ...destination,
          verb: 'patch',
          type: 'merge',
          body: { metadata: { resourceVersion: lease.metadata?.resourceVersion, ...changes } },
        };
  return {
    kind: 'record',
    subject: `Lease/${address.name}`,
    why: write.verb,
    writes: [write],
    isRequired: true,
    isRecord: true,
  };
}
