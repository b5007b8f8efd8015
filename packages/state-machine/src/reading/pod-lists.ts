import type { LabelSelector, Pod, ResourceType } from '@gardener-inplace/api';
import { podName } from '../objects/helpers.js';
import { readablePod } from '../objects/read.js';

/** One list of pods, in the terms of the Kubernetes API. An empty one asks for all pods of the cluster. */
export interface PodQuery {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** `0` for the lists of many nodes, which an API server can afford only from its cache. */
  readonly resourceVersion?: string;
  /** If set, only the first page of this size is wanted. */
  readonly limit?: number;
}

/** How `readNeededPods` reaches a cluster. It starts many calls at once, so limit how many are sent together. */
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

/** An API server compresses only answers above 128 KiB, so a pod costs about ten times as much in a short list as in a long one. */
const costInShortList = 10;
/** Assumed until a node has been read. */
const usualPodsPerNode = 30;
/** Up to this many nodes are read in the way of `kubectl drain`, which before Kubernetes 1.31 scans all pods in etcd. */
const fewNodes = 5;

/** Collects pods from many lists, and changes to one list of all pods as soon as that is cheaper. */
export class PodLists {
  private all: readonly Pod[] | undefined;
  private readonly found = new Map<string, Pod>();
  private readonly asked = new Set<string>();
  private readonly nodes = new Set<string>();
  private podsOnNodes = 0;

  constructor(
    readonly source: PodSource,
    private readonly nodeCount: number,
  ) {}

  get pods(): readonly Pod[] {
    return this.all ?? [...this.found.values()];
  }

  /** Every pod of the cluster has been read, so nothing more is asked for. */
  get isComplete(): boolean {
    return this.all !== undefined;
  }

  hasNode(name: string): boolean {
    return this.isComplete || this.nodes.has(name);
  }

  async readAll(): Promise<void> {
    this.all ??= await this.source.list({});
  }

  async readNodes(names: readonly string[]): Promise<void> {
    const unread = [...new Set(names)].filter((name) => !this.hasNode(name));
    if (unread.length > 1 && unread.length > this.nodeCount / 3) return this.readAll();
    for (const name of unread) this.nodes.add(name);
    const version = unread.length > fewNodes && { resourceVersion: '0' };
    this.podsOnNodes += await this.send(unread.map((name) => ({ fieldSelector: `spec.nodeName=${name}`, ...version })));
  }

  /** @param podsEach how many pods each list is expected to hold */
  async read(queries: readonly PodQuery[], podsEach = 1): Promise<void> {
    const fresh = [...new Map(queries.map((query) => [JSON.stringify(query), query]))].filter(([key]) => !this.asked.has(key));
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

  private async send(queries: readonly PodQuery[]): Promise<number> {
    const pods = (await Promise.all(queries.map((query) => this.source.list(query)))).flat().map(readablePod);
    for (const pod of pods) this.found.set(podName(pod), pod);
    return pods.length;
  }
}

/** The pods of a namespace that match all these selectors. */
export function selected(namespace: string, ...selectors: readonly LabelSelector[]): PodQuery {
  const terms = selectors.flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(({ key, operator, values = [] }) =>
      operator === 'In' || operator === 'NotIn'
        ? `${key} ${operator.toLowerCase()} (${values.join()})`
        : `${operator === 'Exists' ? '' : '!'}${key}`,
    ),
  ]);
  // An older API server stored budgets with selectors that it refuses in a list. Asking for less would lose pods; asking for more does not.
  const valid = terms.filter((term) => /^!?[\w./-]+(?:=[\w.-]*| (?:not)?in \([\w.,-]+\))?$/.test(term));
  return { namespace, ...(valid.length > 0 && { labelSelector: [...new Set(valid)].join() }) };
}
