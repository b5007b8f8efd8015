// Explains why nodes do not fit a pod, by grouping them by the required features that they lack.
import { compareBytes } from '../byte-order.js';
import { iterateNodes, type NodeGroup } from './group.js';

/** Nodes that lack the same required features. */
export interface Shortfall<N> extends Iterable<N> {
  readonly missing: readonly string[];
  readonly size: number;
}

/** How many nodes meet a requirement, and which features the others lack. */
export interface Explanation<N> {
  readonly total: number;
  readonly feasible: number;
  /**
   * Groups of nodes that lack features, sorted by fewest missing features, then most nodes, then
   * name.
   */
  readonly shortfalls: readonly Shortfall<N>[];
  /** The number of nodes that lack each required feature, if any do. */
  readonly lacking: Readonly<Record<string, number>>;
  /** A one-sentence summary in the style of the scheduler, whose own message names no feature. */
  readonly message: string;
}

/** A shortfall while its nodes are still being collected. */
interface ShortfallGroups<N> {
  readonly missing: readonly string[];
  readonly groups: NodeGroup<N>[];
  size: number;
}

/**
 * Counts the nodes that have the required features, and groups the others by what they lack.
 *
 * @internal
 */
export const explain = <N>(
  groups: readonly NodeGroup<N>[],
  required: readonly string[],
): Explanation<N> => {
  const requiredNames = [...new Set(required)].sort(compareBytes);
  const byMissing = new Map<string, ShortfallGroups<N>>();
  const lacking = new Map<string, number>();
  let total = 0;
  let feasible = 0;

  for (const group of groups) {
    total += group.size;
    const missing = requiredNames.filter((name) => !group.names.has(name));
    if (missing.length === 0) {
      feasible += group.size;
      continue;
    }

    for (const name of missing) lacking.set(name, (lacking.get(name) ?? 0) + group.size);
    const key = JSON.stringify(missing);
    const shortfall = byMissing.get(key);
    if (shortfall) {
      shortfall.groups.push(group);
      shortfall.size += group.size;
    } else {
      byMissing.set(key, { missing, groups: [group], size: group.size });
    }
  }

  const shortfalls = [...byMissing.values()].sort(compareShortfalls).map((entry) => ({
    missing: entry.missing,
    size: entry.size,
    [Symbol.iterator]: () => iterateNodes(entry.groups),
  }));
  return {
    total,
    feasible,
    shortfalls,
    lacking: Object.fromEntries(lacking),
    message: summarize(feasible, total, shortfalls),
  };
};

/** Puts the closest match first: fewest missing features, then most nodes, then by name. */
const compareShortfalls = <N>(a: ShortfallGroups<N>, b: ShortfallGroups<N>): number =>
  a.missing.length - b.missing.length ||
  b.size - a.size ||
  compareBytes(a.missing.join(), b.missing.join());

function summarize(
  feasible: number,
  total: number,
  shortfalls: readonly Shortfall<unknown>[],
): string {
  const availability = `${feasible}/${total} nodes are available`;
  if (shortfalls.length === 0) return `${availability}.`;

  const reasons = shortfalls.map(
    ({ size, missing }) => `${size} node(s) lack ${missing.join(', ')}`,
  );
  return `${availability}: ${reasons.join('; ')}.`;
}
