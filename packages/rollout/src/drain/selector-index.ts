// Finds which of many label selectors select a pod, without testing every selector.
import type { LabelSelector } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';

type Labels = Readonly<Record<string, string>>;

/**
 * One requirement of a selector, as the tags of which a pod needs at least one. A tag is
 * `key=value` for a label with that value, and `key` for a label with any value.
 */
type Requirement = readonly string[];

/** Every pod has this tag. It stands in for a selector that requires no label. */
const anyPod = '';

export function listTags(labels: Labels): ReadonlySet<string> {
  const tags = new Set([anyPod]);
  for (const [key, value] of Object.entries(labels)) tags.add(key).add(`${key}=${value}`);
  return tags;
}

/** Leaves out `NotIn` and `DoesNotExist`, because a pod needs no label to meet those. */
function listRequirements(selector: LabelSelector): readonly Requirement[] {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const requirements = Object.entries(matchLabels).map(([key, value]) => [`${key}=${value}`]);
  for (const { key, operator, values = [] } of matchExpressions) {
    if (operator === 'In') requirements.push([...new Set(values)].map((each) => `${key}=${each}`));
    if (operator === 'Exists') requirements.push([key]);
  }
  return requirements;
}

/**
 * Returns the requirement whose tags have the lowest count. The first one would not do: operators
 * give all their workloads a common label, and that often sorts before the label that differs.
 */
export function findRarestRequirement(
  selector: LabelSelector,
  countOf: (tag: string) => number,
): Requirement {
  let rarest: Requirement = [anyPod];
  let lowestCount = Infinity;
  for (const requirement of listRequirements(selector)) {
    const count = requirement.reduce((sum, tag) => sum + countOf(tag), 0);
    if (count >= lowestCount) continue;
    rarest = requirement;
    lowestCount = count;
  }
  return rarest;
}

/**
 * Files each item under the requirement that its selector shares with the fewest others. Returns a
 * function that lists, in the order of `items`, those that may select a pod with these labels. The
 * caller still has to test their selectors.
 */
export function indexSelectors<T>(
  items: readonly T[],
  selectorOf: (item: T) => LabelSelector,
): (labels: Labels) => readonly T[] {
  const selectors = items.map(selectorOf);
  const usesByTag = groupBy(selectors.flatMap(listRequirements).flat(), (tag) => tag);
  const countUses = (tag: string): number => usesByTag.get(tag)?.length ?? 0;

  const entries = selectors.flatMap((selector, position) =>
    findRarestRequirement(selector, countUses).map((tag) => ({ tag, position })),
  );
  const entriesByTag = groupBy(entries, ({ tag }) => tag);

  return (labels) => {
    const positions = new Set<number>();
    for (const tag of listTags(labels)) {
      for (const { position } of entriesByTag.get(tag) ?? []) positions.add(position);
    }
    return [...positions].sort((a, b) => a - b).map((position) => items[position]!);
  };
}
