// Turns the snapshot of a pool without Machines into a rollout for the core: a `RolloutPool` and an
// `UpdateDriver`. `planNodes` uses them as they are, and an InPlacePool adds an `Overlay`.
import { marks, type Node } from '@gardener-inplace/api';
import {
  decodeNode,
  holdsSlot,
  isAgentUpdatingHost,
  poolNamedIn,
} from '@gardener-inplace/node-state/internal';
import { indexPods } from '../../drain/pods.js';
import { readPoolNode } from '../../node/pool-node.js';
import { describeNodeOutage, whyBeingRemoved } from '../../node/taints.js';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { readOnce } from '../../objects/shared-reading.js';
import type { PoolPolicy, ResolvedPolicy } from '../../policy/policy.js';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import { computeLimitUse, resolveManualLimit, resolvePolicyLimit } from '../../core/gates/limit.js';
import { poolKinds } from '../../core/kinds.js';
import type { NodeFacts, RolloutNode } from '../../core/node.js';
import { classifyDeparture, hasSlotInPool, withUpdateState } from '../../core/observe/nodes.js';
import { collectSlots } from '../../core/record/record.js';
import { takesNoSlot } from '../../core/record/set-aside.js';
import type { UpdateContext, UpdateDriver } from '../../core/steps/driver.js';
import type { Budget, ClusterFacts, Removal, RolloutPool } from '../../core/types.js';
import { type DepartedNodes, findDepartedCandidates } from './departed-nodes.js';
import { buildNodeFacts } from './node-facts.js';
import { findTurnBlocker, observeOtherRollouts, type OtherRollouts } from './other-rollouts.js';
import { lastRolloutOn, reachedTargetOf } from './reached-targets.js';
import type { NodesRecord } from './record.js';
import { type NodeReader, type ObservedSnapshot, observeSnapshot } from './snapshot.js';
import { explainUnconfirmedSuccess, judgeNodeSuccess } from './success.js';
import type { NodesOptions, NodesSnapshot } from './types.js';

/** What an InPlacePool knows beyond the snapshot of `planNodes`. */
export interface Overlay extends NodeReader {
  /** Overrides these fields of the pool. */
  readonly pool: Pick<RolloutPool, 'kind' | 'id' | 'isPaused'>;
  /** Overrides these members of the driver. */
  readonly driver: Partial<UpdateDriver>;
  /** Corrects the facts of a node by what its agent reports, and by what other pools do with it. */
  readonly completeNodeFacts: (member: NodeFacts) => NodeFacts;
  /** The nodes that another pool has claimed first. Our slots for them are void. */
  readonly claimedElsewhere: readonly string[];
  /** Whether a node's claim names a pool that is gone, or neither selects nor has recorded it. */
  readonly hasUnbackedClaim: (node: Node) => boolean;
  /** The records of the other pools. */
  readonly otherRecords: readonly string[];
  /**
   * Nodes that count as unavailable because of another pool: it has claimed them, or its record
   * cannot be read and may have a slot for them.
   */
  readonly awayElsewhere: readonly string[];
}

/** The rollout of a pool without Machines, with what only this driver knows about it. */
export interface NodesRollout {
  readonly rollout: UpdateContext;
  /** Undefined if there is no record, or if it cannot be read. */
  readonly record: NodesRecord | undefined;
  /** The `id` of the snapshot, under which the rollout notes what its nodes have reached. */
  readonly id: string | undefined;
  readonly others: OtherRollouts;
  /** Whether a success label alone can end an update. See `bare-results.ts`. */
  readonly takesBareSuccess: boolean;
  /** The nodes that have left the pool, and still have its marks. */
  readonly departed: DepartedNodes;
  /** Those of `departed` that were only candidates, and have no slot. */
  readonly departedCandidates: DepartedNodes;
}

/** The arguments of `createNodesRollout`, and what it has read from the snapshot. */
interface RolloutSources extends ObservedSnapshot {
  readonly snapshot: NodesSnapshot;
  readonly policy: ResolvedPolicy;
  readonly now: string;
  readonly options: NodesOptions;
  readonly overlay: Overlay | undefined;
  readonly others: OtherRollouts;
}

/** Creates the rollout of a pool without Machines. Only an InPlacePool passes an `overlay`. */
export function createNodesRollout(
  snapshot: NodesSnapshot,
  policy: ResolvedPolicy,
  now: string,
  options: NodesOptions,
  overlay?: Overlay,
): NodesRollout {
  const observed = observeSnapshot(snapshot, overlay);
  const { record, otherNodes, departed } = observed;

  const others = observeOtherRollouts(observed.foreignNodes, observed.setAside, now);
  const sources = { ...observed, snapshot, policy, now, options, overlay, others };
  const pool = { ...describePool(sources), ...overlay?.pool };
  const driver = { ...createDriver(sources, pool), ...overlay?.driver };
  const departedCandidates = findDepartedCandidates(otherNodes, pool.id);

  return {
    rollout: createRollout(pool, driver, policy, now),
    record,
    id: snapshot.id,
    others,
    // The agents of an InPlacePool name their target, and `isUpdated` knows more than a label does.
    takesBareSuccess: overlay === undefined && options.isUpdated === undefined,
    departed: [...departed, ...departedCandidates],
    departedCandidates,
  };
}

function describePool(sources: RolloutSources): RolloutPool {
  const { snapshot, record, policy, options, overlay, foreignNodes } = sources;
  const slots = findSlots(sources);
  const podsOn = readOnce(snapshot, indexPods, sources.objects.pods);
  const isAuto = options.updateStrategy !== 'ManualInPlaceUpdate';

  const factSources = {
    slots,
    podsOn,
    isAuto,
    policy,
    options,
    id: snapshot.id,
    record,
    foreignNodes,
  };
  const nodes = sources.members
    .map((decoded) => buildNodeFacts(factSources, decoded))
    .map((facts) => withUpdateState({ slots, record }, overlay?.completeNodeFacts(facts) ?? facts));

  return {
    kind: poolKinds.nodes,
    nodes,
    id: record?.id ?? snapshot.id ?? newPoolId(nodes, sources.now),
    size: nodes.length,
    isAuto,
    isPaused: snapshot.steering?.[marks.paused] === 'true',
    record,
    slots,
    setAside: sources.setAside,
    cluster: describeCluster(sources),
    podsOn,
  };
}

function findSlots(sources: RolloutSources): RolloutPool['slots'] {
  const { record, members, departed, nodesByName, overlay, foreignNodes } = sources;
  const holders = [...members.filter(({ phase }) => holdsSlot(phase)), ...departed];

  const slots = new Map(collectSlots(record, (name) => nodesByName.get(name), holders));
  for (const name of overlay?.claimedElsewhere ?? []) slots.delete(name);
  for (const name of foreignNodes.keys()) slots.delete(name);
  return slots;
}

/** Returns a unique id: two pools may begin at the same time, but not with the same node. */
function newPoolId([first]: readonly RolloutNode[], now: string): string | undefined {
  return first === undefined ? undefined : `${first.name}@${now}`;
}

function describeCluster(sources: RolloutSources): ClusterFacts {
  const { snapshot, objects, nodesByName, overlay } = sources;
  return {
    nodes: [...nodesByName.values()],
    ...objects,
    awayElsewhere: findUnavailableElsewhere(sources),
    otherRecords: overlay?.otherRecords,
    otherNodes: listNodesMissingFromCluster(snapshot),
    evictions: snapshot.evictions,
    replicas: snapshot.replicas,
    shootInfo: snapshot.shootInfo,
    answers: snapshot.answers,
    unwritable: snapshot.unwritable,
    heartbeats: snapshot.heartbeats,
    resourceSlices: snapshot.resourceSlices,
  };
}

/** Returns the core's `otherNodes`: those that the `nodes` of its `ClusterFacts` lack. */
function listNodesMissingFromCluster({ otherNodes }: NodesSnapshot): ClusterFacts['otherNodes'] {
  // The caller has not passed the rest of the cluster, so it is unknown to the core too.
  if (!otherNodes) return otherNodes;

  // `describeCluster` puts the caller's other nodes into `nodes`, so none is missing.
  return [];
}

/** Names the nodes that are unavailable for another pool's update that has not failed. */
function findUnavailableElsewhere({
  otherNodes,
  others,
  overlay,
}: RolloutSources): readonly string[] {
  const nodes = [...otherNodes, ...others.busyNodes.map(({ node }) => node)];
  const updating = nodes.filter((node) => {
    const { phase } = readPoolNode(node);
    const isUpdating = holdsSlot(phase) && phase !== 'Failed';
    return isUpdating && overlay?.hasUnbackedClaim(node) !== true;
  });
  return [...new Set([...updating.map(nameOf), ...(overlay?.awayElsewhere ?? [])])];
}

function createDriver(sources: RolloutSources, pool: RolloutPool): UpdateDriver {
  const { snapshot, record, policy, now, options } = sources;
  const isRecordDamaged = snapshot.record !== undefined && record === undefined;

  return {
    limit: countLimitUse(pool, policy, sources.departed),
    manualLimit: resolveManualLimit(policy, pool.size),
    unreadable: isRecordDamaged ? recordUnreadable('the stored state in "record"') : undefined,
    gates: listGates(sources),
    describeOutages: () => describeOutages(pool),

    followTargets: () => ({
      progress: record?.progress,
      memory: record?.memory,
      isNewRollout: record !== undefined && record.templateHash !== snapshot.target,
    }),
    disruptions: createPoolDisruptions(pool, policy, Date.parse(record?.startedAt ?? now)),
    // Staging is supported, but `planNodes` has no checksum of what is to be staged.
    staging: {},
    lostNodeDeadline: (_, since) => Date.parse(since) + policy.updateTimeoutMilliseconds,

    judgeSuccess: (member) => judgeNodeSuccess(member, options, snapshot.id),
    whyUnconfirmed: explainUnconfirmedSuccess,
    hasStored: ({ node }, target) => reachedTargetOf(node, snapshot.id) === target,
    isProtected: (member) => mayBeCanaryOfOtherRollout(sources, member),
    classifyRemoval: (name, uid) => classifyRemoval(sources, name, uid),
  };
}

/** Only the rollout that has updated a node last knows when its protection is over. */
function mayBeCanaryOfOtherRollout(
  { snapshot, overlay }: RolloutSources,
  { node, phase, marks: { lastUpdate } }: RolloutNode,
): boolean {
  if (phase !== 'Idle' || lastUpdate === undefined) return false;

  const isInPlacePool = overlay !== undefined;
  if (!isInPlacePool && snapshot.id === undefined) return false;
  if (poolNamedIn(lastUpdate) !== undefined) return !isInPlacePool;

  const program = lastRolloutOn(node);
  return program !== undefined && program !== snapshot.id;
}

function listGates({ options, others, now }: RolloutSources): UpdateDriver['gates'] {
  const gates = options.gates ?? [];
  if (others.foreignNodes.size === 0) return gates;
  return [(node) => findTurnBlocker(others, node, now), ...gates];
}

/**
 * Counts how much of the limit is in use. A member that is not set aside is one of three things:
 *
 * - It has a slot, and counts as `selected`, even if it still takes pods.
 * - It has no slot and is available (`isWorking`), and counts as `available`.
 * - It has no slot, and is out of service or with another pool. `computeLimitUse` counts this
 *   remainder as down.
 *
 * The core adds the slots that lost nodes keep.
 */
function countLimitUse(pool: RolloutPool, policy: PoolPolicy, departed: DepartedNodes): Budget {
  const { nodes, size, slots, setAside } = pool;
  const isSetAside = (name: string): boolean => takesNoSlot(setAside, name);

  // A node that has left the pool keeps its slot until it is given back, which waits for its agent.
  const departedSlots = countWhere(
    departed,
    (each) => isAgentUpdatingHost(each) && !isSetAside(nameOf(each.node)),
  );
  const memberSlots = countWhere(nodes, ({ name }) => slots.has(name) && !isSetAside(name));

  return computeLimitUse({
    replicas: size + departedSlots,
    maxUnavailable: resolvePolicyLimit(policy, size),
    available: countWhere(nodes, ({ name, isWorking }) => isWorking || isSetAside(name)),
    selected: memberSlots + departedSlots,
  });
}

/** Lists the members that `countLimitUse` counts as down, each as `name (cause)`. */
function describeOutages(pool: RolloutPool): readonly string[] {
  const isOutage = (member: RolloutNode): boolean =>
    !member.isAvailable && !hasSlotInPool(pool, member) && !takesNoSlot(pool.setAside, member.name);

  return pool.nodes.filter(isOutage).map(({ name, node, isInOtherPool }) => {
    const cause = isInOtherPool ? 'with another pool' : describeNodeOutage(node);
    return `${name} (${cause})`;
  });
}

/**
 * Says how a node that the record knows has left the pool, if anything shows that.
 * `unseen`: its Node is gone for an unknown reason. `elsewhere`: it still exists outside the pool.
 *
 * @param uid that of the Node in the record. A later Node with the same name has another.
 */
function classifyRemoval(
  { nodesByName, memberNames }: ObservedSnapshot,
  name: string,
  uid: string,
): Removal | undefined {
  // Without a Machine, only the Node could have shown that its removal was intended.
  const node = nodesByName.get(name);
  if (node === undefined) return 'unseen';

  if (!memberNames.has(name)) return node.metadata?.uid === uid ? 'elsewhere' : undefined;
  if (whyBeingRemoved(node) === undefined) return undefined;
  return classifyDeparture(node, decodeNode(node), uid);
}
