// Why a node is not selected, for every kind of pool. The lists are applied from top to bottom, and
// the first blocker counts. To add a gate, see docs/maintainers/writing-code.md.
import type { Node } from '@gardener-inplace/api';
import {
  isUpdatedByGardenlet,
  readMarks,
  wayBackOwner,
} from '@gardener-inplace/node-state/internal';
import { podsToDrain } from '../../drain/pods.js';
import { holdBlocker } from '../../node/hold.js';
import { startingTaint, whyBeingRemoved } from '../../node/taints.js';
import { blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { isReady, nameOf, own, zoneOf } from '../../objects/helpers.js';
import { reasons, refusedWrites } from '../../objects/reasons.js';
import { shownTime, timestamp } from '../../objects/time.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { hasManualSelection, type RolloutNode, type Selector } from '../node.js';
import { isTracked } from '../observe/nodes.js';
import { setAsideBlocker } from '../record/set-aside.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { RolloutContext, StartContext } from '../types.js';
import { findFirstBlocker, type Gate, type GateFacts } from '../gate.js';
import { failureBudgetSpent, noFreeSlotBlocker } from './limit.js';
import { neighbourBlocker } from './neighbours.js';
import { markCause, markedPod, markEnd } from './pod-marks.js';
import { stagingFailure } from './staging.js';

interface NodeGateFacts extends GateFacts {
  readonly policy: PoolPolicy;
  readonly selection: Selector;
  /** The record still follows its last update. */
  readonly isTracked: boolean;
}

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
 * `explain` reports the first of the further codes as `UNREADABLE`. A pool with Machines never has
 * the other two.
 */
type PoolGateCode = SelectionStop | 'RECORD_UNREADABLE' | 'POOL_INVALID' | 'POOL_SEEMS_AUTOMATIC';

/**
 * @param candidates the nodes that we select and that have passed lists 3 to 5; undefined when a
 *   user's selection is judged
 */
type PoolGate = (
  rollout: RolloutContext,
  candidates: readonly RolloutNode[] | undefined,
) => Blocker<PoolGateCode> | undefined;

/** Users who select nodes set their own limits. */
const unlessSelectedByUser =
  (
    gate: (rollout: RolloutContext, candidates: readonly RolloutNode[]) => ReturnType<PoolGate>,
  ): PoolGate =>
  (rollout, candidates) =>
    candidates && gate(rollout, candidates);

/**
 * 1. The state of the pool. A forecast asks these at each step of its clock, so they must be cheap,
 *    and take the time from `now`.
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

// 2. The rollout policy, and the health of the updated nodes: table.ts.

/**
 * 3. What users asked for. The driver's own blocker comes before these, and the caller's gates
 *    after them.
 */
export const requestGate = (
  node: Node,
  { setAside, now }: Pick<StartContext, 'setAside' | 'now'>,
): BlockerOfPolicy | undefined => setAsideBlocker(setAside, nameOf(node)) ?? holdBlocker(node, now);

/** 4. The state of the node. */
const nodeGates: readonly Gate<NodeGateFacts>[] = [
  (node) =>
    isUpdatedByGardenlet(node)
      ? { code: 'GARDENLET', cause: 'gardenlet updates this node itself' }
      : undefined,

  (node) => {
    const cause = whyBeingRemoved(node);
    return cause === undefined ? undefined : { code: 'SCALED_DOWN', cause };
  },

  // machine-controller-manager uncordons every node that it has updated, so a conductor leaves all
  // cordoned nodes alone.
  (node, { selection, policy }) => {
    const { skipForeignCordons, owner } = policy;
    const isForeign =
      selection === 'ours'
        ? skipForeignCordons && readMarks(node).cordonOwner !== owner
        : selection === 'handed-over';
    if (!isForeign || node.spec?.unschedulable !== true) return undefined;
    return readMarks(node).cordonOwner === wayBackOwner
      ? {
          code: 'FOREIGN_CORDON',
          cause: 'the node is cordoned for the way back',
          help: 'undo the way back to let it be updated',
        }
      : {
          code: 'FOREIGN_CORDON',
          cause: 'someone else cordoned the node',
          help: 'uncordon it to let it be updated',
        };
  },

  (node, { selection }) =>
    selection === 'by-person' || isReady(node)
      ? undefined
      : {
          code: 'NOT_READY',
          cause: 'the node is not ready, so it cannot be updated',
          help: 'repair or replace the node',
        },

  // If the last update keeps its critical components from starting, only the next one helps.
  (node, { selection, isTracked }) => {
    const taint = selection === 'handed-over' && !isTracked ? startingTaint(node) : undefined;
    return taint === undefined
      ? undefined
      : {
          code: 'NODE_TAINTED',
          cause: `the node is waiting for its critical components (${taint})`,
          help: 'it is updated once they run',
        };
  },
];

// 5. The disruption budgets of its pods: budgets.ts.

/**
 * 6. Whose turn it is: `zone` is the one being updated, and a pod's mark delays its node from
 *    `podHoldSince` on.
 */
export const zoneGate = (node: Node, zone: string | undefined): BlockerOfPolicy | undefined => {
  if (zone === undefined || zoneOf(node) === zone) return undefined;
  const place = zone === '' ? 'without a zone' : `in zone ${zone}`;
  return blocked('OTHER_ZONE_FIRST', `the nodes ${place} are updated first`);
};

export function podMarkGate(
  context: StartContext,
  node: Node,
  podHoldSince: string | undefined,
): BlockerOfPolicy | undefined {
  if (markedPod(context, node) === undefined) return undefined;
  const cause = markCause(context, node);
  if (podHoldSince === undefined) {
    return blocked('HELD_BY_POD', `${cause}, so other nodes go first`, {
      help: 'remove the annotation to change that',
    });
  }
  const end = Math.min(Date.parse(podHoldSince) + context.rules.podHold, markEnd(context, node));
  if (context.time >= end) return undefined;
  const until = timestamp(end);
  return blocked('HELD_BY_POD', cause, {
    help: `the node waits for the pod to finish or lose the annotation, until ${shownTime(until)} at most`,
    until,
  });
}

export const poolBlocker: PoolGate = (rollout, candidates) =>
  findFirstBlocker([...poolGates, ...slotGates], rollout, candidates);

/** Lists 3 and 4 for a waiting node. */
export const findNodeObstacle = (
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined => gateBlocker(rollout, member) ?? stagingFailure(member.node, rollout);

/**
 * The same without staging, so that a forecast can ask about a later time: by then, staging that is
 * under way would have timed out.
 */
export function gateBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const { driver, policy, cluster, podsOn, now } = rollout;
  const { node, name, selection } = member;
  const driverBlocker = driver.nodeBlocker?.(member);
  if (driverBlocker !== undefined) return createBlocker(driverBlocker);
  const facts = {
    pods: podsOn(name),
    now,
    policy,
    selection,
    isTracked: selection === 'handed-over' && isTracked(rollout, member),
  };
  const byCaller = () =>
    neighbourBlocker({ policy: {}, gates: driver.gates, podsOn, now }, node, rollout.away());
  const blocker =
    requestGate(node, rollout) ?? refusedWrites(cluster.unwritable, name) ?? byCaller();
  const cause = blocker === undefined ? findFirstBlocker(nodeGates, node, facts) : undefined;
  return blocker ?? (cause === undefined ? silenceBlocker(rollout, member) : createBlocker(cause));
}

/**
 * An update may have stopped the kubelet. The next one can repair that, and disrupts no pod if the
 * node is empty.
 */
export function silenceBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const blocker = rollout.silenceOn(member.name);
  const isRepair = () =>
    hasManualSelection(member) ||
    isTracked(rollout, member) ||
    own(rollout.record?.progress?.ill, member.name) !== undefined;
  return blocker && isRepair() && podsToDrain(rollout.podsOn(member.name)).length === 0
    ? undefined
    : blocker;
}
