// The record of a pool without Machines: the fields that it adds to the core's `PoolRecord`, and
// how it is written and read. The caller of `planNodes` stores it, and an InPlacePool has it in
// `status.record`. The keys are stored in clusters, so they never change.
import { isMoment, isRecord } from '@gardener-inplace/api/internal';
import { list, object, text } from '@gardener-inplace/node-state/internal';
import { parseJson } from '../../objects/helpers.js';
import { readProgress } from '../../core/record/progress-format.js';
import { noProgress, type PoolMemory, type RolloutProgress } from '../../core/record/progress.js';
import {
  formatRecord,
  type PoolRecord,
  progressByHand,
  readUndamagedRecord,
} from '../../core/record/record.js';

/** The stored state of a pool without Machines. Its `templateHash` is the pool's target. */
export interface NodesRecord extends PoolRecord {
  /**
   * When the rollout began, RFC 3339. A new target in the middle of a rollout does not change it.
   *
   * Written by `drivers/nodes/plan.ts`. Removed when the rollout is over: the pool is complete or
   * empty, and no slot is in use.
   */
  readonly startedAt?: string | undefined;
  /**
   * The name that the pool writes on its candidates, so that it recognizes one that has left it.
   *
   * Written by `drivers/nodes/plan.ts`, as `drivers/nodes/driver.ts` chooses it. That of an
   * InPlacePool is `pool:NAME`. Removed when the rollout is over, no node that has left still has
   * the pool's marks, and nothing is set aside.
   */
  readonly id?: string | undefined;
  /**
   * The last `metadata.generation` at which an InPlacePool has been complete.
   *
   * Written by `drivers/nodes/in-place-pool/plan.ts`, and never removed.
   */
  readonly completed?: number | undefined;
  /**
   * The round of an InPlacePool is over, and only requested updates keep the rollout open.
   *
   * Written by `drivers/nodes/in-place-pool/plan.ts`. Removed when the pool is complete, or when a
   * round has work again, for example because a host reports that it is outdated.
   */
  readonly onlyRequests?: true | undefined;
  /**
   * What an InPlacePool remembers about its health between two rounds.
   *
   * Written by `drivers/nodes/plan.ts`, as `core/gates/pool-memory.ts` decides. Removed while the
   * record has a `progress`, and when there is nothing left to remember.
   */
  readonly memory?: PoolMemory | undefined;
  /**
   * The place of an InPlacePool in the queue for a slot that other pools are using. The pool that
   * has waited longest goes first.
   *
   * Written by `drivers/nodes/in-place-pool/plan.ts`. Removed when a node gets a slot, or the pool
   * is paused. It is also removed when no node waits for another pool any more, but not while the
   * checks and hooks before a start are running and no hook has failed.
   */
  readonly queued?:
    | {
        /** Since when the pool has been waiting, RFC 3339. */
        readonly since: string;
        /** The names of the pools that it waits for, sorted. */
        readonly behind: readonly string[];
      }
    | undefined;
}

/** Returns the progress of the current rollout, or else the memory that is kept between rounds. */
export function progressOrMemoryOf(
  record: NodesRecord | undefined,
): Partial<RolloutProgress> | undefined {
  return record?.progress ?? record?.memory;
}

const formatVersion = 1;

/**
 * Serializes a record, with its keys in a fixed order.
 *
 * @param isAuto false if users select the nodes. The progress then has the key `progressByHand`.
 */
export function formatNodesRecord(record: NodesRecord, isAuto: boolean): string {
  // The core's format puts the slots and the fields of the progress in order.
  const coreFields = JSON.parse(formatRecord(record)) as PoolRecord;
  const progressKey = isAuto ? 'progress' : progressByHand;

  return JSON.stringify({
    version: formatVersion,
    startedAt: record.startedAt,
    id: record.id,
    completed: record.completed,
    onlyRequests: record.onlyRequests,
    templateHash: coreFields.templateHash,
    selected: coreFields.selected,
    [progressKey]: coreFields.progress,
    memory: record.memory,
    queued: record.queued,
    stall: coreFields.stall,
  });
}

/**
 * Parses a stored record. Returns undefined if it has another version, or if its target, slots,
 * progress or memory are damaged. Any other damaged field is left out.
 */
export function parseNodesRecord(stored: string): NodesRecord | undefined {
  const value = parseJson(stored);
  if (!isRecord(value) || value['version'] !== formatVersion) return undefined;

  const coreFields = readUndamagedRecord(value);
  if (coreFields === undefined) return undefined;

  const { startedAt, id, completed, onlyRequests, memory, queued } = value;
  if (memory !== undefined && !isPoolMemory(memory)) return undefined;

  return {
    ...coreFields,
    memory,
    queued: isQueueEntry(queued) ? queued : undefined,
    startedAt: typeof startedAt === 'string' && isMoment(startedAt) ? startedAt : undefined,
    id: typeof id === 'string' ? id : undefined,
    completed: typeof completed === 'number' ? completed : undefined,
    onlyRequests: onlyRequests === true ? true : undefined,
  };
}

/** The memory has some of the fields of a progress, so it is checked as one. */
function isPoolMemory(value: unknown): value is PoolMemory {
  return isRecord(value) && readProgress({ ...noProgress, ...value }) !== undefined;
}

const queueEntryShape = object({ since: text, behind: list(text) }, ['since', 'behind']);

function isQueueEntry(value: unknown): value is NonNullable<NodesRecord['queued']> {
  return queueEntryShape.fits(value);
}
