import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { type Blocker, needsManualAction } from '../../objects/blocker.js';
import { lazy, nameOf } from '../../objects/helpers.js';
import { refusesWrites } from '../../objects/reasons.js';
import { needsHistory } from '../../policy/rules.js';
import { automatic, hasManualSelection, type RolloutNode } from '../node.js';
import { hasSlotInPool, isTracked, needsSlot } from '../observe/nodes.js';
import { extractMemory } from '../observation.js';
import { proofWithoutCanaries } from '../proof/state.js';
import { noProgress, type RolloutProgress } from '../record/progress.js';
import type { Starts } from '../outcome.js';
import type { NodeGroup, RolloutPool, RolloutContext, StartInput } from '../types.js';
import { awaitsOtherHosts, budgetBlocker, fitting } from './budgets.js';
import { closedNames } from './closing.js';
import { controlPlaneGate } from './control-plane.js';
import { poolBlocker } from './gates.js';
import { nodeGroupOf, isCounted, minReadyWaits, slotHolders } from './limit.js';
import { decideStarts, startContext } from './starts.js';

/** Whether the node waits for a slot. If a user has to select it, it does so only after that. */
const isInLine = (rollout: RolloutContext, member: RolloutNode): boolean =>
  rollout.driver.isInLine?.(member) ??
  ((member.phase === 'Selected' || (member.phase === 'Candidate' && !hasManualSelection(member))) &&
    needsSlot(rollout, member));

/** What keeps a waiting node back, whatever the pool and the policy say. */
export const nodeBlocker = (rollout: RolloutContext, member: RolloutNode): Blocker | undefined =>
  rollout.obstacleOf(member) ?? budgetBlocker(rollout, member);

export const findCandidates = <N extends RolloutNode>(rollout: RolloutContext<N>): readonly N[] =>
  rollout.nodes.filter(
    (each) => isInLine(rollout, each) && nodeBlocker(rollout, each) === undefined,
  );

/** For a node that has its slot already. Nodes that start now count as unavailable. */
export const controlPlaneBlocker = (
  { controlPlane, starts }: RolloutContext,
  { node }: RolloutNode,
): Blocker | undefined =>
  isControlPlaneNode(node)
    ? controlPlaneGate({ controlPlane: controlPlane() }, starts().progress?.tracked ?? [])(node)
    : undefined;

/** What a rollout and its forecast have in common. */
export function startInput(rollout: RolloutContext) {
  const { driver, cluster, setAside } = rollout;
  const { progress, memory, isNewRollout, isNewRound, isTargetKnown = true } = rollout.targets();
  return {
    nodes: rollout.nodes.filter(({ state }) => state !== 'leaving'),
    rules: rollout.rules(),
    progress,
    memory,
    isRecurring: driver.isRecurring,
    configuredVersion: driver.configuredVersion,
    statesTarget: driver.statesTarget,
    podSelector: rollout.disruptions.facts.podSelector,
    isNewRollout,
    isNewRound,
    isTargetKnown,
    shootInfo: cluster.shootInfo,
    setAside,
    controlPlane: rollout.controlPlane(),
    classifyRemoval: driver.classifyRemoval,
  } satisfies Partial<StartInput>;
}

/** Applies all gates to a rollout. Everything else reads the result from `rollout.starts()`. */
export function planStarts(rollout: RolloutContext): Starts {
  const { driver, policy, now } = rollout;
  const {
    pods = [],
    otherPods = [],
    replicas,
    answers,
    heartbeats,
    resourceSlices,
  } = rollout.cluster;
  const { targets, changing } = rollout.targets();
  const selectionBlocker = rollout.selectionBlocker();
  const candidates = rollout.candidates();
  const waits = minReadyWaits(rollout);
  const isSelectionBlocked =
    (selectionBlocker !== undefined && selectionBlocker.code !== 'NO_FREE_SLOT') ||
    changing !== undefined ||
    isDegradedNodeDue(rollout);
  const allowedByBlocker = selectionBlocker === undefined ? Infinity : 0;
  const free = isSelectionBlocked ? -1 : Math.min(driver.limit.free, allowedByBlocker);
  const ours = automatic(candidates);
  const open = ours.filter(
    (each) => nodeGroupOf(rollout, each).free > 0 || needsNoRoom(rollout, each),
  );
  const counted = new Set(ours.filter((each) => isCounted(rollout, each)).map(({ node }) => node));
  const chosen =
    ours.length === candidates.length || poolBlocker(rollout, undefined) !== undefined
      ? []
      : candidates.filter(hasManualSelection);
  const passed = new Set([...open, ...chosen].map(({ node }) => node));
  const surplus = lazy(() => surplusAmong(rollout, ours));
  const rules = rollout.rules();
  const input: StartInput = Object.assign(startInput(rollout), {
    pods: otherPods.length === 0 ? pods : [...pods, ...otherPods],
    freeSlots: free - waits.length,
    freeForUsers:
      chosen.length === 0
        ? undefined
        : (policy.manualMaximumParallel ?? Infinity) - slotHolders(rollout).length - waits.length,
    isBlocked: (node: Node) => !passed.has(node),
    isCounted: counted.size === 0 ? undefined : (node: Node) => counted.has(node),
    notYetCanary: (member: RolloutNode) => awaitsOtherHosts(rollout, member),
    members: rollout.nodes,
    canGiveBack: rollout.disruptions.facts.canGiveBack !== false,
    heartbeats,
    resourceSlices,
    replicas,
    answers,
    staging: driver.staging,
    missingCount: driver.missingCount,
    lostNodeDeadline: driver.lostNodeDeadline,
    admit: (nodes: readonly Node[], mayGo?: (node: Node) => boolean) =>
      admit(rollout, candidates, nodes, mayGo),
    away: rollout.away(),
    gates: driver.gates,
    isSurplus: (node: Node) => surplus().has(node),
    isStopped: selectionBlocker !== undefined && needsManualAction(selectionBlocker),
    restartsOpenNodes: driver.restartsOpenNodes ?? true,
    now,
  });
  const result = decideStarts(startContext(input, rollout.podsOn));
  const progress =
    result.progress &&
    (driver.recordsAll || needsHistory(rules)
      ? result.progress
      : withoutHistory(result.progress, input));
  const isMinReadyWait =
    (free > 0 && free <= waits.length) || (ours.length > 0 && open.length === 0);
  return {
    ...result,
    blocker: changing?.blocker ?? result.blocker ?? (isMinReadyWait ? waits[0] : undefined),
    requeueAt: changing?.blocker?.until ?? result.requeueAt,
    progress: progress && { ...progress, targets, changingSince: changing?.since },
  };
}

function surplusAmong(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
): ReadonlySet<Node> {
  const busy = new Set(
    rollout.nodes
      .filter((each) => hasSlotInPool(rollout, each))
      .map((each) => nodeGroupOf(rollout, each)),
  );
  const isFull = (group: NodeGroup): boolean => group.remaining <= 0 && !busy.has(group);
  return new Set(
    candidates.filter((each) => isFull(nodeGroupOf(rollout, each))).map(({ node }) => node),
  );
}

/**
 * Such a node counts against its group's limit already. If it is down since its update, only the
 * next one can bring it back.
 */
const needsNoRoom = (rollout: RolloutContext, member: RolloutNode): boolean =>
  isCounted(rollout, member) || (!member.isAvailable && isTracked(rollout, member));

/**
 * A node that the last version left degraded goes first, but becomes a candidate one plan later
 * than those that were waiting.
 */
const isDegradedNodeDue = (pool: RolloutPool): boolean =>
  pool.nodes.some(
    (member) =>
      member.selection === 'ours' &&
      member.phase === 'Idle' &&
      !member.isUpdated &&
      !member.isGoing &&
      !member.isLeaving &&
      !isUpdatedByGardenlet(member.node) &&
      !refusesWrites(pool.cluster, member.name) &&
      isTracked(pool, member),
  );

/**
 * Under the default policy the record stays small: it holds the tracked nodes and the health of
 * their workloads, and nothing while there are none.
 */
function withoutHistory(
  progress: RolloutProgress,
  before: StartInput,
): RolloutProgress | undefined {
  const { tracked, baselines, podHoldSince, closed, unplacedSince } = progress;
  const memory = extractMemory({ isRecurring: false }, progress);
  // Until its first node starts, a recurring pool keeps the health of its workloads in its memory.
  const isInMemory = before.isRecurring === true && before.progress === undefined;
  const isEmpty =
    (tracked ?? podHoldSince ?? closed) === undefined &&
    (isInMemory || !Object.values(memory).some(Boolean));
  return isEmpty
    ? undefined
    : {
        ...noProgress,
        ...memory,
        ...proofWithoutCanaries(progress),
        tracked,
        baselines,
        podHoldSince,
        closed,
        unplacedSince,
      };
}

function* admit(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
  ordered: readonly Node[],
  mayGo = (_: Node): boolean => true,
): Iterable<Node> {
  const byNode = new Map(candidates.map((each) => [each.node, each]));
  const nodes = ordered.map((node) => byNode.get(node)!);
  if (nodes.some(hasManualSelection)) {
    return yield* fitting(rollout, nodes, ({ node }) => mayGo(node));
  }
  const closed = closedNames(rollout.record?.progress, rollout.now);
  // Nodes that already run the current configuration go last: the new one may not have been written
  // yet.
  const isLast = (member: RolloutNode): boolean =>
    !closed.includes(member.name) && rollout.driver.appliedConfiguration?.(member) !== undefined;
  const rooms = new Map<NodeGroup, NodeGroup>();
  const takeRoom = (member: RolloutNode, isAllowed = mayGo): boolean => {
    const group = nodeGroupOf(rollout, member);
    const room = rooms.get(group) ?? group;
    const left = {
      ...room,
      remaining: room.remaining - 1,
      free: room.free - (needsNoRoom(rollout, member) ? 0 : 1),
    };
    const fits = left.remaining >= 0 && left.free >= 0 && isAllowed(member.node);
    if (fits) rooms.set(group, left);
    return fits;
  };
  // A node that is closed to new pods uses the limit of its group even if it cannot start now.
  const idle = closed.filter((name) => !ordered.some((node) => nameOf(node) === name));
  for (const member of idle.length > 0 ? rollout.nodes : []) {
    if (idle.includes(member.name) && member.isWorking) takeRoom(member, () => true);
  }
  yield* fitting(
    rollout,
    [...nodes.filter((each) => !isLast(each)), ...nodes.filter(isLast)],
    takeRoom,
  );
}
