// The gates that say why a node is not selected, for every kind of pool. They are numbered in the
// order in which they apply, and the first blocker counts. To add a gate, see
// docs/maintainers/writing-code.md.
import type { Node } from '@gardener-inplace/api';
import {
  isUpdatedByGardenlet,
  readMarks,
  wayBackOwner,
} from '@gardener-inplace/node-state/internal';
import { podsToDrain } from '../../drain/pods.js';
import { holdBlocker } from '../../node/hold.js';
import { findStartupTaint, whyBeingRemoved } from '../../node/taints.js';
import { blocked, type Blocker, type Cause, createBlocker } from '../../objects/blocker.js';
import { isReady, nameOf, zoneOf } from '../../objects/helpers.js';
import { reasons, writeFailureBlocker } from '../../objects/reasons.js';
import type { ResolvedPolicy } from '../../policy/policy.js';
import {
  awaitsUserSelection,
  hasManualSelection,
  type RolloutNode,
  type SelectedBy,
} from '../node.js';
import { isTracked } from '../observe/nodes.js';
import { setAsideBlocker } from '../record/set-aside.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { RolloutContext, StartContext } from '../types.js';
import { findFirstBlocker, type Gate, type GateFacts } from '../gate.js';
import { noFreeSlotBlocker } from './limit.js';
import { neighbourBlocker } from './neighbours.js';
import { failureBudgetSpent } from './policy.js';
import { stagingFailure } from './staging.js';

export const selectionStops = [
  'UNREADABLE',
  'PAUSED',
  'FAILURE_BUDGET_SPENT',
  'WAITING_FOR_SURGE',
  'PODS_NOT_STARTING',
  'NO_FREE_SLOT',
  'POLICY',
  'MANUAL',
  'NOTHING_TO_SELECT',
] as const;

/** Why no further node of the pool is selected at the moment. Later releases may add codes. */
export type SelectionStop = (typeof selectionStops)[number];

/**
 * The codes of the pool gates. For a pool with Machines, `explain` reports `RECORD_UNREADABLE` as
 * `UNREADABLE`, and the last two codes never occur.
 */
type PoolGateCode = SelectionStop | 'RECORD_UNREADABLE' | 'POOL_INVALID' | 'POOL_SEEMS_AUTOMATIC';

type PoolGateBlocker = Blocker<PoolGateCode>;

/**
 * @param candidates the nodes that we select and that have passed gates 3 to 5, or undefined to ask
 *   about a node that a user has selected
 */
type PoolGate = (
  rollout: RolloutContext,
  candidates: readonly RolloutNode[] | undefined,
) => PoolGateBlocker | undefined;

// 1. The state of the pool.

export const poolBlocker: PoolGate = (rollout, candidates) =>
  findFirstBlocker([...poolGates, ...slotGates], rollout, candidates);

/**
 * A forecast asks these at each step of its clock, so they must be cheap, and take the time from
 * `now`.
 */
export const poolGates: readonly PoolGate[] = [
  ({ driver }) => driver.unreadable,
  ({ isPaused }) => (isPaused ? reasons.paused : undefined),
  unlessSelectedByUser(({ isAuto }) => (isAuto ? undefined : reasons.manual)),
  unlessSelectedByUser(failureBudgetSpent),
  unlessSelectedByUser(({ driver }) => driver.prerequisite?.()),
];

/** Whether there is a node to start, and a slot for it. A forecast keeps count of both itself. */
const slotGates: readonly PoolGate[] = [
  unlessSelectedByUser((_, candidates) =>
    candidates.length === 0 ? reasons.nothingToSelect : undefined,
  ),
  unlessSelectedByUser(noFreeSlotBlocker),
];

/** Users who select nodes set their own limits, so such a gate does not apply to their nodes. */
function unlessSelectedByUser(
  gate: (
    rollout: RolloutContext,
    candidates: readonly RolloutNode[],
  ) => PoolGateBlocker | undefined,
): PoolGate {
  return (rollout, candidates) =>
    candidates === undefined ? undefined : gate(rollout, candidates);
}

// 2. The rollout policy, and the health of the updated nodes: table.ts.

// 3. What the driver, users and the caller's gates say about one node.

/** Applies gates 3 and 4 to a waiting node, and then asks whether its staging has failed. */
export function findNodeObstacle(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  return findObstacleWithoutStaging(rollout, member) ?? stagingFailure(member.node, rollout);
}

/**
 * Applies gates 3 and 4 to a waiting node. Staging is left out, so that a forecast can ask about a
 * later time: by then, staging that is under way would have timed out.
 */
export function findObstacleWithoutStaging(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  return (
    driverBlocker(rollout, member) ??
    userRequestGate(member.node, rollout) ??
    writeFailureBlocker(rollout.cluster.unwritable, member.name) ??
    askCallerGates(rollout, member) ??
    nodeStateBlocker(rollout, member) ??
    silenceBlocker(rollout, member)
  );
}

function driverBlocker({ driver }: RolloutContext, member: RolloutNode): Blocker | undefined {
  const cause = driver.nodeBlocker?.(member);
  return cause === undefined ? undefined : createBlocker(cause);
}

/** Blocks a node that a user has set aside or put on hold. */
export function userRequestGate(
  node: Node,
  { setAside, now }: Pick<StartContext, 'setAside' | 'now'>,
): Blocker | undefined {
  return setAsideBlocker(setAside, nameOf(node)) ?? holdBlocker(node, now);
}

/** Whether the node waits for its update, and no user has to select or release it first. */
export function isDueForUpdate(context: StartContext, member: RolloutNode): boolean {
  if (member.state !== 'waiting' || awaitsUserSelection(member)) return false;
  return userRequestGate(member.node, context) === undefined;
}

function askCallerGates(rollout: RolloutContext, { node }: RolloutNode): Blocker | undefined {
  const { driver, podsOn, now } = rollout;

  // The policy is left empty, because the stages apply its `maxUnavailablePer` later.
  return neighbourBlocker(
    { policy: {}, gates: driver.gates, podsOn, now },
    node,
    rollout.unavailableNodes(),
  );
}

// 4. The state of the node.

interface NodeGateFacts extends GateFacts {
  readonly policy: ResolvedPolicy;
  readonly selection: SelectedBy;
  /** The record still follows its last update. Only set for a node that a conductor hands over. */
  readonly isTracked: boolean;
}

const nodeGates: readonly Gate<NodeGateFacts>[] = [
  updatedByGardenlet,
  beingRemoved,
  foreignCordon,
  notReady,
  criticalComponentsNotReady,
];

function nodeStateBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const cause = findFirstBlocker(nodeGates, member.node, {
    pods: rollout.podsOn(member.name),
    now: rollout.now,
    policy: rollout.policy,
    selection: member.selection,
    isTracked: member.selection === 'handed-over' && isTracked(rollout, member),
  });
  return cause === undefined ? undefined : createBlocker(cause);
}

function updatedByGardenlet(node: Node): Cause | undefined {
  if (!isUpdatedByGardenlet(node)) return undefined;
  return { code: 'GARDENLET', cause: 'gardenlet updates this node itself' };
}

function beingRemoved(node: Node): Cause | undefined {
  const cause = whyBeingRemoved(node);
  return cause === undefined ? undefined : { code: 'SCALED_DOWN', cause };
}

function foreignCordon(node: Node, facts: NodeGateFacts): Cause | undefined {
  if (node.spec?.unschedulable !== true) return undefined;

  const { cordonOwner } = readMarks(node);
  if (!mustRespectCordon(cordonOwner, facts)) return undefined;

  if (cordonOwner === wayBackOwner) {
    return {
      code: 'FOREIGN_CORDON',
      cause: 'the node is cordoned for the way back',
      help: 'undo the way back to let it be updated',
    };
  }
  return {
    code: 'FOREIGN_CORDON',
    cause: 'someone else cordoned the node',
    help: 'uncordon it to let it be updated',
  };
}

function mustRespectCordon(
  cordonOwner: string | undefined,
  { selection, policy }: NodeGateFacts,
): boolean {
  // machine-controller-manager uncordons every node that it has updated, so a conductor leaves all
  // cordoned nodes alone.
  if (selection === 'handed-over') return true;
  if (selection === 'by-user') return false;
  return policy.skipForeignCordons && cordonOwner !== policy.owner;
}

function notReady(node: Node, { selection }: NodeGateFacts): Cause | undefined {
  if (selection === 'by-user' || isReady(node)) return undefined;
  return {
    code: 'NOT_READY',
    cause: 'the node is not ready, so it cannot be updated',
    help: 'repair or replace the node',
  };
}

function criticalComponentsNotReady(node: Node, facts: NodeGateFacts): Cause | undefined {
  if (facts.selection !== 'handed-over') return undefined;

  // The record still tracks the node's last update, which may be what keeps its critical components
  // from starting. Only the next update would help then.
  if (facts.isTracked) return undefined;

  const taint = findStartupTaint(node);
  if (taint === undefined) return undefined;
  return {
    code: 'NODE_TAINTED',
    cause: `the node is waiting for its critical components (${taint})`,
    help: 'it is updated once they run',
  };
}

/** Blocks a node while its kubelet is silent, or while most kubelets are. */
export function silenceBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const blocker = rollout.silenceOn(member.name);
  if (blocker === undefined) return undefined;
  if (!mayBeRepair(rollout, member)) return blocker;

  // An update may have stopped the kubelet. The next one can repair that, and it disrupts no pod if
  // the node is empty.
  const isEmpty = podsToDrain(rollout.podsOn(member.name)).length === 0;
  return isEmpty ? undefined : blocker;
}

function mayBeRepair(rollout: RolloutContext, member: RolloutNode): boolean {
  const isUnhealthy = wasUnhealthy(rollout.record?.progress, member.name);
  return hasManualSelection(member) || isTracked(rollout, member) || isUnhealthy;
}

// 5. The disruption budgets of the node's pods: budgets.ts.

// 6. Whose turn it is. stages.ts applies these gates.

/**
 * Blocks a node outside the zone that is being updated.
 *
 * @param zone undefined if no zone has the turn, and empty for the nodes without a zone
 */
export function zoneGate(node: Node, zone: string | undefined): Blocker | undefined {
  if (zone === undefined || zoneOf(node) === zone) return undefined;

  const place = zone === '' ? 'without a zone' : `in zone ${zone}`;
  return blocked('OTHER_ZONE_FIRST', `the nodes ${place} are updated first`);
}
