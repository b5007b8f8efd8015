// Builds the status that an InPlacePool shows while no plan can be made for it.
import type { InPlacePool, InPlacePoolCondition, InPlacePoolStatus } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import type { Interruption } from '../loop/failing-reads.js';
import { formatReason } from '../loop/pool-status.js';

/**
 * Builds the status of a pool that cannot be planned: the stored status, with the cause in its
 * conditions. The record and the counts stay, because only a plan may change them.
 */
export function interruptedStatus(
  pool: InPlacePool,
  interruption: Interruption,
  now: number,
): InPlacePoolStatus {
  const { status: stored = {} } = pool;
  const { blocker, needsPerson } = interruption;
  // An interruption that may pass by itself must not hide why the pool is blocked.
  if (!needsPerson && isConditionTrue(stored, 'Blocked')) return stored;

  const conditions = new Map(stored.conditions?.map((condition) => [condition.type, condition]));
  for (const [type, status] of Object.entries(conditionsDuring(interruption, stored))) {
    const previous = findCondition(pool, type);
    conditions.set(type, {
      type,
      status,
      observedGeneration: pool.metadata?.generation ?? 0,
      lastTransitionTime:
        previous?.status === status ? previous.lastTransitionTime : formatInSeconds(now),
      reason: formatReason(blocker),
      message: `${blocker.cause}; ${blocker.help}`,
    });
  }
  return { ...stored, conditions: [...conditions.values()] };
}

/** The conditions that an interruption sets. All others stay as they are. */
function conditionsDuring(
  { needsPerson }: Interruption,
  stored: InPlacePoolStatus,
): Readonly<Record<string, InPlacePoolCondition['status']>> {
  if (needsPerson) {
    return {
      Complete: 'False',
      Blocked: 'True',
      Ready: 'False',
      Reconciling: 'False',
      Stalled: 'True',
    };
  }
  if (isConditionTrue(stored, 'Ready')) return { Complete: 'False' };
  return { Complete: 'False', Ready: 'False', Reconciling: 'True' };
}

/** Whether the status has a condition of this type that is `True`. */
export function isConditionTrue(status: InPlacePoolStatus | undefined, type: string): boolean {
  return findCondition({ status: status ?? {} }, type)?.status === 'True';
}

/** Formats a time without the fraction of a second, as Kubernetes does in conditions. */
function formatInSeconds(time: number): string {
  return new Date(time).toISOString().replace(/\.\d+/, '');
}
