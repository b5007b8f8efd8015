// The entry to this folder, which is about nodes that several InPlacePools select. The claim is the
// lock on such a node, and the pool that made it keeps the node until the node has proved healthy.
// Each pool reads the others' records, so that all stay within each other's limits and take turns.
// What a pool is doing with a node, such as `claimed` or `canary`, is its *use* of that node.
//
// A *tie* arises when two pools store slots at the same time, each without having seen the other's.
// The pool whose name sorts later loses, and withdraws its slot if the two do not fit together.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import type { Blocker } from '../../../../objects/blocker.js';
import { lazy, nameOf } from '../../../../objects/helpers.js';
import type { NodesRecord } from '../../record.js';
import { findSharingBlocker, prepareGate, type SharingGate } from './gate.js';
import { isInService, type NodeUse } from './node-uses.js';
import {
  awaitsFixElsewhere,
  findHolder,
  hasOwnSlot,
  type Overlap,
  overlappingPoolsOn,
} from './overlap.js';
import { type PoolState, readPoolState } from './pool-state.js';

/**
 * Answers a pool's questions about the other pools. Nodes are given by name, and `unavailable`
 * lists those that the pool itself counts against its limit.
 */
export interface Sharing {
  /** Lists the pools that overlap with this one, and have the node as a member. */
  overlappingPoolsOn(name: string): readonly PoolState[];
  /** Returns what the other pool that has the node is doing with it. */
  useOf(name: string): NodeUse | undefined;
  /** Whether another pool has the node only because it is unhealthy, while it still runs pods. */
  awaitsFixElsewhere(name: string): boolean;
  /** Whether one of the named pools cannot go on until the node is back in service. */
  holdsUp(name: string, poolNames: ReadonlySet<string>): boolean;
  /** Returns why another pool keeps the node from starting. Unlike `gate`, it breaks no tie. */
  findBlocker(name: string, unavailable: readonly string[]): Blocker | undefined;
  /**
   * Returns why the node must not get a slot, or keep the one that is stored. If two pools have
   * stored slots at the same time, the pool with the later name withdraws.
   */
  gate(name: string, unavailable: readonly string[]): Blocker | undefined;
  /** Builds the record's `queued`, given the nodes that wait for a slot. */
  buildQueueEntry(
    waiting: readonly string[],
    unavailable: readonly string[],
  ): NodesRecord['queued'];
}

interface SharingInput {
  readonly pool: InPlacePool;
  readonly otherPools: readonly InPlacePool[];
  readonly allNodes: readonly Node[];
  /** The nodes that `pool` selects. */
  readonly selectedNodes: readonly Node[];
  readonly now: string;
}

/** Reads the other pools. Returns undefined if none of them selects one of this pool's nodes. */
export function observeSharing(input: SharingInput): Sharing | undefined {
  const overlap = readOverlap(input);
  if (overlap === undefined) return undefined;

  const usualGate = prepareGate(overlap, overlap.otherPools);
  const gateInTie = lazy(() => prepareGate(overlap, withoutSlotsThatLoseTie(overlap)));

  return {
    overlappingPoolsOn: (name) => overlappingPoolsOn(overlap, name),
    useOf: (name) => findUseByOtherPool(overlap, name),
    awaitsFixElsewhere: (name) => awaitsFixElsewhere(overlap, name),
    holdsUp: (name, poolNames) => holdsUp(overlap, name, poolNames),
    findBlocker: (name, unavailable) => findSharingBlocker(usualGate, name, unavailable),
    gate(name, unavailable) {
      const hasStoredSlot = overlap.self.uses.get(name) === 'granted';
      if (!hasStoredSlot) return findSharingBlocker(usualGate, name, unavailable);

      // Our slot is stored. A slot that loses the tie must not make us withdraw ours too.
      const stillUnavailable = unavailable.filter((each) => !hasOnlyLosingSlot(overlap, each));
      return findSharingBlocker(gateInTie(), name, stillUnavailable);
    },
    buildQueueEntry: (waiting, unavailable) =>
      buildQueueEntry(usualGate, waiting, unavailable, input.now),
  };
}

function readOverlap(input: SharingInput): Overlap | undefined {
  const { pool, allNodes, selectedNodes, now } = input;
  const isOverlapping = input.otherPools.map((other) =>
    selectedNodes.some((node) => selectsNode(other, node)),
  );
  if (!isOverlapping.includes(true)) return undefined;

  const nodes = new Map(allNodes.map((node) => [nameOf(node), node]));
  const self = readPoolState(pool, nodes, now);
  const otherPools = input.otherPools.map((other) => readPoolState(other, nodes, now));
  const overlappingPools = otherPools.filter((_, index) => isOverlapping[index]);
  return { nodes, self, otherPools, overlappingPools };
}

/**
 * Returns the other pools. Those that lose a tie with this one come without the nodes that they are
 * about to claim, or are returning to service.
 */
function withoutSlotsThatLoseTie({ self, otherPools }: Overlap): readonly PoolState[] {
  return otherPools.map((pool) => {
    if (!losesTie(pool, self)) return pool;

    const uses = [...pool.uses].filter(([, use]) => use !== 'granted' && use !== 'returning');
    return { ...pool, uses: new Map(uses) };
  });
}

const losesTie = (pool: PoolState, opponent: PoolState): boolean => pool.name > opponent.name;

/** Another pool's claim comes before our slot, and our slot before any other use by that pool. */
function findUseByOtherPool(overlap: Overlap, name: string): NodeUse | undefined {
  const use = findHolder(overlap, name)?.use;
  if (use === 'claimed' || use === 'failed') return use;
  return hasOwnSlot(overlap, name) ? undefined : use;
}

function holdsUp(
  { self, otherPools }: Overlap,
  name: string,
  poolNames: ReadonlySet<string>,
): boolean {
  return otherPools
    .filter((pool) => poolNames.has(pool.name))
    .some(
      ({ members, queued }) => members.has(name) || queued?.behind.includes(self.name) === true,
    );
}

/** Whether the node is unavailable only because of a slot that another pool has to withdraw. */
function hasOnlyLosingSlot(overlap: Overlap, name: string): boolean {
  const holder = findHolder(overlap, name);
  if (holder?.use !== 'granted' || !losesTie(holder.pool, overlap.self)) return false;
  return !hasOwnSlot(overlap, name) && isInService(overlap.nodes.get(name));
}

function buildQueueEntry(
  gate: SharingGate,
  waiting: readonly string[],
  unavailable: readonly string[],
  now: string,
): NodesRecord['queued'] {
  const poolNames = waiting.flatMap(
    (name) => findSharingBlocker(gate, name, unavailable)?.behind ?? [],
  );
  if (poolNames.length === 0) return undefined;

  return { since: gate.self.queued?.since ?? now, behind: [...new Set(poolNames)].sort() };
}
