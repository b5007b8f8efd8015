// A conductor's record: the state of a manual pool's rollout, stored as JSON in an annotation of
// the pool's Lease. Begin here to learn what is stored.
//
//   ConductorRecord    this file                 the rollout, and the settings of its conductor
//     slots, finished  record-slot.ts            the running and the finished updates
//     progress         core/record/progress.ts   everything else that one plan tells the next
//     stall            core/record/stall.ts      how long the pool has waited without progress
//
// A stored record may have parts of `policy` and `progress` under keys of their own, which
// `record-additions.ts` joins.
import type { Input, ObjectMeta, Result } from '@gardener-inplace/api';
import {
  amount,
  conductorPrefix,
  flag,
  list,
  moment,
  object,
  scalar,
  text,
} from '@gardener-inplace/node-state/internal';
import { parseJson } from '../../objects/helpers.js';
import { type CanonicalPolicy, configuredEntries } from '../../policy/policy.js';
import { joinPolicy, joinProgress } from './record-additions.js';
import { type ConductedUpdate, type ConductorSlot, updateShape } from './record-slot.js';

/**
 * The current or last rollout of a manual pool, as stored in the pool's Lease.
 *
 * A conductor that stops leaves the settings as they are, so it does not count as "the conductor
 * that wrote last" below.
 */
export interface ConductorRecord {
  /**
   * The version of the format. A record with another version cannot be read.
   *
   * Written by `drivers/conductor/slots.ts`, and never removed.
   */
  readonly version: 1;
  /**
   * When the rollout began, RFC 3339.
   *
   * Written by `drivers/conductor/slots.ts`, and never removed. The next rollout replaces it.
   */
  readonly startedAt: string;
  /**
   * If the pool was changed before a rollout had ended: when the first of these rollouts began.
   *
   * Written by `drivers/conductor/slots.ts`. Removed when a rollout begins after the previous one
   * has ended.
   */
  readonly firstStartedAt?: string | undefined;
  /**
   * When the rollout ended: no slot was left, and the gates had no progress to store.
   *
   * Written by `drivers/conductor/next-record.ts`. Removed when the next rollout begins.
   */
  readonly endedAt?: string | undefined;
  /**
   * The limit of the conductor that wrote last, in nodes.
   *
   * Written by `drivers/conductor/running-policy.ts`, and never removed.
   * `drivers/conductor/slots.ts` gives a new rollout its first value.
   */
  readonly maxUnavailable: number;
  /**
   * The number of canaries and the duration of their soak, for the conductor that wrote last.
   *
   * Written by `drivers/conductor/running-policy.ts`. Removed if the policy of that conductor has
   * no canaries.
   */
  readonly canary?: { readonly nodes: number; readonly soakMilliseconds: number } | undefined;
  /**
   * The policy of the conductor that wrote last, without the definitions of its checks and hooks.
   * Absent if this version does not accept it. `planConductor` follows the policy that it is given.
   * Until the rollout ends, it also waits for the checks and hooks that are named here.
   *
   * Written by `drivers/conductor/running-policy.ts`, and never removed.
   */
  readonly policy?: CanonicalPolicy | undefined;
  /**
   * Why this version does not accept the stored policy. This field is not stored.
   *
   * Written by `drivers/conductor/record-additions.ts` when the record is read. Removed when a
   * conductor stores its own policy.
   */
  readonly policyError?: string | undefined;
  /**
   * The conductor whose plan last changed the record drains nodes before it selects them.
   *
   * Written by `drivers/conductor/next-record.ts`. Removed when the plan of a conductor that only
   * selects changes the record. A change of the running policy leaves it as it is.
   */
  readonly drainsFirst?: boolean | undefined;
  /**
   * The updates that count against the limit.
   *
   * Written by `drivers/conductor/slots.ts`. A slot is removed when its node has left the pool, has
   * registered again, or is set aside so that it takes no slot. Otherwise it is removed when the
   * node is back in service or waits for its update, but never while the patch that starts the node
   * can still arrive.
   */
  readonly slots: readonly ConductorSlot[];
  /**
   * The successful updates of this rollout, oldest first. At most 500: a long rollout keeps its
   * first 100 and its latest updates.
   *
   * Written by `drivers/conductor/slots.ts`. All entries are removed when the next rollout begins.
   * `trimRecord` removes some from the middle if the record is full.
   */
  readonly finished: readonly ConductedUpdate[];
  /**
   * How many updates of this rollout have succeeded, including those that `finished` has dropped.
   *
   * Written by `drivers/conductor/slots.ts`, and never removed. The next rollout resets it to 0.
   */
  readonly finishedCount: number;
  /**
   * The state of the rollout policy: canaries, waves and durations. Treat it as opaque.
   *
   * Written by `drivers/conductor/next-record.ts`, as the gates decide. Removed when the rollout
   * ends. A conductor that stops removes the closed nodes from it
   * (`drivers/conductor/withdrawal.ts`).
   */
  readonly progress?: string | undefined;
  /**
   * How long the pool has waited without progress. Treat it as opaque.
   *
   * Written by `drivers/conductor/next-record.ts`, as `core/record/stall.ts` decides. Removed when
   * the pool has no work left, and while the clock is stopped with nothing to remember. The next
   * rollout begins without it.
   */
  readonly stall?: unknown;
}

/** The record as the annotation has it, before its additions are checked. */
interface StoredRecord extends ConductorRecord {
  readonly morePolicy?: unknown;
  readonly moreProgress?: unknown;
}

/** The part of a Lease that a conductor reads. */
export interface ConductorLease {
  readonly metadata?: ObjectMeta;
}

/** Lease annotation, set by `kubectl inplace roll`. The stored state of the rollout. */
export const conductorRecordAnnotation = 'inplace.gardener.cloud/conductor-record';

// The API server allows 256 KiB of annotations on an object. `maxSlots` and these limits keep a
// record below that.
const maxFinished = 500;
const maxCharacters = 150_000;
/** How many of the first finished updates a full record keeps. */
const keptFromStart = 100;
/** A record with room for fewer finished updates than this is not trimmed any further. */
const fewFinished = 10;

const recordShape = object(
  {
    version: scalar('1', (value) => value === 1),
    startedAt: moment,
    firstStartedAt: moment,
    endedAt: moment,
    maxUnavailable: amount,
    canary: object({ nodes: amount, soakMilliseconds: amount }, ['nodes', 'soakMilliseconds']),
    drainsFirst: flag,
    slots: list(updateShape),
    finished: list(updateShape),
    finishedCount: amount,
    progress: text,
  },
  ['version', 'startedAt', 'maxUnavailable', 'slots', 'finished', 'finishedCount'],
);

/**
 * Returns the namespace and name of the Lease that holds the slots of a pool.
 *
 * @example conductorLease('gpu') // { namespace: 'kube-system', name: 'inplace-conductor-gpu' }
 */
export const conductorLease = (
  pool: string,
): { readonly namespace: string; readonly name: string } => ({
  namespace: 'kube-system',
  name: conductorPrefix + pool,
});

/**
 * Reads the record from a pool's Lease. The value is `undefined` if there is no Lease, or no
 * rollout was conducted yet.
 *
 * @returns the error `RECORD_UNREADABLE` for a record that is damaged or has a newer format
 */
export function readConductorRecord(
  lease: Input<ConductorLease> | undefined,
): Result<ConductorRecord | undefined> {
  const annotation: unknown = lease?.metadata?.annotations?.[conductorRecordAnnotation];
  if (annotation === undefined) return { ok: true, value: undefined };

  const record = typeof annotation === 'string' ? parseRecord(annotation) : undefined;
  if (record !== undefined) return { ok: true, value: record };

  const detail = `the annotation ${conductorRecordAnnotation} is damaged or was written by a newer version`;
  return { ok: false, error: { code: 'RECORD_UNREADABLE', value: annotation, detail } };
}

/** Returns undefined if the record or its progress is damaged. */
function parseRecord(json: string): ConductorRecord | undefined {
  const value = parseJson(json);
  if (!recordShape.fits(value)) return undefined;

  const { morePolicy, moreProgress, ...record } = value as StoredRecord;
  const progress = joinProgress(record.progress, moreProgress);
  if (progress === undefined) return undefined;

  return { ...record, ...joinPolicy(record.policy, morePolicy), ...progress };
}

/** Returns the record that was read, unless it is unreadable or its rollout has ended. */
export function findRunningRecord(
  stored: Result<ConductorRecord | undefined>,
): ConductorRecord | undefined {
  return stored.ok && isRunning(stored.value) ? stored.value : undefined;
}

/** Whether there is a record, and its rollout has not ended. */
export function isRunning(
  record: ConductorRecord | undefined,
): record is ConductorRecord & { readonly endedAt?: undefined } {
  return record !== undefined && record.endedAt === undefined;
}

/** Serializes a record for its annotation. */
export function formatConductorRecord({ policyError: _, ...record }: ConductorRecord): string {
  const policy = record.policy && Object.fromEntries(configuredEntries(record.policy));
  return JSON.stringify({ ...record, policy });
}

/**
 * Drops finished updates from the middle until the record fits into an annotation.
 *
 * @param capacity the most finished updates to keep
 */
export function trimRecord(record: ConductorRecord, capacity = maxFinished): ConductorRecord {
  const trimmed = limitFinished(record, capacity);
  if (capacity < fewFinished) return trimmed;

  const fits = JSON.stringify(trimmed).length <= maxCharacters;
  return fits ? trimmed : trimRecord(trimmed, Math.floor(capacity / 2));
}

function limitFinished(record: ConductorRecord, capacity: number): ConductorRecord {
  const { finished } = record;
  if (finished.length <= capacity) return record;

  const fromStart = Math.min(keptFromStart, Math.floor(capacity / 2));
  const fromEnd = capacity - fromStart;
  return { ...record, finished: [...finished.slice(0, fromStart), ...finished.slice(-fromEnd)] };
}
