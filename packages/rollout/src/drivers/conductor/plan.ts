import { marks, requireTimestamp } from '@gardener-inplace/api';
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { requeueDelay } from '../../core/finish-plan.js';
import { hasSoaked } from '../../core/proof/state.js';
import { conductedSince } from '../../node/other-programs.js';
import { blocked } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { factShapes } from '../../objects/shapes.js';
import { timestamp } from '../../objects/time.js';
import { withRecorded } from '../../policy/actions.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { formatProgress } from '../../core/record/progress-format.js';
import type { StallClock } from '../../core/record/stall.js';
import type { Starts } from '../../core/outcome.js';
import { closingWrites } from './closing.js';
import { cordonWrite, drainStep, releaseWrites } from './drain.js';
import { type Abilities, type ConductorRollout, createConductorRollout } from './driver.js';
import { isWaiting, type ObservedNode, observeNode } from './observe.js';
import { judgeConducted } from './reasons.js';
import type { ConductorRecord } from './record.js';
import { hasPolicy, withSettings } from './running-policy.js';
import { handingOver, newSlot, quietMilliseconds, seemsAutomatic, slotDeadline } from './slots.js';
import { judgeConductorState, nodeStatuses, withEvidence } from './status.js';
import type {
  ConductorPlan,
  ConductorSnapshot,
  DrainingPlan,
  DrainingSnapshot,
  DrainingWrite,
} from './types.js';
import { type ConductorView, viewConductor } from './view.js';
import { autoscalerWrite, labelWrite, recordWrite, stagingWrites } from './writes.js';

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
 * @throws TypeError if a field of the snapshot is missing, or the policy or the time is invalid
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
  const abilities = {
    stages: snapshot?.isStagingDenied !== true,
    drains: snapshot?.evictions !== undefined,
  };
  if (
    abilities.drains &&
    (!factShapes.evictions.fits(snapshot.evictions) || Symbol.iterator in snapshot.evictions!)
  ) {
    throw new TypeError(
      'planConductor: "evictions" must be a plain object of eviction answers by pod UID.',
    );
  }
  const { plan, view } = decideConductor(
    snapshot,
    policy,
    requireTimestamp(time, 'planConductor: now'),
    abilities,
  );
  const warned = !abilities.drains &&
    view.nodes.some(isUnselected) && { warnings: [...(plan.warnings ?? []), selectsOnly] };
  return { ...plan, ...warned, nodes: withEvidence(view, plan.nodes) };
}

const isUnselected = (observed: ObservedNode): boolean =>
  isWaiting(observed) || conductedSince(observed.node) !== undefined;

const selectsOnly = {
  code: 'SELECTS_ONLY',
  detail:
    'kubectl inplace roll only selects nodes: it skips those whose PodDisruptionBudget allows no disruption, ' +
    'and Gardener deletes pods that it cannot evict in time',
  help: 'to drain first, roll needs the RBAC permissions of its current manifests, and a caller of planConductor passes evictions',
} as const;

/** The plan, with no more about each node than its cause. */
export function decideConductor(
  snapshot: DrainingSnapshot,
  configuredPolicy: PoolPolicy,
  now: string,
  abilities: Abilities,
): { view: ConductorView; rollout: ConductorRollout; plan: DrainingPlan } {
  const view = viewConductor('planConductor', snapshot, configuredPolicy, now);
  const { maxUnavailable, stored } = view;
  // Only `runningPolicyWrites` takes a check or hook out of a running rollout.
  const policy = withRecorded(
    configuredPolicy,
    stored.ok && stored.value?.endedAt === undefined ? stored.value?.policy : undefined,
  );
  const rollout = createConductorRollout(view, snapshot, policy, now, abilities);
  const { canGiveBack: drains } = rollout.disruptions.facts;
  const gate = rollout.starts();
  const nodes = nodeStatuses(view, rollout);
  const course = judgeConductorState(view, rollout, nodes);
  const judged = judgeConducted(rollout, nodes, course.blocker, gate.start);

  const starting = view.nodes.filter(({ name }) => gate.start.includes(name));
  const departedNodes = view.otherNodes
    .filter(({ metadata }) => metadata?.annotations?.[marks.cordonOwner] === view.owner)
    .map(observeNode);
  const draining: readonly DrainingWrite[] = !stored.ok
    ? []
    : [
        ...rollout.nodes.flatMap((each) => drainStep(view, rollout, each)),
        ...departedNodes.flatMap((observed) => releaseWrites(observed, view.owner)),
      ];
  const drained = draining
    .filter(({ purpose }) => purpose === 'select')
    .map(({ object }) => object.name);
  const record = nextRecord(view, starting, drained, gate, judged.clock, policy, now, drains);
  const isChanged = record !== undefined && stored.ok && record !== stored.value;
  // By the stored soak, so that conductors with different ones don't undo each other's writes.
  const isSoaking =
    gate.progress !== undefined &&
    !hasSoaked(gate.progress, { soak: record?.canary?.soakMilliseconds ?? 0 });
  const soaking = isSoaking || gate.isTrialDue === true ? gate.progress!.canaries : [];
  const { open, close } = closingWrites(view, snapshot.pool, gate, now);
  const readLeaseMetadata = () => (snapshot.lease ? readableMetadata(snapshot.lease) : undefined);
  const rest = [
    ...view.nodes
      .filter((observed) => observed.hasStraySelection)
      .map((observed) => labelWrite('remove-stray-selection', observed)),
    ...(isChanged ? [recordWrite(snapshot.pool, readLeaseMetadata(), record)] : []),
    ...starting.map((observed) =>
      drains ? cordonWrite(observed, view.owner, now) : labelWrite('select', observed),
    ),
    // A write to a waiting node would make its selection fail.
    ...view.nodes.flatMap((observed) =>
      stored.ok && !isWaiting(observed)
        ? autoscalerWrite(observed, soaking.includes(observed.name))
        : [],
    ),
    ...draining,
  ];
  // A slot is free only once its node is open. A second write to a node would conflict. Closing
  // comes last, because it may be denied.
  const patched = new Set<string>();
  const others = [...open, ...rest].filter((write) => {
    const nodeName = patchedNodeName(write);
    if (nodeName === undefined) return true;
    if (patched.has(nodeName)) return false;
    patched.add(nodeName);
    return true;
  });
  const requests = stored.ok
    ? stagingWrites(view.nodes, gate, [...others, ...close], view.owner, now)
    : [];
  const wanted = [...others, ...requests, ...close];
  // A stray selection that is not removed still counts against the limit, so no other write depends
  // on those that are left out.
  const writes = wanted.filter((write) => !view.unwritable.has(patchedNodeName(write) ?? ''));
  const unwritten = new Set([
    ...nodes.filter(({ blocker }) => blocker?.code === 'NODES_SKIPPED').map(({ name }) => name),
    ...wanted.filter((write) => !writes.includes(write)).map(({ object }) => object.name),
  ]);
  const status = course.isSelectionStopped
    ? course
    : waitForUnwritableNodes([...unwritten], view, course);
  const warned = gate.warnings?.length ? { warnings: gate.warnings } : {};
  const isDraining = view.nodes.some(({ node }) => conductedSince(node) !== undefined);
  const nextEviction = isDraining
    ? Date.parse(now) + requeueDelay(rollout.cluster, true, now)!
    : NaN;
  const blockerEndTimes = nodes.map(({ blocker }) => Date.parse(blocker?.until ?? ''));
  const isHandingOver =
    drains &&
    writes.some(
      ({ purpose, object }) => purpose === 'select' && rollout.controlPlane()?.has(object.name),
    );
  return {
    view,
    rollout,
    plan: {
      state: status.state,
      blocker: status.blocker,
      poolStatus: judged.status(),
      ...warned,
      writes,
      nodes,
      maxUnavailable,
      record,
      reliesOn: isHandingOver
        ? [...new Set([...gate.reliesOn, ...rollout.controlPlane()!.keys()])]
        : gate.reliesOn,
      ...(gate.calls.length > 0 && { calls: gate.calls }),
      requeueAt: requeueAt(
        view,
        gate,
        [
          Date.parse(rollout.selectionBlocker()?.until ?? ''),
          judged.requeueAt,
          nextEviction,
          ...blockerEndTimes,
        ],
        now,
      ),
    },
  };
}

const patchedNodeName = ({ verb, purpose, object }: DrainingWrite): string | undefined =>
  verb === 'patch' && purpose !== 'record' ? object.name : undefined;

type Status = Pick<ConductorPlan, 'state' | 'blocker'>;

/**
 * A fault may end by itself, so the rollout waits for such nodes. They are named once nothing else
 * is left to do or to wait for.
 */
function waitForUnwritableNodes(
  names: readonly string[],
  { unwritable, stalled }: ConductorView,
  status: Status,
): Status {
  const isOver = status.state === 'done' || status.state === 'held';
  const { code = 'NODES_SKIPPED' } = status.blocker ?? {};
  // The policy takes a node with a slot for one that is being updated.
  const isStalled =
    stalled.size > 0 &&
    status.state === 'waiting' &&
    (code === 'CANARY_UPDATING' || code === 'WAVE_UPDATING');
  if (names.length === 0 || !(isOver || isStalled || code === 'NODES_SKIPPED')) return status;
  const causes = names.map((name) => `${name} (${unwritable.get(name)})`);
  return {
    state: isOver ? 'waiting' : status.state,
    blocker: blocked('NODES_SKIPPED', `cannot write to ${listed(causes, 3)}`),
  };
}

/** Returns the stored record itself if nothing has to be written. */
function nextRecord(
  view: ConductorView,
  starting: readonly ObservedNode[],
  drained: readonly string[],
  gate: Starts,
  clock: StallClock,
  policy: PoolPolicy,
  now: string,
  drains: boolean,
): ConductorRecord | undefined {
  const { record, stored, maxUnavailable } = view;
  if (record === undefined || !stored.ok) return undefined;
  const added = starting.map((observed) => ({
    ...newSlot(observed, now),
    ...(drains && { isDraining: true }),
  }));
  const kept = record.slots
    .filter(({ node }) => !gate.start.includes(node))
    .map((slot) => (drained.includes(slot.node) ? handingOver(slot, now) : slot));
  const slots = [...kept, ...added].map((slot) =>
    gate.progress?.canaries.includes(slot.node) ? { ...slot, isCanary: true } : slot,
  );
  const endedAt =
    record.endedAt ?? (slots.length === 0 && gate.progress === undefined ? now : undefined);
  const next = {
    ...record,
    slots,
    endedAt,
    progress: gate.progress && formatProgress(gate.progress),
  };
  // What is planned depends on the policy. So that conductors do not undo each other's writes, only
  // one with the stored policy stops the clock.
  const isRunning = clock.stall !== undefined && clock.stall.isPlanned !== true;
  const isDue = clock.isDue && (isRunning || hasPolicy(record, policy));
  if (!isDue && JSON.stringify(next) === JSON.stringify(stored.value)) return stored.value;
  // Settings are for readers only. They cause no write of their own, or conductors with different
  // ones would overwrite each other.
  return withSettings(
    { ...next, stall: clock.stall, drainsFirst: drains || undefined },
    policy,
    maxUnavailable,
  );
}

function requeueAt(
  { started, deadlineMilliseconds, record }: ConductorView,
  gate: Starts,
  more: readonly number[],
  now: string,
): string | undefined {
  const times = [
    ...more,
    Date.parse(gate.requeueAt ?? ''),
    ...[...started.values()].map((slot) => slotDeadline(slot, deadlineMilliseconds)),
    ...(record !== undefined && seemsAutomatic(record, now)
      ? [Date.parse(now) + quietMilliseconds]
      : []),
  ].filter((each) => each > Date.parse(now) && each < Infinity);
  return times.length === 0 ? undefined : timestamp(Math.min(...times));
}
