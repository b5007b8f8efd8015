import { resources } from '@gardener-inplace/api';
import { isUpdatedByGardenlet } from '@gardener-inplace/node-state/internal';
import { type DisruptionFacts, type Disruptions, indexDisruptions } from '../drain/disruptions.js';
import { hasDrainLimit, hasForceCondition } from '../drain/force.js';
import { overriddenBudgets } from '../drain/override.js';
import { indexPods, podsToDrain } from '../drain/pods.js';
import { endOfDelay } from '../node/load-balancers.js';
import { lazy, memoized, nameOf, own } from '../objects/helpers.js';
import type { Decision, Write } from '../objects/write.js';
import { withRecorded } from '../policy/actions.js';
import { type PoolPolicy, type ResolvedPolicy, withoutIgnored } from '../policy/policy.js';
import { resolveRules } from '../policy/rules.js';
import { mayTry, updatesAround } from './gates/budgets.js';
import { recordedActions } from './gates/calls.js';
import { findCandidates, planStarts } from './gates/candidates.js';
import { observeControlPlane } from './gates/control-plane.js';
import { findNodeObstacle, poolBlocker } from './gates/gates.js';
import { isMeltdown, resolveLimit, silenceIn } from './gates/limit.js';
import { findUnavailableNodes } from './gates/neighbours.js';
import { listCanceledDrains } from './gates/canceled-drains.js';
import { automatic, type RolloutNode } from './node.js';
import { drainStartOf, hasSlotInPool } from './observe/nodes.js';
import type { ClusterFacts, Driver, RolloutPool, RolloutContext } from './types.js';

/**
 * The one way into the core: joins what a driver knows with the policy. The costly parts are
 * computed when they are first asked for.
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
    silenceOn: silenceIn(pool),
    disruptions: driver.disruptions,
    away: lazy(() => findUnavailableNodes(rollout)),
    controlPlane: lazy(() =>
      observeControlPlane(
        pool.nodes,
        pool.cluster,
        pool.slots.keys(),
        now,
        !driver.statesKubernetesVersion && typeof policy.order !== 'function',
      ),
    ),
    updatesAround: lazy(() => updatesAround(pool)),
    obstacleOf: memoized((each) => findNodeObstacle(rollout, each)),
    mayTry: lazy(() => mayTry(rollout)),
    canceledDrains: lazy(() => listCanceledDrains(rollout)),
    unplaced: lazy(() =>
      podsToDrain(
        [...(pool.cluster.pods ?? []), ...(pool.cluster.otherPods ?? [])].filter(
          ({ spec }) => !spec?.nodeName,
        ),
      ),
    ),
    candidates: lazy(() => findCandidates(rollout)),
    selectionBlocker: lazy(() => poolBlocker(rollout, automatic(rollout.candidates()))),
    starts: lazy(() => planStarts(rollout)),
  };
  return rollout;
}

function resolveEffectivePolicy({
  policy,
  isAuto,
  size,
  record,
  cluster,
  driver,
}: RolloutContext): PoolPolicy {
  // A caller that makes no calls, such as a report, cannot lift the checks that the record names.
  const configured =
    cluster.answers === undefined && !driver.recordsAll
      ? withRecorded(policy, recordedActions(record?.progress))
      : policy;
  if (!isAuto) return withoutIgnored(configured, 'by-hand');
  return configured.failureBudget === undefined
    ? configured
    : { ...configured, failureBudget: resolveLimit(configured.failureBudget, size) };
}

/** The evictions of a pool. `known` is what the driver knows better. */
export function createPoolDisruptions(
  pool: RolloutPool,
  policy: ResolvedPolicy,
  rolloutStart: number | undefined,
  known: Partial<DisruptionFacts> = {},
): Disruptions {
  const {
    nodes,
    otherNodes,
    budgets = [],
    volumes,
    awayElsewhere = [],
    otherPods = [],
  } = pool.cluster;
  const members = new Map(budgets.length === 0 ? [] : pool.nodes.map((each) => [each.name, each]));
  const elsewhere = indexPods(otherPods);
  const draining = [...members.values()].filter(
    (each) =>
      hasSlotInPool(pool, each) && ['Draining', 'Candidate', 'Selected'].includes(each.phase),
  );
  return indexDisruptions({
    nodes,
    otherNodes: otherNodes && (() => otherNodes),
    podsOn: (name) =>
      members.has(name) || elsewhere(name).length === 0 ? pool.podsOn(name) : elsewhere(name),
    podSelector: policy.drainPodSelector,
    budgets,
    volumes,
    drainSince: (name) => (members.has(name) ? drainStartOf(members.get(name)!) : undefined),
    hasLimit: (name) =>
      members.has(name) &&
      (hasDrainLimit(policy, members.get(name)!.settings) ||
        hasForceCondition(members.get(name)!.node)),
    draining: [...draining.map(({ name }) => name), ...awayElsewhere],
    override: { budgets: overriddenBudgets(policy, known.canGiveBack), rolloutStart },
    canGiveBack: true,
    ...known,
  });
}

/** Deadlines are minutes and hours, so this is often enough to notice them. */
const pollMilliseconds = 15_000;

/**
 * When to plan again even if nothing changes, in milliseconds.
 *
 * @param isBusy whether a deadline may be running
 */
export function requeueDelay(
  { nodes, pods = [], evictions }: ClusterFacts,
  isBusy: boolean,
  now: string,
): number | undefined {
  const retries = pods.flatMap(({ metadata }) => {
    const wait = Date.parse(own(evictions, metadata?.uid ?? '')?.retryAt ?? '') - Date.parse(now);
    // The last plan acted on a time that has passed.
    return wait > 0 ? [wait] : [];
  });
  const delays = nodes
    .map((node) => (endOfDelay(node) ?? 0) - Date.parse(now))
    .filter((wait) => wait > 0);
  const waits = [...retries, ...delays, ...(isBusy ? [pollMilliseconds] : [])];
  return waits.length === 0 ? undefined : Math.min(...waits);
}

/**
 * Leaves out the decisions about nodes that gardenlet updates or that refuse writes, and those that
 * write to an object which an earlier decision writes to: their precondition would fail. Closing an
 * unused slot is tried on any node, since nothing else frees it.
 */
export function compatible(
  { cluster }: RolloutPool,
  decisions: readonly Decision[],
): readonly Decision[] {
  const leftAlone = new Set(
    cluster.nodes.filter(isUpdatedByGardenlet).map((node) => `Node/${nameOf(node)}`),
  );
  const refusing = new Set(Object.keys(cluster.unwritable ?? {}));
  const isRefused = ({ resource, object }: Write): boolean =>
    resource.plural === resources.nodes.plural && !object.namespace && refusing.has(object.name);
  // By resource and namespace, because a joined key would have to be built and hashed for each of
  // thousands of writes.
  const written = memoized((_plural: string) =>
    memoized((_namespace: string) => new Set<string>()),
  );
  const namesBeside = ({ resource, object }: Write): Set<string> =>
    written(resource.plural)(object.namespace ?? '');
  const isWritten = (write: Write): boolean => namesBeside(write).has(write.object.name);
  return decisions.filter(({ kind, subject, writes }) => {
    // Even a lookup in an empty set hashes the subject.
    if (leftAlone.size > 0 && leftAlone.has(subject)) return false;
    const changes = writes.filter(({ verb }) => !verb.startsWith('check-'));
    if (changes.some(isWritten)) return false;
    if (kind !== 'record' && changes.some(isRefused)) return false;
    for (const write of changes) namesBeside(write).add(write.object.name);
    return true;
  });
}
