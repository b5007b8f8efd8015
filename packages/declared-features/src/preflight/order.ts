// Searches for an order of node updates in which every displaced pod has a node at all times. Pod
// classes are identified by numbers, and each list of them is in ascending order.
import { groupBy } from '@gardener-inplace/api/internal';
import type { NodePlan } from './node-plan.js';
import { UpdateSimulation, type Batch, type UpdateGroup } from './update-simulation.js';

/** What the update of one node means for the pod classes. @internal */
export interface NodeUpdate {
  readonly node: NodePlan;
  /** The classes that the node stops accepting. */
  readonly loses: readonly number[];
  /** The classes that the node starts accepting. */
  readonly gains: readonly number[];
  /** The classes whose pods leave the node permanently, and so need another node. */
  readonly displaces: readonly number[];
}

/** An update that does not fit into the order. @internal */
interface UnsafeUpdate {
  readonly node: NodePlan;
  /** The classes that would have no node after this update. */
  readonly strandedClasses: readonly number[];
}

/** The result of the search. @internal */
export interface UpdateOrder {
  /** The names of the nodes that can be updated, in a safe order. */
  readonly order: readonly string[];
  readonly unsafe: readonly UnsafeUpdate[];
}

/** A state to which the search can backtrack. */
interface SearchFrame {
  /** The number of batches that lead to this state. */
  readonly batchCount: number;
  /** The batches that have not been tried from this state yet. */
  readonly candidates: Iterator<Batch, void>;
}

/**
 * The search stops after this much work, and uses the best order that it has found. The limit is
 * enough for any cluster seen in practice, and is reached in less than a second.
 */
const maxOperations = 20_000_000;

/**
 * Orders the updates so that every displaced class has a node after each of them.
 *
 * Nodes with the same effect are interchangeable, so the search runs over groups of nodes. Groups
 * that lose no class go as early as they can, and groups that only lose classes go last. Only the
 * groups that both lose and gain classes have to be tried in different orders.
 *
 * @param feasibleByClass for each class, the number of nodes that accept it before any update
 * @internal
 */
export function orderUpdates(
  updates: readonly NodeUpdate[],
  feasibleByClass: readonly number[],
): UpdateOrder {
  const groups = groupByEffect(updates);
  const simulation = new UpdateSimulation(groups, feasibleByClass);
  const bestBatches = searchBestBatches(groups, simulation);

  simulation.rewindTo(0);
  for (const batch of bestBatches) simulation.update(batch);
  simulation.updateWhileSafe(groups);

  return {
    order: listNodeNames(simulation.batches),
    unsafe: groups.flatMap((group) => listUnsafeUpdates(group, simulation)),
  };
}

function groupByEffect(updates: readonly NodeUpdate[]): readonly UpdateGroup[] {
  const assignListId = createListNumbering();
  const updatesByEffect = groupBy(updates, ({ loses, gains, displaces }) =>
    [loses, gains, displaces].map(assignListId).join(),
  );

  // Many groups share one long `loses` array, so its set is built only once.
  const lostSets = new Map<readonly number[], ReadonlySet<number>>();
  return [...updatesByEffect.values()].map((members, id) => {
    const [{ loses, gains, displaces }] = members;
    const lost = lostSets.get(loses) ?? new Set(loses);
    lostSets.set(loses, lost);
    return {
      id,
      nodes: members.map(({ node }) => node),
      loses,
      gains,
      displaces: displaces.filter((classId) => !lost.has(classId)),
    };
  });
}

/**
 * Returns a function that gives equal lists the same number. Most equal lists are the same array,
 * so the function looks a list up by identity before it reads the contents.
 */
function createListNumbering(): (list: readonly number[]) => number {
  const idsByIdentity = new Map<readonly number[], number>();
  const idsByContent = new Map<string, number>();
  return (list) => {
    const cachedId = idsByIdentity.get(list);
    if (cachedId !== undefined) return cachedId;

    const content = list.join();
    const id = idsByContent.get(content) ?? idsByContent.size;
    idsByContent.set(content, id);
    idsByIdentity.set(list, id);
    return id;
  };
}

/**
 * Searches depth-first for batches that update all groups which both lose and gain classes. If it
 * finds none, it returns the batches that updated the most nodes. The caller has to rewind the
 * simulation afterwards.
 */
function searchBestBatches(
  groups: readonly UpdateGroup[],
  simulation: UpdateSimulation,
): readonly Batch[] {
  const losslessGroups = groups.filter(({ loses }) => loses.length === 0);
  const mixedGroups = groups
    .filter(({ loses, gains }) => loses.length > 0 && gains.length > 0)
    .reverse();
  const isSolved = (): boolean => mixedGroups.every((group) => simulation.remainingIn(group) === 0);
  const captureFrame = (): SearchFrame => ({
    batchCount: simulation.batches.length,
    candidates: generateCandidates(mixedGroups, simulation),
  });

  simulation.updateWhileSafe(losslessGroups);
  let best = { batches: [...simulation.batches], updatedCount: simulation.updatedCount };
  const visitedStates = new Set<string>();
  const stack = [captureFrame()];

  while (!isSolved() && simulation.operations < maxOperations) {
    const frame = stack.at(-1);
    if (frame === undefined) break;

    simulation.rewindTo(frame.batchCount);
    const candidate = frame.candidates.next();
    if (candidate.done) {
      stack.pop();
      continue;
    }
    simulation.update(candidate.value);
    simulation.updateWhileSafe(losslessGroups);

    const state = simulation.stateKey();
    if (visitedStates.has(state)) continue;
    visitedStates.add(state);

    if (simulation.updatedCount > best.updatedCount) {
      best = { batches: [...simulation.batches], updatedCount: simulation.updatedCount };
    }
    stack.push(captureFrame());
  }
  return isSolved() ? [...simulation.batches] : best.batches;
}

/**
 * Yields, for each group, the largest safe batch and then a single node. The largest batch comes
 * first because it usually ends the search at once. The generator reads the simulation lazily, so
 * the caller has to rewind the simulation before it asks for the next batch.
 */
function* generateCandidates(
  groups: readonly UpdateGroup[],
  simulation: UpdateSimulation,
): Generator<Batch, void, undefined> {
  for (const group of groups) {
    const safeCount = simulation.countSafeUpdates(group);
    if (safeCount > 0) yield { group, count: safeCount };
    if (safeCount > 1) yield { group, count: 1 };
  }
}

/** Turns batches into node names. Each batch takes the next nodes from the front of its group. */
function listNodeNames(batches: readonly Batch[]): readonly string[] {
  const nextIndexByGroup = new Map<UpdateGroup, number>();
  const names: string[] = [];
  for (const { group, count } of batches) {
    const start = nextIndexByGroup.get(group) ?? 0;
    for (const node of group.nodes.slice(start, start + count)) names.push(node.name);
    nextIndexByGroup.set(group, start + count);
  }
  return names;
}

/** Lists the nodes at the end of a group that the simulation has not updated. */
function listUnsafeUpdates(group: UpdateGroup, simulation: UpdateSimulation): UnsafeUpdate[] {
  const remaining = simulation.remainingIn(group);
  if (remaining === 0) return [];

  const strandedClasses = simulation.findStrandedClasses(group);
  return group.nodes.slice(-remaining).map((node) => ({ node, strandedClasses }));
}
