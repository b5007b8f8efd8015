// Runs `decideStarts` on a real pool. It turns the pool's limit, its blockers and its candidates
// into the input, and reduces the resulting progress to what the pool has to store. The forecast
// shares a part of that input.
import type { Node } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { needsManualAction, type Blocker } from '../../objects/blocker.js';
import { lazy } from '../../objects/helpers.js';
import { refusesWrites } from '../../objects/reasons.js';
import { passReadingOn } from '../../objects/shared-reading.js';
import { needsHistory } from '../../policy/rules.js';
import { automaticNodes, hasManualSelection, type RolloutNode } from '../node.js';
import { isTracked } from '../observe/nodes.js';
import { extractMemory } from '../observe/rollout-change.js';
import type { Starts } from '../outcome.js';
import { proofWithoutCanaries } from '../proof/state.js';
import { noProgress, type RolloutProgress } from '../record/progress.js';
import type {
  RealPoolFacts,
  RolloutContext,
  RolloutFacts,
  StartInput,
  StartLimits,
} from '../types.js';
import { otherHostsBlocker } from './budgets.js';
import { poolBlocker } from './gates.js';
import { admitNodes, findSurplusNodes, groupLimitAllows } from './group-limits.js';
import { isAlreadyCounted, listSlotHolders, manualLimitOf } from './limit.js';
import { minReadyWaits } from './min-ready.js';
import { isEmptyMemory } from './pool-memory.js';
import { decideStarts, noNodeMayStart, startContext } from './starts.js';

/** What the state of the pool and its limits allow, before the policy is asked. */
interface Capacity {
  /** The free slots for the nodes that we select, or `noNodeMayStart`. */
  readonly freeSlots: number;
  /** One wait for each node that uses one of those slots because of `minReadySeconds`. */
  readonly minReadyWaits: readonly Blocker[];
  /** The candidates that we select. */
  readonly automatic: readonly RolloutNode[];
  /** The automatic candidates that the `maxUnavailable` of their group would let start. */
  readonly withRoom: readonly RolloutNode[];
  /** The automatic candidates that need no free slot, because they are unavailable already. */
  readonly alreadyCounted: ReadonlySet<Node>;
  /** The candidates that users have selected, if the state of the pool lets them start. */
  readonly selectedByUser: readonly RolloutNode[];
}

/** Applies all gates to a rollout. Everything else reads the result from `rollout.starts()`. */
export function planStarts(rollout: RolloutContext): Starts {
  // While the pool's target is changing, we select no node. Its blocker, if any, is shown first.
  const { changing } = rollout.targets();

  const capacity = measureCapacity(rollout);
  const input = buildStartInput(rollout, capacity);
  const starts = decideStarts(startContext(input, rollout.podsOn));

  return {
    ...starts,
    blocker: changing?.blocker ?? starts.blocker ?? findMinReadyBlocker(capacity),
    requeueAt: changing?.blocker?.until ?? starts.requeueAt,
    progress: decideStoredProgress(rollout, starts),
  };
}

function measureCapacity(rollout: RolloutContext): Capacity {
  const freeSlots = countFreeSlots(rollout);
  const candidates = automaticNodes(rollout.candidates());
  const withRoom = candidates.filter((member) => groupLimitAllows(rollout, member));
  const alreadyCounted = candidates.filter((member) => isAlreadyCounted(rollout, member));

  return {
    freeSlots,
    minReadyWaits: minReadyWaits(rollout),
    automatic: candidates,
    withRoom,
    alreadyCounted: collectNodes(alreadyCounted),
    selectedByUser: findUserSelections(rollout),
  };
}

const collectNodes = (members: readonly RolloutNode[]): ReadonlySet<Node> =>
  new Set(members.map(({ node }) => node));

function countFreeSlots(rollout: RolloutContext): number {
  const blocker = rollout.selectionBlocker();
  if (blocker !== undefined && blocker.code !== 'NO_FREE_SLOT') return noNodeMayStart;
  if (rollout.targets().changing !== undefined) return noNodeMayStart;

  // A node that the last version left degraded goes first. But it becomes a candidate one plan
  // later than the nodes that were waiting, so they must not take its slot meanwhile.
  if (rollout.nodes.some((member) => isDueForRepair(rollout, member))) return noNodeMayStart;

  // A blocker here is `NO_FREE_SLOT`. It may be about the limits of the groups, so no slot then
  // counts as free, even if the pool's own limit has some to spare.
  const { free } = rollout.driver.limit;
  return blocker === undefined ? free : Math.min(free, 0);
}

/**
 * Whether a node is about to become a candidate while the record still tracks its last update, for
 * example because that update left it degraded.
 */
function isDueForRepair(rollout: RolloutContext, member: RolloutNode): boolean {
  if (member.selection !== 'ours' || member.phase !== 'Idle' || member.isUpdated) return false;

  // These nodes do not become candidates, so the pool would wait for them forever.
  if (member.isBeingDeleted || member.isLeaving) return false;
  if (isUpdatedByGardenlet(member.node)) return false;
  if (refusesWrites(rollout.cluster, member.name)) return false;

  return isTracked(rollout, member);
}

function findUserSelections(rollout: RolloutContext): readonly RolloutNode[] {
  const selected = rollout.candidates().filter(hasManualSelection);
  if (selected.length === 0) return [];

  // Passing `undefined` asks only the pool gates that hold for a user's selection.
  return poolBlocker(rollout, undefined) === undefined ? selected : [];
}

/** Builds the part of the input of `decideStarts` that a rollout and its forecast share. */
export function collectRolloutFacts(rollout: RolloutContext): RolloutFacts {
  const { kind, driver, cluster, setAside } = rollout;
  const { progress, memory, isNewRollout = false, isNewRound = false } = rollout.targets();

  return {
    ...passReadingOn(cluster),
    kind,
    spec: driver.spec,
    rules: rollout.rules(),
    nodes: rollout.nodes.filter(({ state }) => state !== 'leaving'),
    setAside,
    controlPlane: rollout.controlPlane(),
    classifyRemoval: driver.classifyRemoval,
    pods: cluster.pods,
    podSelector: rollout.disruptions.facts.podSelector,
    shootInfo: cluster.shootInfo,
    progress,
    memory,
    isNewRollout,
    isNewRound,
  };
}

function buildStartInput(rollout: RolloutContext, capacity: Capacity): StartInput {
  const { pods = [], otherPods = [] } = rollout.cluster;
  return Object.assign(collectRolloutFacts(rollout), buildStartLimits(rollout, capacity), {
    pods: otherPods.length === 0 ? pods : [...pods, ...otherPods],
    realPool: collectRealPoolFacts(rollout, capacity),
    now: rollout.now,
  });
}

function buildStartLimits(rollout: RolloutContext, capacity: Capacity): StartLimits {
  const { alreadyCounted } = capacity;
  const startable = collectNodes([...capacity.withRoom, ...capacity.selectedByUser]);
  const surplus = lazy(() => findSurplusNodes(rollout, capacity.automatic));

  return {
    freeSlots: capacity.freeSlots - capacity.minReadyWaits.length,
    isCounted: alreadyCounted.size === 0 ? undefined : (node) => alreadyCounted.has(node),
    isBlocked: (node) => !startable.has(node),
    isSurplus: (node) => surplus().has(node),
    admit: (nodes, mayGo) => admitNodes(rollout, nodes, mayGo),
    unavailableNodes: rollout.unavailableNodes(),
    gates: rollout.driver.gates,
  };
}

function collectRealPoolFacts(rollout: RolloutContext, capacity: Capacity): RealPoolFacts {
  const { driver, cluster } = rollout;
  // In a manual pool, the nodes that users have selected go on although we select none.
  const blocker = rollout.isAuto ? rollout.selectionBlocker() : poolBlocker(rollout, undefined);
  const awaitingOtherPools = lazy(() => findNodesAwaitingOtherPools(rollout));

  return {
    heartbeats: cluster.heartbeats,
    resourceSlices: cluster.resourceSlices,
    replicas: cluster.replicas,
    answers: cluster.answers,
    members: rollout.nodes,
    freeForUsers: countFreeSlotsForUsers(rollout, capacity),
    missingCount: driver.missingCount ?? 0,
    awaitsUser: blocker !== undefined && needsManualAction(blocker),
    isAfterGap: driver.isAfterGap === true,
    staging: driver.staging,
    awaitsOtherPool: ({ node }) => awaitingOtherPools().has(node),
    notYetCanary: (member) => otherHostsBlocker(rollout, member),
    lostNodeDeadline: driver.lostNodeDeadline,
  };
}

/** Returns undefined if no node that a user has selected can start. */
function countFreeSlotsForUsers(rollout: RolloutContext, capacity: Capacity): number | undefined {
  if (capacity.selectedByUser.length === 0) return undefined;

  return manualLimitOf(rollout) - listSlotHolders(rollout).length - capacity.minReadyWaits.length;
}

function findNodesAwaitingOtherPools(rollout: RolloutContext): ReadonlySet<Node> {
  const candidates = rollout.nodes.filter(
    ({ phase }) => phase === 'Candidate' || phase === 'Selected',
  );
  return collectNodes(
    candidates.filter((member) => rollout.obstacleOf(member)?.code === 'OTHER_POOL_BUSY'),
  );
}

/** Returns the wait for `minReadySeconds` that ends first, if such waits may hold up the pool. */
function findMinReadyBlocker(capacity: Capacity): Blocker | undefined {
  const { freeSlots, minReadyWaits: waits } = capacity;
  const areAllSlotsTaken = freeSlots > 0 && freeSlots <= waits.length;
  const areAllGroupsFull = capacity.automatic.length > 0 && capacity.withRoom.length === 0;

  return areAllSlotsTaken || areAllGroupsFull ? waits[0] : undefined;
}

function decideStoredProgress(
  rollout: RolloutContext,
  { progress }: Starts,
): RolloutProgress | undefined {
  if (progress === undefined) return undefined;

  const storesHistory = rollout.kind.recordsAll || needsHistory(rollout.rules());
  const stored = storesHistory ? progress : withoutHistory(rollout, progress);
  if (stored === undefined) return undefined;

  const { targets, changing } = rollout.targets();
  return { ...stored, targets, changingSince: changing?.since };
}

/**
 * Under the default policy the record stays small. It holds the tracked nodes, the health of their
 * workloads and the waits for pods, and nothing while there are none of these.
 */
function withoutHistory(
  rollout: RolloutContext,
  progress: RolloutProgress,
): RolloutProgress | undefined {
  const { tracked, baselines, unplacedSince } = progress;
  const { podHoldSince, closed, firstJobs, jobWaits, longWaits, turnLength } = progress;
  const podWaits = { podHoldSince, closed, firstJobs, jobWaits, longWaits, turnLength };
  const memory = extractMemory({ isRecurring: false }, progress);

  const followsNodes = [tracked, ...Object.values(podWaits)].some((field) => field !== undefined);
  // A recurring pool stores its memory outside the progress until its first node starts.
  const storesMemoryApart = rollout.kind.isRecurring && rollout.targets().progress === undefined;
  if (!followsNodes && (storesMemoryApart || isEmptyMemory(memory))) return undefined;

  return {
    ...noProgress,
    ...memory,
    ...proofWithoutCanaries(progress),
    tracked,
    baselines,
    ...podWaits,
    unplacedSince,
  };
}
