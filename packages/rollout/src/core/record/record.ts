import { isRecord, marks, type Node } from '@gardener-inplace/api';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { nameOf } from '../../objects/helpers.js';
import { knownProgress, readProgress, type RolloutProgress } from './progress.js';
import { readStall, type Stall } from './stall.js';

/** A slot held by a node. */
export interface Slot {
  readonly uid: string;
  /** The template hash or other target that the node is to reach. */
  readonly target: string;
  /** RFC 3339. */
  readonly since: string;
}

/** The value of the node's `last-update` annotation once this slot has ended. */
export const slotId = ({ target, since }: Slot): string => `${target}@${since}`;

/** The selected nodes of a pool. See "The pool record" in packages/rollout/src/README.md. */
export interface PoolRecord {
  readonly templateHash: string;
  /** By node name. */
  readonly selected: Readonly<Record<string, Slot>>;
  /**
   * Canaries, soak and measured times. Present only while a rollout runs under a policy that needs
   * them.
   */
  readonly progress?: RolloutProgress;
  /** How long the pool has waited without progress. Opaque. */
  readonly stall?: Stall | undefined;
}

const isSlot = (value: unknown): value is Slot => {
  if (typeof value !== 'object' || value === null) return false;
  const { uid, target, since } = value as Record<string, unknown>;
  return typeof uid === 'string' && typeof target === 'string' && typeof since === 'string';
};

/** Serializes a record. Equal records give equal strings. */
export const formatRecord = ({ templateHash, selected, progress, stall }: PoolRecord): string =>
  JSON.stringify({
    templateHash,
    selected: Object.fromEntries(
      Object.entries(selected)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([node, { uid, target, since }]) => [node, { uid, target, since }]),
    ),
    progress: progress && knownProgress(progress),
    stall,
  });

/**
 * A manual InPlacePool stores it under a key of its own. Earlier releases would take the nodes that
 * it follows for lost.
 */
export const progressByHand = 'progressByHand';

const rawProgress = (value: unknown): unknown =>
  isRecord(value) ? (value[progressByHand] ?? value['progress']) : undefined;

/** Undefined if the value is not a record. A damaged slot or progress is left out. */
export function readPoolRecord(value: unknown): PoolRecord | undefined {
  const { templateHash, selected, stall: clock } = isRecord(value) ? value : {};
  if (typeof templateHash !== 'string' || typeof selected !== 'object' || selected === null) {
    return undefined;
  }
  const slots = Object.entries(selected).filter((entry): entry is [string, Slot] =>
    isSlot(entry[1]),
  );
  const progress = readProgress(rawProgress(value));
  const stall = readStall(clock);
  return {
    templateHash,
    selected: Object.fromEntries(slots),
    ...(progress && { progress }),
    ...(stall && { stall }),
  };
}

/** Undefined if any part is damaged: going on without it would forget a soak or a lost node. */
export function readUndamagedRecord(value: unknown): PoolRecord | undefined {
  const record = readPoolRecord(value);
  if (record === undefined || !isRecord(value)) return undefined;
  const progress = rawProgress(value);
  const selected = value['selected'];
  const hasSlots =
    isRecord(selected) && Object.keys(selected).length === Object.keys(record.selected).length;
  return hasSlots && (progress === undefined || record.progress !== undefined) ? record : undefined;
}

/**
 * The slots in the record that their nodes do not show as finished, and the slots on the nodes. One
 * without a claim was granted by someone else, and counts all the same.
 *
 * @param holders the nodes whose phase holds a slot
 */
export function collectSlots(
  record: PoolRecord | undefined,
  nodeNamed: (name: string) => Node | undefined,
  holders: readonly { readonly node: Node; readonly marks: NodeMarks; readonly target: string }[],
): ReadonlyMap<string, Slot> {
  const isFinished = (name: string, slot: Slot): boolean =>
    nodeNamed(name)?.metadata?.annotations?.[marks.lastUpdate] === slotId(slot);
  const slots = new Map(
    Object.entries(record?.selected ?? {}).filter(([name, slot]) => !isFinished(name, slot)),
  );
  for (const {
    node,
    marks: { claim },
    target,
  } of holders) {
    const since = claim?.since ?? slots.get(nameOf(node))?.since ?? '';
    slots.set(nameOf(node), {
      uid: node.metadata?.uid ?? '',
      target: claim?.target ?? target,
      since,
    });
  }
  return slots;
}

/** The nodes whose state a plan looks at because of the progress. */
export const followedNodes = ({
  tracked = [],
  closed = [],
  running,
  canaries,
  lastWave,
  ill = {},
}: RolloutProgress): readonly string[] => [
  ...[...tracked, ...closed, ...running].map(({ name }) => name),
  ...canaries,
  ...lastWave,
  ...Object.keys(ill),
];
