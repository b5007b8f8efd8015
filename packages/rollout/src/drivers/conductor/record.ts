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
import type { CanonicalPolicy } from '../../policy/policy.js';
import { joinPolicy, joinProgress, splitPolicy, splitProgress } from './record-additions.js';

/** The update of one node, as a conductor saw it. Times are RFC 3339. */
export interface ConductedUpdate {
  readonly node: string;
  readonly zone?: string | undefined;
  /** When the node got its slot. */
  readonly startedAt: string;
  /** When the node reported success. */
  readonly updatedAt?: string | undefined;
  /** When a conductor first saw the node back in service. */
  readonly endedAt?: string | undefined;
  /** When a conductor first saw the failure. Kept if the node succeeds later. */
  readonly failedAt?: string | undefined;
  readonly failure?: string | undefined;
  readonly isCanary?: boolean | undefined;
  /**
   * Set if something else selected the node: 1 for the first such nodes, 2 for those that followed
   * them, and so on.
   */
  readonly foreignRound?: number | undefined;
}

/** An update that counts against the limit: about to start, running or failed. */
export interface ConductorSlot extends ConductedUpdate {
  readonly uid?: string | undefined;
  /** The only version of the node that the selecting patch applies to. */
  readonly resourceVersion?: string | undefined;
  /** The success that the node showed before this update. It proves nothing about this one. */
  readonly earlierSuccess?: string | undefined;
  /**
   * The update started before the pool was changed again, so it does not count for the current
   * rollout.
   */
  readonly isSuperseded?: boolean | undefined;
  /** The conductor is draining the node, so no deadline runs yet. */
  readonly isDraining?: boolean | undefined;
  /** When that drain was first seen to be over. */
  readonly drainedAt?: string | undefined;
  /** When a failed update was last retried. Restarts the deadline. */
  readonly retriedAt?: string | undefined;
  /**
   * Set once the node has been overdue. It only moves forward, so that conductors with different
   * timeouts or clocks agree.
   */
  readonly deadline?: string | undefined;
}

/** The current or last rollout of a manual pool, as stored in the pool's Lease. */
export interface ConductorRecord {
  readonly version: 1;
  readonly startedAt: string;
  /** If the pool was changed before a rollout had ended: when the first of these rollouts began. */
  readonly firstStartedAt?: string | undefined;
  readonly endedAt?: string | undefined;
  /** The limit of the conductor that wrote last, in nodes. */
  readonly maxUnavailable: number;
  readonly canary?: { readonly nodes: number; readonly soakMilliseconds: number } | undefined;
  /**
   * The policy of the conductor that wrote last. Absent if this version does not accept it.
   * `planConductor` never reads it.
   */
  readonly policy?: CanonicalPolicy | undefined;
  /** Why this version does not accept the stored policy. */
  readonly policyError?: string | undefined;
  /** The conductor that wrote last drains nodes before it selects them. */
  readonly drainsFirst?: boolean | undefined;
  readonly slots: readonly ConductorSlot[];
  /** Oldest first. At most 500: a long rollout keeps its first 100 and its latest updates. */
  readonly finished: readonly ConductedUpdate[];
  readonly finishedCount: number;
  /** State of the rollout policy: canaries, waves and durations. Opaque. */
  readonly progress?: string | undefined;
  /** How long the pool has waited without progress. Opaque. */
  readonly stall?: unknown;
}

/** The part of a Lease that a conductor reads. */
export interface ConductorLease {
  readonly metadata?: ObjectMeta;
}

/** Lease annotation, set by `kubectl inplace roll`. The stored state of the rollout. */
export const conductorRecordAnnotation = 'inplace.gardener.cloud/conductor-record';

/**
 * The API server allows 256 KiB of annotations on an object. `maxSlots` and these limits keep a
 * record below that.
 */
const maxFinished = 500;
const keptFromStart = 100;
const maxCharacters = 150_000;

/**
 * Namespace and name of the Lease that holds the slots of a pool.
 *
 * @example conductorLease('gpu') // { namespace: 'kube-system', name: 'inplace-conductor-gpu' }
 */
export const conductorLease = (
  pool: string,
): { readonly namespace: string; readonly name: string } => ({
  namespace: 'kube-system',
  name: conductorPrefix + pool,
});

const update = object(
  {
    node: text,
    startedAt: moment,
    zone: text,
    updatedAt: moment,
    endedAt: moment,
    failedAt: moment,
    failure: text,
    isCanary: flag,
    foreignRound: amount,
    uid: text,
    resourceVersion: text,
    earlierSuccess: text,
    isSuperseded: flag,
    isDraining: flag,
    drainedAt: moment,
    retriedAt: moment,
    deadline: moment,
  },
  ['node', 'startedAt'],
);

const recordShape = object(
  {
    version: scalar('1', (value) => value === 1),
    startedAt: moment,
    firstStartedAt: moment,
    endedAt: moment,
    maxUnavailable: amount,
    canary: object({ nodes: amount, soakMilliseconds: amount }, ['nodes', 'soakMilliseconds']),
    drainsFirst: flag,
    slots: list(update),
    finished: list(update),
    finishedCount: amount,
    progress: text,
  },
  ['version', 'startedAt', 'maxUnavailable', 'slots', 'finished', 'finishedCount'],
);

/**
 * Reads the record from a pool's Lease. The value is `undefined` if there is no Lease, or no
 * rollout was conducted yet.
 *
 * @returns the error `RECORD_UNREADABLE` for a record that is damaged or has a newer format
 */
export function readConductorRecord(
  lease: Input<ConductorLease> | undefined,
): Result<ConductorRecord | undefined> {
  const text: unknown = lease?.metadata?.annotations?.[conductorRecordAnnotation];
  if (text === undefined) return { ok: true, value: undefined };
  const value = typeof text === 'string' ? parseJson(text) : undefined;
  if (recordShape.fits(value)) {
    const { morePolicy, moreProgress, ...record } = value as ConductorRecord &
      Readonly<Record<'morePolicy' | 'moreProgress', unknown>>;
    const progress = joinProgress(record.progress, moreProgress);
    if (progress !== undefined) {
      return {
        ok: true,
        value: { ...record, ...joinPolicy(record.policy, morePolicy), ...progress },
      };
    }
  }
  const detail = `the annotation ${conductorRecordAnnotation} is damaged or was written by a newer version`;
  return { ok: false, error: { code: 'RECORD_UNREADABLE', value: text, detail } };
}

export const formatConductorRecord = ({ policyError: _, ...record }: ConductorRecord): string =>
  JSON.stringify({ ...record, ...splitPolicy(record.policy), ...splitProgress(record.progress) });

/** Drops finished updates from the middle until the record fits into an annotation. */
export function trimRecord(record: ConductorRecord, room = maxFinished): ConductorRecord {
  const { finished } = record;
  const head = Math.min(keptFromStart, Math.floor(room / 2));
  const trimmed =
    finished.length <= room
      ? record
      : { ...record, finished: [...finished.slice(0, head), ...finished.slice(head - room)] };
  return room < 10 || JSON.stringify(trimmed).length <= maxCharacters
    ? trimmed
    : trimRecord(trimmed, Math.floor(room / 2));
}
