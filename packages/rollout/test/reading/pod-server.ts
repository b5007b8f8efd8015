import type { Pod } from '@gardener-inplace/api';
import type { PodQuery, PodSource } from '../../src/reading/needed-pods.js';

function holds(term: string, valueOf: (key: string) => string | undefined): boolean {
  const [, key = '', operator, value = ''] = /^!?([^ !=]+)(!=|=| in | notin )?(.*)$/.exec(term)!;
  if (operator === undefined) return (valueOf(key) === undefined) === term.startsWith('!');
  const isAmong = value.replace(/[()]/g, '').split(',').includes(valueOf(key)!);
  return isAmong === (operator === '=' || operator === ' in ');
}

const termsOf = (selector = ''): readonly string[] => selector.match(/(?:[^,(]|\([^)]*\))+/g) ?? [];

/** Answers lists as an API server does, and records them. Workloads select by the label `app`. */
export function podServer(
  pods: readonly Pod[],
  { showsWorkloads = true, volumes = [] as readonly object[] } = {},
) {
  const queries: PodQuery[] = [];
  const source: PodSource = {
    async list(query) {
      queries.push(query);
      const matches = ({ metadata, spec, status }: Pod): boolean =>
        (query.namespace ?? metadata?.namespace) === metadata?.namespace &&
        termsOf(query.labelSelector).every((term) =>
          holds(term, (key) => metadata?.labels?.[key]),
        ) &&
        termsOf(query.fieldSelector).every((term) =>
          holds(term, (key) => (key === 'spec.nodeName' ? (spec?.nodeName ?? '') : status?.phase)),
        );
      return pods.filter(matches).slice(0, query.limit);
    },
    volumes: async () => volumes,
    selectorOf: async (_, { name }) =>
      showsWorkloads ? { matchLabels: { app: name.split('-')[0]! } } : undefined,
  };
  return {
    source,
    queries,
    hasListedAll: () => queries.some((query) => Object.keys(query).length === 0),
  };
}
