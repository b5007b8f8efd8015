/**
 * Each weighs more than any number of the next. An obstacle is something else in the Shoot that has
 * to change first, so a path is still of use with it.
 */
export const weights = { rule: 2 ** 39, obstacle: 2 ** 26, expired: 2 ** 13, update: 1 } as const;

/** Positions on the two axes. */
export interface Stop {
  readonly kubernetes: number;
  readonly image: number;
}

/** What steps cost. On one axis that doesn't depend on the other, except for what runs together. */
export interface Costs {
  /** The axis on which a way may end anywhere. */
  readonly open: keyof Stop | undefined;
  /** For each Kubernetes version: the cost of updating to it from each version. */
  readonly kubernetes: readonly Float64Array[];
  /** For each image: the cost of updating to it from each image. */
  readonly image: readonly Float64Array[];
  /** For each Kubernetes version: the cost of running it, on each image. */
  readonly together: readonly Float64Array[];
}

const table = (
  rows: readonly unknown[],
  columns: readonly unknown[],
  value: number,
): readonly Float64Array[] => rows.map(() => new Float64Array(columns.length).fill(value));

/**
 * Lowers the known cost of each position from which this step is cheaper, and reports those
 * positions. It uses a plain loop, because it runs some million times.
 */
function lower(
  known: Float64Array,
  steps: Float64Array | undefined,
  ahead: number,
  onLowered: (position: number) => void,
): void {
  for (let from = 0; from < known.length; from++) {
    const cost = (steps?.[from] ?? 0) + ahead;
    if (cost >= (known[from] ?? 0)) continue;
    known[from] = cost;
    onLowered(from);
  }
}

/**
 * For each image and Kubernetes version, the cost of the best way from there to the last stop. It
 * is found backwards, in waves: each holds the stops that one update more has brought closer. A
 * step changes Kubernetes first, then the image. Ways that cost the limit or more are not followed.
 */
function costsToTheEnd(
  { kubernetes, image, together, open }: Costs,
  limit: number,
): readonly Float64Array[] {
  const rest = table(image, kubernetes, limit);
  const halfway = table(kubernetes, image, limit);
  let wave = new Set<number>();
  for (let k = open === 'kubernetes' ? 0 : kubernetes.length - 1; k < kubernetes.length; k++) {
    for (let i = open === 'image' ? 0 : image.length - 1; i < image.length; i++) {
      rest[i]![k] = 0;
      wave.add(k * image.length + i);
    }
  }
  while (wave.size > 0) {
    const changed = new Set<number>();
    for (const stop of wave) {
      const k = Math.floor(stop / image.length);
      const i = stop % image.length;
      const ahead = (rest[i]?.[k] ?? 0) + (together[k]?.[i] ?? 0) + weights.update;
      lower(halfway[k] ?? new Float64Array(), image[i], ahead, (from) =>
        changed.add(k * image.length + from),
      );
    }
    wave = new Set();
    for (const stop of changed) {
      const k = Math.floor(stop / image.length);
      const i = stop % image.length;
      const reached = wave;
      lower(rest[i] ?? new Float64Array(), kubernetes[k], halfway[k]?.[i] ?? 0, (from) =>
        reached.add(from * image.length + i),
      );
    }
  }
  return rest;
}

/**
 * The stops of the cheapest way from the first stop of both axes to the last; undefined when it
 * costs the limit or more. Among equals it is the one that is on later versions sooner.
 */
export function cheapestWay(
  costs: Costs,
  limit = Number.POSITIVE_INFINITY,
): readonly Stop[] | undefined {
  const rest = costsToTheEnd(costs, limit);
  if ((rest[0]?.[0] ?? limit) >= limit) return undefined;
  const way: Stop[] = [{ kubernetes: 0, image: 0 }];
  for (let at = way[0]; at && (rest[at.image]?.[at.kubernetes] ?? 0) > 0; at = way.at(-1)) {
    const next = nextStop(at, rest, costs);
    if (!next) break;
    way.push(next);
  }
  return way;
}

function nextStop(at: Stop, rest: readonly Float64Array[], costs: Costs): Stop | undefined {
  const left = (rest[at.image]?.[at.kubernetes] ?? 0) - weights.update;
  for (let kubernetes = costs.kubernetes.length - 1; kubernetes >= 0; kubernetes--) {
    const afterKubernetes = left - (costs.kubernetes[kubernetes]?.[at.kubernetes] ?? 0);
    for (let image = costs.image.length - 1; image >= 0; image--) {
      const step =
        (costs.image[image]?.[at.image] ?? 0) + (costs.together[kubernetes]?.[image] ?? 0);
      if (step + (rest[image]?.[kubernetes] ?? 0) === afterKubernetes) return { kubernetes, image };
    }
  }
  return undefined;
}
