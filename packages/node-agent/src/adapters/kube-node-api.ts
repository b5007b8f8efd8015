// Implements the agent's requests to the API server: for its Node, the Node's pods, and Secrets.
import { type Node, type Pod, resources, type Secret } from '@gardener-inplace/api';
import {
  isKubeError,
  type KubeClient,
  listAll,
  type KubeObject,
  type Logger,
} from '@gardener-inplace/kube-runtime';
import type { Clock, NodeApi, ProblemReporter } from '@gardener-inplace/node-update';
import { isForbidden, messageOf, ProblemError } from '@gardener-inplace/node-update/internal';
import { keepWatching, type ObjectWatch, watchOrList } from './object-watch.js';

/** How `createNodeApi` finds its Node and Secrets, and where it reports failing watches. */
export interface NodeApiOptions {
  /** Name of the Node object. */
  readonly nodeName: string;
  /**
   * Treat `nodeName` as the host name, and find the Node by its label `kubernetes.io/hostname`.
   * Default: false.
   */
  readonly findByHostName?: boolean;
  /** Namespace of the Secrets with the config and the tokens. Default: `kube-system`. */
  readonly namespace?: string;
  /** Source of time and timers. */
  readonly clock: Clock;
  /** Aborts requests in progress. */
  readonly signal?: AbortSignal;
  /** Receives watches that are refused or keep failing. */
  readonly problems?: ProblemReporter;
  /** Receives errors of watches. Default: they are not logged. */
  readonly logger?: Pick<Logger, 'error'>;
}

/** One node's view of an API server. */
export function createNodeApi(client: KubeClient, options: NodeApiOptions): NodeApi {
  const { signal } = options;
  const node = new OwnNode(client, options);
  const secrets = new Secrets(client, options);

  return {
    getNode: () => node.get(),
    patchNode: async (body) => {
      const name = await node.resolveName();
      return client
        .patch<Node>(resources.nodes, { name }, { type: 'merge', body }, { signal })
        .catch(ignoreReasons('Conflict'));
    },
    getSecret: (name) => secrets.get(name),
    getLeaseRenewal: async () => {
      const lease = await client
        .get<Lease>(resources.leases, { namespace: 'kube-node-lease', name: node.name }, { signal })
        .catch(ignoreReasons('NotFound', 'Forbidden'));
      return lease?.spec?.renewTime;
    },
    listPods: async () => {
      const fieldSelector = `spec.nodeName=${await node.resolveName()}`;
      const { items } = await listAll<Pod>(client, resources.pods, { fieldSelector, signal });
      return items;
    },
    deletePod: async ({ namespace, name, uid }) => {
      // An empty UID means that the UID is unknown, so the pod is deleted by name alone.
      const preconditions = uid === '' ? undefined : { uid };
      // A conflict means that the pod of that uid is gone and another one has its name.
      await client
        .delete(resources.pods, { namespace, name }, { preconditions, signal })
        .catch(ignoreReasons('NotFound', 'Conflict'));
    },
    watchNode: (changed, watchSignal) => node.watch(changed, watchSignal),
    watchSecret: (name, changed, watchSignal) => secrets.watch(name, changed, watchSignal),
    watchedNode: () => node.fromWatch(),
    watchedSecret: (name) => secrets.fromWatch(name),
  };
}

/** Finds, reads and watches the agent's Node. */
class OwnNode {
  /** The Node's name, or the host name until a list has found the Node by that. */
  name: string;
  private isHostName: boolean;
  /** Undefined while the Node is absent or its watch is broken. */
  private watched: Node | undefined;
  private readonly signal: AbortSignal | undefined;

  constructor(
    private readonly client: KubeClient,
    private readonly options: NodeApiOptions,
  ) {
    this.name = options.nodeName;
    this.isHostName = options.findByHostName ?? false;
    this.signal = options.signal;
  }

  async get(): Promise<Node | undefined> {
    if (this.isHostName) return this.listAndLearnName();
    try {
      return await this.client
        .get<Node>(resources.nodes, { name: this.name }, { signal: this.signal })
        .catch(ignoreReasons('NotFound'));
    } catch (error) {
      // Gardener's authorizer refuses, or fails, a get of a Node that does not exist yet. It always
      // allows a list.
      if (!isKubeError(error) || ![403, 500].includes(error.code)) throw error;
      return this.listAndLearnName().catch(() => Promise.reject(error));
    }
  }

  async resolveName(): Promise<string> {
    if (this.isHostName && (await this.listAndLearnName()) === undefined) {
      throw new Error(`no Node has the host name ${this.name}`);
    }
    return this.name;
  }

  watch(changed: () => void, signal: AbortSignal): void {
    startWatch<Node>(`Node ${this.name}`, this.options, signal, {
      open: (options) =>
        watchOrList(this.client, resources.nodes, { ...options, ...this.selector() }),
      read: () => this.get(),
      onObject: (node) => {
        this.watched = node;
      },
      changed,
    });
  }

  /** A watch by host name may deliver several Nodes, so only one with the known name counts. */
  fromWatch(): Node | undefined {
    const isOwn = !this.isHostName && this.watched?.metadata?.name === this.name;
    return isOwn ? this.watched : undefined;
  }

  /** Once this has found the Node, all later requests use the Node's name. */
  private async listAndLearnName(): Promise<Node | undefined> {
    const request = { ...this.selector(), signal: this.signal };
    const { items } = await this.client.list<Node>(resources.nodes, request);
    if (items.length > 1) {
      throw new Error(
        `${items.length} Nodes have the host name ${this.name}; set nodeName in the agent's config`,
      );
    }
    const [node] = items;
    if (node?.metadata?.name !== undefined) {
      this.name = node.metadata.name;
      this.isHostName = false;
    }
    return node;
  }

  private selector() {
    return this.isHostName ? byHostName(this.name) : byName(this.name);
  }
}

/** Reads and watches the Secrets with the config and the tokens. */
class Secrets {
  /** By name. Undefined while a Secret is absent or its watch is broken. */
  private readonly watched = new Map<string, Secret | undefined>();
  private readonly namespace: string;
  private readonly signal: AbortSignal | undefined;

  constructor(
    private readonly client: KubeClient,
    private readonly options: NodeApiOptions,
  ) {
    const { namespace = 'kube-system', signal } = options;
    this.namespace = namespace;
    this.signal = signal;
  }

  get(name: string): Promise<Secret | undefined> {
    const { client, namespace, signal } = this;
    return client
      .get<Secret>(resources.secrets, { namespace, name }, { signal })
      .catch(ignoreReasons('NotFound'));
  }

  watch(name: string, changed: () => void, signal: AbortSignal): void {
    const { client, namespace } = this;
    startWatch<Secret>(`Secret ${name}`, this.options, signal, {
      open: (options) =>
        watchOrList(client, resources.secrets, { ...options, namespace, ...byName(name) }),
      read: () => this.get(name),
      onObject: (secret) => {
        this.watched.set(name, secret);
      },
      changed,
    });
  }

  fromWatch(name: string): Secret | undefined {
    return this.watched.get(name);
  }
}

type Lease = KubeObject & { readonly spec?: { readonly renewTime?: string } };

const byName = (name: string) => ({ fieldSelector: `metadata.name=${name}` });
const byHostName = (name: string) => ({ labelSelector: `kubernetes.io/hostname=${name}` });

/**
 * Watches an object in the background until the signal aborts. While the watch keeps failing, that
 * is reported as a problem, and logged once.
 */
function startWatch<T extends KubeObject>(
  place: string,
  { clock, problems, logger }: NodeApiOptions,
  signal: AbortSignal,
  watch: Pick<ObjectWatch<T>, 'open' | 'read' | 'onObject' | 'changed'>,
): void {
  const source = `watch of ${place}`;
  let isLogged = false;

  const onFailing = (error: unknown): void => {
    const remedy = isForbidden(error)
      ? 'allow the agent to watch it'
      : 'check the API server and any proxy in front of it';
    const help = `${remedy}; until then the agent polls`;
    const problem = { code: 'WATCH_REFUSED', place, detail: messageOf(error), help } as const;
    if (!isLogged) {
      logger?.error(problem, isForbidden(error) ? 'a watch was refused' : 'a watch keeps failing');
    }
    isLogged = true;
    problems?.report(source, new ProblemError(problem));
  };
  const onWorking = (): void => {
    isLogged = false;
    problems?.clear(source);
  };

  void keepWatching({ ...watch, onFailing, onWorking }, clock, signal).then(() => {
    watch.onObject(undefined);
    problems?.clear(source);
  });
}

/** Returns a handler for `catch` that turns API errors with these reasons into undefined. */
const ignoreReasons =
  (...reasons: readonly string[]) =>
  (error: unknown): undefined => {
    if (isKubeError(error) && reasons.includes(error.reason)) return undefined;
    throw error;
  };
