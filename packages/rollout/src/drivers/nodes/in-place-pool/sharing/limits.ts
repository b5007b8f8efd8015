// Keeps pools that share nodes within each other's limits. A node that one pool takes out of
// service counts against the limit of every pool that it is a member of. A pool's `uses` say what
// it is doing with each node, such as `claimed` or `canary` (see `node-uses.ts`). `self` is the
// pool that is being planned.
import { labelLimitBlocker } from '../../../../core/gates/neighbours.js';
import { takesNoSlot } from '../../../../core/record/set-aside.js';
import { blocked, type Blocker } from '../../../../objects/blocker.js';
import { listed } from '../../../../objects/helpers.js';
import { comesBack, isOutOfServiceUse } from './node-uses.js';
import { hasOwnSlot, type Overlap } from './overlap.js';
import type { PoolState } from './pool-state.js';

export interface SharingBlocker extends Blocker {
  /** The names of the pools whose running updates the node waits for. */
  readonly behind?: readonly string[];
}

/** The limit of one pool, and what uses it up apart from the pool that is being planned. */
export interface SharedLimit {
  readonly pool: PoolState;
  /** Whether the node with this name counts against the limit if it is unavailable. */
  readonly counts: (name: string) => boolean;
  /** The nodes that other pools have taken out of service, each with the pool that has it. */
  readonly taken: ReadonlyMap<string, PoolState>;
  /** Those nodes, and for another pool's limit also the members that are down. */
  readonly unavailable: readonly string[];
}

/**
 * Lists the limits that bind the pool that is being planned, beginning with its own. The limit of a
 * pool that is complete, or may start no node, binds no other pool: it only says how fast that
 * pool's own updates may go.
 *
 * @param consideredPools the other pools, whose nodes out of service use up the limits
 */
export function listSharedLimits(
  overlap: Overlap,
  consideredPools: readonly PoolState[],
  counts: SharedLimit['counts'],
): readonly SharedLimit[] {
  const { self, overlappingPools } = overlap;
  const activePools = overlappingPools.filter(({ isComplete, limit }) => !isComplete && limit > 0);

  return [self, ...activePools].map((pool) => {
    const outOfService = [...findOutOfService(overlap, consideredPools, pool)];
    const taken = new Map(outOfService.filter(([name]) => counts(name)));
    // Our own nodes that are down come later, with the `ownUnavailable` of `findLimitBlocker`.
    const downNodes = pool === self ? [] : pool.downNodes();
    const down = downNodes.filter((name) => !isSetAsideByAny([pool, self], name));
    return { pool, counts, taken, unavailable: [...taken.keys(), ...down] };
  });
}

/**
 * Finds the nodes that count against the pool's limit because one of `consideredPools` has taken
 * them out of service. Each comes with the pool that has it.
 */
export function findOutOfService(
  { self, nodes, overlappingPools }: Overlap,
  consideredPools: readonly PoolState[],
  pool: PoolState,
): ReadonlyMap<string, PoolState> {
  const holders = new Map<string, PoolState>();
  for (const holder of consideredPools) {
    const isOverlapping = overlappingPools.some(({ name }) => name === holder.name);

    for (const [name, use] of holder.uses) {
      // A node that no longer exists may have been in any pool that shares nodes with its own.
      const mayBeMember = pool.members.has(name) || (!nodes.has(name) && isOverlapping);
      if (!mayBeMember || !isOutOfServiceUse(use)) continue;
      if (!isSetAsideByAny([pool, self, holder], name)) holders.set(name, holder);
    }
  }
  return holders;
}

const isSetAsideByAny = (pools: readonly PoolState[], name: string): boolean =>
  pools.some(({ setAside }) => takesNoSlot(setAside, name));

/**
 * Returns the blocker of the first limit that has no slot for the node.
 *
 * @param ownUnavailable the nodes that the pool that is being planned counts as unavailable
 */
export function findLimitBlocker(
  overlap: Overlap,
  limits: readonly SharedLimit[],
  name: string,
  ownUnavailable: readonly string[],
): SharingBlocker | undefined {
  for (const limit of limits) {
    const blocker = checkLimit(overlap, limit, name, ownUnavailable);
    if (blocker !== undefined) return blocker;
  }
  return undefined;
}

function checkLimit(
  overlap: Overlap,
  limit: SharedLimit,
  name: string,
  ownUnavailable: readonly string[],
): SharingBlocker | undefined {
  const { pool } = limit;

  // The start of a node takes nothing from a limit that does not cover it, or counts it already.
  const node = pool.members.get(name);
  if (node === undefined || limit.unavailable.includes(name)) return undefined;

  // The core enforces the pool's own limit, as long as no other pool uses any of it.
  const isOwnLimit = pool === overlap.self;
  if (isOwnLimit && limit.unavailable.length === 0) return undefined;

  const ours = ownUnavailable
    .filter(limit.counts)
    .filter((each) => isOwnLimit || pool.members.has(each));
  const unavailable = [...new Set([...limit.unavailable, ...ours])].sort();

  if (unavailable.length < pool.limit) {
    const unavailableNodes = new Map(unavailable.map((each) => [each, overlap.nodes.get(each)]));
    const perLabel = labelLimitBlocker(pool.policy, node, unavailableNodes);
    if (perLabel === undefined) return undefined;

    const counted = listCountedNodes(overlap, limit, unavailable);
    return buildLimitBlocker(overlap, counted, `in pool ${pool.name}, ${perLabel.cause}`);
  }

  const counted = listCountedNodes(overlap, limit, unavailable);
  return buildLimitBlocker(overlap, counted, describeUsedUpLimit(pool, counted));
}

/** An unavailable node that counts against a limit. */
interface CountedNode {
  readonly name: string;
  /** The pool that has the node. Undefined if the node is simply down. */
  readonly holder: PoolState | undefined;
}

function listCountedNodes(
  overlap: Overlap,
  { pool, taken }: SharedLimit,
  unavailable: readonly string[],
): readonly CountedNode[] {
  return unavailable.map((name) => {
    const otherPool = taken.get(name);
    if (otherPool !== undefined) return { name, holder: otherPool };

    const isSimplyDown = !hasOwnSlot(overlap, name) && pool.downNodes().includes(name);
    return { name, holder: isSimplyDown ? undefined : overlap.self };
  });
}

const mostNodesInMessage = 5;

function describeUsedUpLimit(pool: PoolState, counted: readonly CountedNode[]): string {
  const { limit, policy } = pool;
  const key = limit === policy.manualMaximumParallel ? 'manualMaximumParallel' : 'maxUnavailable';
  const entries = counted.map(({ name, holder }) =>
    holder === undefined ? `${name} (down)` : `${name} (pool ${holder.name})`,
  );
  const nodes = listed(entries, mostNodesInMessage);
  return `${key} (${limit}) of pool ${pool.name} is used up by ${nodes}`;
}

/** Builds the blocker of a used-up limit. A user has to act if no node comes back by itself. */
function buildLimitBlocker(
  { self }: Overlap,
  counted: readonly CountedNode[],
  cause: string,
): SharingBlocker {
  const busyPools = counted.flatMap(({ name, holder }) => {
    if (holder === undefined) return [];
    // A slot that this plan grants is not in the record yet.
    return comesBack(holder.uses.get(name) ?? 'granted') ? holder : [];
  });

  const blocker = busyPools.length > 0 ? otherPoolBusy(cause) : otherPoolStuck(cause);
  const behind = busyPools.filter((pool) => pool !== self).map(({ name }) => name);
  return { ...blocker, behind };
}

/** Builds the blocker of a wait for another pool that ends by itself. */
export const otherPoolBusy = (cause: string): Blocker => blocked('OTHER_POOL_BUSY', cause);

/** Builds the blocker of a wait for another pool that only a user can end. */
export const otherPoolStuck = (cause: string): Blocker =>
  blocked('OTHER_POOL_FIRST', cause, {
    help: 'retry or repair the nodes that are named, or set them aside',
  });
