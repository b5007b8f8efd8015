// Finds the cheapest path through a grid whose two axes are Kubernetes versions and images. The
// search knows only indexes and costs. One update may move along both axes at once.
import { Heap } from '../model/heap.js';

/**
 * The costs that add up to the cost of a path. Each weight is 8,192 times the next, so that no
 * realistic sum of the smaller ones outweighs it.
 */
export const weights = {
  /** A step breaks a rule. */
  violation: 2 ** 39,
  /** Something else in the Shoot has to change first. A path with an obstacle is still useful. */
  obstacle: 2 ** 26,
  /** A step goes to an expired version. */
  expired: 2 ** 13,
  /** Every step costs this, so that the shorter of two otherwise equal paths wins. */
  update: 1,
} as const;

export type Axis = 'kubernetes' | 'image';

/** A point of the grid, as an index on each axis. */
type Position = Readonly<Record<Axis, number>>;

/** The indexes from `start` up to, but not including, `end`. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** The cost of a change from any index of the range. */
export interface RangeCost extends Range {
  readonly cost: number;
}

/** The parts that add up to the cost of an update. */
export interface Costs {
  /** The axis on which a path may end at any index. On other axes, it ends at the last index. */
  readonly freeAxis: Axis | undefined;
  /** `kubernetes[to]` lists the costs of changing to that Kubernetes version. */
  readonly kubernetes: readonly (readonly RangeCost[])[];
  /** `image[to]` lists the costs of changing to that image. */
  readonly image: readonly (readonly RangeCost[])[];
  /** `combination[kubernetes][image]` is the cost of running those two versions together. */
  readonly combination: readonly Float64Array[];
}

/** The positions after each update, as a linked list. */
interface Path {
  readonly first: Position;
  readonly rest: Path | undefined;
}

/** Half of an update: a change along one axis, from any position of a range. */
interface Move {
  readonly axis: Axis;
  readonly from: Range;
  /** The index on the other axis, which the move keeps. */
  readonly kept: number;
  /** Begins with the position at which this update arrives. */
  readonly path: Path;
  /** The cost from before the move to the end of the path. */
  readonly cost: number;
}

/**
 * Finds the cheapest path from index 0 of both axes to the end, and returns the position after
 * each update. Returns undefined if that path costs the limit or more. Among equally cheap paths,
 * the one that reaches higher indexes sooner wins.
 *
 * This is Dijkstra's algorithm, run backwards from the end. To avoid trying every pair of
 * positions, it splits an update in two halves: Kubernetes changes first, and then the image. And
 * it queues one move for a whole range, of which it visits only the positions that are still open.
 */
export function findCheapestPath(costs: Costs, costLimit: number): readonly Position[] | undefined {
  const moves = new Heap(compareMoves);
  const openBeforeUpdate = costs.image.map(() => new OpenIndexes(costs.kubernetes.length));
  const openHalfway = costs.kubernetes.map(() => new OpenIndexes(costs.image.length));

  function queueMoves(axis: Axis, kept: number, path: Path, costAfter: number): void {
    for (const from of costs[axis][path.first[axis]]!) {
      const cost = from.cost + costAfter;
      if (cost < costLimit) moves.push({ axis, from, kept, path, cost });
    }
  }

  function queueUpdatesTo(first: Position, rest: Path | undefined, costAfter: number): void {
    const arrivalCost = costs.combination[first.kubernetes]![first.image]! + weights.update;
    queueMoves('image', first.kubernetes, { first, rest }, arrivalCost + costAfter);
  }

  const kubernetesEnds = findEnds('kubernetes', costs);
  const imageEnds = findEnds('image', costs);
  for (let image = imageEnds.start; image < imageEnds.end; image++) {
    for (const kubernetes of openBeforeUpdate[image]!.take(kubernetesEnds)) {
      if (kubernetes === 0 && image === 0) return [];
      queueUpdatesTo({ kubernetes, image }, undefined, 0);
    }
  }

  for (let move = moves.pop(); move !== undefined; move = moves.pop()) {
    const { axis, from, kept, path, cost } = move;
    if (axis === 'image') {
      for (const image of openHalfway[kept]!.take(from)) {
        queueMoves('kubernetes', image, path, cost);
      }
      continue;
    }
    for (const kubernetes of openBeforeUpdate[kept]!.take(from)) {
      if (kubernetes === 0 && kept === 0) return listPositions(path);
      queueUpdatesTo({ kubernetes, image: kept }, path, cost);
    }
  }
  return undefined;
}

/** Returns the indexes of an axis at which a path may end. */
function findEnds(axis: Axis, costs: Costs): Range {
  const end = costs[axis].length;
  return { start: costs.freeAxis === axis ? 0 : end - 1, end };
}

/** The cheaper move comes first, and then the one that arrives at the higher position. */
const compareMoves = (a: Move, b: Move): number =>
  a.cost - b.cost ||
  b.path.first.kubernetes - a.path.first.kubernetes ||
  b.path.first.image - a.path.first.image;

function listPositions(path: Path): readonly Position[] {
  const positions: Position[] = [];
  for (let link: Path | undefined = path; link !== undefined; link = link.rest) {
    positions.push(link.first);
  }
  return positions;
}

/** The indexes of a row or column that the search has not visited yet. */
class OpenIndexes {
  /** An open index points to itself. A visited one points further on, over visited ones only. */
  private readonly next: number[] = [];

  constructor(length: number) {
    // The extra index at the end stays open, so that every lookup ends.
    for (let index = 0; index <= length; index++) this.next.push(index);
  }

  /** Returns the open indexes of a range, and marks them as visited. */
  take({ start, end }: Range): readonly number[] {
    const taken: number[] = [];
    for (let index = this.findOpen(start); index < end; index = this.findOpen(index)) {
      taken.push(index);
      this.next[index] = index + 1;
    }
    return taken;
  }

  /** Shortens the pointers that it follows, so that later lookups skip long stretches at once. */
  private findOpen(start: number): number {
    const { next } = this;
    let index = start;
    while (next[index] !== index) {
      next[index] = next[next[index]!]!;
      index = next[index]!;
    }
    return index;
  }
}
