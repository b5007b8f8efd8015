import { isRecord, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf, isMoment } from '@gardener-inplace/api/helpers';
import { holdsSlot, type NodeState, type Phase } from '@gardener-inplace/node-state';
import {
  decodeNode,
  hasOpenAttempt,
  isAgentUpdatingHost,
  isUpdatedByGardenlet,
  list,
  object,
  poolAnnotation,
  readMarks,
  text,
} from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import { indexPods, podsToDrain } from '../../drain/pods.js';
import { isHalfUpdated } from '../../node/history.js';
import { readPoolNode } from '../../node/pool-node.js';
import { describeNodeOutage, startingTaint, whyBeingRemoved } from '../../node/taints.js';
import { blocked } from '../../objects/blocker.js';
import {
  countWhere,
  isReady,
  isTerminating,
  nameOf,
  own,
  parseJson,
} from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { selectedPods } from '../../policy/pod-selector.js';
import type { PoolPolicy, ResolvedPolicy } from '../../policy/policy.js';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import { computeLimitUse, resolvePolicyLimit } from '../../core/gates/limit.js';
import type { NodeFacts } from '../../core/node.js';
import { classifyDeparture, hasSlotInPool, withUpdateState } from '../../core/observe/nodes.js';
import { readProgress } from '../../core/record/progress-format.js';
import { noProgress, type PoolMemory } from '../../core/record/progress.js';
import {
  collectSlots,
  formatRecord,
  type PoolRecord,
  progressByHand,
  readUndamagedRecord,
} from '../../core/record/record.js';
import { findActiveSetAside, takesNoSlot } from '../../core/record/set-aside.js';
import type { UpdateDriver } from '../../core/steps/driver.js';
import type { Budget, RolloutPool } from '../../core/types.js';
import { callerAnswer, judgeNodeSuccess } from './success.js';
import type { DepartedNodes } from './summary.js';
import type { NodesOptions, NodesSnapshot } from './types.js';

/** The pool record of this driver. Its `templateHash` is the target. */
export interface NodesRecord extends PoolRecord {
  /** When the rollout began. A new target in the middle continues it. */
  readonly startedAt?: string | undefined;
  /** Names the pool on its candidates, for as long as it may have any. */
  readonly id?: string | undefined;
  /** The last generation of an InPlacePool that has been complete. */
  readonly completed?: number | undefined;
  /** The round of an InPlacePool is over, and only requested updates keep the rollout open. */
  readonly onlyRequests?: true | undefined;
  /** What a recurring pool keeps between its rounds. */
  readonly memory?: PoolMemory | undefined;
  /** Since when an InPlacePool waits for a slot that other pools use, and which pools those are. */
  readonly queued?: { readonly since: string; readonly behind: readonly string[] } | undefined;
}

export function formatNodesRecord(
  { startedAt, id, completed, onlyRequests, memory, queued, ...record }: NodesRecord,
  isAuto: boolean,
): string {
  const { progress, stall, ...slots } = JSON.parse(formatRecord(record)) as PoolRecord;
  return JSON.stringify({
    version: 1,
    startedAt,
    id,
    completed,
    onlyRequests,
    ...slots,
    [isAuto ? 'progress' : progressByHand]: progress,
    memory,
    queued,
    stall,
  });
}

const queuedShape = object({ since: text, behind: list(text) }, ['since', 'behind']);

/** Undefined if any part is damaged. */
export function parseNodesRecord(stored: string): NodesRecord | undefined {
  const value = parseJson(stored);
  const record = readUndamagedRecord(value);
  if (record === undefined || !isRecord(value) || value['version'] !== 1) return undefined;
  const { startedAt, id, completed, onlyRequests, memory, queued } = value;
  if (memory !== undefined && !(isRecord(memory) && readProgress({ ...noProgress, ...memory }))) {
    return undefined;
  }
  return {
    ...record,
    memory,
    queued: queuedShape.fits(queued) ? (queued as NodesRecord['queued']) : undefined,
    startedAt: typeof startedAt === 'string' && isMoment(startedAt) ? startedAt : undefined,
    id: typeof id === 'string' ? id : undefined,
    completed: typeof completed === 'number' ? completed : undefined,
    onlyRequests: onlyRequests === true || undefined,
  };
}

/** What an InPlacePool knows beyond the snapshot of `planNodes`. */
export interface Overlay {
  readonly pool: Pick<RolloutPool, 'id' | 'isPaused'>;
  readonly driver: Partial<UpdateDriver>;
  /** The node without what belongs to other pools. */
  readonly decodeForPool: (node: Node) => NodeState & { readonly node: Node };
  readonly node: (member: NodeFacts) => NodeFacts;
  /** Nodes that another pool has claimed first, so that a slot of ours is void. */
  readonly lost: readonly string[];
  /** Whether a node outside the pool has its claim. */
  readonly hasClaimed: (node: Node) => boolean;
  /** Whether a node has the claim of a pool that does not know it. */
  readonly isUnbacked: (node: Node) => boolean;
  /** The records of the other pools. */
  readonly otherRecords: readonly string[];
  /**
   * Nodes that count as unavailable because of another pool: it has claimed them, or its record
   * cannot be read and may have a slot for them.
   */
  readonly awayElsewhere: readonly string[];
}

/** The rollout of a pool of nodes without Machines. */
export function createNodesRollout(
  snapshot: NodesSnapshot,
  policy: ResolvedPolicy,
  now: string,
  options: NodesOptions,
  overlay?: Overlay,
) {
  const {
    target,
    evictions,
    replicas,
    shootInfo,
    answers,
    unwritable,
    heartbeats,
    resourceSlices,
  } = snapshot;
  const facts = { evictions, replicas, shootInfo, answers, unwritable, heartbeats, resourceSlices };
  const { nodes: given, pods, budgets, volumes } = readNodeObjects('planNodes', snapshot);
  const names = new Set(given.map(nameOf));
  const outside = readNodeObjects('planNodes', { nodes: snapshot.otherNodes ?? [] }).nodes.filter(
    (node) => !names.has(nameOf(node)),
  );
  const record = snapshot.record === undefined ? undefined : parseNodesRecord(snapshot.record);
  const isOfPool = (node: Node): boolean => names.has(nameOf(node)) || hasOurClaim(record, node);
  const decided = findActiveSetAside(
    [{ annotations: snapshot.steering ?? {} }],
    [...given, ...outside],
    record?.progress,
    isOfPool,
  );
  const setAside = new Map([...decided, ...Object.entries(snapshot.setAside ?? {})]);
  const decodeWithTarget = (node: Node) => ({
    node,
    target,
    ...(overlay?.decodeForPool ?? decodeNode)(node),
  });
  const claimed = outside
    .filter((node) => overlay?.hasClaimed(node) ?? hasOurClaim(record, node))
    .map(decodeWithTarget);
  // Changing a label must not erase a failure or leave a request to reboot unanswered, so such a
  // node stays in the pool until a user sets it aside.
  const stays = (state: (typeof claimed)[number]): boolean =>
    isHalfUpdated(state) ||
    (isAgentUpdatingHost(state) && marks.reboot in annotationsOf(state.node));
  const kept = claimed.filter((each) => stays(each) && !setAside.has(nameOf(each.node)));
  const left = claimed.filter((each) => !stays(each));
  for (const { node } of kept) names.add(nameOf(node));
  const states = [...given.map(decodeWithTarget), ...kept];
  const others = outside.filter((node) => !names.has(nameOf(node)));
  const byName = new Map([...given, ...outside].map((node) => [nameOf(node), node]));
  const slots = new Map(
    collectSlots(record, (name) => byName.get(name), [
      ...states.filter(({ phase }) => holdsSlot(phase)),
      ...left,
    ]),
  );
  for (const name of overlay?.lost ?? []) slots.delete(name);
  const podsOn = indexPods(pods);
  const nodes = states
    .map((state) => buildNodeFacts(state, { slots, podsOn }, policy, options))
    .map((each) => withUpdateState({ slots, record }, overlay?.node(each) ?? each));
  const marked = others
    .filter((node) => isUpdating(readPoolNode(node).phase) && overlay?.isUnbacked(node) !== true)
    .map(nameOf);
  const awayElsewhere = [...new Set([...marked, ...(overlay?.awayElsewhere ?? [])])];
  const elsewhere = {
    awayElsewhere,
    otherRecords: overlay?.otherRecords,
    otherNodes: snapshot.otherNodes && [],
  };
  const pool: RolloutPool = {
    nodes,
    // Two pools may begin at the same time, but not with the same node.
    id: record?.id ?? (nodes[0] && `${nodes[0].name}@${now}`),
    size: nodes.length,
    isAuto: !isManual(options),
    isPaused: snapshot.steering?.[marks.paused] === 'true',
    record,
    slots,
    setAside,
    cluster: { nodes: [...byName.values()], pods, budgets, volumes, ...elsewhere, ...facts },
    podsOn,
    ...overlay?.pool,
  };
  const driver: UpdateDriver = {
    limit: countLimitUse(pool, policy, left),
    unreadable:
      snapshot.record !== undefined && record === undefined
        ? recordUnreadable('the stored state in "record"')
        : undefined,
    gates: options.gates ?? [],
    // The caller may have agents, or update the nodes itself.
    updater: overlay === undefined ? 'the updater' : undefined,
    describeOutages: () =>
      nodes
        .filter(
          (each) =>
            !each.isAvailable &&
            !hasSlotInPool(pool, each) &&
            !takesNoSlot(pool.setAside, each.name),
        )
        .map(
          ({ name, node, isInOtherPool }) =>
            `${name} (${isInOtherPool ? 'with another pool' : describeNodeOutage(node)})`,
        ),

    followTargets: () => ({
      progress: record?.progress,
      memory: record?.memory,
      isNewRollout: record !== undefined && record.templateHash !== target,
    }),
    disruptions: createPoolDisruptions(pool, policy, Date.parse(record?.startedAt ?? now)),
    staging: {},
    lostNodeDeadline: (_, since) => Date.parse(since) + policy.updateTimeoutMilliseconds,

    judgeSuccess: (member) => judgeNodeSuccess(member, options),
    whyUnconfirmed: ({ marks: { attempt } }) =>
      blocked(
        'UNCONFIRMED',
        `it reported success ${attempt?.ended === undefined ? 'without naming its target' : 'but does not run the target yet'}`,
      ),
    hasStored: ({ node }, reached) => reachedTargetOf(node) === reached,
    classifyRemoval(name, uid) {
      const node = byName.get(name);
      // Nothing but the node could have shown that its removal was intended.
      if (node === undefined) return 'unseen';
      if (!names.has(name)) return node.metadata?.uid === uid ? 'elsewhere' : undefined;
      return whyBeingRemoved(node) === undefined
        ? undefined
        : classifyDeparture(node, decodeNode(node), uid);
    },
    ...overlay?.driver,
  };
  const leftWaiting = others.flatMap((node) =>
    isOurCandidate(overlay?.pool.id ?? record?.id, node) ? { node, ...decodeNode(node) } : [],
  );
  // The agents of an InPlacePool name their target, and `isUpdated` knows more than a label.
  const takesBareSuccess = overlay === undefined && options.isUpdated === undefined;
  return {
    rollout: createRollout(pool, driver, policy, now),
    record,
    takesBareSuccess,
    left: [...left, ...leftWaiting],
    leftWaiting,
  };
}

export type NodesRollout = ReturnType<typeof createNodesRollout>;

/** Whether this pool made the node a candidate, and no pool has given it a slot. */
const isOurCandidate = (id: string | undefined, node: Node): boolean =>
  id !== undefined &&
  annotationsOf(node)[poolAnnotation] === id &&
  !holdsSlot(decodeNode(node).phase) &&
  !isUpdatedByGardenlet(node);

/**
 * A claim that is renewed, or turned to the record's target, is written before the slot shows that.
 * Any other is another pool's.
 */
function hasOurClaim(record: NodesRecord | undefined, node: Node): boolean {
  const slot = own(record?.selected, nameOf(node));
  const claim = slot && readMarks(node).claim;
  return (
    claim !== undefined && (claim.target === slot?.target || claim.target === record?.templateHash)
  );
}

const isManual = ({ updateStrategy }: NodesOptions): boolean =>
  updateStrategy === 'ManualInPlaceUpdate';

const isUpdating = (phase: Phase): boolean => holdsSlot(phase) && phase !== 'Failed';

const reachedTargetOf = ({ metadata }: Node): string | undefined =>
  metadata?.annotations?.[marks.reachedTarget];

function buildNodeFacts(
  {
    node,
    target,
    phase,
    marks: nodeMarks,
  }: NodeState & { readonly node: Node; readonly target: string },
  { slots, podsOn }: Pick<RolloutPool, 'slots' | 'podsOn'>,
  { drainPodSelector }: PoolPolicy,
  options: NodesOptions,
): NodeFacts {
  const name = nameOf(node);
  const isBeingDeleted = isTerminating(node);
  const isAvailable =
    !isBeingDeleted &&
    isReady(node) &&
    !nodeMarks.cordoned &&
    startingTaint(node) === undefined &&
    !holdsSlot(phase);
  // An attempt at another target may have left the node half updated.
  const isNoted =
    reachedTargetOf(node) === target && (nodeMarks.attempt?.target ?? target) === target;
  // Once a node is claimed for the target, only its agent's success can end the update.
  const hasToReport =
    holdsSlot(phase) && nodeMarks.claim?.target === target && phase !== 'Succeeded';
  const isInterrupted = phase === 'Draining' && hasOpenAttempt(nodeMarks);
  // An empty node has nothing to lose, and may be the retry of an agent that records no attempt.
  const isEvicting =
    phase === 'Draining' &&
    podsToDrain(selectedPods(podsOn(name), drainPodSelector), nodeMarks.claim?.since).length > 0;
  return {
    name,
    node,
    marks: nodeMarks,
    phase,
    target,
    isUpdated: !hasToReport && !isInterrupted && (callerAnswer(node, options) ?? isNoted),
    needsNoUpdate: isEvicting && callerAnswer(node, options) === true,
    selection: isManual(options) ? 'by-user' : 'ours',
    isOverdue: false,
    isPaused: false,
    isLeaving: false,
    isBeingDeleted,
    isReady: !isBeingDeleted && isReady(node),
    isAvailable,
    isWorking: isAvailable && !slots.has(name),
    settings: {},
  };
}

/** A node that has left the pool keeps its slot until it is given back. */
function countLimitUse(
  { nodes, size, slots, setAside }: RolloutPool,
  policy: PoolPolicy,
  left: DepartedNodes,
): Budget {
  const isAside = (name: string): boolean => takesNoSlot(setAside, name);
  const leaving = countWhere(
    left,
    (each) => isAgentUpdatingHost(each) && !isAside(nameOf(each.node)),
  );
  return computeLimitUse({
    // A lost node keeps its slot, which the core counts.
    replicas: size + leaving,
    maxUnavailable: resolvePolicyLimit(policy, size),
    available: countWhere(nodes, ({ name, isWorking }) => isWorking || isAside(name)),
    selected: countWhere(nodes, ({ name }) => slots.has(name) && !isAside(name)) + leaving,
  });
}
