// Decides what a conductor's plan stores in the Lease, and whether that is worth a write.
import { formatProgress } from '../../core/record/progress-format.js';
import type { StallClock } from '../../core/record/stall.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { type ConductorRollout, drainsFirst } from './driver.js';
import type { ConductorRecord } from './record.js';
import { hasPolicy, withSettings } from './running-policy.js';
import { updateSlots } from './slots.js';
import type { DrainingWrite } from './types.js';
import type { ConductorView } from './view.js';

interface RecordInput {
  /** The plan's writes for the running drains. */
  readonly drainWrites: readonly DrainingWrite[];
  /** How long the pool has waited without progress. */
  readonly clock: StallClock;
  /** The policy to store, without its defaults. */
  readonly policy: PoolPolicy;
}

/**
 * Returns the record as it is after the plan. That is the stored object itself if nothing has to be
 * written, and undefined if there has been no rollout or the stored record cannot be read.
 */
export function planNextRecord(
  view: ConductorView,
  rollout: ConductorRollout,
  input: RecordInput,
): ConductorRecord | undefined {
  const { record, stored, maxUnavailable } = view;
  if (record === undefined || !stored.ok) return undefined;

  const { start, progress } = rollout.starts();
  const slots = updateSlots(record.slots, {
    now: rollout.now,
    starting: view.nodes.filter(({ name }) => start.includes(name)),
    drainsFirst: drainsFirst(rollout),
    handedOver: listSelectedNodes(input.drainWrites),
    canaries: progress?.canaries ?? [],
  });
  const isOver = slots.length === 0 && progress === undefined;
  const next = {
    ...record,
    slots,
    endedAt: record.endedAt ?? (isOver ? rollout.now : undefined),
    progress: progress && formatProgress(progress),
  };

  const isWriteDue =
    mustStoreClock(record, input) || JSON.stringify(next) !== JSON.stringify(stored.value);
  if (!isWriteDue) return stored.value;

  // The policy, the limit and `drainsFirst` are added only after that comparison. If they caused a
  // write of their own, conductors with different settings would overwrite each other.
  return withSettings(
    { ...next, stall: input.clock.stall, drainsFirst: drainsFirst(rollout) || undefined },
    input.policy,
    maxUnavailable,
  );
}

const listSelectedNodes = (writes: readonly DrainingWrite[]): readonly string[] =>
  writes.filter(({ purpose }) => purpose === 'select').map(({ object }) => object.name);

/**
 * Whether the record is written only to store the clock that times a wait without progress. That
 * clock is stopped during a planned wait, such as a closed window, and the policy decides which
 * waits are planned. So any conductor writes for a running clock, but only one with the stored
 * policy writes just to stop or remove it. Otherwise conductors would undo each other's writes.
 */
function mustStoreClock(record: ConductorRecord, { clock, policy }: RecordInput): boolean {
  if (!clock.isDue) return false;

  const isRunning = clock.stall !== undefined && clock.stall.isPlanned !== true;
  return isRunning || hasPolicy(record, policy);
}
