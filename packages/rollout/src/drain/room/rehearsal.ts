// Plays the drain of one node: evict what the budgets allow, place the replacements, and repeat
// until nothing moves.
import { controllerOf } from '../../objects/helpers.js';
import type { Departure, Move } from './departure.js';
import type { Refusals, Scheduler } from './scheduler.js';

export interface DrainOutcome {
  /** The pods whose replacement found no node. */
  readonly unplaced: readonly (Move & { readonly refusals: Refusals })[];
  /** The pods that are still on the node, because their budget waits for one of those. */
  readonly stuck: readonly (Move & { readonly refusals: Refusals })[];
}

export function rehearseDrain(
  { moves, slacks: atStart }: Departure,
  scheduler: Scheduler,
): DrainOutcome {
  const slacks = new Map<Move['budget'], number>(atStart);
  const staying = new Set(moves);
  const pending = new Map<Move, Refusals | undefined>();

  function evict(move: Move): boolean {
    const { pod, budget, isProtectedByBudget } = move;
    if (isProtectedByBudget && slacks.get(budget)! <= 0) return false;
    if (isProtectedByBudget) slacks.set(budget, slacks.get(budget)! - 1);
    staying.delete(move);
    scheduler.remove(pod);
    if (controllerOf(pod) !== undefined) pending.set(move, undefined);
    return true;
  }

  function place(move: Move): boolean {
    const refusals = scheduler.place(move.pod);
    pending.set(move, refusals);
    if (refusals !== undefined) return false;
    pending.delete(move);
    slacks.set(move.budget, (slacks.get(move.budget) ?? 0) + 1);
    return true;
  }

  for (let hasMoved = true; hasMoved;) {
    const evicted = [...staying].filter(evict);
    const placed = [...pending.keys()].filter(place);
    hasMoved = evicted.length + placed.length > 0;
  }
  const unplaced = [...pending].map(([move, refusals]) => ({ ...move, refusals: refusals! }));
  const stuck = [...staying].flatMap((move) => {
    const awaited = unplaced.find(({ budget }) => budget === move.budget);
    return awaited === undefined ? [] : { ...move, refusals: awaited.refusals };
  });
  return { unplaced, stuck };
}

/**
 * The same numbers between 0 and 1 for every drain, so that a check can be repeated. Park and
 * Miller's generator.
 */
function fixedSequence(): () => number {
  const modulus = 2 ** 31 - 1;
  let state = 123_456_789;
  return () => {
    state = (state * 48_271) % modulus;
    return state / modulus;
  };
}

const rehearsals = 16;

/**
 * Where free capacity is short, the order of the pods and the choice of their nodes decide. Neither
 * can be known, so several are tried.
 */
export function rehearseSeveral(
  { moves, slacks }: Departure,
  createScheduler: (random: () => number) => Scheduler,
): readonly DrainOutcome[] {
  const random = fixedSequence();
  const outcomes: DrainOutcome[] = [];
  while (outcomes.length < rehearsals) {
    const ranks = new Map(moves.map((move) => [move, (move.pod.spec?.priority ?? 0) + random()]));
    const ordered = moves.toSorted((a, b) => ranks.get(b)! - ranks.get(a)!);
    const scheduler = createScheduler(random);
    outcomes.push(rehearseDrain({ moves: ordered, slacks }, scheduler));
    if (!scheduler.wasTight()) break;
  }
  return outcomes;
}
