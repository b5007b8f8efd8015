// A node that waits for a pod without a limit must not hold up its pool, nor refuse new pods for
// ever. So it leaves the line and stays open while it has a pod that shows no sign of ending: one
// that does not run to completion, or a job that has outlasted the node's turn. Closing the node
// would be of no use until that pod is gone. After some hours, the pool asks for a user.
import { durationText } from '@gardener-inplace/api/internal';
import {
  endHoldHelp,
  isAwaitedToItsEnd,
  isUnlimited,
  type PodHold,
} from '../../drain/pod-holds.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { byName, compareStrings, podName } from '../../objects/helpers.js';
import { formatTime, minute, timestamp } from '../../objects/time.js';
import { awaitsUserSelection, hasRunningUpdate, type RolloutNode } from '../node.js';
import type { LongWait, RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { isDueForUpdate } from './gates.js';
import { describeHoldingPod, listHolds } from './holding-pods.js';

/** How long a node waits for a pod until the pool needs manual action, and how long turns last. */
export const patience = 6 * 60 * minute;

/** This keeps the record small. */
const maxStoredWaits = 200;

/** How long a node stays closed to new pods while it waits for its jobs, in milliseconds. */
export function turnLengthOf({ rules }: StartContext, progress: RolloutProgress): number {
  return rules.podHoldTimeout ?? progress.turnLength ?? patience;
}

/** The part of the queue that decides who leaves the line. */
interface Line {
  readonly nodes: readonly RolloutNode[];
  /** When each node that has a turn is closed, by name. */
  readonly turns: ReadonlyMap<string, { readonly since: string }>;
  /** Whether a node could leave now if it had no pod to wait for. */
  readonly hasRoom: boolean;
}

interface LongWaits {
  /** Why nodes are out of the line, by name. */
  readonly blockers: ReadonlyMap<string, Blocker>;
  readonly stored: Pick<RolloutProgress, 'longWaits' | 'turnLength'>;
}

/** Decides which nodes are out of the line, and learns how long the pool's jobs take. */
export function followLongWaits(
  context: StartContext,
  progress: RolloutProgress,
  line: Line,
): LongWaits {
  const turnLength = turnLengthOf(context, progress);
  const blockers = new Map<string, Blocker>();
  const waits: LongWait[] = [];
  const ended: LongWait[] = [];

  // A wait lasts as long as its pod, even while something else keeps the node out of the line.
  for (const wait of progress.longWaits ?? []) {
    const hold = findAwaitedHold(context, wait);
    if (hold === undefined) {
      ended.push(wait);
    } else {
      waits.push(wait);
      blockers.set(wait.name, longWaitBlocker(hold));
    }
  }

  for (const { name, node } of line.nodes) {
    if (blockers.has(name)) continue;

    const holds = listHolds(context, node).filter(isUnlimited);
    const found =
      waitForEndlessPod(context, holds, name, line) ??
      waitAfterTurn(context, holds, name, line, turnLength);
    if (found === undefined) continue;

    blockers.set(name, longWaitBlocker(found.hold));
    if (found.wait !== undefined) waits.push(found.wait);
  }

  // A job has outlasted its turn and is gone. The pool's other jobs may take as long, and the next
  // turns have to outlast them, or a pool that is never idle would never finish.
  const learned = ended.map((wait) => 2 * (wait.turnLength ?? 0));
  const longestTurn = Math.max(progress.turnLength ?? 0, ...learned);

  return {
    blockers,
    stored: {
      longWaits: waits.length === 0 ? undefined : limitWaits(waits),
      turnLength: longestTurn === 0 ? undefined : longestTurn,
    },
  };
}

/** The pod that keeps a node out of the line, and what the record stores about that. */
interface Found {
  readonly hold: PodHold;
  readonly wait: LongWait | undefined;
}

/** Undefined if the node no longer waits for the pod. */
function findAwaitedHold(context: StartContext, wait: LongWait): PodHold | undefined {
  const member = context.nodeNamed(wait.name);
  if (member?.state !== 'waiting' || awaitsUserSelection(member)) return undefined;

  const holds = listHolds(context, member.node);
  return holds.find((hold) => isUnlimited(hold) && podKeyOf(hold) === wait.pod);
}

/** The wait counts from when a node could start. Otherwise a closed window would raise an alert. */
function waitForEndlessPod(
  { now }: StartContext,
  holds: readonly PodHold[],
  name: string,
  { hasRoom }: Line,
): Found | undefined {
  const hold = findOldest(holds.filter(({ isJob }) => !isJob));
  if (hold === undefined) return undefined;
  return { hold, wait: hasRoom ? { name, pod: podKeyOf(hold), since: now } : undefined };
}

function waitAfterTurn(
  { time }: StartContext,
  holds: readonly PodHold[],
  name: string,
  { turns }: Line,
  turnLength: number,
): Found | undefined {
  const since = turns.get(name)?.since;
  if (since === undefined || time < Date.parse(since) + turnLength) return undefined;

  const hold = findOldest(holds);
  return hold && { hold, wait: { name, pod: podKeyOf(hold), since, turnLength } };
}

/** Whether the pod has already run for longer than a turn, and so is unlikely to end within one. */
export function hasOutlivedTurn(
  context: StartContext,
  progress: RolloutProgress,
  hold: PodHold,
): boolean {
  const age = context.time - Date.parse(hold.pod.metadata?.creationTimestamp ?? '');
  return isUnlimited(hold) && age > turnLengthOf(context, progress);
}

/** The oldest pod is the most likely to have been forgotten. */
function findOldest(holds: readonly PodHold[]): PodHold | undefined {
  const createdAt = ({ pod }: PodHold): string => pod.metadata?.creationTimestamp ?? '';
  return holds.toSorted((a, b) => compareStrings(createdAt(a), createdAt(b)))[0];
}

const podKeyOf = ({ pod }: PodHold): string => pod.metadata?.uid ?? podName(pod);

/** A node that has had its turn comes first: without its entry, it would be closed again. */
function limitWaits(waits: readonly LongWait[]): readonly LongWait[] {
  const hadTurn = (wait: LongWait): number => Number(wait.turnLength !== undefined);
  const ranked = waits.toSorted((a, b) => hadTurn(b) - hadTurn(a) || byName(a, b));
  return ranked.slice(0, maxStoredWaits);
}

/** Says that a node waits for a pod without a limit. */
export function longWaitBlocker(hold: PodHold): Blocker {
  const cause = describeHoldingPod(hold);
  if (hold.expiresAt === Infinity) {
    return blocked('HELD_BY_POD', cause, { help: endHoldHelp(hold) });
  }

  const until = timestamp(hold.expiresAt);
  const help = `the node waits for the pod until ${formatTime(until)} at most`;
  return blocked('HELD_BY_POD', cause, { help, until });
}

type OverdueHold = Blocker & { readonly node: string };

/** Names a pod that has held its node for hours, or that is about to. */
export function findOverdueHold(
  context: StartContext,
  progress: RolloutProgress,
  poolBlocker: Blocker | undefined,
): OverdueHold | undefined {
  // A node is also closed ahead of a window, and its jobs delay nothing until that opens.
  const turns = poolBlocker === undefined ? (progress.closed ?? []) : [];
  const waits = [...(progress.longWaits ?? []), ...turns];

  for (const wait of waits) {
    const member = context.nodeNamed(wait.name);
    if (member === undefined || context.time < Date.parse(wait.since) + patience) continue;

    // A user who holds the node or has set it aside is not waiting for its update.
    if (!isDueForUpdate(context, member)) continue;

    const holds = listHolds(context, member.node);
    const hold = findOldest(holds.filter(isUnlimited));
    if (hold === undefined) continue;

    const waiting = `${wait.name} has been waiting since ${formatTime(wait.since)}`;
    return overdueHold(wait.name, hold, `${waiting}, because`);
  }

  const mayNodesStart = waits.length > 0 && poolBlocker === undefined;
  return mayNodesStart ? findStandstill(context, progress) : undefined;
}

/**
 * Several nodes are left, and each waits for an old pod without a controller, such as a notebook.
 * The age of a marked pod says nothing, because it may have marked itself for one short build.
 */
function findStandstill(context: StartContext, progress: RolloutProgress): OverdueHold | undefined {
  const line = context.nodes.filter((member) => isDueForUpdate(context, member));
  if (line.length < 2 || hasRunningUpdate(context)) return undefined;

  const findOldHold = ({ node }: RolloutNode): PodHold | undefined =>
    listHolds(context, node)
      .filter((hold) => hold.cause === 'no-controller' && isAwaitedToItsEnd(hold))
      .find((hold) => hasOutlivedTurn(context, progress, hold));
  if (!line.every(findOldHold)) return undefined;

  const first = line[0]!;
  const age = durationText(turnLengthOf(context, progress));
  const standstill = `each of the ${line.length} remaining nodes waits for a pod that is more than ${age} old`;
  return overdueHold(first.name, findOldHold(first)!, `${standstill}; on ${first.name},`);
}

/** @param opening the words before the pod's name */
function overdueHold(node: string, hold: PodHold, opening: string): OverdueHold {
  const cause = `${opening} ${describeHoldingPod(hold)}`;
  return { ...blocked('HELD_BY_POD', cause, { help: endHoldHelp(hold) }), node };
}

/** Lists when a wait becomes overdue or a turn runs out, in milliseconds. */
export function listLongWaitTimes(
  context: StartContext,
  progress: RolloutProgress | undefined,
): readonly number[] {
  if (progress === undefined || context.rules.podHoldTimeout !== undefined) return [];

  const { longWaits = [], closed = [] } = progress;
  const overdueAt = [...longWaits, ...closed].map(({ since }) => Date.parse(since) + patience);
  const turnEnds = closed.map(({ since }) => Date.parse(since) + turnLengthOf(context, progress));
  return [...overdueAt, ...turnEnds].filter((time) => time > context.time);
}
