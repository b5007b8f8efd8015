// Limits how many nodes stage a new operating system. Staging may damage a node that is in service,
// for example by filling its disk. So a node that was asked to stage it takes the place of a
// canary, and other nodes are no longer asked once staging has failed on several.
import type { Node } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import { isUnanswered } from '../../node/staging-requests.js';
import { blocked } from '../../objects/blocker.js';
import { listed, nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { StartContext } from '../types.js';
import type { NodeGate } from './queue.js';
import { countUsableSlots, mayHaveStagedOs } from './staging.js';

/** After this many failures, no further node is asked to stage the operating system. */
const maximumFailures = 3;

// How many nodes may be at risk at once (see `isAtRisk`): two for each usable slot, but at least
// as many as it takes to reach `maximumFailures`.
const atRiskPerSlot = 2;
const smallestAtRiskLimit = maximumFailures;

/**
 * The two fields act separately. `gate` takes nodes out of the queue, and tells users why. `left`
 * limits the nodes that stay in it, so it can be used up although `gate` refuses none.
 */
interface CanaryPlaces {
  /** How many more nodes may begin to stage the operating system. Zero or less means none. */
  readonly left: number;
  /** Refuses the nodes that have to wait for those that have begun. */
  readonly gate: NodeGate;
}

/**
 * Decides how many more nodes may stage the operating system, and which nodes have to wait.
 *
 * A node that was asked keeps its place as a canary even if it fails or cannot be drained. Only a
 * user frees the place, by holding the node or setting it aside.
 *
 * @param waiting the waiting nodes that no user keeps back
 * @param missingCanaries how many canaries have yet to start. Undefined after the soak, or if the
 *   policy has no canaries.
 */
export function canaryPlaces(
  context: StartContext,
  waiting: readonly RolloutNode[],
  missingCanaries: number | undefined,
): CanaryPlaces {
  const atRisk = waiting.filter(({ node }) => isAtRisk(node, context.now));
  const failed = atRisk.filter(({ node }) => stagingOf(node).report?.state === 'failed');
  if (failed.length >= maximumFailures) return stopAsking(failed);

  // Hosts report one by one that they need the update, so the first node in line keeps changing.
  // If each of them were asked, a failing command could reach the whole pool before one has failed.
  const usableSlots = countUsableSlots(context, context.freeSlots);
  const maximumAtRisk = Math.max(smallestAtRiskLimit, atRiskPerSlot * usableSlots);

  const { left, gate } = reserveForCanaries(waiting, missingCanaries);
  return { left: Math.min(left, maximumAtRisk - atRisk.length), gate };
}

/**
 * Whether the node may have begun to stage the operating system, and has not succeeded yet. A node
 * whose agent has left the request unanswered does not count.
 */
function isAtRisk(node: Node, now: string): boolean {
  return (
    mayHaveStagedOs(node) && stagingOf(node).report?.state !== 'staged' && !isUnanswered(node, now)
  );
}

/** Only nodes that have begun already, or have no operating system to stage, may go on. */
function stopAsking(failed: readonly RolloutNode[]): CanaryPlaces {
  const names = listed(failed.map(({ name }) => name).sort(), 3);
  const cause = `staging has failed on ${names}, so no other node is asked`;
  const blocker = blocked('STAGING_FAILED', cause, { help: 'fix the cause, or hold those nodes' });

  const wouldBeginToStageOs = (node: Node): boolean =>
    stagingOf(node).report?.os !== undefined && !mayHaveStagedOs(node);
  return { left: 0, gate: (node) => (wouldBeginToStageOs(node) ? blocker : undefined) };
}

const refuseNone: NodeGate = () => undefined;

/** Once as many nodes have begun as canaries are missing, all other nodes wait for them. */
function reserveForCanaries(
  waiting: readonly RolloutNode[],
  missingCanaries: number | undefined,
): CanaryPlaces {
  if (missingCanaries === undefined) return { left: Infinity, gate: refuseNone };

  // All canaries have started, so no other node may stage before their soak has passed. The gate
  // has no waiting canary to name, and `canariesUnproven` in table.ts keeps the other nodes back.
  if (missingCanaries <= 0) return { left: missingCanaries, gate: refuseNone };

  const canaries = waiting.map(({ node }) => node).filter(mayHaveStagedOs);
  const left = missingCanaries - canaries.length;
  if (left > 0) return { left, gate: refuseNone };

  const names = listed(canaries.map(nameOf), 3);
  const cause = `the new operating system is first staged and tried on ${names}`;
  const blocker = blocked('STAGING', cause, { help: 'to choose another canary, hold that node' });
  return { left, gate: (node) => (mayHaveStagedOs(node) ? undefined : blocker) };
}
