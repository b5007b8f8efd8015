// The record: the state of a pool's rollout that has to survive a restart. Begin here to learn what
// is stored.
//
// Marks on nodes cannot enforce a limit, because patches to different nodes never conflict. During
// a change of leader, two controllers could each select a node. So one object lists the selected
// nodes. A record that is missing, or that contradicts the nodes, is rebuilt from the slots that
// either of them shows. A damaged record stops the pool with `RECORD_UNREADABLE`.
//
//   PoolRecord           this file            the target and the slots
//     progress           progress.ts          everything else that one plan tells the next
//       tracked          track.ts             the nodes that are being updated, and their baselines
//       failedWorkloads  failed-workload.ts   the workloads that block a version, or may come to
//       harms            past-fault.ts        the faults from which nodes have recovered
//       trial            trial.ts             the drain that tries the canaries
//       checks, hooks    calls.ts             the results of the policy's checks and hooks
//     stall              stall.ts             how long the pool has waited without progress
//
// Each driver stores it in its own place. `machines` writes it as it is, into an annotation of a
// MachineDeployment. `nodes` adds the fields of `NodesRecord` (`drivers/nodes/record.ts`). A
// conductor has slots of its own in `ConductorRecord` (`drivers/conductor/record.ts`), and stores
// the same progress and stall clock beside them. The paths in this folder's comments are relative
// to `core/`, except those that begin with `drivers/` or `public/`.
import { marks, type Node } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import type { NodeMarks } from '@gardener-inplace/node-state';
import { nameOf } from '../../objects/helpers.js';
import { knownProgress, readProgress } from './progress-format.js';
import type { RolloutProgress } from './progress.js';
import { readStall, type Stall } from './stall.js';
import { unpackUnhealthyNodes } from './unhealthy.js';

/** The stored state of a pool's rollout. */
export interface PoolRecord {
  /**
   * The pool's target when the record was written. Another target shows that a new rollout begins,
   * unless the progress has `targets`, which then decide. With Machines, it is the template hash of
   * the first MachineDeployment.
   *
   * Written by `drivers/machines/steps/select.ts` and `drivers/nodes/plan.ts`, and never removed. A
   * conductor does not store it.
   */
  readonly templateHash: string;
  /**
   * The slots of the selected nodes, by node name.
   *
   * Written by `steps/select.ts`. A slot is removed when its update has ended, its Node is gone, or
   * another pool has taken it over. An unused slot is removed only after a write to its node has
   * ruled out a late claim (`steps/slot-review.ts`). The driver keeps it until then.
   */
  readonly selected: Readonly<Record<string, Slot>>;
  /**
   * The canaries, the soak, the health of updated nodes and the measured times.
   *
   * Written by `gates/plan-starts.ts`, from the files that its fields name. Removed when the
   * rollout ends, and while there is nothing to remember.
   */
  readonly progress?: RolloutProgress;
  /**
   * How long the pool has waited without progress. Treat it as opaque.
   *
   * Written by `record/stall.ts`. Removed when the pool has no work left, and while the clock is
   * stopped with nothing to remember.
   */
  readonly stall?: Stall | undefined;
}

/** A slot held by a node. */
export interface Slot {
  /** The UID of the Node. */
  readonly uid: string;
  /** The template hash or other target that the node is to reach. */
  readonly target: string;
  /** When the slot was granted, RFC 3339. Empty if someone else has selected the node. */
  readonly since: string;
}

/** The value of the node's `last-update` annotation once this slot has ended. */
export const slotId = ({ target, since }: Slot): string => `${target}@${since}`;

/** Serializes a record. The slots and the fields of the progress are put in a fixed order. */
export function formatRecord({ templateHash, selected, progress, stall }: PoolRecord): string {
  const slots = Object.entries(selected)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([node, { uid, target, since }]) => [node, { uid, target, since }]);

  return JSON.stringify({
    templateHash,
    selected: Object.fromEntries(slots),
    progress: progress && knownProgress(progress),
    stall,
  });
}

/** The key under which a manual InPlacePool stores its progress, in place of `progress`. */
export const progressByHand = 'progressByHand';

/** Returns undefined if the value is not a record. Damaged parts of a record are left out. */
export function readPoolRecord(value: unknown): PoolRecord | undefined {
  if (!isRecord(value)) return undefined;

  const { templateHash, selected } = value;
  if (typeof templateHash !== 'string') return undefined;
  if (typeof selected !== 'object' || selected === null) return undefined;

  const slots = Object.entries(selected).filter(hasReadableSlot);
  const progress = readProgress(storedProgress(value));
  const stall = readStall(value['stall']);
  return {
    templateHash,
    selected: Object.fromEntries(slots),
    ...(progress && { progress }),
    ...(stall && { stall }),
  };
}

function hasReadableSlot(entry: [string, unknown]): entry is [string, Slot] {
  const [, slot] = entry;
  if (typeof slot !== 'object' || slot === null) return false;

  const { uid, target, since } = slot as Record<string, unknown>;
  return typeof uid === 'string' && typeof target === 'string' && typeof since === 'string';
}

function storedProgress(record: Readonly<Record<string, unknown>>): unknown {
  return record[progressByHand] ?? record['progress'];
}

/**
 * Returns undefined if a slot or the progress is damaged. A rollout that went on without them would
 * forget a soak or a lost node.
 */
export function readUndamagedRecord(value: unknown): PoolRecord | undefined {
  const record = readPoolRecord(value);
  if (record === undefined || !isRecord(value)) return undefined;

  const { selected } = value;
  const hasAllSlots =
    isRecord(selected) && Object.keys(selected).length === Object.keys(record.selected).length;
  const hasDamagedProgress = storedProgress(value) !== undefined && record.progress === undefined;
  return hasAllSlots && !hasDamagedProgress ? record : undefined;
}

/** A node whose phase holds a slot. */
interface SlotHolder {
  readonly node: Node;
  readonly marks: NodeMarks;
  /** The target of its slot, if it has no claim. */
  readonly target: string;
}

/**
 * Returns the slots that are in use, by node name. They are those in the record, unless their nodes
 * show that they have ended, and those that the nodes' marks show.
 */
export function collectSlots(
  record: PoolRecord | undefined,
  nodeNamed: (name: string) => Node | undefined,
  holders: readonly SlotHolder[],
): ReadonlyMap<string, Slot> {
  const hasEnded = (name: string, slot: Slot): boolean =>
    nodeNamed(name)?.metadata?.annotations?.[marks.lastUpdate] === slotId(slot);

  const recorded = Object.entries(record?.selected ?? {});
  const slots = new Map(recorded.filter(([name, slot]) => !hasEnded(name, slot)));

  // A node without a claim was selected by someone else. Its slot counts all the same, and has an
  // empty start time unless the record knows one.
  for (const holder of holders) {
    const name = nameOf(holder.node);
    const { claim } = holder.marks;
    slots.set(name, {
      uid: holder.node.metadata?.uid ?? '',
      target: claim?.target ?? holder.target,
      since: claim?.since ?? slots.get(name)?.since ?? '',
    });
  }
  return slots;
}

/** Returns the nodes that a plan looks at because the progress names them. Names may repeat. */
export function followedNodes(progress: RolloutProgress): readonly string[] {
  const { tracked = [], closed = [], longWaits = [], running, canaries, lastWave } = progress;
  const unhealthy = unpackUnhealthyNodes(progress);
  const entries = [...tracked, ...closed, ...longWaits, ...running];
  return [...entries.map(({ name }) => name), ...canaries, ...lastWave, ...unhealthy];
}
