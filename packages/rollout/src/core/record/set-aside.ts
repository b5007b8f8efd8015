// Reads the decisions of users that a rollout ignores a node or a workload, and says which of them
// still apply. They are stored in an annotation beside the record, and no plan changes them.
//
// A node that is set aside or leaves its pool frees its slot at once, so bringing it back can
// exceed the limit.
import type { Node, ObjectMeta } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { readPoolNode } from '../../node/pool-node.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { parseJson } from '../../objects/helpers.js';
import { formatTime } from '../../objects/time.js';
import type { RolloutProgress } from './progress.js';

/**
 * InPlacePool, Lease or MachineDeployment annotation, set by you. The nodes and workloads that the
 * rollout ignores, including deleted nodes. Change it only with `kubectl inplace set-aside`.
 */
export const setAsideAnnotation = 'inplace.gardener.cloud/set-aside';

/** The kinds of decision, each with its words in messages. */
export const setAsideKinds = {
  gone: 'gone for good',
  repair: 'waiting for repair',
  accepted: 'accepted as it is',
} as const;

/**
 * A user's decision that rollouts go on without a node, or in spite of a workload that has failed
 * on updated nodes.
 */
export interface SetAside {
  /**
   * `gone` ends when another node of that name joins the pool, and `accepted` with the node's next
   * update. `repair` lasts until it is undone.
   */
  readonly as: keyof typeof setAsideKinds;
  /** Shown with the node, up to 200 characters. */
  readonly reason?: string | undefined;
}

/**
 * One entry of the annotation, which is a JSON object with the names of nodes and workloads as its
 * keys. `setAsideWrite` in `public/set-aside.ts` writes all fields of an entry together, and
 * removes the entry when a user undoes the decision. An entry that no longer applies is ignored,
 * and is removed with the next write of the annotation.
 */
export interface StoredSetAside extends SetAside {
  /** When the user decided, RFC 3339. For a damaged entry, a phrase that says it is unknown. */
  readonly at: string;
  /** The UID of the node that the decision is about. Absent for a workload, or if it is unknown. */
  readonly uid?: string | undefined;
  /**
   * Only for `accepted`, RFC 3339. For a node, it is the end of the update that was accepted. For a
   * workload, it is when the accepted failure was first seen.
   */
  readonly updatedAt?: string | undefined;
}

/** A decision that the caller of `planNodes` passes directly has no time. */
type AppliedSetAside = SetAside & { readonly at?: string };

/** The decisions that apply, by the name of the node or workload. */
export type SetAsideNodes = ReadonlyMap<string, AppliedSetAside>;

type NamedEntry = readonly [name: string, entry: StoredSetAside];

/** What a decision is checked against. */
interface PoolFacts {
  readonly nodes: readonly Node[];
  readonly progress: Partial<RolloutProgress> | undefined;
  readonly isOfPool: (node: Node) => boolean;
}

const damagedEntry: StoredSetAside = {
  as: 'repair',
  at: 'an unknown time',
  reason: 'its entry is damaged',
};

/** Finds the names of nodes in an annotation that is not valid JSON, as in `"node-1": {`. */
const nodeKeyPattern = /"([\w.-]{1,253})": ?\{/g;

/**
 * Returns the decisions that still apply.
 *
 * @param holders the metadata of the objects that may have the annotation
 * @param isOfPool needed if `nodes` includes nodes outside the pool
 */
export function findActiveSetAside(
  holders: readonly (ObjectMeta | undefined)[],
  nodes: readonly Node[],
  progress: Partial<RolloutProgress> | undefined,
  isOfPool: (node: Node) => boolean = () => true,
): ReadonlyMap<string, StoredSetAside> {
  const pool = { nodes, progress, isOfPool };
  const entries = holders.flatMap(readSetAside);
  return new Map(entries.filter(([name, entry]) => stillApplies(pool, name, entry)));
}

/**
 * Returns all entries of an object's annotation. A node whose entry cannot be read stays set aside,
 * because a user wanted it left alone.
 */
export function readSetAside(metadata: ObjectMeta | undefined): readonly NamedEntry[] {
  const text = metadata?.annotations?.[setAsideAnnotation];
  if (text === undefined) return [];

  const parsed = parseJson(text);
  if (parsed === undefined) return salvageEntries(text);
  if (!isRecord(parsed)) return [];

  return Object.entries(parsed).map(([name, entry]) => [
    name,
    isValidEntry(entry) ? entry : damagedEntry,
  ]);
}

const salvageEntries = (text: string): readonly NamedEntry[] =>
  [...text.matchAll(nodeKeyPattern)].map(([, name = '']) => [name, damagedEntry]);

function isValidEntry(value: unknown): value is StoredSetAside {
  if (!isRecord(value)) return false;

  const { as, at, reason, uid, updatedAt } = value;
  const isKnownKind = typeof as === 'string' && Object.hasOwn(setAsideKinds, as);
  return isKnownKind && typeof at === 'string' && [reason, uid, updatedAt].every(isOptionalString);
}

const isOptionalString = (value: unknown): boolean =>
  value === undefined || value === null || typeof value === 'string';

function stillApplies(pool: PoolFacts, name: string, entry: StoredSetAside): boolean {
  if (isWorkloadName(name)) return entry.as === 'accepted' && isSameFailure(pool, name, entry);
  if (entry.as === 'repair') return true;

  const node = pool.nodes.find(({ metadata }) => metadata?.name === name);
  if (entry.as === 'accepted') return node !== undefined && isAsAccepted(node, entry);

  // A node that is gone stays set aside until another Node has taken its place.
  const uid = knownUid(name, ignoreOutsider(pool, node), pool.progress);
  return uid === undefined || uid === entry.uid;
}

/** A workload is named as `namespace/name`, and no node's name has a slash. */
export const isWorkloadName = (name: string): boolean => name.includes('/');

/** Whether the record still has the failure that was accepted, and not a later one. */
function isSameFailure({ progress }: PoolFacts, name: string, entry: StoredSetAside): boolean {
  const failedWorkloads = progress?.failedWorkloads ?? [];
  return failedWorkloads.some(
    (workload) => workload.name === name && workload.seenAt === entry.updatedAt,
  );
}

/** Whether this is the Node that was accepted, and no other update has begun on it since. */
function isAsAccepted(node: Node, entry: StoredSetAside): boolean {
  if (node.metadata?.uid !== entry.uid) return false;

  const { phase, updatedAt } = readPoolNode(node);
  return phase === 'Idle' && updatedAt === entry.updatedAt;
}

/** A new Node outside the pool does not replace a node of that name which the rollout misses. */
function ignoreOutsider(
  { progress, isOfPool }: PoolFacts,
  node: Node | undefined,
): Node | undefined {
  const isOutsider = node !== undefined && isReregistered(progress, node) && !isOfPool(node);
  return isOutsider ? undefined : node;
}

/** Whether the rollout tracks an earlier Node with this one's name. */
export function isReregistered(
  progress: Partial<RolloutProgress> | undefined,
  { metadata }: Node,
): boolean {
  // A track stores a missing UID as an empty string.
  const uid = metadata?.uid ?? '';
  const tracked = progress?.tracked ?? [];
  return tracked.some((track) => track.name === metadata?.name && track.uid !== uid);
}

/** The UID of the node with this name, or else of the one that the rollout misses. */
export const knownUid = (
  name: string,
  node: Node | undefined,
  progress: Partial<RolloutProgress> | undefined,
): string | undefined =>
  node?.metadata?.uid ?? progress?.tracked?.find((track) => track.name === name)?.uid;

/** Whether a user has set the node or workload with this name aside as `accepted`. */
export function isAccepted(
  { setAside }: { readonly setAside: SetAsideNodes },
  name: string,
): boolean {
  return setAside.get(name)?.as === 'accepted';
}

/**
 * Whether the node takes no slot, whatever its state. An accepted node is in service, so it still
 * counts against the limit if it goes down.
 */
export function takesNoSlot(setAside: SetAsideNodes, name: string): boolean {
  const entry = setAside.get(name);
  return entry !== undefined && entry.as !== 'accepted';
}

/** The blocker of a node that is set aside. Undefined for any other node. */
export function setAsideBlocker(
  setAside: SetAsideNodes,
  name: string,
): Blocker<'SET_ASIDE'> | undefined {
  const entry = setAside.get(name);
  if (entry === undefined) return undefined;

  const undo = advice({ type: 'undo-set-aside', node: name, intro: 'to end that,' });
  return blocked('SET_ASIDE', `set aside, ${setAsideText(entry)}`, undo);
}

/** For example `waiting for repair since 2026-12-01T12:00:00Z (new mainboard)`. */
export function setAsideText({ as, reason, at }: AppliedSetAside): string {
  const since = at === undefined ? '' : ` since ${formatTime(at)}`;
  const remark = reason ? ` (${reason})` : '';
  return `${setAsideKinds[as]}${since}${remark}`;
}
