// Sends the requests for pods, and estimates whether many short lists would cost more than one list
// of all pods. The cost is the amount of data that the API server sends.
import type { Input, LabelSelector, Pod, ResourceType } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';
import { plainList, readablePod } from '../objects/read.js';
import type { PodQuery } from './pod-query.js';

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
/** This many pods of the usual 8 kB make a list long enough to be compressed. */
export const podsInLongList = 16;
/** How many pods a node is assumed to have until one with pods has been read. */
const usualPodsPerNode = 30;
/** How many pods a workload or a disruption budget is assumed to have. */
export const usualReplicas = 3;
/** As the `podsPerList` of `read`: these queries never cause a switch to one list of all pods. */
export const neverReadAll = 0;
/**
 * Up to this many nodes are read without the server's cache, as `kubectl drain` does. Before
 * Kubernetes 1.31, each such request scans all pods in etcd.
 */
const fewNodes = 5;

/** Collects pods from many lists, and switches to one list of all pods once that is cheaper. */
export class PodLists {
  private allPods: readonly Pod[] | undefined;
  private readonly podsByName = new Map<string, Pod>();
  /** The queries that `read` has sent, as JSON. */
  private readonly sentQueries = new Set<string>();
  private readonly readNodeNames = new Set<string>();
  /** How many pods the lists of single nodes have returned. */
  private podsOnNodes = 0;
  /** How many of those came in lists that were too short to be compressed. */
  private podsInShortLists = 0;

  constructor(
    readonly source: PodSourceInput,
    private readonly nodeCount: number,
  ) {}

  /** The pods that have been read so far. */
  get pods(): readonly Pod[] {
    return this.allPods ?? [...this.podsByName.values()];
  }

  /** Every pod of the cluster has been read, so no more requests are sent. */
  get isComplete(): boolean {
    return this.allPods !== undefined;
  }

  /** Whether all pods of the node have been read. */
  hasNode(name: string): boolean {
    return this.isComplete || this.readNodeNames.has(name);
  }

  async readAll(): Promise<void> {
    this.allPods ??= plainList<Pod>('Pod', await this.source.list({}));
  }

  /** Reads the pods of those nodes that have not been read yet. */
  async readNodes(names: readonly string[]): Promise<void> {
    const unread = [...new Set(names)].filter((name) => !this.hasNode(name));

    // For more than a third of the nodes, one list of all pods replaces a request for each node.
    if (unread.length > 1 && unread.length > this.nodeCount / 3) return this.readAll();

    // The resource version 0 lets the API server answer from its cache.
    const options = unread.length > fewNodes ? { resourceVersion: '0' } : {};

    // The first few nodes show whether the lists are long enough to be compressed.
    await this.readEachNode(unread.slice(0, fewNodes), options);

    const rest = unread.slice(fewNodes);
    if (rest.length > fewNodes) {
      // The other nodes are assumed to have as many pods in short lists as those read so far.
      await this.readAllIfCheaper((rest.length * this.podsInShortLists) / this.readNodeNames.size);
      if (this.isComplete) return;
    }
    await this.readEachNode(rest, options);
  }

  /**
   * Sends those queries that have not been sent yet.
   *
   * @param podsPerList how many pods each list is expected to hold, or `neverReadAll`
   */
  async read(queries: readonly PodQuery[], podsPerList = 1): Promise<void> {
    const queriesByKey = new Map(queries.map((query) => [JSON.stringify(query), query]));
    const unsent = [...queriesByKey].filter(([key]) => !this.sentQueries.has(key));

    await this.readAllIfCheaper(unsent.length * podsPerList);
    if (this.isComplete) return;

    for (const [key] of unsent) this.sentQueries.add(key);
    await this.send(unsent.map(([, query]) => query));
  }

  /** Reads all pods if that costs less than reading this many in short lists. */
  async readAllIfCheaper(podCount: number): Promise<void> {
    const podsPerNode =
      this.podsOnNodes === 0 ? usualPodsPerNode : this.podsOnNodes / this.readNodeNames.size;
    if (podCount * costInShortList > podsPerNode * this.nodeCount) await this.readAll();
  }

  /**
   * Reads all pods if that costs no more than a short list for each pod of this many nodes, which
   * is so from a tenth of the cluster's nodes.
   */
  async readAllIfCheaperThanListPerPod(affectedNodeCount: number): Promise<void> {
    if (affectedNodeCount * costInShortList >= this.nodeCount) await this.readAll();
  }

  private async readEachNode(
    names: readonly string[],
    options: Pick<PodQuery, 'resourceVersion'>,
  ): Promise<void> {
    for (const name of names) this.readNodeNames.add(name);

    const queries = names.map((name) => ({ fieldSelector: `spec.nodeName=${name}`, ...options }));
    for (const length of await this.send(queries)) {
      this.podsOnNodes += length;
      if (length < podsInLongList) this.podsInShortLists += length;
    }
  }

  /** Sends the queries together, keeps their pods, and returns the length of each list. */
  private async send(queries: readonly PodQuery[]): Promise<readonly number[]> {
    const lists = await Promise.all(queries.map((query) => this.source.list(query)));
    for (const pod of lists.flat().map(readablePod)) this.podsByName.set(podName(pod), pod);
    return lists.map(({ length }) => length);
  }
}
