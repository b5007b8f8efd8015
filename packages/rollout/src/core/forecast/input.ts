import type { PodDisruptionBudget } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { isCordonOfMachineController } from '@gardener-inplace/node-state/internal';
import type { DisruptionFacts } from '../../drain/disruptions.js';
import { lastUpdateTimes } from '../../node/history.js';
import { skippedDelay } from '../../node/load-balancers.js';
import type { Blocker } from '../../objects/blocker.js';
import { reasons } from '../../objects/reasons.js';
import { day } from '../../objects/time.js';
import { startInput } from '../gates/candidates.js';
import { type Limit, minReadyWait } from '../gates/limit.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { failureReason } from '../status/reasons.js';
import type { UpdateContext } from '../steps/driver.js';
import { hasOutdatedClaim } from '../steps/update.js';
import type { RolloutContext, StartInput } from '../types.js';
import { recovered } from './assumptions.js';
import { type ForecastGates, forecastGates, permanentGateBlocker } from './gates.js';

/**
 * A part of the pool with a size of its own. Once it has that many updated nodes, its outdated ones
 * are removed.
 */
export interface ForecastGroup {
  readonly size: number;
  /**
   * How many nodes it has beyond `size` during the rollout. No update starts before they are up.
   */
  readonly surge: number;
  /**
   * New nodes that are on their way. They need no update, and arrive after the time for one node.
   */
  readonly joining: number;
  /**
   * Its own maxUnavailable, if it keeps one beside the pool's, and the blocker for when these nodes
   * use it up.
   */
  readonly limit?:
    | {
        readonly maxUnavailable: number;
        readonly usedUp: (limit: Limit, unavailable: readonly string[]) => Blocker;
      }
    | undefined;
}

/** A node at the start of a forecast. */
export interface ForecastNode extends RolloutNode {
  /** Default: one group for the whole pool. */
  readonly group?: ForecastGroup | undefined;
  /**
   * Why it never starts, or never finishes if it is updating. Leave waits that end, and disruption
   * budgets, to the forecast.
   */
  readonly obstacle?: Blocker | undefined;
  /** It is out of service, and an update does not change that. */
  readonly isDown?: boolean | undefined;
  /** It waits, and does not start now. */
  readonly isBlocked?: boolean | undefined;
  /** It already runs the configuration of the target, so its update needs a slot but no time. */
  readonly isApplied?: boolean | undefined;
  /**
   * How far an updating node is. `granted`: its update begins now. `draining`: it is given back if
   * its pods cannot leave. `over`: it only has to be released. Default: it is under way.
   */
  readonly stage?: 'granted' | 'draining' | 'over' | undefined;
  /** Set if that update is for a former target, so that the node waits for another afterwards. */
  readonly again?: Pick<ForecastNode, 'obstacle'> | undefined;
  /** When that update began, RFC 3339. Default: as in `progress`. */
  readonly since?: string | undefined;
  /**
   * How long it still counts as unavailable after an update, and until when (RFC 3339) it does
   * after the last one.
   */
  readonly minReadySeconds?: number | undefined;
  readonly unavailableUntil?: string | undefined;
}

/** What a driver tells the forecast about its pool. */
export interface ForecastInput extends Omit<
  StartInput,
  'nodes' | 'freeSlots' | 'admit' | 'isBlocked' | 'now'
> {
  readonly nodes: readonly ForecastNode[];
  readonly maxUnavailable: number;
  /** Needed only if the nodes have groups. */
  readonly groups?: readonly ForecastGroup[] | undefined;
  /** The gates that the forecast asks as its clock advances. */
  readonly ask: ForecastGates;
  /** A budget that is used up stays so. See `recovered`. */
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  /** What drains depend on beside pods and budgets. */
  readonly drains?: DisruptionFacts;
  /** Milliseconds that the finished updates took. Default: as in `progress`. */
  readonly durations?: readonly number[] | undefined;
}

/**
 * The input for a driver that claims and drains nodes. `simulate('caller', forecastInput(rollout),
 * assumptions)` is its whole forecast, unless it has groups.
 */
export function forecastInput<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  factsOf: (member: N) => Partial<ForecastNode> = () => ({}),
): ForecastInput {
  const { driver, nodes, cluster } = rollout;
  const { isNewRollout, changing } = rollout.targets();
  return {
    ...startInput(rollout),
    nodes: nodes.flatMap((member) =>
      member.state === 'leaving'
        ? []
        : { ...member, ...forecastFacts(rollout, member), ...factsOf(member) },
    ),
    maxUnavailable: driver.limit.maxUnavailable,
    ask: forecastGates(rollout, isRetried),
    gates: driver.gates,
    isNewRollout: isNewRollout ?? changing?.blocker?.until !== undefined,
    pods: cluster.pods?.filter(({ metadata }) => metadata?.deletionTimestamp === undefined),
    budgets: hasRolloutBegun(rollout) ? cluster.budgets?.map(recovered) : cluster.budgets,
    drains: rollout.disruptions.facts,
    durations: measuredDurations(rollout),
  };
}

/** A budget that was used up before the rollout began is not expected to recover. */
export const hasRolloutBegun = ({ nodes, cluster }: RolloutContext): boolean =>
  nodes.some((each) => isUpdateUnderWay(each) || (each.isUpdated && each.isReady)) ||
  (cluster.awayElsewhere?.length ?? 0) > 0;

const isUpdateUnderWay = ({ phase }: RolloutNode): boolean =>
  holdsSlot(phase) && phase !== 'Failed';

function forecastFacts(rollout: UpdateContext, member: RolloutNode): Partial<ForecastNode> {
  const { policy } = rollout;
  const { node, marks, phase, settings, state } = member;
  const isCordoned =
    node.spec?.unschedulable === true &&
    marks.cordonOwner !== policy.owner &&
    (!holdsSlot(phase) || marks.claim !== undefined) &&
    !isCordonOfMachineController(marks);
  const facts = {
    isApplied: phase !== 'Updating' && rollout.driver.appliedConfiguration?.(member) === 'wanted',
    isDown:
      state === 'waiting'
        ? !member.isAvailable
        : isCordoned || (!member.isReady && !holdsSlot(phase)),
    minReadySeconds: policy.waitMinReadySeconds ? settings.minReadySeconds : undefined,
    unavailableUntil: minReadyWait(rollout, member)?.until,
  };
  if (state === 'waiting') return { ...facts, obstacle: permanentObstacle(rollout, member) };
  if (isRetried(member)) return { ...facts, state: 'updating', stage: 'granted' };
  return {
    ...facts,
    ...(state === 'failed'
      ? { obstacle: failureReason(member.name, marks.failureMessage) }
      : updateFacts(rollout, member)),
  };
}

/** A failed node is tried again for a new target. */
const isRetried = (member: RolloutNode): boolean =>
  member.phase === 'Failed' &&
  !hasManualSelection(member) &&
  !member.isPaused &&
  hasOutdatedClaim(member);

function updateFacts(rollout: UpdateContext, member: RolloutNode): Partial<ForecastNode> {
  const { marks, phase, isUpdated } = member;
  const since = marks.claim?.since ?? marks.reasonSince;
  if (!holdsSlot(phase)) {
    if (isUpdated) return { stage: 'over' };
    return { stage: 'granted', obstacle: rollout.isPaused ? reasons.paused : undefined };
  }
  // A drain is canceled if the pool has returned to the node's version.
  if (phase === 'Draining') {
    return isUpdated && marks.claim?.target !== member.target
      ? { stage: 'over' }
      : { stage: 'draining', since };
  }
  const success = phase === 'Succeeded' ? rollout.driver.judgeSuccess(member) : undefined;
  if (success?.is === 'unconfirmed') return { obstacle: rollout.driver.whyUnconfirmed(member) };
  if (success !== undefined && success.is !== 'confirmed') return { stage: 'granted' };
  const obstacle = hasManualSelection(member) ? reasons.manual : permanentObstacle(rollout, member);
  return {
    since,
    stage: success && 'over',
    again: hasOutdatedClaim(member) ? { obstacle } : undefined,
  };
}

/** Why a waiting node never starts. */
export function permanentObstacle(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const obstacle = permanentGateBlocker(rollout, member);
  if (member.isPaused && member.phase === 'Idle') return reasons.paused;
  if (obstacle !== undefined || !hasManualSelection(member)) return obstacle;
  if (rollout.isPaused) return reasons.paused;
  if (!member.marks.selected) return reasons.manual;
  // A user may select a node that is not ready, but it does not come back.
  return member.isReady ? undefined : reasons.notReady;
}

/**
 * The default policy stores no measurements, but the nodes that this rollout has updated show their
 * own.
 */
function measuredDurations({ record, nodes, rules }: RolloutContext): readonly number[] {
  if (record?.progress?.expected !== undefined) return record.progress.durations;
  return nodes.flatMap(({ node, isUpdated, phase, marks }) => {
    const { begun = 0, ended = 0 } =
      (isUpdated && phase === 'Idle' ? lastUpdateTimes(marks) : undefined) ?? {};
    const duration = ended - begun;
    return duration > 0 && duration < day
      ? duration + skippedDelay(node, rules().loadBalancerDelay)
      : [];
  });
}
