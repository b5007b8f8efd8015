// The required rules between pods, as kube-scheduler's plugins PodTopologySpread and
// InterPodAffinity filter by them.
import type { LabelSelector, Pod } from '@gardener-inplace/api';
import { groupBy, matches } from '@gardener-inplace/api/helpers';
import { lazy, memoized, own } from '../../objects/helpers.js';
import { createLabelMatcher } from '../matcher.js';
import { isSelectedBy, nodeSelectionKey, toleratesAll } from '../placement.js';
import type { Effort, Host } from './hosts.js';
import { type AntiAffinity, antiAffinityOf, type Spread } from './needs.js';

/** Where the pods are at one moment of a drain. */
export interface Layout {
  readonly drained: Host;
  readonly hostOf: (pod: Pod) => Host | undefined;
}

/** Why a host may not take the pod. */
type Rule = (host: Host) => string | undefined;

const podNamespace = ({ metadata }: Pod): string => metadata?.namespace ?? '';
const labelsOf = ({ metadata }: Pod) => metadata?.labels ?? {};

/** Stands for all namespaces in an index. */
const anywhere = '*';
const namespaceName = 'kubernetes.io/metadata.name';

const selectorKeys = ({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector = {}): readonly string[] => [
  ...Object.keys(matchLabels),
  ...matchExpressions.map(({ key }) => key),
];

/** A label that every selected pod has, with its possible values. */
function requiredLabel({ matchLabels = {}, matchExpressions = [] }: LabelSelector) {
  const [first] = Object.entries(matchLabels);
  return first === undefined
    ? matchExpressions.find(({ operator }) => operator === 'In')
    : { key: first[0], values: [first[1]] };
}

/** Of a namespace, only the name is known. */
export const needsNamespaceLabels = ({ namespaceSelector }: AntiAffinity): boolean =>
  selectorKeys(namespaceSelector).some((key) => key !== namespaceName);

/** Where to look for the pods of a term. Of those that are found, `isInScope` has the last word. */
function chooseSearchScope(
  { namespaces = [], namespaceSelector }: AntiAffinity,
  owner: Pod,
): string {
  if (namespaceSelector !== undefined || namespaces.length > 1) return anywhere;
  return namespaces[0] ?? podNamespace(owner);
}

function isInScope(term: AntiAffinity, pod: Pod): boolean {
  if (term.namespaces?.includes(podNamespace(pod))) return true;
  if (term.namespaceSelector === undefined) return !term.namespaces?.length;
  return (
    !needsNamespaceLabels(term) &&
    matches(term.namespaceSelector, { [namespaceName]: podNamespace(pod) })
  );
}

/** The pods of a namespace that a selector selects. An absent selector selects none. */
export type PodFinder = (namespace: string, selector: LabelSelector | undefined) => readonly Pod[];

export function indexByLabel(pods: readonly Pod[], effort: Effort): PodFinder {
  const byNamespace = lazy(() => groupBy(pods, podNamespace));
  const within = (namespace: string): readonly Pod[] =>
    namespace === anywhere ? pods : (byNamespace().get(namespace) ?? []);
  const byValue = memoized((namespace: string) =>
    memoized((key: string) => groupBy(within(namespace), (pod) => own(labelsOf(pod), key))),
  );
  const known = new Map<string, readonly Pod[]>();
  function find(namespace: string, selector: LabelSelector): readonly Pod[] {
    const label = requiredLabel(selector);
    const some = label
      ? [...new Set(label.values)].flatMap(
          (value) => byValue(namespace)(label.key).get(value) ?? [],
        )
      : within(namespace);
    effort.steps += some.length;
    const selects = createLabelMatcher(selector);
    return some.filter((pod) => selects(labelsOf(pod)));
  }
  return (namespace, selector) => {
    if (selector === undefined) return [];
    const key = JSON.stringify([namespace, selector]);
    const selected = known.get(key) ?? find(namespace, selector);
    known.set(key, selected);
    effort.steps += selected.length;
    return selected;
  };
}

/** A term, and the pods of one namespace that have it. */
interface Avoidance {
  readonly term: AntiAffinity;
  readonly owners: readonly Pod[];
}

/**
 * The terms that select a pod. Each is filed under a label that it requires, so that a pod is
 * compared with few.
 */
function indexTerms(pods: readonly Pod[], effort: Effort): (pod: Pod) => readonly Avoidance[] {
  const ownedTerms = pods.flatMap((owner) =>
    antiAffinityOf(owner).map((term) => ({ owner, term })),
  );
  const entries = [
    ...groupBy(ownedTerms, ({ owner, term }) =>
      JSON.stringify([podNamespace(owner), term]),
    ).values(),
  ].flatMap((alike) => {
    const [{ owner, term }] = alike;
    const owners = alike.map((each) => each.owner);
    const label = requiredLabel(term.labelSelector ?? {});
    const pairs = label?.values?.map((value) => `${label.key}=${value}`) ?? [''];
    return [...new Set(pairs)].map((pair) => ({
      key: `${chooseSearchScope(term, owner)} ${pair}`,
      term,
      owners,
    }));
  });
  const filed = groupBy(entries, ({ key }) => key);
  return (pod) => {
    if (filed.size === 0) return [];
    const pairs = ['', ...Object.entries(labelsOf(pod)).map((label) => label.join('='))];
    const near = [podNamespace(pod), anywhere].flatMap((namespace) =>
      pairs.flatMap((pair) => filed.get(`${namespace} ${pair}`) ?? []),
    );
    effort.steps += near.length;
    return near.filter(
      ({ term }) =>
        term.labelSelector && matches(term.labelSelector, labelsOf(pod)) && isInScope(term, pod),
    );
  };
}

/** Anti-affinity works both ways: a pod also avoids the pods whose own terms select it. */
export function indexAntiAffinity(
  pods: readonly Pod[],
  find: PodFinder,
  effort: Effort,
): (pod: Pod, layout: Layout) => readonly Rule[] {
  const termsAgainst = lazy(() => indexTerms(pods, effort));
  return (pod, { hostOf }) => {
    const takenByKey = new Map<string, Set<string | undefined>>();
    function avoid({ topologyKey }: AntiAffinity, others: readonly Pod[]): void {
      const taken = takenByKey.get(topologyKey) ?? new Set();
      for (const other of others) taken.add(own(hostOf(other)?.labels, topologyKey));
      taken.delete(undefined);
      takenByKey.set(topologyKey, taken);
      effort.steps += others.length;
    }
    for (const term of antiAffinityOf(pod)) {
      const selected = find(chooseSearchScope(term, pod), term.labelSelector);
      const avoided = selected.filter((other) => isInScope(term, other));
      avoid(term, avoided);
    }
    for (const { term, owners } of termsAgainst()(pod)) avoid(term, owners);
    return [...takenByKey].map(
      ([key, taken]) =>
        (host: Host) =>
          taken.has(own(host.labels, key)) ? 'pod anti-affinity' : undefined,
    );
  };
}

function buildSpreadSelector(
  { labelSelector, matchLabelKeys = [] }: Spread,
  pod: Pod,
): LabelSelector | undefined {
  if (labelSelector === undefined || matchLabelKeys.length === 0) return labelSelector;
  const shared = Object.entries(labelsOf(pod)).filter(([key]) => matchLabelKeys.includes(key));
  return {
    ...labelSelector,
    matchLabels: { ...labelSelector.matchLabels, ...Object.fromEntries(shared) },
  };
}

export const spreadRefusal = 'its required topology spread';

export function indexSpreads(hosts: readonly Host[], find: PodFinder, effort: Effort) {
  const domainsOf = memoized((key: string) => groupBy(hosts, ({ labels }) => own(labels, key)));
  const domainCounts = new Map<string, number>();

  function createSpreadRule(
    spread: Spread,
    pod: Pod,
    keys: readonly string[],
    { drained, hostOf }: Layout,
  ): Rule {
    const { topologyKey, maxSkew, minDomains = 1 } = spread;
    const honorsSelector = spread.nodeAffinityPolicy !== 'Ignore';
    const honorsTaints = spread.nodeTaintsPolicy === 'Honor';
    function countedBefore(host: Host): boolean {
      effort.steps += 1;
      if (honorsSelector && !isSelectedBy(pod, host.node)) return false;
      if (honorsTaints && !toleratesAll(pod, host.taints)) return false;
      return keys.every((key) => own(host.labels, key) !== undefined);
    }
    const counts = (host: Host): boolean =>
      !(honorsTaints && host === drained) && countedBefore(host);

    const domains = domainsOf(topologyKey);
    const { tolerations = [] } = pod.spec ?? {};
    const key = JSON.stringify([
      topologyKey,
      keys,
      honorsSelector && nodeSelectionKey(pod),
      honorsTaints && tolerations,
    ]);
    const domainsBefore =
      domainCounts.get(key) ??
      [...domains.values()].filter((some) => some.some(countedBefore)).length;
    domainCounts.set(key, domainsBefore);
    const losesDomain =
      honorsTaints &&
      countedBefore(drained) &&
      !domains.get(drained.labels[topologyKey]!)!.some(counts);
    const domainCount = domainsBefore - Number(losesDomain);

    const selector = buildSpreadSelector(spread, pod);
    // Unlike everywhere else, an empty selector counts no pod.
    const selected = selectorKeys(selector).length === 0 ? [] : find(podNamespace(pod), selector);
    const podsIn = groupBy(selected.map(hostOf), (host) =>
      host && counts(host) ? host.labels[topologyKey] : undefined,
    );
    const hasEmptyDomain = podsIn.size < Math.max(domainCount, minDomains);
    const fewest = hasEmptyDomain
      ? 0
      : [...podsIn.values()].reduce((least, { length }) => Math.min(least, length), Infinity);
    const most = fewest + maxSkew - Number(selected.includes(pod));
    return ({ labels }) => {
      const domain = own(labels, topologyKey);
      return domain === undefined || (podsIn.get(domain)?.length ?? 0) > most
        ? spreadRefusal
        : undefined;
    };
  }

  return (pod: Pod, spreads: readonly Spread[], layout: Layout): readonly Rule[] => {
    const keys = spreads.map(({ topologyKey }) => topologyKey);
    return spreads.map((spread) => createSpreadRule(spread, pod, keys, layout));
  };
}
