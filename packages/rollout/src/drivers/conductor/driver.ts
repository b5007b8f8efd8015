// A conducted pool as a rollout of the core.
import { readAs } from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import { indexPods } from '../../drain/pods.js';
import { parsePodSelector } from '../../policy/pod-selector.js';
import { readPoolNode } from '../../node/pool-node.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { lazy } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { factShapes } from '../../objects/shapes.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { withPodHold } from '../../policy/rules.js';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import type { UpdateState } from '../../core/node.js';
import { classifyDeparture } from '../../core/observe/nodes.js';
import { parseProgress } from '../../core/record/progress-format.js';
import type { RolloutProgress } from '../../core/record/progress.js';
import { readStall } from '../../core/record/stall.js';
import type { Driver, RolloutContext, RolloutPool } from '../../core/types.js';
import { isWaiting, type ObservedNode, observeNode } from './observe.js';
import {
  type ConductedUpdate,
  conductorLease,
  type ConductorRecord,
  conductorRecordAnnotation,
} from './record.js';
import { findUpdateFailure, hasSucceeded, isOnlyDrained, seemsAutomatic } from './slots.js';
import type { BlockerOfConductor, ConductorSnapshot, DrainingSnapshot } from './types.js';
import { type ConductorView, takesSlot } from './view.js';

export type ConductedNode = ObservedNode & UpdateState;

export type ConductorRollout = RolloutContext<ConductedNode>;

/** What the conductor does before it selects a node. A reader goes by the record. */
export interface Abilities {
  readonly stages?: boolean;
  readonly drains?: boolean;
}

export function createConductorRollout(
  view: ConductorView,
  snapshot: DrainingSnapshot,
  configuredPolicy: PoolPolicy,
  now: string,
  abilities: Abilities = {},
) {
  const { stages = false, drains = view.stored.ok && view.stored.value?.drainsFirst === true } =
    abilities;
  const policy = resolvePolicy(withPodHold(configuredPolicy));
  const others = view.budgets.length === 0 ? [] : view.otherNodes.map(observeNode);
  const { stored, record, setAside, byName, pending, started, stalled, maxUnavailable } = view;
  const before = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  const progress = before && gateProgress(before, view);
  const nodes = conductedNodes(view);
  const unavailableNodes = nodes.filter(({ isWorking }) => !isWorking);
  const slots = new Map(
    record?.slots.map(({ node, uid = '', startedAt }) => [
      node,
      { uid, target: '', since: startedAt },
    ]),
  );
  const pool: RolloutPool<ConductedNode> = {
    nodes,
    size: nodes.length,
    isAuto: true,
    isPaused: false,
    record: record && {
      templateHash: '',
      selected: {},
      ...(progress && { progress }),
      stall: readStall(record.stall),
    },
    slots,
    setAside,
    cluster: {
      nodes: [...nodes.map(({ node }) => node), ...view.otherNodes],
      pods: view.pods,
      budgets: view.budgets,
      volumes: view.volumes,
      awayElsewhere: others
        .filter(({ step, failure }) => step !== undefined && failure === undefined)
        .map(({ name }) => name),
      evictions: readAs(snapshot.evictions, factShapes.evictions)
        .value as DrainingSnapshot['evictions'],
      shootInfo: snapshot.shootInfo,
      replicas: snapshot.replicas,
      answers: readAs(snapshot.answers, factShapes.answers).value as ConductorSnapshot['answers'],
      unwritable: snapshot.unwritable,
      heartbeats: readAs(snapshot.heartbeats, factShapes.heartbeats)
        .value as ConductorSnapshot['heartbeats'],
      resourceSlices: snapshot.resourceSlices,
    },
    podsOn: indexPods(view.pods),
  };
  const otherPods = `app.kubernetes.io/name!=${view.owner}`;
  const absence = snapshot.isAfterGap === true ? 'unseen' : undefined;
  const driver: Driver<ConductedNode> = {
    limit: {
      replicas: nodes.length,
      maxUnavailable,
      surge: 0,
      selected: unavailableNodes.length,
      down: 0,
      free: maxUnavailable - unavailableNodes.length,
    },
    unreadable: stored.ok
      ? undefined
      : recordUnreadable(
          `the annotation ${conductorRecordAnnotation} of the Lease ${leaseName(snapshot.pool)}`,
        ),
    prerequisite: () =>
      record !== undefined && record.endedAt === undefined && seemsAutomatic(record, now)
        ? automaticPool
        : undefined,
    // A pending node may be selected at any moment by a late patch. Until that is settled, only the
    // pending nodes may start.
    isInLine: (member) =>
      isWaiting(member) &&
      !started.has(member.name) &&
      !stalled.has(member.name) &&
      (pending.size === 0 || pending.has(member.name)),
    gates: [],
    describeOutages: () =>
      unavailableNodes.flatMap(({ name, outOfService }) =>
        slots.has(name) ? [] : `${name} (${outOfService ?? 'selected'})`,
      ),
    disruptions: createPoolDisruptions(pool, policy, record && rolloutStartTime(record), {
      otherNodes:
        snapshot.otherNodes &&
        lazy(() => readNodeObjects('planConductor', { nodes: snapshot.otherNodes! }).nodes),
      // A conductor that evicted its own pod would give the node back as it stops.
      podSelector: parsePodSelector(otherPods) && otherPods,
      draining: [...nodes, ...others]
        .filter(({ name, step }) => step === 'selected' || step === 'draining' || stalled.has(name))
        .map(({ name }) => name),
      canGiveBack: drains,
    }),
    // A record without the stored progress is that of a new rollout.
    followTargets: () => ({
      progress,
      isNewRollout: before?.progress !== record?.progress,
      isTargetKnown: false,
    }),
    recordsAll: true,
    staging: stages ? {} : undefined,
    restartsHoldOfOpenNodes: snapshot.isAfterGap === true,
    classifyRemoval(name, uid) {
      const observedNode = byName.get(name);
      const hasLeft = observedNode === undefined || observedNode.node.metadata?.uid !== uid;
      // If the node's update had not begun, its removal says nothing about that update.
      if (
        hasLeft &&
        before?.slots.some((slot) => slot.node === name && slot.uid === uid && isOnlyDrained(slot))
      ) {
        return 'intended';
      }
      if (observedNode === undefined) return absence;
      return isRemovedOnPurpose(observedNode, uid) ? 'intended' : undefined;
    },
    lostNodeDeadline: (startedAt) => Date.parse(startedAt) + view.deadlineMilliseconds,
  };
  return createRollout(pool, driver, policy, now);
}

const automaticPool = blocked(
  'POOL_SEEMS_AUTOMATIC',
  'something else keeps selecting nodes, so the pool seems to be automatic',
);

const leaseName = (pool: string): string =>
  `${conductorLease(pool).namespace}/${conductorLease(pool).name}`;

const isRemovedOnPurpose = ({ isBeingRemoved, node }: ObservedNode, uid: string): boolean =>
  isBeingRemoved && classifyDeparture(node, readPoolNode(node), uid) === 'intended';

/**
 * The policy's progress without the nodes that lost their slot before their update finished. The
 * policy would count them as updated, and soak them as canaries.
 */
function gateProgress(
  before: ConductorRecord,
  { record, byName }: ConductorView,
): RolloutProgress | undefined {
  const progress = parseProgress(before.progress);
  if (record === undefined || progress === undefined) return undefined;
  const dropped = new Set(
    before.slots
      .filter(({ node, uid }) => byName.has(node) && byName.get(node)!.node.metadata?.uid === uid)
      .map(({ node }) => node),
  );
  for (const { node } of [...record.slots, ...record.finished]) dropped.delete(node);
  const { running, canaries } = progress;
  return {
    ...progress,
    running: running.filter(({ name }) => !dropped.has(name)),
    canaries: canaries.filter((name) => !dropped.has(name)),
  };
}

function conductedNodes(view: ConductorView): readonly ConductedNode[] {
  const ends = new Map(
    view.record?.finished.map((update) => [
      update.node,
      { startedAt: update.startedAt, endedAt: estimateUpdateEnd(update) },
    ]),
  );
  function deriveUpdateState(observedNode: ObservedNode): UpdateState {
    const { node, name, step } = observedNode;
    const slot = view.started.get(name);
    const isReturning =
      slot !== undefined &&
      step === undefined &&
      hasSucceeded(slot, observedNode) &&
      node.spec?.unschedulable !== true;
    if (findUpdateFailure(slot, observedNode) !== undefined) {
      return { state: 'failed', isReturning };
    }
    // It may end on the previous version, so it must not pass for a canary.
    if (slot?.isSuperseded === true) return { state: 'waiting', mayHaveStarted: true };
    if (step !== undefined || view.stalled.has(name)) {
      return { state: 'updating', runsOldVersion: step !== 'updating' };
    }
    if (slot !== undefined) return { state: 'updating', isReturning };
    if (observedNode.isCandidate) {
      return { state: 'waiting', mayHaveStarted: view.pending.has(name) };
    }
    const isOfThisRollout = ends.has(name) && !observedNode.isBeingRemoved;
    return {
      state: 'done',
      ...ends.get(name),
      hasSuccess: observedNode.success !== undefined,
      isOfThisRollout,
    };
  }
  return view.nodes.map((observedNode) =>
    Object.assign(
      { ...observedNode, isWorking: !takesSlot(view, observedNode) },
      deriveUpdateState(observedNode),
    ),
  );
}

const longestReturnMilliseconds = 10 * 60_000;

/**
 * If no conductor was running, the end is seen hours late. Taken as the duration of an update, that
 * would fit into no window.
 */
const estimateUpdateEnd = ({ endedAt = '', updatedAt = endedAt }: ConductedUpdate): string =>
  Date.parse(endedAt) - Date.parse(updatedAt) > longestReturnMilliseconds ? updatedAt : endedAt;

/** Updates that began before the pool was changed again count too. */
const rolloutStartTime = ({
  startedAt,
  firstStartedAt = startedAt,
  slots,
}: ConductorRecord): number =>
  Math.min(Date.parse(firstStartedAt), ...slots.map((slot) => Date.parse(slot.startedAt)));

/** A conductor has always reported these gates under two codes of its own. */
const renamed: ReadonlySet<string> = new Set([
  'GARDENLET',
  'SCALED_DOWN',
  'FOREIGN_CORDON',
  'NOT_READY',
  'NODE_TAINTED',
]);

/** A gate's blocker under the code that a conductor gives it. */
export function asConducted(blocker: Blocker, { outOfService }: ObservedNode): BlockerOfConductor {
  const conductorCode = outOfService === undefined ? 'MANAGED_ELSEWHERE' : 'OUT_OF_SERVICE';
  const code = renamed.has(blocker.code) ? conductorCode : blocker.code;
  // A further gate keeps its own code. The type lists only today's, because widening it would break
  // exhaustive switches.
  return { ...blocker, code } as BlockerOfConductor;
}
