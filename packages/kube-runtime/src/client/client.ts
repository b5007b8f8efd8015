import { type Clock, systemClock } from '../clock/clock.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import type { KubeConfigShape } from './access/kube-config.js';
import { type KubeconfigSource, openAccess } from './access/open-access.js';
import type { ServerOptions } from './access/server.js';
import { Caller, defaultTimeoutMilliseconds, type RequestFacts } from './call.js';
import { clientError, unusableConfig } from './error.js';
import { type KubeFetch, transportThrough } from './fetch-transport.js';
import { lines } from './lines.js';
import { collectionPath, creationPath, objectPath, withQuery } from './path.js';
import type { KubeClient, KubeObject, Resource, WriteOptions } from './port.js';
import { createTransport } from './transport.js';
import { parseWatchEvent, isKubeObject, withKind } from './watch.js';
import { patchBody, patchTypes, wholeObject } from './written.js';

/** How `createKubeClient` finds its server and credentials, and the limits of its requests. */
export interface KubeClientOptions {
  /**
   * A kubeconfig's content, its path, or a `KubeConfig` of `@kubernetes/client-node` 1.x or 2.x.
   * Several paths, separated by the system's path delimiter, are merged as in kubectl. Default,
   * unless `server` is set: KUBECONFIG or else `~/.kube/config`, then the pod's service account.
   * Files are read again when they change, for new credentials of the same context and server.
   */
  readonly kubeconfig?: KubeconfigSource | KubeConfigShape | undefined;
  /** The kubeconfig context to use. Default: the current one. */
  readonly context?: string | undefined;
  /** Address and credentials of the server, instead of a kubeconfig. */
  readonly server?: ServerOptions | undefined;
  /**
   * Environment variables: `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` as in kubectl, and
   * `KUBECONFIG` and `HOME` (those of the process if both are missing). Login plugins get them on
   * top of the process's own. Default: `process.env`.
   */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  /**
   * Sends the requests through another HTTP client. It replaces `kubeconfig`, `context`, `server`,
   * `env` and `maximumRequestsInFlight`.
   */
  readonly fetch?: KubeFetch | undefined;
  /** Name and version of the program, as in `node-agent/1.2.3`; the platform is added. */
  readonly userAgent: string;
  /** Default field manager of writes. */
  readonly fieldManager?: string | undefined;
  /** Called once for each distinct warning that the server sends. */
  readonly onWarning?: ((text: string) => void) | undefined;
  /** Called after every request; see `createMetrics().observeRequest`. */
  readonly onRequest?: ((facts: RequestFacts) => void) | undefined;
  /** Maximum size of a response. Default: 256 MiB. */
  readonly maximumResponseBytes?: number | undefined;
  /** Maximum number of concurrent requests, not counting watches; 0 sets no limit. Default: 10. */
  readonly maximumRequestsInFlight?: number | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
}

/** A `KubeClient` that owns its connections. */
export interface ClosableKubeClient extends KubeClient {
  /** The namespace of the kubeconfig's context, if it names one. Requests do not default to it. */
  readonly contextNamespace?: string | undefined;
  /** Closes every connection; running calls and watches reject, and so do later ones. */
  close(): Promise<void>;
}

const pods: Resource = { group: '', version: 'v1', plural: 'pods', kind: 'Pod', namespaced: true };

/** https://kubernetes.io/docs/reference/using-api/api-concepts/#metadata-only-fetches */
const metadataOrWhole =
  'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

/** The options of all requests. */
const requestOptionNames = [
  'signal',
  'timeoutMilliseconds',
  'namespace',
  'labelSelector',
  'fieldSelector',
  'limit',
  'continue',
  'resourceVersion',
  'resourceVersionMatch',
  'metadataOnly',
  'timeoutSeconds',
  'idleMilliseconds',
  'retry',
  'fieldManager',
  'dryRun',
  'fieldValidation',
  'subresource',
  'preconditions',
  'gracePeriodSeconds',
  'propagationPolicy',
  'uid',
];

const checkRequest = (options: object | undefined): void =>
  refuseMisspeltOptions('KubeClient', options, requestOptionNames);

/** A watch that names no end gets one: a half-open connection must not stay unnoticed forever. */
const defaultWatchSeconds = 600;
/** The server ends the watch first; this much later, the client considers the connection dead. */
const watchGraceMilliseconds = 15_000;

const optionNames: readonly (keyof KubeClientOptions)[] = [
  'kubeconfig',
  'context',
  'server',
  'env',
  'fetch',
  'userAgent',
  'fieldManager',
  'onWarning',
  'onRequest',
  'maximumResponseBytes',
  'maximumRequestsInFlight',
  'clock',
];

/**
 * Opens a client for one API server. Connections are made on first use and kept alive. Within its
 * time limit, a request is repeated up to ten times after a 429 or 5xx with `Retry-After`, and a
 * read also after a lost connection. An eviction is never repeated.
 *
 * @throws KubeError of reason `ClientConfiguration` when the configuration cannot be used.
 * @example
 * const client = await createKubeClient({
 *   userAgent: 'node-labeller/1.0.0',
 *   fieldManager: 'node-labeller',
 * });
 * const node = await client.get(nodes, { name: 'worker-1' });
 * await client.close();
 */
export const createKubeClient = async (options: KubeClientOptions): Promise<ClosableKubeClient> => {
  if (typeof options?.userAgent !== 'string') {
    throw unusableConfig('a client needs a userAgent, the name and version of its program');
  }
  refuseMisspeltOptions('createKubeClient', options, optionNames);
  const clock = options.clock ?? systemClock;
  const { fetch: send, maximumRequestsInFlight = 10, env = process.env } = options;
  const access = send === undefined ? await openAccess({ ...options, env }) : undefined;
  const transport =
    access === undefined
      ? transportThrough(send)
      : createTransport(access, { maximumRequestsInFlight, env });
  const caller = new Caller(transport, { ...options, clock });

  function writeQuery(write: WriteOptions) {
    checkRequest(write);
    const { fieldManager = options.fieldManager, dryRun, fieldValidation } = write;
    return { fieldManager, dryRun: dryRun ? 'All' : undefined, fieldValidation };
  }

  return {
    contextNamespace: access?.namespace,

    get: async <T extends KubeObject>(
      ...[resource, reference, call]: Parameters<KubeClient['get']>
    ) =>
      (await caller.json({ ...call, method: 'GET', path: objectPath(resource, reference) })) as T,

    list: async <T extends KubeObject>(
      ...[
        resource,
        { namespace, signal, timeoutMilliseconds, metadataOnly, ...query } = {},
      ]: Parameters<KubeClient['list']>
    ) => {
      checkRequest(query);
      const path = withQuery(collectionPath(resource, namespace), { ...query });
      const accept = metadataOnly === true ? metadataOrWhole : undefined;
      const { metadata, items } = (await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'GET',
        path,
        accept,
      })) as ListAnswer;
      return {
        items: readListItems<T>(resource, items),
        resourceVersion: metadata?.resourceVersion ?? '',
        ...(metadata?.continue && { continue: metadata.continue }),
      };
    },

    async *watch<T extends KubeObject>(...[resource, watch = {}]: Parameters<KubeClient['watch']>) {
      checkRequest(watch);
      const { namespace, signal, timeoutMilliseconds, retry, ...rest } = watch;
      const { timeoutSeconds = defaultWatchSeconds, idleMilliseconds = Infinity, ...query } = rest;
      // An answer's head comes at once, even when there is nothing to tell yet.
      const limit = startTimeLimit(clock, defaultTimeoutMilliseconds, signal);
      try {
        const path = withQuery(collectionPath(resource, namespace), {
          ...query,
          watch: 'true',
          allowWatchBookmarks: 'true',
          timeoutSeconds,
        });
        const response = await caller.stream(path, limit, retry);
        const end =
          clock.monotonic() +
          (timeoutMilliseconds ?? timeoutSeconds * 1000 + watchGraceMilliseconds);
        const restart = () => limit.restart(Math.min(end - clock.monotonic(), idleMilliseconds));
        restart();
        for await (const line of lines(response, caller.maximumResponseBytes)) {
          restart();
          yield parseWatchEvent<T>(resource, line);
        }
      } catch (failure) {
        throw caller.toKubeError(failure, `watch of ${resource.plural}`, limit);
      } finally {
        limit.release();
      }
    },

    create: async (resource, object, { signal, timeoutMilliseconds, ...write } = {}) => {
      // The server requires apiVersion and kind, which the resource provides.
      const body = wholeObject(resource, object);
      const path = withQuery(creationPath(resource, object.metadata?.namespace), writeQuery(write));
      return (await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'POST',
        path,
        body,
      })) as typeof object;
    },

    replace: async (
      resource,
      object,
      { signal, timeoutMilliseconds, subresource, ...write } = {},
    ) => {
      const body = wholeObject(resource, object);
      const { name = '', namespace } = object.metadata ?? {};
      const path = withQuery(
        objectPath(resource, { name, namespace }, subresource),
        writeQuery(write),
      );
      return (await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'PUT',
        path,
        body,
      })) as typeof object;
    },

    patch: async <T extends KubeObject>(
      ...[
        resource,
        reference,
        patch,
        { signal, timeoutMilliseconds, subresource, ...write } = {},
      ]: Parameters<KubeClient['patch']>
    ) => {
      const body = patchBody(resource, patch);
      const force = patch.type === 'apply' && patch.force === true ? 'true' : undefined;
      const path = withQuery(objectPath(resource, reference, subresource), {
        ...writeQuery(write),
        force,
      });
      return (await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'PATCH',
        path,
        contentType: patchTypes[patch.type],
        body,
      })) as T;
    },

    delete: async (resource, reference, call = {}) => {
      checkRequest(call);
      const { signal, timeoutMilliseconds, dryRun } = call;
      const { preconditions, gracePeriodSeconds, propagationPolicy } = call;
      const path = withQuery(objectPath(resource, reference), {
        dryRun: dryRun ? 'All' : undefined,
      });
      const body = {
        apiVersion: 'v1',
        kind: 'DeleteOptions',
        preconditions,
        gracePeriodSeconds,
        propagationPolicy,
        ...(dryRun && { dryRun: ['All'] }),
      };
      await caller.json({ signal, timeoutMilliseconds, method: 'DELETE', path, body });
    },

    evict: async (reference, call = {}) => {
      checkRequest(call);
      const { signal, timeoutMilliseconds, uid, gracePeriodSeconds, dryRun } = call;
      const path = withQuery(objectPath(pods, reference, 'eviction'), {
        dryRun: dryRun ? 'All' : undefined,
      });
      const deleteOptions = {
        ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
        ...(uid !== undefined && { preconditions: { uid } }),
      };
      const metadata = { name: reference.name, namespace: reference.namespace };
      await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'POST',
        path,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata, deleteOptions },
        // A budget refuses with 429 too, and by the time it allows the eviction, the node may be on
        // hold.
        retry: false,
      });
    },

    bind: async (reference, nodeName, { signal, timeoutMilliseconds, ...write } = {}) => {
      const path = withQuery(objectPath(pods, reference, 'binding'), writeQuery(write));
      const metadata = { name: reference.name, namespace: reference.namespace };
      const target = { apiVersion: 'v1', kind: 'Node', name: nodeName };
      await caller.json({
        signal,
        timeoutMilliseconds,
        method: 'POST',
        path,
        body: { apiVersion: 'v1', kind: 'Binding', metadata, target },
      });
    },

    version: async (call) => caller.json({ ...call, method: 'GET', path: '/version' }),

    close: async () => caller.close(),
  };
};

/** Go writes an empty list as null. */
const readListItems = <T extends KubeObject>(resource: Resource, items: unknown): readonly T[] => {
  if (items === null || items === undefined) return [];
  const list: readonly unknown[] = Array.isArray(items) ? items : [null];
  return list.map((item) => {
    if (isKubeObject(item)) return withKind(resource, item as T);
    throw clientError(
      'ClientResponse',
      `the list of ${resource.plural} contains an item that is not an object`,
    );
  });
};

interface ListAnswer {
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly items?: unknown;
}
