// Applies the rules of window.ts to all waiting nodes: which of them have to wait for a later
// window, which go first, and what the record remembers about a node that was passed over.
import type { Node } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { nameOf } from '../../objects/helpers.js';
import type { RolloutNode } from '../node.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { fitsNoWindow, readWindows, windowWait } from './window.js';

interface WindowTurns {
  /** The nodes that the windows let start now. */
  readonly fitting: readonly RolloutNode[];
  /** The nodes that wait for a later window, by name. */
  readonly late: ReadonlyMap<string, Blocker>;
  /** The nodes that go first. A late node with marked jobs may get its turn only after them. */
  readonly firstInWindow: ReadonlySet<Node>;
  /** The shortest wait, if every node that could start is late. */
  readonly blocker: Blocker | undefined;
  /**
   * Returns the `lateSince` to store, given how many nodes could start and how many do. That is
   * when a node that fits no window was first passed over although a slot was free. It lets such a
   * node start at any time of a later window, and is removed as soon as any node starts.
   */
  readonly decideLateSince: (room: number, started: number) => string | undefined;
}

/** Decides which of the nodes the windows let start now. */
export function windowTurns(
  context: StartContext,
  progress: RolloutProgress,
  nodes: readonly RolloutNode[],
): WindowTurns {
  const schedule = readWindows(context, progress);
  const late = new Map<string, Blocker>();
  const fitting: RolloutNode[] = [];
  for (const member of nodes) {
    const wait = windowWait(schedule, member);
    if (wait === undefined) fitting.push(member);
    else late.set(nameOf(member.node), wait);
  }

  // A node that fits no window has few chances to start, so it goes first whenever it has one.
  const tooSlow = nodes.filter((member) => fitsNoWindow(schedule, member));
  const tooSlowButDue = tooSlow.filter(({ node }) => !late.has(nameOf(node)));
  const first = tooSlowButDue.length > 0 ? tooSlowButDue : fitting;

  const startable = nodes.filter(({ node }) => !context.isBlocked(node));
  return {
    fitting,
    late,
    firstInWindow: new Set(first.map(({ node }) => node)),
    blocker: findShortestWait(startable, late),
    decideLateSince(room, started) {
      if (started > 0 || tooSlow.length === 0) return undefined;

      const isPassedOver = room > 0 && isAnyKeptBackByWindow(context, tooSlow, late);
      return progress.lateSince ?? (isPassedOver ? context.now : undefined);
    },
  };
}

/** Undefined if one of the nodes does not have to wait. */
function findShortestWait(
  nodes: readonly RolloutNode[],
  late: WindowTurns['late'],
): Blocker | undefined {
  const waits: Blocker[] = [];
  for (const { node } of nodes) {
    const wait = late.get(nameOf(node));
    if (wait === undefined) return undefined;
    waits.push(wait);
  }
  return waits.sort(compareEnds)[0];
}

/** A wait without a known end counts as neither shorter nor longer than another. */
function compareEnds(a: Blocker, b: Blocker): number {
  if (a.until === undefined || b.until === undefined) return 0;
  return Date.parse(a.until) - Date.parse(b.until);
}

/** Whether one of the nodes is late, and no gate for single nodes keeps it back as well. */
function isAnyKeptBackByWindow(
  { isBlocked }: StartContext,
  nodes: readonly RolloutNode[],
  late: WindowTurns['late'],
): boolean {
  return nodes.some(({ node }) => !isBlocked(node) && late.has(nameOf(node)));
}
