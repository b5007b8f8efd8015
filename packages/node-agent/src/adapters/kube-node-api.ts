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
  const { namespace = 'kube-system', signal: requestSignal } = options;
  // Once a list has found the Node by its host name, these two change, so that later requests use
  // the Node's name.
  let { nodeName, findByHostName = false } = options;
  let watchedNode: Node | undefined;
  const watchedSecrets = new Map<string, Secret | undefined>();

  const selectNode = () =>
    findByHostName ? { labelSelector: `kubernetes.io/hostname=${nodeName}` } : byName(nodeName);

  const listNode = async (): Promise<Node | undefined> => {
    const { items } = await client.list<Node>(resources.nodes, {
      ...selectNode(),
      signal: requestSignal,
    });
    if (items.length > 1) {
      throw new Error(
        `${items.length} Nodes have the host name ${nodeName}; set nodeName in the agent's config`,
      );
    }
    const name = items[0]?.metadata?.name;
    if (name !== undefined) {
      nodeName = name;
      findByHostName = false;
    }
    return items[0];
  };

  const getNode = async (): Promise<Node | undefined> => {
    if (findByHostName) return listNode();
    try {
      return await client
        .get<Node>(resources.nodes, { name: nodeName }, { signal: requestSignal })
        .catch(ignoreReasons('NotFound'));
    } catch (error) {
      // Gardener's authorizer refuses, or fails, a get of a Node that does not exist yet. It always
      // allows a list.
      if (!isKubeError(error) || ![403, 500].includes(error.code)) throw error;
      return listNode().catch(() => Promise.reject(error));
    }
  };

  const getSecret = (name: string): Promise<Secret | undefined> =>
    client
      .get<Secret>(resources.secrets, { namespace, name }, { signal: requestSignal })
      .catch(ignoreReasons('NotFound'));

  const resolveNodeName = async (): Promise<string> => {
    if (findByHostName && (await listNode()) === undefined) {
      throw new Error(`no Node has the host name ${nodeName}`);
    }
    return nodeName;
  };

  return {
    getNode,
    patchNode: async (body) =>
      client
        .patch<Node>(
          resources.nodes,
          { name: await resolveNodeName() },
          { type: 'merge', body },
          { signal: requestSignal },
        )
        .catch(ignoreReasons('Conflict')),
    getSecret,
    getLeaseRenewal: async () => {
      const lease = client.get<Lease>(
        resources.leases,
        { namespace: 'kube-node-lease', name: nodeName },
        { signal: requestSignal },
      );
      return (await lease.catch(ignoreReasons('NotFound', 'Forbidden')))?.spec?.renewTime;
    },
    listPods: async () => {
      const fieldSelector = `spec.nodeName=${await resolveNodeName()}`;
      const { items } = await listAll<Pod>(client, resources.pods, {
        fieldSelector,
        signal: requestSignal,
      });
      return items;
    },
    deletePod: async ({ namespace: podNamespace, name, uid }) => {
      // An empty UID means that the UID is unknown, so the pod is deleted by name alone.
      const preconditions = uid === '' ? undefined : { uid };
      // A conflict means that the pod of that uid is gone and another one has its name.
      await client
        .delete(
          resources.pods,
          { namespace: podNamespace, name },
          { preconditions, signal: requestSignal },
        )
        .catch(ignoreReasons('NotFound', 'Conflict'));
    },
    watchNode: (changed, signal) =>
      startWatch<Node>(`Node ${nodeName}`, options, signal, {
        open: (watchOptions) =>
          watchOrList(client, resources.nodes, { ...watchOptions, ...selectNode() }),
        read: getNode,
        onObject: (node) => {
          watchedNode = node;
        },
        changed,
      }),
    watchSecret: (name, changed, signal) =>
      startWatch<Secret>(`Secret ${name}`, options, signal, {
        open: (watchOptions) =>
          watchOrList(client, resources.secrets, { ...watchOptions, namespace, ...byName(name) }),
        read: () => getSecret(name),
        onObject: (secret) => {
          watchedSecrets.set(name, secret);
        },
        changed,
      }),
    watchedNode: () =>
      !findByHostName && watchedNode?.metadata?.name === nodeName ? watchedNode : undefined,
    watchedSecret: (name) => watchedSecrets.get(name),
  };
}

type Lease = KubeObject & { readonly spec?: { readonly renewTime?: string } };

const byName = (name: string) => ({ fieldSelector: `metadata.name=${name}` });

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
