import type { Node } from '@gardener-inplace/api';
import { lastUpdateTimes } from '../../node/history.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { problemConditionsOf, startingTaint } from '../../node/taints.js';
import { minute, timeoutOf, timestamp } from '../../objects/time.js';
import { needsHistory, rulesOf } from '../../policy/rules.js';
import { budgetBlocker, fitting } from '../budget-gate.js';
import { poolBlocker } from '../gates.js';
import { groupOf, minReadyWaits, resolveLimit } from '../limit.js';
import { isUntouched, needsSlot } from '../nodes.js';
import { noProgress, type RolloutProgress } from '../progress.js';
import type { NodeProgress, Starts } from '../start-types.js';
import { decideStarts, startContext } from '../starts.js';
import type { NodeGroup, Pool, RolloutContext, RolloutNode } from '../types.js';
import { isFitForRelease } from './release.js';

/** The nodes that we select and that could begin now, if the pool and the policy allow it. */
export const startable = <N extends RolloutNode>(rollout: RolloutContext<N>): readonly N[] =>
  rollout.nodes.filter((each) => each.isAuto && (each.phase === 'Candidate' || each.phase === 'Selected') && mayBegin(rollout, each));

export const mayBegin = (rollout: RolloutContext, each: RolloutNode): boolean =>
  needsSlot(rollout, each) && (rollout.obstacleOf(each) ?? budgetBlocker(rollout, each)) === undefined;

/** Applies the gates to the nodes that we select. Steps read the result from `rollout.starts()`. */
export function startsOf(rollout: RolloutContext): Starts {
  const { driver, size, setAside, now } = rollout;
  const { pods = [], otherPods = [], shootInfo, replicas } = rollout.cluster;
  const { failureBudget } = rollout.policy;
  const policy = { ...rollout.policy, ...(failureBudget !== undefined && { failureBudget: resolveLimit(failureBudget, size) }) };
  const candidates = startable(rollout);
  const waits = minReadyWaits(rollout);
  const { targets, changing, ...stored } = driver.followTargets(rulesOf(policy));
  const stop = poolBlocker(rollout, candidates)?.code;
  const isHalted = (stop !== undefined && stop !== 'NO_FREE_SLOT') || changing !== undefined || isWorseNodeDue(rollout);
  const free = isHalted ? -1 : stop === undefined ? driver.limit.free : 0;
  const automatic = rollout.nodes.filter(({ isAuto }) => isAuto);
  const open = candidates.filter((each) => groupOf(rollout, each).free > 0 || isDownSinceUpdate(rollout, each));
  const input = startContext({
    ...stored,
    nodes: progressOfNodes(rollout, automatic, new Set(open)),
    pods: policy.waitForPods === true ? [...pods, ...otherPods] : pods,
    policy,
    freeSlots: free - waits.length,
    shootInfo,
    replicas,
    setAside,
    isTargetKnown: true,
    staging: { checksum: driver.checksum },
    removalOf: driver.removalOf,
    countedMissing: driver.missingCount,
    deadlineOf: (_, missingSince) => Date.parse(missingSince) + timeoutOf(driver.updateTimeout, policy.updateTimeoutMilliseconds),
    admit: (nodes) => admit(rollout, candidates, nodes),
    now,
  });
  const result = decideStarts({ ...input, podsOn: rollout.podsOn });
  const progress = result.progress && (needsHistory(input.rules) ? result.progress : withoutHistory(result.progress));
  const isMinReadyWait = (free > 0 && free <= waits.length) || (candidates.length > 0 && open.length === 0);
  return {
    ...result,
    blocker: changing?.blocker ?? result.blocker ?? (isMinReadyWait ? waits[0] : undefined),
    requeueAt: changing?.blocker.until ?? result.requeueAt,
    progress: progress && { ...progress, targets, changingSince: changing?.since },
  };
}

/** A node is back a little after its agent reports success. This bound keeps a controller's downtime out of the measured time. */
const returnAllowance = 5 * minute;

/** The nodes as `decideStarts` sees them. Those that are not among `open` count as blocked. */
export function progressOfNodes(
  pool: Pool,
  nodes: readonly RolloutNode[],
  open: ReadonlySet<RolloutNode> = new Set(),
): readonly NodeProgress[] {
  const running = new Set(pool.record?.progress?.running.map(({ name }) => name));
  return nodes.flatMap((each): NodeProgress | [] => {
    const { name, node, marks: found, phase, settings } = each;
    if (each.isGoing) return [];
    const { wantedTaints, problemConditions } = settings;
    const base = { node, isAway: !each.isWorking, wantedTaints, problemConditions: problemConditionsOf(problemConditions) };
    if (phase === 'Failed') return { ...base, state: 'failed' };
    // A node that has registered again does not inherit the slot of its namesake.
    if (pool.slots.get(name)?.uid === (node.metadata?.uid ?? ''))
      return {
        ...base,
        state: 'updating',
        isUntouched: isUntouched(each),
        isReturning: phase === 'Succeeded' && !isFitForRelease(pool, each),
      };
    if (!each.isUpdated) return each.isLeaving ? [] : { ...base, state: 'waiting', isBlocked: !open.has(each) };
    const done = { ...base, state: 'done', hasSuccess: true, isUpdated: found.lastUpdate?.startsWith(`${each.target}@`) } as const;
    if (!running.has(name)) return done;
    if (startingTaint(node) !== undefined) return { ...base, state: 'updating', isReturning: true };
    const times = lastUpdateTimes(found);
    const isEndKnown = times !== undefined && times.ended > times.begun && times.ended < Date.UTC(9999, 0);
    return { ...done, endedAt: isEndKnown ? timestamp(times.ended + returnAllowance) : undefined };
  });
}

const isTracked = ({ record }: Pool, { name }: RolloutNode): boolean =>
  record?.progress?.tracked?.some((track) => track.name === name) === true;

/** Such a node counts against its group's limit already, and only its next update can bring it back. */
const isDownSinceUpdate = (pool: Pool, each: RolloutNode): boolean => !each.isAvailable && isTracked(pool, each);

/** A node that the last version left worse goes first, but becomes a candidate one plan later than those that were waiting. */
const isWorseNodeDue = (pool: Pool): boolean =>
  pool.nodes.some(
    (each) =>
      each.phase === 'Idle' &&
      !each.isUpdated &&
      !each.isGoing &&
      !each.isLeaving &&
      !isUpdatedByGardenlet(each.node) &&
      isTracked(pool, each),
  );

/** Under the default policy the record stays small: it holds the tracked nodes, and nothing while there are none. */
const withoutHistory = ({ tracked, baselines, podHoldSince }: RolloutProgress): RolloutProgress | undefined =>
  (tracked ?? podHoldSince) === undefined ? undefined : { ...noProgress, tracked, baselines, podHoldSince };

function* admit(rollout: RolloutContext, candidates: readonly RolloutNode[], ordered: readonly Node[]): Iterable<Node> {
  const byNode = new Map(candidates.map((each) => [each.node, each]));
  const nodes = ordered.map((node) => byNode.get(node)!);
  // Nodes that already run the current configuration go last: the new one may not have been written yet.
  const isLast = (each: RolloutNode): boolean => rollout.driver.appliedConfiguration?.(each) !== undefined;
  const rooms = new Map<NodeGroup, NodeGroup>();
  const takeRoom = (each: RolloutNode): boolean => {
    const group = groupOf(rollout, each);
    const room = rooms.get(group) ?? group;
    const left = { ...room, remaining: room.remaining - 1, free: room.free - (isDownSinceUpdate(rollout, each) ? 0 : 1) };
    const fits = left.remaining >= 0 && left.free >= 0;
    if (fits) rooms.set(group, left);
    return fits;
  };
  for (const { node } of fitting(rollout, [...nodes.filter((each) => !isLast(each)), ...nodes.filter(isLast)], takeRoom)) yield node;
}
