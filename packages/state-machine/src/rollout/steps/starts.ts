import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { lastUpdateTimes } from '../../node/history.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { problemConditionsOf, startingTaint } from '../../node/taints.js';
import { type Blocker, needsPerson } from '../../objects/blocker.js';
import { lazy, nameOf } from '../../objects/helpers.js';
import { minute, timeoutOf, timestamp } from '../../objects/time.js';
import { withRecorded } from '../../policy/actions.js';
import { needsHistory, rulesOf } from '../../policy/rules.js';
import { budgetBlocker, fitting } from '../budget-gate.js';
import { recordedActions } from '../calls/calls.js';
import { closedNames } from '../closing.js';
import { controlPlaneGate } from '../control-plane.js';
import { poolBlocker } from '../gates.js';
import { groupOf, minReadyWaits, resolveLimit } from '../limit.js';
import { hasSlot, isUntouched, needsSlot } from '../nodes.js';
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

/** For a node that `decideStarts` does not pick: a person has selected it, or it has its slot already. Nodes that start now count as away. */
export const controlPlaneBlocker = ({ controlPlane, starts }: RolloutContext, { node }: RolloutNode): Blocker | undefined =>
  isControlPlaneNode(node) ? controlPlaneGate({ controlPlane: controlPlane() }, starts().progress?.tracked ?? [])(node) : undefined;

/** Applies the gates to the nodes that we select. Steps read the result from `rollout.starts()`. */
export function startsOf(rollout: RolloutContext): Starts {
  const { driver, size, setAside, now } = rollout;
  const { pods = [], otherPods = [], shootInfo, replicas, answers } = rollout.cluster;
  const { failureBudget } = rollout.policy;
  // A caller that makes no calls, such as a report, cannot lift the checks that the record names.
  const stated = answers === undefined ? withRecorded(rollout.policy, recordedActions(rollout.record?.progress)) : rollout.policy;
  const policy = { ...stated, ...(failureBudget !== undefined && { failureBudget: resolveLimit(failureBudget, size) }) };
  const candidates = startable(rollout);
  const waits = minReadyWaits(rollout);
  const { targets, changing, ...stored } = driver.followTargets(rulesOf(policy));
  const halt = poolBlocker(rollout, candidates);
  const stop = halt?.code;
  const isHalted = (stop !== undefined && stop !== 'NO_FREE_SLOT') || changing !== undefined || isWorseNodeDue(rollout);
  const free = isHalted ? -1 : stop === undefined ? driver.limit.free : 0;
  const automatic = rollout.nodes.filter(({ isAuto }) => isAuto);
  const open = candidates.filter((each) => groupOf(rollout, each).free > 0 || isDownSinceUpdate(rollout, each));
  const surplus = lazy(() => surplusAmong(rollout, candidates));
  const input = startContext({
    ...stored,
    nodes: progressOfNodes(rollout, automatic, new Set(open)),
    pods: policy.waitForPods === true ? [...pods, ...otherPods] : pods,
    policy,
    freeSlots: free - waits.length,
    shootInfo,
    replicas,
    answers,
    setAside,
    controlPlane: rollout.controlPlane(),
    isTargetKnown: true,
    staging: { checksum: driver.checksum },
    removalOf: driver.removalOf,
    countedMissing: driver.missingCount,
    deadlineOf: (_, missingSince) => Date.parse(missingSince) + timeoutOf(driver.updateTimeout, policy.updateTimeoutMilliseconds),
    admit: (nodes) => admit(rollout, candidates, nodes),
    isSurplus: (node) => surplus().has(node),
    isStopped: halt !== undefined && needsPerson(halt),
    restartsOpenNodes: true,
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
    const base = {
      node,
      target: each.target,
      isAway: !each.isWorking,
      drainTimeout: drainTimeoutOf(each),
      wantedTaints,
      problemConditions: problemConditionsOf(problemConditions),
    };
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

/** A forced drain gives its pods no time. */
export const drainTimeoutOf = ({ settings }: RolloutNode): string | undefined =>
  settings.isDrainForced === true ? '0s' : settings.drainTimeout;

function surplusAmong(rollout: RolloutContext, candidates: readonly RolloutNode[]): ReadonlySet<Node> {
  const busy = new Set(rollout.nodes.filter((each) => hasSlot(rollout, each)).map((each) => groupOf(rollout, each)));
  const isFull = (group: NodeGroup): boolean => group.remaining <= 0 && !busy.has(group);
  return new Set(candidates.filter((each) => isFull(groupOf(rollout, each))).map(({ node }) => node));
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
const withoutHistory = ({ tracked, baselines, podHoldSince, closed }: RolloutProgress): RolloutProgress | undefined =>
  (tracked ?? podHoldSince ?? closed) === undefined ? undefined : { ...noProgress, tracked, baselines, podHoldSince, closed };

function* admit(rollout: RolloutContext, candidates: readonly RolloutNode[], ordered: readonly Node[]): Iterable<Node> {
  const byNode = new Map(candidates.map((each) => [each.node, each]));
  const nodes = ordered.map((node) => byNode.get(node)!);
  const closed = closedNames(rollout.record?.progress, rollout.now);
  // Nodes that already run the current configuration go last: the new one may not have been written yet.
  const isLast = (each: RolloutNode): boolean => !closed.includes(each.name) && rollout.driver.appliedConfiguration?.(each) !== undefined;
  const rooms = new Map<NodeGroup, NodeGroup>();
  const takeRoom = (each: RolloutNode): boolean => {
    const group = groupOf(rollout, each);
    const room = rooms.get(group) ?? group;
    const left = { ...room, remaining: room.remaining - 1, free: room.free - (isDownSinceUpdate(rollout, each) ? 0 : 1) };
    const fits = left.remaining >= 0 && left.free >= 0;
    if (fits) rooms.set(group, left);
    return fits;
  };
  // A closed node that cannot start now still uses the limit of its group.
  const idle = closed.filter((name) => !ordered.some((node) => nameOf(node) === name));
  if (idle.length > 0) rollout.nodes.filter((each) => idle.includes(each.name) && each.isWorking).forEach(takeRoom);
  for (const { node } of fitting(rollout, [...nodes.filter((each) => !isLast(each)), ...nodes.filter(isLast)], takeRoom)) yield node;
}
