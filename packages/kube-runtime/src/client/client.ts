import { type Clock, systemClock } from '../clock/clock.js';
import { refuseMisspeltOptions } from '../process/demand-options.js';
import type { KubeConfigShape } from './access/kube-config.js';
import { type KubeconfigSource, openAccess } from './access/open-access.js';
import type { ServerOptions } from './access/server.js';
import { Caller, type RequestFacts } from './call.js';
import { unusableConfig } from './error.js';
import { FetchTransport, type KubeFetch } from './fetch-transport.js';
import { HttpTransport } from './http-transport.js';
import type { KubeClient } from './port.js';
import { Verbs } from './verbs.js';

/** How `createKubeClient` finds its server and credentials, and the limits of its requests. */
export interface KubeClientOptions {
  /**
   * A kubeconfig's content, its path, or a `KubeConfig` of `@kubernetes/client-node` 1.x or 2.x.
   * Several paths, separated by the system's path delimiter, are merged as in kubectl. Default,
   * unless `server` is set: KUBECONFIG or else `~/.kube/config`, then the pod's service account.
   * Files are read again when they change, for new credentials of the same context and server.
   *
   * An exec plugin is run again before its credentials expire. The auth providers `gcp` and `azure`
   * renew their tokens through `cmd-path`. The client asks for gzipped responses unless the
   * kubeconfig sets `disable-compression`.
   *
   * The client differs from kubectl in these ways:
   * - It sends credentials over plain HTTP to loopback. For another host, it leaves them out as
   *   kubectl does, but fails with `ClientConfiguration` if `insecure-skip-tls-verify` is set.
   * - If `server` has no scheme, it uses HTTPS if the kubeconfig names a certificate.
   * - It refuses a kubeconfig or token file above 16 MiB, or one that is neither UTF-8 nor UTF-16
   *   with a byte order mark.
   * - It fails if text follows a JSON kubeconfig or a plugin's JSON answer, if a `-data` field is a
   *   list of bytes, or if the proxy address is malformed.
   * - It follows no redirect.
   * - It does not renew an expired token of the auth provider `oidc`.
   */
  readonly kubeconfig?: KubeconfigSource | KubeConfigShape | undefined;
  /**
   * The kubeconfig context to use. A `KubeConfig` object is switched to it, so give each client its
   * own. Default: the current one.
   */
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
  /** Maximum size of a response, after decompression. Default: 256 MiB. */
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
 * After a 401, it reloads the credentials and retries once, unless you pass `fetch`. It does not
 * limit the requests per second. It has no methods for `exec`, pod logs or port forwarding.
 *
 * The client is not built on `@kubernetes/client-node`. Importing that package takes longer than
 * most programs' first request, its informer stops after an outage, and its generated types would
 * appear in every signature. It is loaded only for an auth provider, and Jest then needs
 * `NODE_OPTIONS=--experimental-vm-modules`.
 *
 * @throws KubeError of reason `ClientConfiguration` when the configuration cannot be used.
 * @example
 * const client = await createKubeClient({
 *   userAgent: 'node-labeller/1.0.0',
 *   fieldManager: 'node-labeller',
 * });
 * const node = await client.get(resources.nodes, { name: 'worker-1' });
 * await client.close();
 */
export const createKubeClient = async (options: KubeClientOptions): Promise<ClosableKubeClient> => {
  if (typeof options?.userAgent !== 'string') {
    throw unusableConfig('a client needs a userAgent, the name and version of its program');
  }
  refuseMisspeltOptions('createKubeClient', options, optionNames);
  const clock = options.clock ?? systemClock;
  const { fetch: send, maximumRequestsInFlight = 10, env = process.env } = options;
  const access = send === undefined ? await openAccess(options) : undefined;
  const transport =
    access === undefined
      ? new FetchTransport(send)
      : new HttpTransport(access, { maximumRequestsInFlight, env });
  // The options may be an instance of a class, whose methods a spread would leave out.
  const caller = new Caller(transport, {
    userAgent: options.userAgent,
    maximumResponseBytes: options.maximumResponseBytes,
    onWarning: options.onWarning?.bind(options),
    onRequest: options.onRequest?.bind(options),
    clock,
  });

  const verbs = new Verbs(caller, clock, options);
  // A plain object of functions, so that users can spread and destructure it.
  return {
    contextNamespace: access?.namespace,
    get: (...args) => verbs.get(...args),
    list: (...args) => verbs.list(...args),
    watch: (...args) => verbs.watch(...args),
    create: (...args) => verbs.create(...args),
    replace: (...args) => verbs.replace(...args),
    patch: (...args) => verbs.patch(...args),
    delete: (...args) => verbs.delete(...args),
    evict: (...args) => verbs.evict(...args),
    bind: (...args) => verbs.bind(...args),
    version: (...args) => verbs.version(...args),
    close: async () => caller.close(),
  };
};
