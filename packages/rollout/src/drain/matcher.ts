import type { LabelSelector } from '@gardener-inplace/api';

/** All that a selector asks of one label. */
interface Demand {
  isRequired: boolean;
  /** Undefined if any value will do. */
  allowed: ReadonlySet<string> | undefined;
  readonly forbidden: Set<string>;
}

function collectDemands({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector): ReadonlyMap<string, Demand> {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({
    key,
    operator: 'In',
    values: [value],
  }));
  const demands = new Map<string, Demand>();
  for (const { key, operator, values = [] } of [...equalities, ...matchExpressions]) {
    const demand = demands.get(key) ?? {
      isRequired: false,
      allowed: undefined,
      forbidden: new Set(),
    };
    demands.set(key, demand);
    if (operator === 'NotIn') {
      for (const value of values) demand.forbidden.add(value);
      continue;
    }
    // An unknown operator both requires the label and allows no value, so it selects nothing.
    demand.isRequired ||= operator !== 'DoesNotExist';
    if (operator === 'In') {
      demand.allowed = new Set(values.filter((value) => demand.allowed?.has(value) ?? true));
    } else if (operator !== 'Exists') {
      demand.allowed = new Set();
    }
  }
  return demands;
}

/**
 * `matches` for many pods. A call takes no longer for a selector of a megabyte, which any tenant
 * can write, than for a short one.
 */
export function createLabelMatcher(
  selector: LabelSelector,
): (labels: Readonly<Record<string, string>>) => boolean {
  const demands = collectDemands(selector);
  const required = [...demands.values()].filter(({ isRequired }) => isRequired).length;
  return (labels) => {
    let present = 0;
    for (const key of Object.keys(labels)) {
      const demand = demands.get(key);
      if (demand === undefined) continue;
      const value = labels[key]!;
      if (demand.forbidden.has(value) || demand.allowed?.has(value) === false) return false;
      if (demand.isRequired) present += 1;
    }
    return present === required;
  };
}
