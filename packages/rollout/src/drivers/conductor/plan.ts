// Makes a conductor's plan for a manual pool. Begin here: `view.ts` reads the snapshot, the core
// decides which nodes start, `drain.ts` continues the drains, `next-record.ts` updates the record,
// and `plan-writes.ts` puts the writes in order.
import { refuseMisspeltOptions, requireTimestamp } from '@gardener-inplace/api/internal';
import { requeueDelay } from '../../core/finish-plan.js';
import { strayWarnings } from '../../core/status/warnings.js';
import { conductedSince } from '../../node/other-programs.js';
import { blocked } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { factShapes } from '../../objects/shapes.js';
import { timestamp } from '../../objects/time.js';
import { withRecordedActions } from '../../policy/actions.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { planDrainWrites } from './drain.js';
import {
  type Abilities,
  type ConductorRollout,
  createConductorRollout,
  drainsFirst,
} from './driver.js';
import { planNextRecord } from './next-record.js';
import { describeNodes, withEvidence } from './node-statuses.js';
import { isWaiting, type ObservedNode } from './observe.js';
import { planWrites } from './plan-writes.js';
import { judgeConductedPool } from './pool-status.js';
import { findRunningRecord } from './record.js';
import { slotDeadline } from './slot-failure.js';
import { quietMilliseconds, seemsAutomatic } from './slots.js';
import { judgeConductorState } from './plan-state.js';
import type {
  ConductorNode,
  ConductorPlan,
  ConductorSnapshot,
  DrainingPlan,
  DrainingSnapshot,
  DrainingWrite,
} from './types.js';
import { type ConductorView, viewConductor } from './view.js';

const selectsOnlyWarning = {
  code: 'SELECTS_ONLY',
  detail:
    'kubectl inplace roll only selects nodes: it skips those whose PodDisruptionBudget allows no disruption, ' +
    'and Gardener deletes pods that it cannot evict in time',
  help: 'to drain first, roll needs the RBAC permissions of its current manifests, and a caller of planConductor passes evictions',
} as const;

/**
 * Decides which nodes of a manual pool to select next, from nodes, pods and disruption budgets
 * alone. No node is selected while `policy.maxUnavailable` nodes (default 1, at most 200) are
 * unavailable for any reason. That holds with several callers at once and with callers that die
 * between two writes, provided each reads the Lease before the nodes and stops at its first failed
 * write. It is for owners of a Shoot; a controller with access to Machines uses `planPool`.
 *
 * With `evictions` in the snapshot, it drains each node first and selects it once it is empty.
 * Without, it only selects, and machine-controller-manager drains the node and deletes what it
 * cannot evict.
 *
 * - To get `evictions`, call `createEvictionMemory()` from `controller`. Pass that object to
 *   `sendWrites` as the option `evictions`, and its `answers()` to this function.
 * - If you pass only some of the cluster's pods, include all pods of the `awaitedNamespaces`.
 * - If the policy sets `waitForPods`, pass `replicas`, as `awaitedWorkloads` describes.
 * - When your program stops, send the `withdrawalWrites`.
 *
 * If the state stored on the Lease is missing, it finds the running updates from the nodes, and
 * repeats the canary step.
 *
 * @throws TypeError if a field of the snapshot is missing or misspelt, the policy or the time is
 *   invalid, or the pool has neither a Lease nor one of the nodes
 * @example
 * const plan = planConductor(
 *   { pool: 'gpu', lease, nodes, pods, budgets },
 *   { maxUnavailable: 2, canary: 1, soak: '1h' },
 *   new Date(),
 * );
 * for (const write of plan.writes) await send(write);
 */
export function planConductor(
  snapshot: ConductorSnapshot & { readonly evictions?: undefined },
  policy: PoolPolicy,
  time: string | Date,
): ConductorPlan;
export function planConductor(
  snapshot: DrainingSnapshot & Required<Pick<DrainingSnapshot, 'evictions'>>,
  policy: PoolPolicy,
  time: string | Date,
): DrainingPlan;
// `Parameters` and `ReturnType` take the last signature.
export function planConductor(
  snapshot: ConductorSnapshot,
  policy: PoolPolicy,
  time: string | Date,
): ConductorPlan;
export function planConductor(
  snapshot: DrainingSnapshot,
  policy: PoolPolicy,
  time: string | Date,
): DrainingPlan {
  // A JavaScript caller may pass no snapshot at all. `viewConductor` reports that.
  const stages = snapshot?.isStagingDenied !== true;
  const evictions = snapshot?.evictions;
  const drains = evictions !== undefined;
  if (drains) requireEvictionAnswers(evictions);
  const now = requireTimestamp(time, 'planConductor: now');

  const { plan, view } = decideConductor(snapshot, policy, now, { stages, drains });
  refuseMisspeltOptions('planConductor', snapshot, optionalFields);
  requireKnownPool(snapshot, view);

  const selectsWithoutDrain = !drains && view.nodes.some(awaitsSelection);
  const warnings = [
    ...(plan.warnings ?? []),
    ...(selectsWithoutDrain ? [selectsOnlyWarning] : []),
    ...strayWarnings(snapshot),
  ];
  return {
    ...plan,
    ...(warnings.length > 0 && { warnings }),
    nodes: withEvidence(view, plan.nodes),
  };
}

const optionalFields: readonly (keyof DrainingSnapshot)[] = [
  'otherNodes',
  'volumes',
  'heartbeats',
  'resourceSlices',
  'shootInfo',
  'replicas',
  'answers',
  'isAfterGap',
  'unwritable',
  'isStagingDenied',
  'evictions',
];

/** A misspelt pool has no nodes, and would be done. A Lease shows that the pool has existed. */
function requireKnownPool({ pool, lease }: DrainingSnapshot, view: ConductorView): void {
  if (lease || view.nodes.length > 0 || view.otherNodes.length === 0) return;
  throw new TypeError(`planConductor: none of the nodes is in the pool ${JSON.stringify(pool)}.`);
}

function requireEvictionAnswers(evictions: object): void {
  const isPlainObject = factShapes.evictions.fits(evictions) && !(Symbol.iterator in evictions);
  if (!isPlainObject) {
    throw new TypeError(
      'planConductor: "evictions" must be a plain object of eviction answers by pod UID.',
    );
  }
}

const awaitsSelection = (observed: ObservedNode): boolean =>
  isWaiting(observed) || conductedSince(observed.node) !== undefined;

/** A plan, with the view and the rollout that it was made from. */
interface ConductorDecision {
  readonly view: ConductorView;
  readonly rollout: ConductorRollout;
  readonly plan: DrainingPlan;
}

/** Makes the plan. Its nodes have their causes, but not the facts that `withEvidence` adds. */
export function decideConductor(
  snapshot: DrainingSnapshot,
  configuredPolicy: PoolPolicy,
  now: string,
  abilities: Abilities,
): ConductorDecision {
  const view = viewConductor('planConductor', snapshot, configuredPolicy, now);
  // The checks and hooks that the record names stay in force even if the caller's policy lacks
  // them. Only `runningPolicyWrites` takes one out of a running rollout.
  const policy = withRecordedActions(configuredPolicy, findRunningRecord(view.stored)?.policy);
  const rollout = createConductorRollout(view, snapshot, policy, now, abilities);

  const starts = rollout.starts();
  const nodes = describeNodes(view, rollout);
  const conductorState = judgeConductorState(view, rollout, nodes);
  const pool = judgeConductedPool(rollout, nodes, conductorState.blocker, starts.start);

  const drainWrites = planDrainWrites(view, rollout);
  const record = planNextRecord(view, rollout, { drainWrites, clock: pool.clock, policy });
  const { writes, unwrittenNodes } = planWrites(view, rollout, { snapshot, record, drainWrites });

  const { state, blocker } = conductorState.isSelectionStopped
    ? conductorState
    : waitForUnwritableNodes(view, conductorState, listUnwritableNodes(nodes, unwrittenNodes));
  const plan: DrainingPlan = {
    state,
    blocker,
    poolStatus: pool.status(),
    ...(starts.warnings?.length ? { warnings: starts.warnings } : {}),
    writes,
    nodes,
    maxUnavailable: view.maxUnavailable,
    record,
    reliesOn: listNodesReliedOn(rollout, writes),
    ...(starts.calls.length > 0 && { calls: starts.calls }),
    requeueAt: chooseRequeueTime(view, rollout, nodes, pool.requeueAt),
  };
  return { view, rollout, plan };
}

/**
 * Lists the nodes that cannot start or miss a write, because writes to them keep failing. On a
 * single node, the code `NODES_SKIPPED` has only this meaning.
 */
function listUnwritableNodes(
  nodes: readonly ConductorNode[],
  unwrittenNodes: readonly string[],
): readonly string[] {
  const skippedNodes = nodes
    .filter(({ blocker }) => blocker?.code === 'NODES_SKIPPED')
    .map(({ name }) => name);
  return [...new Set([...skippedNodes, ...unwrittenNodes])];
}

type Status = Pick<ConductorPlan, 'state' | 'blocker'>;

/**
 * Keeps the rollout from ending while nodes cannot be written to, because that fault may end by
 * itself. The blocker names these nodes once nothing else is left to do or to wait for.
 */
function waitForUnwritableNodes(
  view: ConductorView,
  status: Status,
  names: readonly string[],
): Status {
  if (names.length === 0) return status;

  // `held`: only nodes that a user has put on hold or set aside are left.
  const isOver = status.state === 'done' || status.state === 'held';
  if (!isOver && hasOtherBlocker(view, status)) return status;

  const causes = names.map((name) => `${name} (${view.unwritable.get(name)})`);
  return {
    state: isOver ? 'waiting' : status.state,
    blocker: blocked('NODES_SKIPPED', `cannot write to ${listed(causes, 3)}`),
  };
}

/** Whether the pool waits for something other than its skipped nodes. */
function hasOtherBlocker({ stalled }: ConductorView, { state, blocker }: Status): boolean {
  if (blocker === undefined || blocker.code === 'NODES_SKIPPED') return false;

  // A stalled node has a slot, but cannot be written to. The gates take it for a running update, so
  // their wait for that update is really a wait for this node.
  const waitsForUpdate = blocker.code === 'CANARY_UPDATING' || blocker.code === 'WAVE_UPDATING';
  const areAllUpdatesStalled = stalled.size > 0 && state === 'waiting';
  return !(waitsForUpdate && areAllUpdatesStalled);
}

/**
 * Lists the nodes whose health or pods the plan depends on. A hand-over depends on the pods of its
 * node, and that of a control plane node on all control plane nodes.
 */
function listNodesReliedOn(
  rollout: ConductorRollout,
  writes: readonly DrainingWrite[],
): readonly string[] {
  const { reliesOn } = rollout.starts();
  const handOvers = drainsFirst(rollout)
    ? writes.filter(({ purpose }) => purpose === 'select')
    : [];
  if (handOvers.length === 0) return reliesOn;

  const names = handOvers.map(({ object }) => object.name);
  const controlPlane = [...(rollout.controlPlane()?.keys() ?? [])];
  const peers = names.some((name) => controlPlane.includes(name)) ? controlPlane : [];
  return [...new Set([...reliesOn, ...peers, ...names])];
}

/**
 * Returns the earliest time at which the plan may change although no object does.
 *
 * @param stallDueAt when the pool will have waited too long without progress, or the length of that
 *   wait has to be stored, in milliseconds since the epoch
 */
function chooseRequeueTime(
  view: ConductorView,
  rollout: ConductorRollout,
  nodes: readonly ConductorNode[],
  stallDueAt: number,
): string | undefined {
  const { record, started, deadlineMilliseconds } = view;
  const time = Date.parse(rollout.now);
  // A pool that seems automatic counts as manual again once nothing else has selected for a while.
  const awaitsQuietPeriod = record !== undefined && seemsAutomatic(record, rollout.now);

  // A time that is not set is NaN or Infinity here.
  const dueTimes = [
    stallDueAt,
    Date.parse(rollout.starts().requeueAt ?? ''),
    Date.parse(rollout.selectionBlocker()?.until ?? ''),
    ...nodes.map(({ blocker }) => Date.parse(blocker?.until ?? '')),
    ...[...started.values()].map((slot) => slotDeadline(slot, deadlineMilliseconds)),
    time + delayUntilNextDrainStep(view, rollout),
    awaitsQuietPeriod ? time + quietMilliseconds : Infinity,
  ];
  const futureTimes = dueTimes.filter((dueAt) => dueAt > time && dueAt < Infinity);
  return futureTimes.length === 0 ? undefined : timestamp(Math.min(...futureTimes));
}

/** Returns the milliseconds until a drain needs another plan, or Infinity if none is running. */
function delayUntilNextDrainStep(view: ConductorView, { cluster, now }: ConductorRollout): number {
  const isDraining = view.nodes.some(({ node }) => conductedSince(node) !== undefined);
  if (!isDraining) return Infinity;
  return requeueDelay(cluster, isDraining, now) ?? Infinity;
}
