// Remembers until when the gates keep single nodes waiting during a simulation. That saves asking
// the gates at every step, and tells the clock when a node may start next.
import type { Blocker } from '../../objects/blocker.js';
import type { StartContext, UnavailableNodes } from '../types.js';
import { type ForecastGates, noneUnavailable } from './gates.js';
import { findEndOfWait, isWaitedFor, maxExtensions, never } from './wait-ends.js';

/** A wait that ends by itself. */
interface TimedWait {
  readonly blocker: Blocker;
  /** In milliseconds. */
  readonly end: number;
  /** The wait applies no matter which nodes are unavailable, so it cannot end early. */
  readonly isCertain: boolean;
  /** How many times in a row the gates have named a new end after the last one had passed. */
  readonly extensions: number;
}

export class NodeWaits {
  private readonly waitsByNode = new Map<string, TimedWait>();

  constructor(private readonly gates: Pick<ForecastGates, 'nodeBlocker'>) {}

  /** Returns why the node does not start now. During a certain wait, the gates are not asked. */
  findBlocker(
    name: string,
    { now, time }: Pick<StartContext, 'now' | 'time'>,
    unavailable: UnavailableNodes,
  ): Blocker | undefined {
    const previous = this.waitsByNode.get(name);
    if (previous?.isCertain === true && time < previous.end) return previous.blocker;

    const blocker = this.gates.nodeBlocker(name, now, unavailable);
    const end = findEndOfWait(blocker, time);
    if (blocker === undefined || end === never) {
      this.waitsByNode.delete(name);
      return blocker;
    }

    const isCertain =
      unavailable.size === 0 ||
      this.gates.nodeBlocker(name, now, noneUnavailable)?.until === blocker.until;
    const extensions = countExtensions(previous, time);
    this.waitsByNode.set(name, { blocker, end, isCertain, extensions });
    return blocker;
  }

  /** Returns the first end of a wait after `time`, or `never`. */
  findNextEnd(time: number, withHolds: boolean): number {
    let nextEnd = never;
    for (const { blocker, end, extensions } of this.waitsByNode.values()) {
      const isExpectedToEnd = end > time && extensions < maxExtensions;
      if (isExpectedToEnd && isWaitedFor(blocker, withHolds)) nextEnd = Math.min(nextEnd, end);
    }
    return nextEnd;
  }
}

function countExtensions(previous: TimedWait | undefined, time: number): number {
  if (previous === undefined) return 0;
  return time >= previous.end ? previous.extensions + 1 : previous.extensions;
}
