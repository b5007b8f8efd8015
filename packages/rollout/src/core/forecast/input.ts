// Turns a rollout into the input of `simulate`: how far each node is, what keeps it from ever
// starting, and how long updates have taken so far.
import type { Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { holdsSlot, isCordonOfMachineController } from '@gardener-inplace/node-state/internal';
import type { DisruptionFacts } from '../../drain/disruptions.js';
import { lastUpdateTimes } from '../../node/history.js';
import { skippedDelay } from '../../node/load-balancers.js';
import type { Blocker } from '../../objects/blocker.js';
import { isTerminating } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import { readOnce } from '../../objects/shared-reading.js';
import { day } from '../../objects/time.js';
import type { Limit } from '../gates/limit.js';
import { minReadyWait } from '../gates/min-ready.js';
import { collectRolloutFacts } from '../gates/plan-starts.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { failureReason } from '../status/reasons.js';
import { listSkippedHolds } from '../steps/drain.js';
import { isDrainLeftToMachineController, type UpdateContext } from '../steps/driver.js';
import { hasOutdatedClaim } from '../steps/update.js';
import type { RolloutContext, RolloutFacts, StartLimits } from '../types.js';
import { recoveredBudget } from './assumptions.js';
import { isAwaitedToItsEnd, type PodHold } from '../../drain/pod-holds.js';
import { listHoldsInRollout } from '../gates/holding-pods.js';
import { longWaitBlocker } from '../gates/long-waits.js';
import { type ForecastGates, forecastGates, permanentGateBlocker } from './gates.js';

/** What a driver tells the forecast about its pool. */
export interface ForecastInput extends RolloutFacts, Pick<StartLimits, 'gates'> {
  readonly nodes: readonly ForecastNode[];
  readonly maxUnavailable: number;
  /** The driver's `manualLimit`. */
  readonly manualLimit?: number | undefined;
  /** Needed only if the nodes have groups. */
  readonly groups?: readonly ForecastGroup[] | undefined;
  /** The gates that the forecast asks as its clock advances. */
  readonly simulatedGates: ForecastGates;
  /**
   * A budget that is used up here stays used up for the whole forecast. If it is expected to
   * recover, pass it through `recoveredBudget` first.
   */
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  /** What drains depend on besides pods and budgets. */
  readonly drains?: DisruptionFacts;
  /** How long the finished updates took, in milliseconds. Default: as in `progress`. */
  readonly durations?: readonly number[] | undefined;
}

/** A node at the start of a forecast. */
export interface ForecastNode extends RolloutNode {
  /** Default: one group for the whole pool. */
  readonly group?: ForecastGroup | undefined;
  /**
   * Why the node never starts, or never finishes if it is updating. Do not set it for a disruption
   * budget or for a wait that ends, because the forecast handles those itself.
   */
  readonly obstacle?: Blocker | undefined;
  /** The node is out of service, and an update does not change that. */
  readonly isDown?: boolean | undefined;
  /** The node is waiting, and cannot start now. */
  readonly isBlocked?: boolean | undefined;
  /** The node already runs the target's configuration, so its update needs a slot but no time. */
  readonly isApplied?: boolean | undefined;
  /**
   * How far an updating node is. Default: its update is under way.
   *
   * - `granted`: its update begins now.
   * - `draining`: it is given back if its pods cannot leave.
   * - `over`: it only has to be released.
   */
  readonly stage?: 'granted' | 'draining' | 'over' | undefined;
  /** When the running update began, RFC 3339. Default: as in `progress`. */
  readonly since?: string | undefined;
  /** Set if the running update is for a former target, so that the node needs another one. */
  readonly nextUpdate?: Pick<ForecastNode, 'obstacle'> | undefined;
  /** How long the node still counts as unavailable after an update. */
  readonly minReadySeconds?: number | undefined;
  /** Until when `minReadySeconds` applies after the node's last update, RFC 3339. */
  readonly unavailableUntil?: string | undefined;
}

/**
 * A part of the pool with a size of its own, such as a MachineDeployment. Once it has that many
 * updated nodes, its outdated ones are removed.
 */
export interface ForecastGroup {
  readonly size: number;
  /** Extra nodes beyond `size` during the rollout. No update starts until they are up. */
  readonly surge: number;
  /**
   * How many new nodes are on their way. They already have the target, and joining is assumed to
   * take as long as one update.
   */
  readonly joining: number;
  /** Set if the group has a `maxUnavailable` of its own, besides the pool's. */
  readonly limit?:
    | {
        readonly maxUnavailable: number;
        /** Builds the blocker that says that these nodes use the limit up. */
        readonly usedUp: (limit: Limit, unavailable: readonly string[]) => Blocker;
      }
    | undefined;
}

type ForecastFacts = Partial<ForecastNode>;

/**
 * Builds the input for a driver that claims and drains nodes. A driver with groups has to add them.
 *
 * @param driverFacts what only the driver knows about a node. It overrides the facts derived here.
 * @example simulate('caller', forecastInput(rollout), assumptions)
 */
export function forecastInput<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  driverFacts: (member: N) => ForecastFacts = () => ({}),
): ForecastInput {
  const { driver, nodes, cluster } = rollout;
  const { isNewRollout, changing } = rollout.targets();

  // While the target is changing, the pool waits. If that wait has an end, a new rollout follows.
  const isNewTargetDue = changing?.blocker?.until !== undefined;

  return {
    ...collectRolloutFacts(rollout),
    nodes: nodes
      .filter(({ state }) => state !== 'leaving')
      .map((member) => ({
        ...member,
        ...describeAvailability(rollout, member),
        ...describeUpdate(rollout, member),
        ...driverFacts(member),
      })),
    maxUnavailable: driver.limit.maxUnavailable,
    manualLimit: driver.manualLimit,
    simulatedGates: forecastGates(rollout, isRetriedForNewTarget),
    gates: driver.gates,
    isNewRollout: isNewRollout ?? isNewTargetDue,
    pods: cluster.pods && readOnce(cluster, withoutTerminating, cluster.pods),
    budgets: forecastBudgets(rollout),
    drains: rollout.disruptions.facts,
    durations: measureDurations(rollout),
  };
}

const withoutTerminating = (pods: readonly Pod[]): readonly Pod[] =>
  pods.filter((pod) => !isTerminating(pod));

/** Describes whether the node stays down, and how long an update keeps it unavailable. */
function describeAvailability(rollout: UpdateContext, member: RolloutNode): ForecastFacts {
  const { driver, policy } = rollout;
  return {
    isApplied: member.phase !== 'Updating' && driver.appliedConfiguration?.(member) === 'wanted',
    isDown: staysOutOfService(rollout, member),
    minReadySeconds: policy.waitMinReadySeconds ? member.settings.minReadySeconds : undefined,
    unavailableUntil: minReadyWait(rollout, member)?.until,
  };
}

/**
 * A waiting node that takes no pods now is expected to stay that way. For any other node, the
 * outage that belongs to its update does not count.
 */
function staysOutOfService(rollout: UpdateContext, member: RolloutNode): boolean {
  if (member.state === 'waiting') return !member.isAvailable;
  if (hasForeignCordon(rollout, member)) return true;

  // A node that holds a slot is expected to become ready again.
  return !member.isReady && !holdsSlot(member.phase);
}

/** Whether the node has a cordon that does not belong to its update, and so outlasts it. */
function hasForeignCordon({ policy }: UpdateContext, { node, marks, phase }: RolloutNode): boolean {
  if (node.spec?.unschedulable !== true || marks.cordonOwner === policy.owner) return false;

  // If a node holds a slot without our claim, its cordon is taken to be part of that update.
  const isUnclaimedUpdate = holdsSlot(phase) && marks.claim === undefined;
  return !isUnclaimedUpdate && !isCordonOfMachineController(marks);
}

/** Describes how far the node's update is, and what keeps it from starting or finishing. */
function describeUpdate(rollout: UpdateContext, member: RolloutNode): ForecastFacts {
  const { name, marks, state, phase, isUpdated } = member;
  if (state === 'waiting') return { obstacle: permanentObstacle(rollout, member) };
  if (isRetriedForNewTarget(member)) return { state: 'updating', stage: 'granted' };
  if (state === 'failed') return { obstacle: failureReason(name, marks.failureMessage) };
  if (holdsSlot(phase)) return describeRunningUpdate(rollout, member);
  if (isUpdated) return { stage: 'over' };

  // The node has a slot that its marks do not show yet. A paused pool does not use that slot.
  return { stage: 'granted', obstacle: rollout.isPaused ? reasons.paused : undefined };
}

/** Whether the planner retries a failed node at once, because the pool has a new target. */
function isRetriedForNewTarget(member: RolloutNode): boolean {
  if (member.phase !== 'Failed') return false;
  return !hasManualSelection(member) && !member.isPaused && hasOutdatedClaim(member);
}

function describeRunningUpdate(rollout: UpdateContext, member: RolloutNode): ForecastFacts {
  const { driver } = rollout;
  const { marks, phase } = member;
  const since = marks.claim?.since ?? marks.reasonSince;

  if (phase === 'Draining') {
    // The drain is canceled if the pool has returned to the node's version.
    const isCanceled = member.isUpdated && marks.claim?.target !== member.target;
    return isCanceled ? { stage: 'over' } : describeRunningDrain(rollout, member, since);
  }

  const hasSucceeded = phase === 'Succeeded';
  if (hasSucceeded) {
    const verdict = driver.judgeSuccess(member);
    if (verdict.is === 'unconfirmed') return { obstacle: driver.whyUnconfirmed(member) };

    // The success is for another or an outdated target, so the update restarts in the same slot.
    if (verdict.is !== 'confirmed') return { stage: 'granted' };
  }

  // A user would have to select a manual node again for a second update.
  const obstacle = hasManualSelection(member) ? reasons.manual : permanentObstacle(rollout, member);
  return {
    since,
    // Without a stage, the update counts as under way.
    stage: hasSucceeded ? 'over' : undefined,
    nextUpdate: hasOutdatedClaim(member) ? { obstacle } : undefined,
  };
}

/** A drain that skips a pod without a limit is expected to time out. */
function describeRunningDrain(
  rollout: UpdateContext,
  member: RolloutNode,
  since: string | undefined,
): ForecastFacts {
  const draining = { stage: 'draining', since } as const;
  const { onDrainTimeout } = rollout.policy;
  const endsByForce = onDrainTimeout === 'force' || isDrainLeftToMachineController(rollout, member);
  if (endsByForce) return draining;

  const obstacle = findEndlessWait(listSkippedHolds(rollout, member));
  if (obstacle === undefined) return draining;
  return onDrainTimeout === 'wait' ? { ...draining, obstacle } : { state: 'waiting', obstacle };
}

/** Returns why a waiting node never starts, or undefined if it will. */
export function permanentObstacle(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const gateBlocker = permanentGateBlocker(rollout, member);

  // A paused node does not become a candidate, whatever its gates say.
  if (member.isPaused && member.phase === 'Idle') return reasons.paused;
  if (gateBlocker !== undefined) return gateBlocker;

  const manualObstacle = hasManualSelection(member)
    ? manualNodeObstacle(rollout, member)
    : undefined;
  return manualObstacle ?? findEndlessWait(listHoldsInRollout(rollout, member));
}

/** A forecast cannot know when a pod will end. */
function findEndlessWait(holds: readonly PodHold[]): Blocker | undefined {
  const hold = holds.find(isAwaitedToItsEnd);
  return hold && longWaitBlocker(hold);
}

function manualNodeObstacle(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  if (rollout.isPaused) return reasons.paused;
  if (!member.marks.selected) return reasons.manual;

  // A user may select a node that is not ready, but such a node is not expected to come back.
  return member.isReady ? undefined : reasons.notReady;
}

/** Returns the disruption budgets as a forecast expects them to be. */
export function forecastBudgets(rollout: RolloutContext): ForecastInput['budgets'] {
  const { cluster } = rollout;
  if (cluster.budgets === undefined || !hasRolloutBegun(rollout)) return cluster.budgets;
  return readOnce(cluster, recoverBudgets, cluster.budgets);
}

const recoverBudgets = (budgets: readonly PodDisruptionBudget[]): readonly PodDisruptionBudget[] =>
  budgets.map(recoveredBudget);

/**
 * Whether an update, in this pool or another, may have evicted pods. Only then are budgets expected
 * to recover: one that was used up before the rollout began has another cause.
 */
export function hasRolloutBegun({ nodes, cluster }: RolloutContext): boolean {
  const { awayElsewhere = [] } = cluster;
  return nodes.some(isUpdatingOrUpdated) || awayElsewhere.length > 0;
}

function isUpdatingOrUpdated({ phase, isUpdated, isReady }: RolloutNode): boolean {
  const isUpdating = holdsSlot(phase) && phase !== 'Failed';
  return isUpdating || (isUpdated && isReady);
}

/** Lists how long the finished updates took, in milliseconds. */
function measureDurations(rollout: RolloutContext): readonly number[] {
  const progress = rollout.record?.progress;
  const storesDurations = progress?.expected !== undefined;
  if (storesDurations) return progress.durations;

  // The default policy stores no measurements, but each node shows the times of its last update.
  return rollout.nodes
    .map((member) => measureLastUpdate(rollout, member))
    .filter((duration) => duration !== undefined);
}

function measureLastUpdate(rollout: RolloutContext, member: RolloutNode): number | undefined {
  if (!member.isUpdated || member.phase !== 'Idle') return undefined;

  const times = lastUpdateTimes(member.marks);
  if (times === undefined) return undefined;

  const duration = times.ended - times.begun;
  const isPlausible = duration > 0 && duration < day;
  if (!isPlausible) return undefined;

  return duration + skippedDelay(member.node, rollout.rules().loadBalancerDelay);
}
