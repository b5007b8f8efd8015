// Describes a request for a list of pods, and builds one from label selectors.
import type { LabelSelector } from '@gardener-inplace/api';

/**
 * One list of pods, in the terms of the Kubernetes API. An empty one asks for all pods of the
 * cluster.
 */
export interface PodQuery {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** `0` for the lists of many nodes, which an API server can afford only from its cache. */
  readonly resourceVersion?: string;
  /** If set, only the first page of this size is wanted. */
  readonly limit?: number;
}

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number];

/**
 * Builds the query for the pods that match all these selectors.
 *
 * An older API server may have stored a budget with a label value that it refuses in a query. A
 * term with such a value is left out, which widens the query and so loses no pod.
 *
 * @param namespace undefined for all namespaces
 */
export function buildPodQuery(
  namespace: string | undefined,
  ...selectors: readonly LabelSelector[]
): PodQuery {
  const terms = new Set(selectors.flatMap(formatTerms));
  return {
    ...(namespace !== undefined && { namespace }),
    ...(terms.size > 0 && { labelSelector: [...terms].join(',') }),
  };
}

function formatTerms({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector): readonly string[] {
  const labelTerms = Object.entries(matchLabels)
    .filter(([, value]) => isValidLabelValue(value))
    .map(([key, value]) => `${key}=${value}`);
  const expressionTerms = matchExpressions
    .map(formatRequirement)
    .filter((term) => term !== undefined);
  return [...labelTerms, ...expressionTerms];
}

function formatRequirement({ key, operator, values = [] }: Requirement): string | undefined {
  if (operator === 'Exists') return `${key}`;
  if (operator === 'DoesNotExist') return `!${key}`;
  if (!values.every(isValidLabelValue)) return undefined;
  return `${key} ${operator.toLowerCase()} (${[...new Set(values)].join(',')})`;
}

function isValidLabelValue(value: string): boolean {
  return /^(?:[a-z\d](?:[\w.-]{0,61}[a-z\d])?)?$/i.test(value);
}

const maxValuesPerQuery = 100;

/** Splits the items so that each batch fits into one `in (...)` term of a query. */
export function splitIntoBatches<T>(items: readonly T[]): readonly (readonly T[])[] {
  const batches: (readonly T[])[] = [];
  for (let start = 0; start < items.length; start += maxValuesPerQuery) {
    batches.push(items.slice(start, start + maxValuesPerQuery));
  }
  return batches;
}
