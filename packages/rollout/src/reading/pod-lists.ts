import type { Input, LabelSelector, Pod, ResourceType } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';
import { plainList, readablePod } from '../objects/read.js';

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

/**
 * How `readNeededPods` reaches a cluster. It starts many calls at once, so limit how many are sent
 * together.
 */
export interface PodSource {
  /** Lists pods. */
  readonly list: (query: PodQuery) => Promise<readonly Pod[]>;
  /** The `spec.selector` of a workload. Undefined if the workload is gone or may not be read. */
  readonly selectorOf: (
    resource: ResourceType,
    object: { readonly namespace: string; readonly name: string },
  ) => Promise<LabelSelector | undefined>;
  /** The cluster's PersistentVolumes, or none if they may not be read. Called at most once. */
  readonly volumes: () => Promise<readonly object[]>;
}

/** A {@link PodSource} that returns pods as its client provides them. */
export interface PodSourceInput extends Omit<PodSource, 'list'> {
  /** Lists pods. */
  readonly list: (query: PodQuery) => Promise<readonly Input<Pod>[]>;
}

/**
 * An API server compresses only responses above 128 KiB, so a pod costs about ten times as much in
 * a short list as in a long one.
 */
const costInShortList = 10;
/** This many pods of the usual 8 kB fill such a response. */
export const longList = 16;
/** Assumed until a node has been read. */
const usualPodsPerNode = 30;
/**
 * Up to this many nodes are read in the way of `kubectl drain`, which before Kubernetes 1.31 scans
 * all pods in etcd.
 */
const fewNodes = 5;

/**
 * Collects pods from many lists, and changes to one list of all pods as soon as that is cheaper.
 */
export class PodLists {
  private all: readonly Pod[] | undefined;
  private readonly podsByName = new Map<string, Pod>();
  private readonly asked = new Set<string>();
  private readonly nodes = new Set<string>();
  private podsOnNodes = 0;
  private podsInShortLists = 0;

  constructor(
    readonly source: PodSourceInput,
    private readonly nodeCount: number,
  ) {}

  get pods(): readonly Pod[] {
    return this.all ?? [...this.podsByName.values()];
  }

  /** Every pod of the cluster has been read, so nothing more is asked for. */
  get isComplete(): boolean {
    return this.all !== undefined;
  }

  hasNode(name: string): boolean {
    return this.isComplete || this.nodes.has(name);
  }

  async readAll(): Promise<void> {
    this.all ??= plainList<Pod>('Pod', await this.source.list({}));
  }

  async readNodes(names: readonly string[]): Promise<void> {
    const unread = [...new Set(names)].filter((name) => !this.hasNode(name));
    // For more than a third of the nodes, one list of all pods replaces a request for each node.
    if (unread.length > 1 && unread.length > this.nodeCount / 3) return this.readAll();
    const version = unread.length > fewNodes && { resourceVersion: '0' };
    // The first few show whether the lists are long enough to be compressed.
    for (const some of [unread.slice(0, fewNodes), unread.slice(fewNodes)]) {
      if (
        some.length > fewNodes &&
        (await this.prefersAll((some.length * this.podsInShortLists) / this.nodes.size))
      ) {
        return;
      }
      for (const name of some) this.nodes.add(name);
      for (const count of await this.send(
        some.map((name) => ({ fieldSelector: `spec.nodeName=${name}`, ...version })),
      )) {
        this.podsOnNodes += count;
        this.podsInShortLists += count < longList ? count : 0;
      }
    }
  }

  /** @param podsEach how many pods each list is expected to hold */
  async read(queries: readonly PodQuery[], podsEach = 1): Promise<void> {
    const fresh = [...new Map(queries.map((query) => [JSON.stringify(query), query]))].filter(
      ([key]) => !this.asked.has(key),
    );
    if (this.isComplete || (await this.prefersAll(fresh.length * podsEach))) return;
    for (const [key] of fresh) this.asked.add(key);
    await this.send(fresh.map(([, query]) => query));
  }

  /** Reads all pods if that costs less than this many in short lists. */
  async prefersAll(pods: number): Promise<boolean> {
    const perNode = this.podsOnNodes === 0 ? usualPodsPerNode : this.podsOnNodes / this.nodes.size;
    if (pods * costInShortList > perNode * this.nodeCount) await this.readAll();
    return this.isComplete;
  }

  /** Reads all pods if a short list for each pod of so many nodes would follow anyway. */
  async expectListsFor(nodes: number): Promise<void> {
    if (nodes * costInShortList >= this.nodeCount) await this.readAll();
  }

  /** Returns the length of each list. */
  private async send(queries: readonly PodQuery[]): Promise<readonly number[]> {
    const answers = await Promise.all(queries.map((query) => this.source.list(query)));
    for (const pod of answers.flat().map(readablePod)) this.podsByName.set(podName(pod), pod);
    return answers.map(({ length }) => length);
  }
}

const isLabelValue = (value: string): boolean =>
  /^(?:[a-z\d](?:[\w.-]{0,61}[a-z\d])?)?$/i.test(value);

/** The pods that match all these selectors, in one namespace or in all. */
export function selected(
  namespace: string | undefined,
  ...selectors: readonly LabelSelector[]
): PodQuery {
  // An older API server stored budgets with values that it refuses in a list. Asking for less would
  // lose pods; asking for more does not.
  const terms = selectors.flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
    ...Object.entries(matchLabels).flatMap(([key, value]) =>
      isLabelValue(value) ? `${key}=${value}` : [],
    ),
    ...matchExpressions.flatMap(({ key, operator, values = [] }) => {
      if (operator === 'Exists' || operator === 'DoesNotExist') {
        return `${operator === 'Exists' ? '' : '!'}${key}`;
      }
      return values.every(isLabelValue)
        ? `${key} ${operator.toLowerCase()} (${[...new Set(values)].join()})`
        : [];
    }),
  ]);
  return {
    ...(namespace !== undefined && { namespace }),
    ...(terms.length > 0 && { labelSelector: [...new Set(terms)].join() }),
  };
}
