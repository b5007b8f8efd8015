// Finds the updated nodes that take pods again, but still count against the pool's limit. They wait
// for `minReadySeconds`, or the record does not show them as healthy yet.
import { lastUpdateTimes } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { findCondition } from '../../objects/helpers.js';
import { farFuture, formatTime, timestamp } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';

type PoolAtTime = Pick<RolloutContext, 'nodes' | 'record' | 'policy' | 'now'>;

/**
 * Returns the updated nodes that take pods but still count as unavailable: the record does not show
 * them as healthy yet, or they wait for `minReadySeconds`.
 */
export function findNodesNotBack(pool: PoolAtTime): ReadonlySet<string> {
  const tracks = pool.record?.progress?.tracked ?? [];
  // `worse`: the node is degraded, or has not passed its checks yet.
  const openTracks = tracks.filter(({ state }) => state === 'updating' || state === 'worse');
  const notYetHealthy = new Set(openTracks.map(({ name }) => name));

  const isStillUnavailable = (member: RolloutNode): boolean => {
    if (!member.isUpdated) return false;
    return notYetHealthy.has(member.name) || minReadyWait(pool, member) !== undefined;
  };
  return new Set(pool.nodes.filter(isStillUnavailable).map(({ name }) => name));
}

/** Lists the waits for `minReadySeconds` of the whole pool, in the order in which they end. */
export function minReadyWaits(pool: PoolAtTime): readonly Blocker[] {
  if (!pool.policy.waitMinReadySeconds) return [];

  const waits = pool.nodes
    .map((member) => minReadyWait(pool, member))
    .filter((wait) => wait !== undefined);
  // `minReadyWait` gives each wait an end.
  return waits.sort((a, b) => Date.parse(a.until!) - Date.parse(b.until!));
}

/**
 * With `waitMinReadySeconds`, an updated node takes pods at once, but counts as unavailable until
 * it has been ready for long enough.
 */
export function minReadyWait(
  { policy, now }: PoolAtTime,
  member: RolloutNode,
): Blocker | undefined {
  if (!policy.waitMinReadySeconds || !member.isUpdated || !member.isAvailable) return undefined;

  const seconds = member.settings.minReadySeconds ?? 0;
  const update = seconds > 0 ? lastUpdateTimes(member.marks) : undefined;
  if (update === undefined) return undefined;

  // After an update without a restart, the Ready condition is older than the update. A condition
  // without a readable time counts as older too.
  const readySince = Date.parse(findCondition(member.node, 'Ready')?.lastTransitionTime ?? '') || 0;
  const end = Math.min(Math.max(update.ended, readySince) + seconds * 1000, farFuture);
  if (end <= Date.parse(now)) return undefined;

  const until = timestamp(end);
  const cause = `${member.name} is updated, but counts as unavailable until ${formatTime(until)} because of minReadySeconds`;
  return blocked('MIN_READY', cause, { until });
}
