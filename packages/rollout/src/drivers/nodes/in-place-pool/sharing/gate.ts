// Decides whether a node may start, as far as the other pools are concerned.
//
// The gate is asked before a slot is stored, and again before its node is claimed. So no exception
// for a node may depend on the node's use, which the slot itself changes. The slot would otherwise
// be granted and withdrawn without end.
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
  /** The other pools, with those uses of nodes that this gate respects. */
  readonly among: readonly PoolState[];
  readonly limits: readonly SharedLimit[];
  /** Returns the limits for the update of an unhealthy node. */
  readonly limitsForFix: () => readonly SharedLimit[];
  /** The members that another pool calls unhealthy, unless this pool has set them aside. */
  readonly unhealthyElsewhere: readonly { readonly name: string; readonly pool: PoolState }[];
  /** The pools whose turn comes before that of this pool. */
  readonly poolsAhead: readonly PoolState[];
}

export function prepareGate(overlap: Overlap, among: readonly PoolState[]): SharingGate {
  const { self } = overlap;
  const unhealthyElsewhere = among
    .flatMap((pool) => pool.unhealthy.map((name) => ({ name, pool })))
    .filter(({ name }) => self.members.has(name) && !self.setAside.has(name));

  return {
    ...overlap,
    among,
    limits: listSharedLimits(overlap, among, () => true),
    // If unhealthy nodes counted against each other's fixes, they could use up a limit for good.
    limitsForFix: lazy(() =>
      listSharedLimits(overlap, among, (name) => !awaitsFixElsewhere(overlap, name)),
    ),
    unhealthyElsewhere,
    poolsAhead: listPoolsAhead(overlap),
  };
}

/**
 * Lists the pools that have waited longer than this one, and wait behind a pool that now has no
 * node out of service. So the slot that they wait for has come free.
 */
function listPoolsAhead({ self, otherPools, overlappingPools }: Overlap): readonly PoolState[] {
  // The pool that is being planned is not among the others, so it always counts as idle here. A
  // pool that has waited longer therefore also goes first if we are in its way.
  function isIdle(poolName: string): boolean {
    const pool = otherPools.find(({ name }) => name === poolName);
    return pool === undefined || ![...pool.uses.values()].some(isOutOfServiceUse);
  }

  return overlappingPools
    .filter((pool) => placeInLine(pool) < placeInLine(self))
    .filter(({ queued }) => queued?.behind.some(isIdle) === true);
}

/** Returns a key that sorts by waiting time and then by name. `~` sorts after every timestamp. */
const placeInLine = ({ queued, name }: PoolState): string => `${queued?.since ?? '~'} ${name}`;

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
  const inUse = heldElsewhereBlocker(gate, name) ?? selectedElsewhereBlocker(gate, name);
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

function heldElsewhereBlocker(gate: SharingGate, name: string): Blocker | undefined {
  const holder = findHolder(gate, name, gate.among);
  if (holder === undefined || holder.use === 'suspect') return undefined;

  const { pool, use } = holder;
  return waitForUse(use, `${name} ${usePhrases[use]} pool ${pool.name}`);
}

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

/** Applies the stop of another pool to its members, except to those where the workload failed. */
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

/** Waits for our canaries. The next drain may be their trial, which needs them in service. */
function missingCanaryBlocker(gate: SharingGate, name: string): Blocker | undefined {
  if (hasOwnSlot(gate, name)) return undefined;

  const { self, among } = gate;
  const canary = self.untriedCanaries.find((each) => findOutOfService(gate, among, self).has(each));
  if (canary === undefined) return undefined;

  const use = findHolder(gate, canary, among)?.use;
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
