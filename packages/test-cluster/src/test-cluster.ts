import type { WebhookServices } from './admission/call-webhook.js';
import type { WriteRecord } from './audit/write-record.js';
import type { Faults } from './faults/faults.js';
import type { RequestFacts } from './faults/fault.js';
import type { ServingCertificate } from './http/serve.js';
import type { NamespacePolicy } from './namespaces/namespace-controller.js';
import type { CustomResource } from './served/resource-definition.js';
import type { Store } from './store/store.js';

/** Where the server listens, and what it serves beyond the built-in resources. */
export interface TestClusterOptions {
  /** Port on 127.0.0.1. Default: any free port. */
  readonly port?: number;
  /**
   * PEM certificate and key for HTTPS. Clients trust `caBundle`, by default the certificate itself.
   * Default: plain HTTP.
   */
  readonly tls?: ServingCertificate & { readonly caBundle?: string };
  /** Additional custom resources to serve. */
  readonly resources?: readonly CustomResource[];
  /**
   * Whether a namespace must exist before something is created in it. Default: it is created.
   * `default`, `kube-node-lease`, `kube-public` and `kube-system` always exist.
   */
  readonly namespaces?: NamespacePolicy;
  /** Base URLs of the Services that webhook configurations name, by `namespace/name`. */
  readonly webhookServices?: WebhookServices;
  /** How many writes the watch history holds. Default 10,000. */
  readonly compactAfter?: number;
  /** Interval between watch bookmarks. Default: 60,000. */
  readonly bookmarkIntervalMilliseconds?: number;
  /** Source of timestamps and of the `Date` header. Default: the system clock. */
  readonly now?: () => Date;
}

/** The open watches of the cluster. */
export interface Watches {
  readonly count: number;
  /** Sends a bookmark now on every watch that allows them. */
  bookmark(): void;
  /**
   * Ends every open watch, or those of one resource (plural): cleanly, or with a connection reset.
   */
  drop(how: 'close' | 'reset', resource?: string): void;
}

/** A running in-memory API server. */
export interface TestCluster {
  /** `http://127.0.0.1:PORT`, or https. */
  readonly url: string;
  /**
   * A kubeconfig, as text, with this cluster as its current context.
   *
   * With it, kubectl can `get`, `describe`, `apply`, `patch`, `label`, `annotate`, `cordon`,
   * `drain`, `scale`, `wait` and `delete`. `explain` knows only InPlacePools and your CRDs.
   *
   * `get` shows the usual columns for nodes, pods, Events, PodDisruptionBudgets, InPlacePools and
   * your CRDs, and only the name and age of other kinds. Printer columns support fields, indexes,
   * `[*]` and filters such as `[?(@.type=="Ready")]`.
   */
  kubeconfig(): string;
  /** Reads and writes objects directly, without validation or admission. */
  readonly store: Store;
  /** Makes chosen requests slow or fail. */
  readonly faults: Faults;
  /** Counts and disturbs the open watches. */
  readonly watches: Watches;
  /** Open connections. */
  readonly connections: number;
  /**
   * Calls the listener after every stored client write. Exceptions become process warnings. Returns
   * a function that unsubscribes.
   */
  onWrite(listener: (write: WriteRecord) => void): () => void;
  /**
   * Calls the listener for every request, before faults apply. Exceptions become process warnings.
   * Returns a function that unsubscribes.
   */
  onRequest(listener: (request: RequestFacts) => void): () => void;
  /** The whole state as YAML. */
  save(): string;
  /** Replaces the whole state by a saved one; open watches are closed and must list again. */
  load(yaml: string): void;
  /** Ends watches and connections. Nothing is left running. */
  stop(): Promise<void>;
}
