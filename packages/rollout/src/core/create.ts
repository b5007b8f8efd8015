// What the drivers call before a plan. These functions build the context that gates and steps read.
import type { Pod } from '@gardener-inplace/api';
import { type DisruptionFacts, type Disruptions, indexDisruptions } from '../drain/disruptions.js';
import { hasDrainLimit, hasForceCondition } from '../drain/force.js';
import { overriddenBudgets } from '../drain/override.js';
import { indexPods, podsToDrain } from '../drain/pods.js';
import { lazy, memoized } from '../objects/helpers.js';
import { passReadingOn } from '../objects/shared-reading.js';
import { withRecordedActions } from '../policy/actions.js';
import { type PoolPolicy, type ResolvedPolicy, withoutIgnored } from '../policy/policy.js';
import { resolveRules } from '../policy/rules.js';
import { mayStartBlockedDrain, observeUpdates } from './gates/budgets.js';
import { recordedActions } from './gates/calls.js';
import { listCanceledDrains } from './gates/canceled-drains.js';
import { findCandidates } from './gates/candidates.js';
import { observeControlPlane } from './gates/control-plane-state.js';
import { findNodeObstacle, poolBlocker } from './gates/gates.js';
import { resolveLimit } from './gates/limit.js';
import { findUnavailableNodes } from './gates/neighbours.js';
import { createSilenceCheck, isMeltdown } from './gates/outages.js';
import { planStarts } from './gates/plan-starts.js';
import { automaticNodes, type RolloutNode } from './node.js';
import { drainStartOf, hasSlotInPool } from './observe/nodes.js';
import type { ClusterFacts, ControlPlane, Driver, RolloutContext, RolloutPool } from './types.js';

/**
 * Joins what a driver knows with the policy. This is the only way into the core. The costly parts
 * are computed when they are first asked for, and only once.
 */
export function createRollout<N extends RolloutNode, D extends Driver<N>>(
  pool: RolloutPool<N>,
  driver: D,
  policy: ResolvedPolicy,
  now: string,
): RolloutContext<N, D> {
  const rollout: RolloutContext<N, D> = {
    ...pool,
    driver,
    policy,
    now,
    rules: lazy(() => resolveRules(resolveEffectivePolicy(rollout))),
    targets: lazy(() => driver.followTargets(rollout.rules())),
    isMeltdown: isMeltdown(pool.nodes, driver.limit),
    silenceOn: createSilenceCheck(pool),
    disruptions: driver.disruptions,
    unavailableNodes: lazy(() => findUnavailableNodes(rollout)),
    controlPlane: lazy(() => findControlPlane(rollout)),
    recentUpdates: lazy(() => observeUpdates(pool)),
    obstacleOf: memoized((member) => findNodeObstacle(rollout, member)),
    mayStartBlockedDrain: lazy(() => mayStartBlockedDrain(rollout)),
    canceledDrains: lazy(() => listCanceledDrains(rollout)),
    unscheduledPods: lazy(() => findUnscheduledPods(pool.cluster)),
    candidates: lazy(() => findCandidates(rollout)),
    selectionBlocker: lazy(() => poolBlocker(rollout, automaticNodes(rollout.candidates()))),
    starts: lazy(() => planStarts(rollout)),
  };
  return rollout;
}

/** Returns the policy as it applies to the starts of this pool. */
function resolveEffectivePolicy(rollout: RolloutContext): PoolPolicy {
  const policy = addRecordedActions(rollout);
  if (!rollout.isAuto) return withoutIgnored(policy, 'by-hand');
  if (policy.failureBudget === undefined) return policy;

  // A percentage refers to the desired size of the pool, which the gates of the policy do not know.
  return { ...policy, failureBudget: resolveLimit(policy.failureBudget, rollout.size) };
}

/**
 * A caller that makes no calls, such as a report, may not know the pool's checks and hooks. Those
 * that the record names still hold for it.
 */
function addRecordedActions({ policy, record, cluster, kind }: RolloutContext): PoolPolicy {
  const makesCalls = cluster.answers !== undefined;
  if (makesCalls || kind.recordsAll) return policy;
  return withRecordedActions(policy, recordedActions(record?.progress));
}

function findControlPlane(rollout: RolloutContext): ControlPlane | undefined {
  const { nodes, cluster, slots, now, driver, policy } = rollout;

  // If the pool states a Kubernetes version or has a comparator, that decides who goes first.
  const isOrderOpen = !driver.spec?.hasKubernetesVersion && typeof policy.order !== 'function';
  return observeControlPlane(nodes, cluster, slots.keys(), now, isOrderOpen);
}

function findUnscheduledPods({ pods = [], otherPods = [] }: ClusterFacts): readonly Pod[] {
  return podsToDrain([...pods, ...otherPods].filter(({ spec }) => !spec?.nodeName));
}

/**
 * Indexes the evictions that the drains of a pool need, and the disruption budgets that they use.
 *
 * @param driverFacts replace the facts that are derived from the pool
 */
export function createPoolDisruptions(
  pool: RolloutPool,
  policy: ResolvedPolicy,
  rolloutStart: number | undefined,
  driverFacts: Partial<Pick<DisruptionFacts, 'otherNodes' | 'podSelector' | 'draining'>> = {},
): Disruptions {
  const { canGiveBack } = pool.kind;
  const { nodes, otherNodes, volumes } = pool.cluster;
  const { budgets = [], awayElsewhere = [], otherPods = [] } = pool.cluster;

  // The members are looked up to judge budgets. Without budgets, the cost of the index is saved.
  const members = budgets.length === 0 ? [] : pool.nodes;
  const membersByName = new Map(members.map((member) => [member.name, member]));
  const draining = [...membersByName.values()].filter((member) => hasDrainAhead(pool, member));
  const otherPodsOn = indexPods(otherPods);

  return indexDisruptions({
    ...passReadingOn(pool.cluster),
    nodes,
    otherNodes: otherNodes === undefined ? undefined : () => otherNodes,
    podsOn: (name) => {
      const isOutsidePool = !membersByName.has(name) && otherPodsOn(name).length > 0;
      return isOutsidePool ? otherPodsOn(name) : pool.podsOn(name);
    },
    podSelector: policy.drainPodSelector,
    budgets,
    volumes,
    drainSince: (name) => {
      const member = membersByName.get(name);
      return member === undefined ? undefined : drainStartOf(member);
    },
    hasDeletionLimit: (name) => {
      const member = membersByName.get(name);
      if (member === undefined) return false;
      const { node, settings } = member;
      return hasDrainLimit(policy, settings) || hasForceCondition(node, settings);
    },
    draining: [...draining.map(({ name }) => name), ...awayElsewhere],
    override: { budgets: overriddenBudgets(policy, canGiveBack), rolloutStart },
    canGiveBack,
    ...driverFacts,
  });
}

/** Whether a node has a slot, and its drain is running or has yet to begin. */
const hasDrainAhead = (pool: RolloutPool, member: RolloutNode): boolean =>
  hasSlotInPool(pool, member) && ['Candidate', 'Selected', 'Draining'].includes(member.phase);
