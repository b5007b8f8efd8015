// Finds the cheapest path through a grid whose two axes are Kubernetes versions and images. The
// search knows only indexes and costs. One update may move along both axes at once.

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

type CostTable = readonly Float64Array[];

/** The parts that add up to the cost of an update. */
export interface Costs {
  /** The axis on which a path may end at any index. On other axes, it ends at the last index. */
  readonly freeAxis: Axis | undefined;
  /** `kubernetes[to][from]` is the cost of changing the Kubernetes version. */
  readonly kubernetes: CostTable;
  /** `image[to][from]` is the cost of changing the image. */
  readonly image: CostTable;
  /** `combination[kubernetes][image]` is the cost of running those two versions together. */
  readonly combination: CostTable;
}

/**
 * Finds the cheapest path from index 0 of both axes to the end, and returns the position after
 * each update. Returns undefined if that path costs the limit or more. Among equally cheap paths,
 * the one that reaches higher indexes sooner wins.
 */
export function findCheapestPath(costs: Costs, costLimit: number): readonly Position[] | undefined {
  const remaining = computeRemainingCosts(costs, costLimit);
  if ((remaining[0]?.[0] ?? costLimit) >= costLimit) return undefined;

  const path: Position[] = [];
  let position = findNextPosition({ kubernetes: 0, image: 0 }, remaining, costs);
  while (position !== undefined) {
    path.push(position);
    position = findNextPosition(position, remaining, costs);
  }
  return path;
}

/**
 * Computes `remaining[image][kubernetes]`, the cost of the cheapest path from each position to the
 * end. An entry stays at the limit if every such path costs the limit or more.
 *
 * This is the Bellman-Ford algorithm, run backwards from the end. To avoid trying every pair of
 * positions, it splits an update in two halves: Kubernetes changes first, and then the image.
 */
function computeRemainingCosts(costs: Costs, costLimit: number): CostTable {
  const imageCount = costs.image.length;
  const kubernetesCount = costs.kubernetes.length;
  const remaining = costs.image.map(() => new Float64Array(kubernetesCount).fill(costLimit));
  // `halfway[kubernetes][image]` is the remaining cost between the two halves of an update.
  const halfway = costs.kubernetes.map(() => new Float64Array(imageCount).fill(costLimit));

  // A Set compares objects by identity, so the sets below hold each position as one number.
  const encode = (kubernetes: number, image: number): number => kubernetes * imageCount + image;
  const kubernetesOf = (encoded: number): number => Math.floor(encoded / imageCount);
  const imageOf = (encoded: number): number => encoded % imageCount;

  // The positions whose remaining cost has just dropped. At first, these are the ends of a path.
  const improved = new Set<number>();
  const firstKubernetesEnd = costs.freeAxis === 'kubernetes' ? 0 : kubernetesCount - 1;
  const firstImageEnd = costs.freeAxis === 'image' ? 0 : imageCount - 1;
  for (let kubernetes = firstKubernetesEnd; kubernetes < kubernetesCount; kubernetes++) {
    for (let image = firstImageEnd; image < imageCount; image++) {
      remaining[image]![kubernetes] = 0;
      improved.add(encode(kubernetes, image));
    }
  }

  while (improved.size > 0) {
    // Go back over the second half of an update, which changes the image.
    const improvedHalfway = new Set<number>();
    for (const encoded of improved) {
      const kubernetes = kubernetesOf(encoded);
      const image = imageOf(encoded);
      const arrivalCost = costAt(costs.combination, kubernetes, image) + weights.update;
      const costAfter = arrivalCost + costAt(remaining, image, kubernetes);
      lowerCosts(halfway[kubernetes]!, costs.image[image]!, costAfter, (fromImage) =>
        improvedHalfway.add(encode(kubernetes, fromImage)),
      );
    }

    // Go back over the first half, which changes Kubernetes.
    improved.clear();
    for (const encoded of improvedHalfway) {
      const kubernetes = kubernetesOf(encoded);
      const image = imageOf(encoded);
      const costAfter = costAt(halfway, kubernetes, image);
      lowerCosts(remaining[image]!, costs.kubernetes[kubernetes]!, costAfter, (fromKubernetes) =>
        improved.add(encode(fromKubernetes, image)),
      );
    }
  }
  return remaining;
}

/**
 * Lowers each of the best known costs to `changeCosts[from] + costAfter` if that is less, and
 * reports its index. The loop is a plain one, because it runs millions of times.
 */
function lowerCosts(
  bestCosts: Float64Array,
  changeCosts: Float64Array,
  costAfter: number,
  onLowered: (from: number) => void,
): void {
  for (let from = 0; from < bestCosts.length; from++) {
    const cost = (changeCosts[from] ?? 0) + costAfter;
    if (cost >= (bestCosts[from] ?? 0)) continue;
    bestCosts[from] = cost;
    onLowered(from);
  }
}

/** Returns the highest position that continues a cheapest path, or undefined at the path's end. */
function findNextPosition(
  from: Position,
  remaining: CostTable,
  costs: Costs,
): Position | undefined {
  const costFromHere = costAt(remaining, from.image, from.kubernetes);
  if (costFromHere === 0) return undefined;

  for (let kubernetes = costs.kubernetes.length - 1; kubernetes >= 0; kubernetes--) {
    const firstHalf = weights.update + costAt(costs.kubernetes, kubernetes, from.kubernetes);
    for (let image = costs.image.length - 1; image >= 0; image--) {
      const secondHalf =
        costAt(costs.image, image, from.image) + costAt(costs.combination, kubernetes, image);
      const costAfter = costAt(remaining, image, kubernetes);
      if (firstHalf + secondHalf + costAfter === costFromHere) return { kubernetes, image };
    }
  }
  return undefined;
}

const costAt = (table: CostTable, row: number, column: number): number => table[row]?.[column] ?? 0;
