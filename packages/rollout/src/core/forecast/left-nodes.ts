// Explains why a node has not been updated when a simulation ends. Several blockers may apply to
// one node, and this file decides which of them the forecast names.
import type { Node } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import { controlPlaneGate } from '../gates/control-plane.js';
import { userRequestGate } from '../gates/gates.js';
import { labelLimitBlocker } from '../gates/neighbours.js';
import { decideStarts } from '../gates/starts.js';
import { hasManualSelection } from '../node.js';
import type { Starts } from '../outcome.js';
import { setAsideBlocker } from '../record/set-aside.js';
import type { UnavailableNodes } from '../types.js';
import type { ForecastGroup } from './input.js';
import type { SimulatedPool } from './pool.js';
import { isAutomatic, type SimulatedNode } from './simulated-nodes.js';

/** What is the same for all nodes at the end of a simulation. */
interface FinalState {
  readonly pool: SimulatedPool;
  readonly unavailable: UnavailableNodes;
  readonly selectionBlocker: Blocker | undefined;
  readonly userSelectionBlocker: Blocker | undefined;
  /** Why no node of a group starts: surge, the policy or a limit. */
  readonly groupBlockers: ReadonlyMap<ForecastGroup, Blocker | undefined>;
  /** The nodes that the policy skips, by name. */
  readonly skipped: Starts['skipped'];
  readonly quorumBlocker: (node: Node) => Blocker | undefined;
}

/**
 * Returns a function that gives the blocker of a node by its name.
 *
 * @param failedSlot why a degraded or lost node never releases its slot, if there is such a node
 */
export function explainLeftNodes(
  pool: SimulatedPool,
  failedSlot: Blocker | undefined,
): (name: string) => Blocker | undefined {
  const { context, capacity, input } = pool;
  const { blocker, skipped } = decideWithAllNodes(pool);
  const poolBlocker = capacity.surgeBlocker() ?? explainPolicyBlocker(blocker, failedSlot);

  const state: FinalState = {
    pool,
    unavailable: pool.collectUnavailable(),
    selectionBlocker: pool.selectionBlocker(),
    userSelectionBlocker: pool.userSelectionBlocker(),
    groupBlockers: new Map(
      input.groups.map((group) => [group, poolBlocker ?? capacity.limitBlocker(group)]),
    ),
    skipped,
    quorumBlocker: controlPlaneGate(context, context.progress?.tracked ?? []),
  };

  return (name) => {
    const member = pool.nodes.get(name);
    const isLost = member === undefined;
    return isLost ? setAsideBlocker(input.setAside, name) : chooseBlocker(state, member);
  };
}

/** In each step, `decideStarts` sees only a few nodes. It needs all to give each one a reason. */
function decideWithAllNodes(pool: SimulatedPool): Starts {
  return decideStarts({
    ...pool.context,
    nodes: [...[...pool.nodes.values()].filter(isAutomatic), ...pool.lostNodes],
    isBlocked: (node) => pool.nodes.get(nameOf(node))?.isBlocked === true,
    // Only the reasons are used, and not the nodes that would start.
    freeSlots: 0,
    unavailableNodes: pool.collectUnavailable(),
  });
}

/**
 * In a simulation, the policy knows a degraded or lost node only as failed, and would advise a
 * retry. The blocker of that node's slot has the right advice.
 */
function explainPolicyBlocker(
  blocker: Blocker | undefined,
  failedSlot: Blocker | undefined,
): Blocker | undefined {
  const isAboutFailure = blocker?.code === 'CANARY_FAILED' || blocker?.code === 'TOO_MANY_FAILURES';
  return isAboutFailure ? (failedSlot ?? blocker) : blocker;
}

/** What is wrong with the node itself comes first, then the pool, and last whose turn it is. */
function chooseBlocker(state: FinalState, member: SimulatedNode): Blocker | undefined {
  const ownBlocker = findOwnBlocker(state, member);
  if (ownBlocker !== undefined) return ownBlocker;

  // A do-not-disturb pod concerns only this node, so it also comes before the blockers of the pool.
  const turnBlocker = findTurnBlocker(state, member);
  if (turnBlocker?.code === 'HELD_BY_POD') return turnBlocker;

  const selectionBlocker = hasManualSelection(member)
    ? state.userSelectionBlocker
    : state.selectionBlocker;
  return selectionBlocker ?? state.groupBlockers.get(member.group) ?? turnBlocker;
}

function findOwnBlocker(
  { pool, unavailable }: FinalState,
  member: SimulatedNode,
): Blocker | undefined {
  if (member.state !== 'waiting') return member.obstacle;
  return (
    userRequestGate(member.node, pool.context) ??
    member.obstacle ??
    pool.findNodeWait(member, unavailable)
  );
}

/** Returns why other nodes go first. */
function findTurnBlocker(
  { pool, skipped, quorumBlocker, unavailable }: FinalState,
  { name, node, state }: SimulatedNode,
): Blocker | undefined {
  const skipReason = skipped.get(name);
  if (skipReason !== undefined) return skipReason;
  if (state !== 'waiting') return undefined;
  return quorumBlocker(node) ?? labelLimitBlocker(pool.context.policy, node, unavailable);
}
