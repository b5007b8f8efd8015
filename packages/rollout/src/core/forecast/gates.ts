// The gates that a forecast does not model. It asks them on its simulated clock, so a new gate
// needs no code here.
import type { Blocker } from '../../objects/blocker.js';
import { lazy, memoized } from '../../objects/helpers.js';
import { gateBlocker, poolGates } from '../gates/gates.js';
import { canceledDrainBlocker } from '../gates/canceled-drains.js';
import { stagingFailure } from '../gates/staging.js';
import { automatic, type RolloutNode } from '../node.js';
import type { UnavailableNodes, RolloutContext } from '../types.js';

/**
 * What the gates decide at a simulated time (RFC 3339). Apart from the time and the unavailable
 * nodes, they see the real cluster.
 */
export interface ForecastGates {
  /** Why we select no node. */
  readonly ofPool: (now: string) => Blocker | undefined;
  /** Why the nodes that a user has selected do not start. */
  readonly ofUserSelection: (now: string) => Blocker | undefined;
  /** Why a waiting node does not start. */
  readonly ofNode: (
    name: string,
    now: string,
    unavailable: UnavailableNodes,
  ) => Blocker | undefined;
}

/** The forecast itself knows which nodes users select, and when surge nodes join. */
const modelled: ReadonlySet<string> = new Set(['MANUAL', 'WAITING_FOR_SURGE']);

/** A gate that names a new end this many times in a row is taken to hold for good. */
const mostExtensions = 100;

const noneUnavailable: UnavailableNodes = new Map();

/**
 * When a wait ends by itself, in milliseconds. `Infinity` if the blocker names no end, or one that
 * has passed.
 */
export function findEndOfWait(blocker: Blocker | undefined, time: number): number {
  const end = Date.parse(blocker?.until ?? '');
  return end > time ? end : Infinity;
}

/** For a blocker that is computed once, unlike a gate's: it is gone at its `until`. */
const unlessOver = (blocker: Blocker | undefined, now: string): Blocker | undefined =>
  Date.parse(blocker?.until ?? '') <= Date.parse(now) ? undefined : blocker;

/** Adds a driver's own reason why no node starts: for good, or until its `until`. */
export const withStop = (gates: ForecastGates, stop: Blocker | undefined): ForecastGates => ({
  ...gates,
  ofPool: (now) => unlessOver(stop, now) ?? gates.ofPool(now),
  ofUserSelection: (now) => unlessOver(stop, now) ?? gates.ofUserSelection(now),
});

/**
 * A wait that ends may hide another one, so `ask` is called again at each end. Returns when it
 * first passes, or why it never does.
 */
function firstOpening(
  ask: (now: string) => Blocker | undefined,
  from: string,
): { readonly opensAt?: string; readonly permanent?: Blocker | undefined } {
  let now = from;
  for (let extensions = 0; extensions < mostExtensions; extensions += 1) {
    const blocker = ask(now);
    if (blocker === undefined) return { opensAt: now };
    if (blocker.until === undefined || findEndOfWait(blocker, Date.parse(now)) === Infinity) {
      return { permanent: blocker };
    }
    now = blocker.until;
  }
  return { permanent: ask(from) };
}

/**
 * @param isRetried whether a failed node is tried again at once, so that it does not count as
 *   failed
 */
export function forecastGates(
  rollout: RolloutContext,
  isRetried: (member: RolloutNode) => boolean = () => false,
): ForecastGates {
  const { driver } = rollout;
  const nodes = rollout.nodes.filter((each) => !isRetried(each));
  const byName = new Map(nodes.map((each) => [each.name, each]));
  const waiting = automatic(nodes).filter(({ state }) => state === 'waiting');
  // It may look at every node, and does not depend on the time.
  const prerequisite = lazy(() => driver.prerequisite?.());
  const pool = { ...rollout, nodes, driver: { ...driver, prerequisite } };
  function poolStop(
    now: string,
    candidates: readonly RolloutNode[] | undefined,
  ): Blocker | undefined {
    const then = { ...pool, now };
    return poolGates
      .map((gate) => gate(then, candidates))
      .find((blocker) => blocker !== undefined && !modelled.has(blocker.code));
  }
  return {
    ofPool: memoized(
      (now) => poolStop(now, waiting) ?? unlessOver(rollout.targets().changing?.blocker, now),
    ),
    ofUserSelection: memoized((now) => poolStop(now, undefined)),
    ofNode(name, now, unavailable) {
      const member = byName.get(name);
      return member && nodeWait(rollout, member, now, unavailable);
    },
  };
}

/** A drain that was canceled is assumed to succeed once its backoff is over. */
const nodeWait = (
  rollout: RolloutContext,
  member: RolloutNode,
  now: string,
  unavailable: UnavailableNodes,
): Blocker | undefined =>
  gateBlocker({ ...rollout, now, away: () => unavailable }, member) ??
  unlessOver(backoffBlocker(rollout, member), now);

const backoffBlocker = (rollout: RolloutContext, member: RolloutNode): Blocker | undefined =>
  member.settings.isDrainForced === true ? undefined : canceledDrainBlocker(rollout, member);

/**
 * Why a node never starts: neither waiting nor the return of other nodes opens its gates. Staging
 * that is under way succeeds.
 */
export function permanentGateBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  if ((rollout.obstacleOf(member) ?? backoffBlocker(rollout, member)) === undefined) {
    return undefined;
  }
  const { permanent } = firstOpening(
    (now) => nodeWait(rollout, member, now, noneUnavailable),
    rollout.now,
  );
  return permanent ?? stagingFailure(member.node, rollout);
}

/** When a node that needs no free slot can start. Undefined if it never can. */
export const openingFor = (gates: ForecastGates, name: string, from: string): string | undefined =>
  firstOpening((now) => gates.ofPool(now) ?? gates.ofNode(name, now, noneUnavailable), from)
    .opensAt;

interface TimedWait {
  readonly blocker: Blocker;
  readonly end: number;
  /** The wait applies no matter which nodes are unavailable. */
  readonly isCertain: boolean;
  /** How often in a row a gate has named a new end. */
  readonly extensions: number;
}

/**
 * The waits of single nodes during a simulation. A gate that is certain to hold until its end is
 * not asked again before that.
 */
export class NodeWaits {
  private readonly timed = new Map<string, TimedWait>();

  constructor(private readonly gates: ForecastGates) {}

  of(
    name: string,
    { now, time }: { readonly now: string; readonly time: number },
    unavailable: UnavailableNodes,
  ): Blocker | undefined {
    const known = this.timed.get(name);
    if (known?.isCertain === true && time < known.end) return known.blocker;
    const blocker = this.gates.ofNode(name, now, unavailable);
    const end = findEndOfWait(blocker, time);
    if (blocker === undefined || end === Infinity) {
      this.timed.delete(name);
      return blocker;
    }
    const isCertain =
      unavailable.size === 0 ||
      this.gates.ofNode(name, now, noneUnavailable)?.until === blocker.until;
    const extensions = known === undefined ? 0 : known.extensions + Number(time >= known.end);
    this.timed.set(name, { blocker, end, isCertain, extensions });
    return blocker;
  }

  /** The first end after `time` that is waited for. */
  nextEnd(time: number, withHolds: boolean): number {
    let next = Infinity;
    for (const { blocker, end, extensions } of this.timed.values()) {
      if (end > time && extensions < mostExtensions && isWaitedFor(blocker, withHolds)) {
        next = Math.min(next, end);
      }
    }
    return next;
  }
}

export const isWaitedFor = ({ code }: Blocker, withHolds: boolean): boolean =>
  code !== 'HELD' || withHolds;
