// Checks a user's decision to set a node or a workload aside, and builds the write that stores it.
// `core/record/set-aside.ts` reads these decisions.
import type { Result } from '@gardener-inplace/api';
import {
  refuseMisspeltOptions,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import type { Phase } from '@gardener-inplace/node-state';
import {
  isWorkloadName,
  knownUid,
  type SetAside,
  setAsideAnnotation,
  setAsideKinds,
  type StoredSetAside,
} from '../core/record/set-aside.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import type { InPlacePoolSnapshot } from '../drivers/nodes/types.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { nameOf } from '../objects/helpers.js';
import { timestamp } from '../objects/time.js';
import type { Write } from '../objects/write.js';
import type { LeasedPool } from './nodes-lease.js';
import type { NamedPool } from './pool-snapshots.js';
import { findSetAsideStores, type SetAsideStore } from './set-aside-stores.js';

// These two limits keep the annotation small enough to share an object with a record.
const maxEntries = 50;
const maxReasonLength = 200;

const runningPhases: readonly Phase[] = ['Selected', 'Draining', 'Ready', 'Updating'];

/**
 * If a pool has two stores, the caller gets the result with the lower rank, or the first of two
 * equal ones. So a refusal by either store prevents the write, but a name is unknown only if
 * neither store knows it.
 */
const ranks = { refusal: 0, write: 1, unchanged: 2, unknownName: 3 };

/** The value is undefined if nothing changes. */
type WriteResult = Result<Write | undefined>;

interface SetAsideRequest {
  /** The name of a node, or `namespace/name` of a workload. */
  readonly name: string;
  /** Undefined to undo an earlier decision. */
  readonly decision: SetAside | undefined;
  /** When the user decided. */
  readonly at: string;
}

/**
 * Returns the write that sets a node aside, or that undoes this if `decision` is undefined.
 * Rollouts then go on without the node: it is not started, counts neither as failed nor as a
 * canary, and takes no slot. The node need not exist any more.
 *
 * The value is undefined if nothing changes. A manual pool with Machines may need two writes, so
 * read the pool again and repeat the call until the value is undefined.
 *
 * With `accepted`, the name may be the `workload` of a blocker's action. The rollout then goes on
 * although that workload has failed on updated nodes.
 *
 * @param options.lease the Lease of a `LeasedPool`, or the conductor's for a manual pool of
 *   Gardener; undefined if it does not exist
 * @returns the error `NODE_UNKNOWN`, `NOT_IN_SERVICE` for a node that cannot be accepted,
 *   `UPDATE_RUNNING` while a Ready node is being updated, `NOT_A_NODE` for another decision about a
 *   workload, or `TOO_MANY_SET_ASIDE` beyond 50 nodes
 * @example
 * setAsideWrite(
 *   pool,
 *   'gpu-3',
 *   { as: 'repair', reason: 'waiting for a mainboard' },
 *   { now: new Date(), lease },
 * );
 */
export function setAsideWrite(
  pool: NamedPool | NodePool | InPlacePoolSnapshot | LeasedPool,
  name: string,
  decision: SetAside | undefined,
  options: Partial<Pick<ConductorSnapshot, 'lease'>> & { readonly now: string | Date },
): Result<Write | undefined> {
  requireOptions('setAsideWrite', options, ['now']);
  refuseMisspeltOptions('setAsideWrite', options, ['lease']);
  const at = truncateToSeconds(requireTimestamp(options.now, 'setAsideWrite: now'));
  if (decision !== undefined && !Object.hasOwn(setAsideKinds, decision.as)) {
    const kinds = Object.keys(setAsideKinds).join(', ');
    throw new TypeError(`setAsideWrite: "as" must be one of ${kinds}`);
  }

  const stores = findSetAsideStores(pool, name, options.lease);
  const planWrite = isWorkloadName(name) ? planWorkloadWrite : planNodeWrite;
  const results = stores.map((store) => planWrite(store, { name, decision, at }));
  return results.reduce((best, result) => (rankResult(result) < rankResult(best) ? result : best));
}

const truncateToSeconds = (time: string): string =>
  timestamp(Math.floor(Date.parse(time) / 1000) * 1000);

function planWorkloadWrite(store: SetAsideStore, request: SetAsideRequest): WriteResult {
  const { name, decision, at } = request;
  const failure = store.progress?.failedWorkloads?.find((workload) => workload.name === name);
  if (failure === undefined) {
    const detail = 'no such workload has failed on an updated node of the pool';
    return refuse('NODE_UNKNOWN', name, detail);
  }
  if (decision !== undefined && decision.as !== 'accepted') {
    return refuse('NOT_A_NODE', name, 'a workload can only be accepted');
  }

  if (isStoredAlready(store, request)) return { ok: true, value: undefined };
  if (decision === undefined) return removeEntry(store, name);

  const reason = shortenReason(decision);
  return putEntry(store, name, { as: decision.as, reason, at, updatedAt: failure.seenAt });
}

function planNodeWrite(store: SetAsideStore, request: SetAsideRequest): WriteResult {
  const { name, decision, at } = request;
  const entry = store.entries.get(name);
  const node = store.nodes.find((each) => nameOf(each) === name);
  const uid = knownUid(name, node, store.progress) ?? entry?.uid;
  const isKnown = entry !== undefined || uid !== undefined || store.nodeNames.includes(name);
  if (!isKnown) return refuse('NODE_UNKNOWN', name, 'the pool has no such node');

  if (isStoredAlready(store, request)) return { ok: true, value: undefined };
  if (decision === undefined) return removeEntry(store, name);

  const member = node && readPoolNode(node);
  const refusal = findNodeRefusal(store, request, member);
  if (refusal !== undefined) return refusal;

  const reason = shortenReason(decision);
  // An acceptance is about the node's last update, so the time of that update is stored with it.
  const updatedAt = decision.as === 'accepted' ? member?.updatedAt : undefined;
  return putEntry(store, name, { as: decision.as, reason, at, uid, updatedAt });
}

function isStoredAlready({ entries }: SetAsideStore, { name, decision }: SetAsideRequest): boolean {
  const entry = entries.get(name);
  const reason = shortenReason(decision);
  return entry?.as === decision?.as && entry?.reason === reason;
}

/** Returns the reason as it is stored. An empty one is left out. */
const shortenReason = (decision: SetAside | undefined): string | undefined =>
  decision?.reason?.slice(0, maxReasonLength) || undefined;

/** Returns an error if the node's state forbids the decision. A deleted node has no `member`. */
function findNodeRefusal(
  store: SetAsideStore,
  { name, decision }: SetAsideRequest,
  member: PoolNode | undefined,
): Result<never> | undefined {
  const isIdleAndInService = member?.phase === 'Idle' && member.away === undefined;
  if (decision?.as === 'accepted' && !isIdleAndInService) {
    const detail = 'only a node that is in service and needs no update can be accepted as it is';
    return refuse('NOT_IN_SERVICE', name, detail);
  }
  if (member !== undefined && isUpdateRunning(store, member)) {
    const detail = 'its update is still running, and would no longer count against maxUnavailable';
    return refuse('UPDATE_RUNNING', name, detail);
  }
  return undefined;
}

/** Returns whether both the Node and the record show a running update that has not failed. */
function isUpdateRunning({ progress }: SetAsideStore, { name, phase, isReady }: PoolNode): boolean {
  // `tracked` has an entry for each node whose update the rollout follows.
  const track = progress?.tracked?.find((each) => each.name === name);
  const isRunningInRecord = track?.state === 'updating' && track.hasFailed !== true;
  const isRunningOnNode = isReady && runningPhases.includes(phase);
  return isRunningInRecord && isRunningOnNode;
}

function putEntry(store: SetAsideStore, name: string, entry: StoredSetAside): WriteResult {
  const entries = new Map(store.entries).set(name, entry);
  if (entries.size > maxEntries) {
    const detail = `${maxEntries} nodes of the pool are set aside already`;
    return refuse('TOO_MANY_SET_ASIDE', name, detail);
  }
  return writeEntries(store, entries);
}

function removeEntry(store: SetAsideStore, name: string): WriteResult {
  const entries = new Map(store.entries);
  entries.delete(name);
  return writeEntries(store, entries);
}

function writeEntries(store: SetAsideStore, entries: SetAsideStore['entries']): WriteResult {
  const text = JSON.stringify(Object.fromEntries(entries));
  return { ok: true, value: store.annotate({ [setAsideAnnotation]: text }) };
}

const refuse = (code: string, name: string, detail: string): Result<never> => ({
  ok: false,
  error: { code, value: name, detail },
});

function rankResult(result: WriteResult): number {
  if (result.ok) return result.value === undefined ? ranks.unchanged : ranks.write;
  return result.error.code === 'NODE_UNKNOWN' ? ranks.unknownName : ranks.refusal;
}
