// Lets a forecast ask the real gates what they would decide at a simulated time. The forecast does
// not model these gates, so a new gate needs no code here.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { lazy, memoized } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { canceledDrainBlocker } from '../gates/canceled-drains.js';
import { findObstacleWithoutStaging, poolGates } from '../gates/gates.js';
import {
  describeHoldingPod,
  endOfContinuedHold,
  listHoldsInRollout,
} from '../gates/holding-pods.js';
import { stagingFailure } from '../gates/staging.js';
import { automaticNodes, hasManualSelection, type RolloutNode } from '../node.js';
import type { RolloutContext, UnavailableNodes } from '../types.js';
import { findEndOfWait, isExpired, maxExtensions, never } from './wait-ends.js';

/**
 * What the gates decide at a simulated time (RFC 3339). Apart from the time and the unavailable
 * nodes, they see the real cluster.
 */
export interface ForecastGates {
  /** Returns why the planner selects no node. */
  readonly selectionBlocker: (now: string) => Blocker | undefined;
  /** Returns why the nodes that a user has selected do not start. */
  readonly userSelectionBlocker: (now: string) => Blocker | undefined;
  /** Returns why a waiting node does not start. */
  readonly nodeBlocker: (
    name: string,
    now: string,
    unavailable: UnavailableNodes,
  ) => Blocker | undefined;
}

/**
 * The blockers that a forecast ignores in the gates, because it knows itself which nodes users
 * select and when surge nodes join.
 */
const simulatedCodes: ReadonlySet<string> = new Set(['MANUAL', 'WAITING_FOR_SURGE']);

/** Asks a gate what it decides while every other node is available. */
export const noneUnavailable: UnavailableNodes = new Map();

/**
 * Binds the gates to a rollout.
 *
 * @param isRetried whether a failed node is tried again at once. The gates do not see such a node,
 *   so that it does not count as failed.
 */
export function forecastGates(
  rollout: RolloutContext,
  isRetried: (member: RolloutNode) => boolean = () => false,
): ForecastGates {
  const nodes = rollout.nodes.filter((member) => !isRetried(member));
  const nodesByName = new Map(nodes.map((member) => [member.name, member]));
  const candidates = automaticNodes(nodes).filter(({ state }) => state === 'waiting');

  // The prerequisite is computed once: it may look at every node, and does not depend on the time.
  const prerequisite = lazy(() => rollout.driver.prerequisite?.());
  const pool = { ...rollout, nodes, driver: { ...rollout.driver, prerequisite } };

  return {
    selectionBlocker: memoized(
      (now) =>
        poolBlockerAt(pool, now, candidates) ??
        unlessExpired(rollout.targets().changing?.blocker, now),
    ),
    userSelectionBlocker: memoized((now) => poolBlockerAt(pool, now, undefined)),
    nodeBlocker(name, now, unavailable) {
      const member = nodesByName.get(name);
      return member === undefined ? undefined : nodeBlockerAt(rollout, member, now, unavailable);
    },
  };
}

/** @param candidates the waiting nodes that we select, or undefined to judge a user's selection */
function poolBlockerAt(
  pool: RolloutContext,
  now: string,
  candidates: readonly RolloutNode[] | undefined,
): Blocker | undefined {
  const futurePool = { ...pool, now };
  return poolGates
    .map((gate) => gate(futurePool, candidates))
    .find((blocker) => blocker !== undefined && !simulatedCodes.has(blocker.code));
}

function nodeBlockerAt(
  rollout: RolloutContext,
  member: RolloutNode,
  now: string,
  unavailable: UnavailableNodes,
): Blocker | undefined {
  const blocker = findObstacleWithoutStaging(
    { ...rollout, now, unavailableNodes: () => unavailable },
    member,
  );

  // A drain that was canceled is assumed to succeed once its backoff is over.
  return (
    blocker ??
    unlessExpired(backoffBlocker(rollout, member), now) ??
    unlessExpired(selectedNodeWait(rollout, member), now)
  );
}

/**
 * Returns how long a node that a user has selected waits for its pods, if that wait has an end. The
 * simulation does not run the stages for such nodes, so a wait that has not begun counts from now.
 */
function selectedNodeWait(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  if (!hasManualSelection(member) || !member.marks.selected) return undefined;

  const holds = listHoldsInRollout(rollout, member);
  const progress = rollout.record?.progress;
  const earlier = {
    jobsSince: progress?.closed?.find(({ name }) => name === member.name)?.since,
    servicesSince: progress?.podHoldSince,
  };
  const end = Math.max(...holds.map((hold) => endOfContinuedHold(hold, earlier, rollout.now)));
  if (!Number.isFinite(end)) return undefined;
  return blocked('HELD_BY_POD', describeHoldingPod(holds[0]!), { until: timestamp(end) });
}

function backoffBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  return member.settings.isDrainForced === true ? undefined : canceledDrainBlocker(rollout, member);
}

/** A blocker that was computed for the real time, not the simulated one, ends at its `until`. */
function unlessExpired(blocker: Blocker | undefined, now: string): Blocker | undefined {
  return blocker !== undefined && isExpired(blocker, now) ? undefined : blocker;
}

/**
 * Adds a driver's own reason why no node starts. It applies until its `until`, or for good if it
 * has none.
 */
export function withPoolBlocker(gates: ForecastGates, blocker: Blocker | undefined): ForecastGates {
  return {
    ...gates,
    selectionBlocker: (now) => unlessExpired(blocker, now) ?? gates.selectionBlocker(now),
    userSelectionBlocker: (now) => unlessExpired(blocker, now) ?? gates.userSelectionBlocker(now),
  };
}

/**
 * Returns why a node never starts: neither waiting nor the return of other nodes opens its gates.
 * Staging that is under way is assumed to succeed.
 */
export function permanentGateBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const currentBlocker = rollout.obstacleOf(member) ?? backoffBlocker(rollout, member);
  if (currentBlocker === undefined) return undefined;

  const { permanentBlocker } = findOpening(
    (now) => nodeBlockerAt(rollout, member, now, noneUnavailable),
    rollout.now,
  );
  return permanentBlocker ?? stagingFailure(member.node, rollout);
}

/** Returns when a node that needs no free slot can start, or undefined if it never can. */
export function findEarliestStart(
  gates: ForecastGates,
  name: string,
  from: string,
): string | undefined {
  const { opensAt } = findOpening(
    (now) => gates.selectionBlocker(now) ?? gates.nodeBlocker(name, now, noneUnavailable),
    from,
  );
  return opensAt;
}

/** When a gate first lets a node pass (RFC 3339), or else why it never does. Never has both. */
interface Opening {
  readonly opensAt?: string;
  readonly permanentBlocker?: Blocker | undefined;
}

/** One wait may hide another, so the gate is asked again at the end of each. */
function findOpening(blockerAt: (now: string) => Blocker | undefined, from: string): Opening {
  let now = from;
  for (let extensions = 0; extensions < maxExtensions; extensions += 1) {
    const blocker = blockerAt(now);
    if (blocker === undefined) return { opensAt: now };

    if (blocker.until === undefined || findEndOfWait(blocker, Date.parse(now)) === never) {
      return { permanentBlocker: blocker };
    }
    now = blocker.until;
  }

  // A wait that is extended again and again counts as permanent.
  return { permanentBlocker: blockerAt(from) };
}
