// Decides whether a node may start its update, as far as the other InPlacePools are concerned.
// Several pools may select the same node. A pool's *use* of a node is what it is doing with it at
// the moment, such as `claimed`, `unhealthy` or `canary`. `node-uses.ts` lists them all. `self` is
// the pool that is being planned, and "we" and "our" refer to it.
//
// The gate is asked before a slot is stored, and again before its node is claimed. Storing the slot
// changes our use of the node to `granted`, so a rule that lets a node pass must still do so then.
// The slot would otherwise be granted and withdrawn without end.
import { marks } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { poolView } from '@gardener-inplace/node-state/agent';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { blocked, type Blocker } from '../../../../objects/blocker.js';
import { lazy } from '../../../../objects/helpers.js';
import {
  findLimitBlocker,
  findOutOfService,
  listSharedLimits,
  otherPoolBusy,
  otherPoolStuck,
  type SharedLimit,
  type SharingBlocker,
} from './limits.js';
import {
  comesBack,
  isInService,
  isOutOfServiceUse,
  type NodeUse,
  usePhrases,
} from './node-uses.js';
import {
  awaitsFixElsewhere,
  findHolder,
  hasOwnSlot,
  type Overlap,
  overlappingPoolsOn,
} from './overlap.js';
import type { PoolState } from './pool-state.js';

/** What the gate needs for all nodes alike. */
export interface SharingGate extends Overlap {
  /**
   * The other pools as this gate sees them. Usually that is `otherPools`. For a node whose slot we
   * have stored, `sharing.ts` leaves out the `granted` and `returning` nodes of the pools that
   * would lose a tie with us.
   */
  readonly consideredPools: readonly PoolState[];
  /** Our own limit, and those of the overlapping pools that we have to respect. */
  readonly limits: readonly SharedLimit[];
  /** Returns the limits for a fix, which is the update of an unhealthy node. */
  readonly limitsForFix: () => readonly SharedLimit[];
  /** The members that another pool calls unhealthy, unless this pool has set them aside. */
  readonly unhealthyElsewhere: readonly { readonly name: string; readonly pool: PoolState }[];
  /** The pools whose turn comes before that of this pool. */
  readonly poolsAhead: readonly PoolState[];
}

export function prepareGate(overlap: Overlap, consideredPools: readonly PoolState[]): SharingGate {
  const { self } = overlap;
  const unhealthyElsewhere = consideredPools
    .flatMap((pool) => pool.unhealthy.map((name) => ({ name, pool })))
    .filter(({ name }) => self.members.has(name) && !self.setAside.has(name));

  return {
    ...overlap,
    consideredPools,
    limits: listSharedLimits(overlap, consideredPools, () => true),
    // If unhealthy nodes counted against each other's fixes, they could use up a limit for good.
    limitsForFix: lazy(() =>
      listSharedLimits(overlap, consideredPools, (name) => !awaitsFixElsewhere(overlap, name)),
    ),
    unhealthyElsewhere,
    poolsAhead: listPoolsAhead(overlap),
  };
}

/**
 * Lists the pools that get the next free slot before us. Such a pool has waited longer than we
 * have, and one of the pools that it waits for (`queued.behind`) has no node out of service now.
 */
function listPoolsAhead({ self, otherPools, overlappingPools }: Overlap): readonly PoolState[] {
  // Our own name is not found in `otherPools`, and gives true. So a pool that has waited longer
  // also goes first if it waits for us.
  function hasFreedItsSlots(poolName: string): boolean {
    const pool = otherPools.find(({ name }) => name === poolName);
    return pool === undefined || ![...pool.uses.values()].some(isOutOfServiceUse);
  }

  return overlappingPools
    .filter((pool) => placeInLine(pool) < placeInLine(self))
    .filter(({ queued }) => queued?.behind.some(hasFreedItsSlots) === true);
}

/** Sorts after every timestamp, so a pool that is not waiting comes last. */
const notWaiting = '~';

/** Returns a key that sorts by the start of the pool's wait, and then by its name. */
const placeInLine = ({ queued, name }: PoolState): string =>
  `${queued?.since ?? notWaiting} ${name}`;

/**
 * Returns why another pool keeps the node from starting.
 *
 * @param unavailable the nodes that the pool that is being planned counts as unavailable
 */
export function findSharingBlocker(
  gate: SharingGate,
  name: string,
  unavailable: readonly string[],
): SharingBlocker | undefined {
  const inUse = usedElsewhereBlocker(gate, name) ?? selectedElsewhereBlocker(gate, name);
  if (inUse !== undefined) return inUse;

  // Only another update helps an unhealthy node, so no stop holds it back. If the node is out of
  // service already, no limit does either.
  if (isUnhealthyInAnyPool(gate, name)) {
    if (!isInService(gate.nodes.get(name))) return undefined;
    return findLimitBlocker(gate, gate.limitsForFix(), name, unavailable);
  }

  return (
    stoppedPoolBlocker(gate, name) ??
    unhealthyNodeBlocker(gate) ??
    findLimitBlocker(gate, gate.limits, name, unavailable) ??
    missingCanaryBlocker(gate, name) ??
    prepareBlocker(gate, name) ??
    turnBlocker(gate, name)
  );
}

/**
 * Waits while another pool uses the node. A `suspect` is the exception: the workload that has
 * failed on it stops that pool wherever the node is, so that pool need not keep the node.
 */
function usedElsewhereBlocker(gate: SharingGate, name: string): Blocker | undefined {
  const holder = findHolder(gate, name, gate.consideredPools);
  if (holder === undefined || holder.use === 'suspect') return undefined;

  const { pool, use } = holder;
  return waitForUse(use, `${name} ${usePhrases[use]} pool ${pool.name}`);
}

/** Builds the blocker of a wait that ends by itself, or of one that needs a user, by the use. */
const waitForUse = (use: NodeUse | undefined, cause: string): Blocker =>
  comesBack(use) ? otherPoolBusy(cause) : otherPoolStuck(cause);

/** Keeps a manual pool from taking a node that a user has selected for another manual pool. */
function selectedElsewhereBlocker(gate: SharingGate, name: string): Blocker | undefined {
  const node = gate.nodes.get(name);
  if (!gate.self.isManual || node === undefined) return undefined;

  const selectedFor = annotationsOf(node)[marks.selectedFor];
  const pool = overlappingPoolsOn(gate, name).find(
    (each) => each.isManual && each.name === selectedFor,
  );
  return pool && otherPoolBusy(`${name} is selected for pool ${pool.name}`);
}

function isUnhealthyInAnyPool({ self, unhealthyElsewhere }: SharingGate, name: string): boolean {
  return self.unhealthy.includes(name) || unhealthyElsewhere.some((each) => each.name === name);
}

/**
 * Keeps a node from starting while another of its pools is stopped by a failed workload. The nodes
 * on which that workload has failed (`suspects`) are exempt.
 */
function stoppedPoolBlocker(gate: SharingGate, name: string): Blocker | undefined {
  const stopped = overlappingPoolsOn(gate, name)
    .filter((pool) => pool.stoppedBy !== undefined && !areBothStopped(gate.self, pool))
    .find((pool) => !pool.suspects.includes(name));
  if (stopped === undefined) return undefined;

  const cause =
    `the failure of ${stopped.stoppedBy} has stopped pool ${stopped.name}, ` +
    'and any update may bring the same version';
  return blocked('OTHER_POOL_FIRST', cause, {
    help: `end the stop of pool ${stopped.name}, as its status says`,
  });
}

/** Two stopped pools do not hold each other back, because each starts only its own fix. */
const areBothStopped = (a: PoolState, b: PoolState): boolean =>
  a.stoppedBy !== undefined && b.stoppedBy !== undefined;

/** Lets no healthy node start while another pool's update has left one of our members unhealthy. */
function unhealthyNodeBlocker({ self, unhealthyElsewhere }: SharingGate): Blocker | undefined {
  const first = unhealthyElsewhere.find(
    ({ name, pool }) => !self.unhealthy.includes(name) && !areBothStopped(self, pool),
  );
  return first && otherPoolStuck(`${first.name} ${usePhrases.unhealthy} pool ${first.pool.name}`);
}

/**
 * Waits while another pool has taken one of our canaries out of service. The next drain may be
 * their trial, which moves pods onto them.
 */
function missingCanaryBlocker(gate: SharingGate, name: string): Blocker | undefined {
  if (hasOwnSlot(gate, name)) return undefined;

  const { self, consideredPools } = gate;
  const canary = self.untriedCanaries.find((each) =>
    findOutOfService(gate, consideredPools, self).has(each),
  );
  if (canary === undefined) return undefined;

  const use = findHolder(gate, canary, consideredPools)?.use;
  return waitForUse(use, `its canary ${canary} is with another pool`);
}

/** Waits while the node runs the `prepare` command of another pool. */
function prepareBlocker(gate: SharingGate, name: string): Blocker | undefined {
  const node = gate.nodes.get(name);
  if (node === undefined) return undefined;

  const pool = overlappingPoolsOn(gate, name).find(
    (each) => stagingOf(poolView(node, each.name).node).report?.state === 'staging',
  );
  return pool && otherPoolBusy(`${name} runs the prepare of pool ${pool.name}`);
}

/** Leaves the node to a pool that has waited longer. */
function turnBlocker(gate: SharingGate, name: string): SharingBlocker | undefined {
  if (hasOwnSlot(gate, name)) return undefined;

  const pool = gate.poolsAhead.find(({ members }) => members.has(name));
  if (pool === undefined) return undefined;

  const blocker = otherPoolBusy(`pool ${pool.name} has waited longer to update a node`);
  return { ...blocker, behind: gate.self.queued?.behind ?? [] };
}
