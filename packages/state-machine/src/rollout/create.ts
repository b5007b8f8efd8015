import { type Disruptions, disruptionsOf, indexPods } from '../drain/disruptions.js';
import type { Override } from '../drain/override.js';
import { isUpdatedByGardenlet } from '../node/marks.js';
import { type Blocker, blockerOf } from '../objects/blocker.js';
import { lazy, nameOf, own } from '../objects/helpers.js';
import type { Decision, Write } from '../objects/write.js';
import type { ResolvedPolicy } from '../policy/policy.js';
import { nodeToTry, updatesAround } from './budget-gate.js';
import { controlPlaneOf } from './control-plane.js';
import { callerBlocker, nodeBlocker, type NodeFacts, requestGate } from './gates.js';
import { isMeltdown } from './limit.js';
import { hasSlot } from './nodes.js';
import { stagingWaitOfSelected } from './steps/staging.js';
import { startsOf } from './steps/starts.js';
import type { ClusterFacts, Driver, Pool, RolloutContext, RolloutNode } from './types.js';

/** Joins what a driver knows with the policy. The costly parts are computed when a step first asks for them. */
export function createRollout<N extends RolloutNode>(
  pool: Pool<N>,
  driver: Driver<N>,
  policy: ResolvedPolicy,
  now: string,
): RolloutContext<N> {
  const obstacles = new Map<RolloutNode, Blocker | undefined>();
  const rollout: RolloutContext<N> = {
    ...pool,
    driver,
    policy,
    now,
    isMeltdown: isMeltdown(pool.nodes, driver.limit),
    disruptions: disruptionsOfPool(pool, { budgets: policy.drainDespiteImpossibleBudgets, rolloutStart: driver.startedAt }),
    controlPlane: lazy(() => controlPlaneOf(pool.nodes, pool.cluster, pool.slots.keys(), now)),
    updatesAround: lazy(() => updatesAround(pool)),
    obstacleOf: (each) =>
      (obstacles.has(each) ? obstacles : obstacles.set(each, obstacleOf(rollout, each) ?? stagingWaitOfSelected(rollout, each))).get(each),
    nodeToTry: lazy(() => nodeToTry(rollout)),
    starts: lazy(() => startsOf(rollout)),
  };
  return rollout;
}

export function obstacleOf({ driver, policy, setAside, podsOn, now }: RolloutContext, each: RolloutNode): Blocker | undefined {
  const objection = driver.objection?.(each);
  if (objection !== undefined) return blockerOf(objection);
  const { node, name, isAuto } = each;
  const facts: NodeFacts = { pods: podsOn(name), now, policy, setAside, selection: isAuto ? 'ours' : 'by-person', isTracked: false };
  return requestGate(node, facts) ?? callerBlocker(driver.gates, node, facts) ?? nodeBlocker(node, facts);
}

function disruptionsOfPool(pool: Pool, override: Override): Disruptions {
  const { nodes, budgets = [], volumes, awayElsewhere = [], otherPods = [] } = pool.cluster;
  const members = budgets.length === 0 ? [] : pool.nodes;
  const claims = new Map(members.map(({ name, marks: found }) => [name, found.claim?.since]));
  const elsewhere = indexPods(otherPods);
  const draining = members.filter((each) => hasSlot(pool, each) && ['Draining', 'Candidate', 'Selected'].includes(each.phase));
  return disruptionsOf({
    nodes,
    podsOn: (name) => (claims.has(name) || elsewhere(name).length === 0 ? pool.podsOn(name) : elsewhere(name)),
    budgets,
    volumes,
    drainSince: (name) => claims.get(name),
    draining: [...draining.map(({ name }) => name), ...awayElsewhere],
    override,
    canGiveBack: true,
  });
}

/** Deadlines are minutes and hours, so this is often enough to notice them. */
const pollMilliseconds = 15_000;

/**
 * When to plan again even if nothing changes, in milliseconds.
 *
 * @param isBusy whether a deadline may be running
 */
export function requeueDelay({ pods = [], evictions }: ClusterFacts, isBusy: boolean, now: string): number | undefined {
  const retries = pods.flatMap(({ metadata }) => {
    const wait = Date.parse(own(evictions, metadata?.uid ?? '')?.retryAt ?? '') - Date.parse(now);
    // The last plan acted on a time that has passed.
    return wait > 0 ? [wait] : [];
  });
  const waits = [...retries, ...(isBusy ? [pollMilliseconds] : [])];
  return waits.length === 0 ? undefined : Math.min(...waits);
}

/**
 * Leaves out the decisions about nodes that gardenlet updates, and those that write to an object which an earlier decision writes to:
 * their precondition would fail.
 */
export function compatible({ cluster }: Pool, decisions: readonly Decision[]): readonly Decision[] {
  const leftAlone = new Set(cluster.nodes.filter(isUpdatedByGardenlet).map((node) => `Node/${nameOf(node)}`));
  const keyOf = ({ resource, object }: Write): string => `${resource.plural}/${object.namespace ?? ''}/${object.name}`;
  const written = new Set<string>();
  return decisions.filter(({ subject, writes }) => {
    const keys = writes.filter(({ verb }) => !verb.startsWith('check-')).map(keyOf);
    if (leftAlone.has(subject) || keys.some((key) => written.has(key))) return false;
    for (const key of keys) written.add(key);
    return true;
  });
}
