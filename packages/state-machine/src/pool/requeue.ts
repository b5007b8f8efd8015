import { requireTimestamp } from '@gardener-inplace/api';
import type { SnapshotInput } from '../readable/snapshot.js';
import { viewPool } from './view.js';
import { own } from '../readable/own.js';

/** Deadlines are minutes and hours; this is often enough to notice them. */
const clockMilliseconds = 15_000;

/**
 * When to reconcile a pool again even if nothing changes, because an eviction is due for a retry or a deadline is running. Undefined if
 * only a change can make a difference.
 *
 * @returns milliseconds from `time`
 * @example const wait = requeueAfter(snapshot, now); if (wait !== undefined) setTimeout(reconcile, wait);
 */
export function requeueAfter(found: SnapshotInput, time: string | Date): number | undefined {
  const now = requireTimestamp(time, 'requeueAfter: now');
  const { members, deployments, snapshot, record } = viewPool(found);
  const retries = (snapshot.pods ?? []).flatMap(({ metadata }) => {
    const wait = Date.parse(own(snapshot.evictions, metadata?.uid ?? '')?.retryAt ?? '') - Date.parse(now);
    // A time that has passed was acted on by the plan before.
    return wait > 0 ? [wait] : [];
  });
  const isMoving = members.some(
    ({ phase, machinePhase, node, isReady }) =>
      phase !== 'Idle' || machinePhase === 'InPlaceUpdateSuccessful' || machinePhase === 'Failed' || (node !== undefined && !isReady),
  );
  const isIncomplete = deployments.some(({ replicas, members: own }) => own.length !== replicas);
  const waits = [...retries, ...(isMoving || isIncomplete || record?.progress !== undefined ? [clockMilliseconds] : [])];
  return waits.length === 0 ? undefined : Math.min(...waits);
}
