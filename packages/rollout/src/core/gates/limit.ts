import { type IntOrString, resolveIntOrPercent } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import { isUnreachable } from '../../drain/force.js';
import { isSilent } from '../../node/heartbeats.js';
import { lastUpdateTimes } from '../../node/history.js';
import { blocked, type Blocker, retryAdvice } from '../../objects/blocker.js';
import { countWhere, findCondition, lazy, listed } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import { shownTime, timestamp } from '../../objects/time.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../node.js';
import { isJustBack } from '../observe/unreleased-slots.js';
import { hasSlotInPool } from '../observe/nodes.js';
import { isLeftOut } from '../record/set-aside.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { Budget, NodeGroup, RolloutPool, RolloutContext } from '../types.js';

/**
 * The most nodes that may be unavailable at once without Machines. The slots have to fit into an
 * annotation.
 */
export const maxSlots = 200;

/** A limit in nodes. One that cannot be read counts as 0. */
export function resolveLimit(value: IntOrString | undefined, total: number): number {
  const resolved = resolveIntOrPercent(value ?? 0, total, 'down');
  return resolved.ok ? Math.max(0, resolved.value) : 0;
}

/**
 * The limit of a pool that has only the policy to go by. A percentage is rounded down, but not to
 * zero: the pool would never move.
 */
export function resolvePolicyLimit({ maxUnavailable = 1 }: PoolPolicy, size: number): number {
  const atLeast = Number.parseInt(String(maxUnavailable), 10) > 0 ? 1 : 0;
  return Math.min(Math.max(atLeast, resolveLimit(maxUnavailable, size)), maxSlots);
}

interface LimitCounts extends Pick<Budget, 'replicas' | 'maxUnavailable' | 'selected'> {
  /** Nodes that work or are set aside. */
  readonly available: number;
  /**
   * How many nodes beyond `replicas` are wanted during the rollout, and how many are about to be
   * deleted. Default: 0.
   */
  readonly wantedSurge?: number;
  readonly leaving?: number;
}

/** Nodes that are down or being updated use the limit up, and available surge adds to it. */
export function computeLimitUse({
  replicas,
  maxUnavailable,
  selected,
  available,
  wantedSurge = 0,
  leaving = 0,
}: LimitCounts): Budget {
  const spare = Math.max(0, available + selected - replicas);
  const surge = Math.min(wantedSurge, spare);
  const down = Math.max(0, replicas - available - selected);
  // A node that may be deleted in the same plan pays for no slot.
  const remainingSurge = Math.min(surge, Math.max(0, spare - leaving));
  return {
    replicas,
    maxUnavailable,
    surge,
    selected,
    down,
    free: Math.max(0, maxUnavailable + remainingSurge - selected - down),
  };
}

/**
 * Whether a node that is unavailable would have a slot if it were not counted itself. With surge,
 * it need not count as `down`.
 */
export const coversUnavailable = ({ maxUnavailable, selected, down, free }: Budget): boolean =>
  free > 0 || (down > 0 ? selected + down <= maxUnavailable : selected === 0);

const wholePool: NodeGroup = {
  free: Infinity,
  coversUnavailable: true,
  remaining: Infinity,
  blocker: undefined,
};

export const nodeGroupOf = ({ driver }: RolloutContext, member: RolloutNode): NodeGroup =>
  driver.groupOf?.(member) ?? wholePool;

/**
 * Whether a waiting node counts against the limits already, and the other unavailable nodes leave
 * it that slot.
 */
export const isCounted = (rollout: RolloutContext, member: RolloutNode): boolean =>
  !member.isAvailable &&
  coversUnavailable(rollout.driver.limit) &&
  nodeGroupOf(rollout, member).coversUnavailable;

/** A node that is set aside does not count, unless it is being deleted. */
const isExempt = (
  { setAside }: Pick<RolloutContext, 'setAside'>,
  { name, isGoing }: RolloutNode,
): boolean => !isGoing && isLeftOut(setAside, name);

/** The nodes that use up `manualMaximumParallel` by their slot. */
export const slotHolders = ({ slots, setAside }: RolloutContext): readonly string[] =>
  [...slots.keys()].filter((name) => !isLeftOut(setAside, name));

export function noFreeSlotBlocker(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
): Blocker<'NO_FREE_SLOT'> | undefined {
  const { limit, unavailable } = rollout.driver;
  if (limit.free > 0 && candidates.some((each) => nodeGroupOf(rollout, each).free > 0)) {
    return undefined;
  }
  if (candidates.some((each) => isCounted(rollout, each))) return undefined;
  const holders = rollout.nodes.filter(
    (each) => hasSlotInPool(rollout, each) && !isExempt(rollout, each),
  );
  return limitUsedUp(
    limit,
    holders.map((member) => ({
      name: member.name,
      isDown: isDownOutsideUpdate(member, rollout.now),
      needsRetry: member.phase === 'Failed',
      detail: member.phase === 'Idle' ? 'about to count as available' : undefined,
    })),
    unavailable(),
  );
}

/** For a node with a slot: whether it is not Ready before its update, or still not after it. */
export function isDownOutsideUpdate(member: RolloutNode, now: string): boolean {
  if (member.isReady) return false;
  return (
    member.phase === 'Draining' ||
    (member.phase === 'Succeeded' && !isJustBack(member, Date.parse(now)))
  );
}

interface SlotHolder {
  readonly name: string;
  /** Its update failed, so waiting does not free the slot. */
  readonly needsRetry: boolean;
  /** It is not Ready, and no running update explains that. */
  readonly isDown?: boolean;
  readonly detail?: string | undefined;
}

export type Limit = Pick<Budget, 'maxUnavailable' | 'surge'>;

export const limitText = ({ maxUnavailable, surge }: Limit): string =>
  `maxUnavailable (${maxUnavailable}${surge > 0 ? `, plus a surge of ${surge}` : ''})`;

/** Names the nodes that hold the slots, and those that are down. */
export function limitUsedUp(
  limit: Limit,
  holders: readonly SlotHolder[],
  down: readonly string[],
): Blocker<'NO_FREE_SLOT'> {
  if (holders.length + down.length === 0 && limit.maxUnavailable + limit.surge === 0) {
    return reasons.noLimit;
  }
  const updating = holders.map(
    ({ name, needsRetry, detail }) =>
      `${name} (${detail ?? (needsRetry ? 'failed' : 'being updated')})`,
  );
  const cause = `${limitText(limit)} is used up by ${listed([...updating, ...down])}`;
  const failed = holders.filter(({ needsRetry }) => needsRetry);
  if (failed.length > 0) {
    return blocked(
      'NO_FREE_SLOT',
      cause,
      retryAdvice(failed.length === 1 ? failed[0]!.name : undefined),
    );
  }
  const help =
    'repair or uncordon the nodes that are down, set them aside, replace them, or raise maxUnavailable';
  const isOrdinary = down.length === 0 && holders.every(({ isDown }) => isDown !== true);
  return blocked('NO_FREE_SLOT', cause, isOrdinary ? { shownAs: 'QUEUED' } : { help });
}

/** How many failed nodes stop the rollout of a pool of this size. */
export const failureLimit = (
  { stopAfterFailures = Infinity, failureBudget }: PoolPolicy,
  size: number,
): number =>
  Math.min(
    stopAfterFailures,
    failureBudget === undefined ? Infinity : resolveLimit(failureBudget, size) + 1,
  );

/**
 * The deprecated `failureBudget` has a code of its own, and also counts the failures in a pool's
 * manual deployments.
 */
export const failureBudgetSpent = ({
  nodes,
  size,
  setAside,
  policy: { failureBudget },
}: RolloutContext) =>
  failureBudget !== undefined &&
  countWhere(nodes, (each) => each.phase === 'Failed' && !isExempt({ setAside }, each)) >=
    failureLimit({ failureBudget }, size)
    ? blocked('FAILURE_BUDGET_SPENT', 'too many nodes failed', retryAdvice())
    : undefined;

/**
 * Whether more nodes are down than a rollout could account for. A zone or a network is out then,
 * and whatever is done to a single node because of its state makes that worse. Nodes that their
 * agent may be restarting do not count.
 */
export const isMeltdown = (nodes: readonly RolloutNode[], { maxUnavailable }: Budget): boolean =>
  countWhere(
    nodes,
    (each) => !each.isReady && (!holdsSlot(each.phase) || each.phase === 'Draining'),
  ) > Math.max(1, maxUnavailable);

/**
 * Most kubelets are silent if they have lost their API server. Gardener's dependency-watchdog then
 * stops the controllers, and every Node stays Ready. Nodes that their agent may be restarting do
 * not count.
 */
export function silenceIn({
  nodes,
  setAside,
  cluster: { heartbeats },
}: RolloutPool): RolloutContext['silenceOn'] {
  const ofCluster = lazy(() => {
    const others = new Map(
      Object.entries(heartbeats ?? {}).map(([name, each]) => [name, each.isSilent]),
    );
    for (const { name, node } of others.size > 0 ? nodes : []) {
      if (isUnreachable(node)) others.set(name, true);
    }
    for (const { name, phase } of nodes) {
      if ((holdsSlot(phase) && phase !== 'Draining') || setAside.has(name)) others.delete(name);
    }
    const silent = countWhere([...others.values()], Boolean);
    const cause = `${silent} of ${others.size} kubelets have not renewed their Leases`;
    return silent > Math.max(1, others.size / 2) ? blocked('KUBELET_SILENT', cause) : undefined;
  });
  return (name) =>
    ofCluster() ??
    (isSilent(heartbeats, name)
      ? blocked('KUBELET_SILENT', 'its kubelet has not renewed its Lease')
      : undefined);
}

type Timed = Pick<RolloutContext, 'nodes' | 'record' | 'policy' | 'now'>;

/**
 * With `waitMinReadySeconds`, an updated node takes pods at once, but counts as unavailable until
 * it has been ready for long enough.
 */
export function minReadyWait(
  { policy, now }: Timed,
  member: RolloutNode,
): BlockerOfPolicy | undefined {
  const seconds = policy.waitMinReadySeconds ? (member.settings.minReadySeconds ?? 0) : 0;
  const times =
    seconds > 0 && member.isUpdated && member.isAvailable
      ? lastUpdateTimes(member.marks)
      : undefined;
  if (times === undefined) return undefined;
  // After an update without a restart, the Ready condition is older than the update.
  const readySince = Date.parse(findCondition(member.node, 'Ready')?.lastTransitionTime ?? '') || 0;
  const end = Math.min(Math.max(times.ended, readySince) + seconds * 1000, Date.UTC(9999, 0));
  if (end <= Date.parse(now)) return undefined;
  const until = timestamp(end);
  return blocked(
    'MIN_READY',
    `${member.name} is updated, but counts as unavailable until ${shownTime(until)} because of minReadySeconds`,
    {
      until,
    },
  );
}

/** Those of the whole pool. The first ends first. */
export const minReadyWaits = (pool: Timed): readonly BlockerOfPolicy[] =>
  pool.policy.waitMinReadySeconds
    ? pool.nodes
        .flatMap((each) => minReadyWait(pool, each) ?? [])
        .sort((a, b) => Date.parse(a.until!) - Date.parse(b.until!))
    : [];

/**
 * Updated nodes that take pods but still count as unavailable: the record does not show them as
 * healthy yet, or they wait for `minReadySeconds`.
 */
export function notBack(pool: Timed): ReadonlySet<string> {
  const tracked = pool.record?.progress?.tracked ?? [];
  const unproven = new Set(
    tracked
      .filter(({ state }) => state === 'updating' || state === 'worse')
      .map(({ name }) => name),
  );
  const isStillUnavailable = (member: RolloutNode): boolean =>
    member.isUpdated && (unproven.has(member.name) || minReadyWait(pool, member) !== undefined);
  return new Set(pool.nodes.filter(isStillUnavailable).map(({ name }) => name));
}
