import { isRecord, type Node, type ObjectMeta } from '@gardener-inplace/api';
import { readPoolNode } from '../../node/pool-node.js';
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { shownTime } from '../../objects/time.js';
import type { RolloutProgress } from './progress.js';

/**
 * InPlacePool, Lease or MachineDeployment annotation, set by you. The nodes and workloads that the
 * rollout ignores, including deleted nodes. Change it only with `kubectl inplace set-aside`.
 */
export const setAsideAnnotation = 'inplace.gardener.cloud/set-aside';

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

export interface StoredSetAside extends SetAside {
  /** RFC 3339. */
  readonly at: string;
  /**
   * The node, and for `accepted` the end of the update, that the decision is about. For a workload,
   * when it was first seen to fail.
   */
  readonly uid?: string | undefined;
  readonly updatedAt?: string | undefined;
}

export type SetAsideNodes = ReadonlyMap<string, SetAside & { readonly at?: string }>;

const isStored = (value: unknown): value is StoredSetAside =>
  isRecord(value) &&
  Object.keys(setAsideKinds).some((kind) => kind === value['as']) &&
  typeof value['at'] === 'string' &&
  ['reason', 'uid', 'updatedAt'].every((key) => typeof (value[key] ?? '') === 'string');

const damaged: StoredSetAside = {
  as: 'repair',
  at: 'an unknown time',
  reason: 'its entry is damaged',
};

/** A node whose entry cannot be read stays set aside: someone wanted it left alone. */
export function readSetAside(
  metadata: ObjectMeta | undefined,
): readonly (readonly [name: string, entry: StoredSetAside])[] {
  const text = metadata?.annotations?.[setAsideAnnotation];
  if (text === undefined) return [];
  try {
    const parsed: unknown = JSON.parse(text);
    return Object.entries(isRecord(parsed) ? parsed : {}).map(
      ([name, entry]) => [name, isStored(entry) ? entry : damaged] as const,
    );
  } catch {
    return [...text.matchAll(/"([\w.-]{1,253})": ?\{/g)].map(
      ([, name = '']) => [name, damaged] as const,
    );
  }
}

/** The UID of the node with this name, or of the one that the rollout misses. */
export const knownUid = (
  name: string,
  node: Node | undefined,
  progress: Partial<RolloutProgress> | undefined,
): string | undefined =>
  node?.metadata?.uid ?? progress?.tracked?.find((track) => track.name === name)?.uid;

/** Whether the rollout tracks an earlier Node with this one's name. */
export const isReregistered = (
  progress: Partial<RolloutProgress> | undefined,
  { metadata }: Node,
): boolean =>
  progress?.tracked?.some(
    ({ name, uid }) => name === metadata?.name && uid !== (metadata.uid ?? ''),
  ) === true;

/** A workload is named as `namespace/name`, and no node's name has a slash. */
export const isWorkloadName = (name: string): boolean => name.includes('/');

/**
 * The decisions on these objects that still apply.
 *
 * @param isOfPool for `nodes` that are those of the whole cluster. A new Node of the same name
 *   outside the pool does not replace a node that the rollout still misses.
 */
export function setAsideNodes(
  holders: readonly (ObjectMeta | undefined)[],
  nodes: readonly Node[],
  progress: Partial<RolloutProgress> | undefined,
  isOfPool: (node: Node) => boolean = () => true,
): ReadonlyMap<string, StoredSetAside> {
  const applies = ([name, { as, uid, updatedAt }]: readonly [string, StoredSetAside]): boolean => {
    if (isWorkloadName(name)) {
      return (
        as === 'accepted' &&
        progress?.failedWorkloads?.some(
          (each) => each.name === name && each.seenAt === updatedAt,
        ) === true
      );
    }
    if (as === 'repair') return true;
    const node = nodes.find(({ metadata }) => metadata?.name === name);
    const isStranger = node !== undefined && isReregistered(progress, node) && !isOfPool(node);
    if (as === 'gone') {
      return (knownUid(name, isStranger ? undefined : node, progress) ?? uid) === uid;
    }
    if (node === undefined || node.metadata?.uid !== uid) return false;
    const poolNode = readPoolNode(node);
    return poolNode.phase === 'Idle' && poolNode.updatedAt === updatedAt;
  };
  return new Map(holders.flatMap(readSetAside).filter(applies));
}

/**
 * Whether the node takes no slot, whatever its state. An accepted node is in service, so it counts
 * if it goes down.
 */
export const isLeftOut = (setAside: SetAsideNodes | undefined, name: string): boolean =>
  (setAside?.get(name)?.as ?? 'accepted') !== 'accepted';

export const setAsideText = ({ as, reason, at }: SetAside & { readonly at?: string }): string =>
  `${setAsideKinds[as]}${at === undefined ? '' : ` since ${shownTime(at)}`}${reason ? ` (${reason})` : ''}`;

export function setAsideBlocker(
  setAside: SetAsideNodes | undefined,
  name: string,
): Blocker<'SET_ASIDE'> | undefined {
  const entry = setAside?.get(name);
  const undo = advice({ type: 'undo-set-aside', node: name, intro: 'to end that,' });
  return entry && blocked('SET_ASIDE', `set aside, ${setAsideText(entry)}`, undo);
}
