/** The fields common to all Kubernetes objects. More specific types are assignable to it. */
export interface KubeObject {
  /** Group and version, such as `apps/v1`. */
  readonly apiVersion?: string;
  /** For example `Deployment`. */
  readonly kind?: string;
  /** Name, namespace, labels and the fields that the server maintains. */
  readonly metadata?: {
    readonly name?: string;
    readonly generateName?: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly {
      readonly apiVersion: string;
      readonly kind: string;
      readonly name: string;
      readonly uid: string;
    }[];
    readonly finalizers?: readonly string[];
  };
}

/** Identifies an API resource. */
export interface Resource {
  /** Empty for the core group. */
  readonly group: string;
  /** For example `v1`. */
  readonly version: string;
  /** The name in URLs and RBAC rules, such as `pods`. */
  readonly plural: string;
  /** The `kind` of its objects, such as `Pod`. */
  readonly kind: string;
  /** False for cluster-wide resources, such as nodes. */
  readonly namespaced: boolean;
}

/** Names one object of a resource. */
export interface ObjectReference {
  /** Required for namespaced resources. */
  readonly namespace?: string | undefined;
  readonly name: string;
}

/** What every request accepts: a signal and a time limit. */
export interface CallOptions {
  /** Cancels the request, which then rejects with the reason `ClientAborted`. */
  readonly signal?: AbortSignal | undefined;
  /** Time limit of the request. Default: 30,000; for a watch, `timeoutSeconds` plus 15 seconds. */
  readonly timeoutMilliseconds?: number | undefined;
}

/** How the server checks and records a write. */
export interface WriteOptions extends CallOptions {
  /** The writer's name in `managedFields`. Default: the client's `fieldManager`. */
  readonly fieldManager?: string | undefined;
  /** The server checks the request but stores nothing. Default: false. */
  readonly dryRun?: boolean | undefined;
  /**
   * How the server treats unknown fields. Use `Strict` for hand-written objects. Default: the
   * server's, `Warn`.
   */
  readonly fieldValidation?: 'Ignore' | 'Warn' | 'Strict' | undefined;
}

/** Which objects a list returns, in which page and at which version. */
export interface ListOptions extends CallOptions {
  /** Namespace to list. Default: all. */
  readonly namespace?: string | undefined;
  /** Label selector, such as `app=shop,tier!=db`. Default: none. */
  readonly labelSelector?: string | undefined;
  /** Field selector, such as `spec.nodeName=worker-1`. Default: none. */
  readonly fieldSelector?: string | undefined;
  /** Maximum number of objects per page. Default: no limit; 500 for `listAll`. */
  readonly limit?: number | undefined;
  /** The `continue` token of the previous page. Default: start with the first page. */
  readonly continue?: string | undefined;
  /** The version to list at; see `resourceVersionMatch`. Default: the most recent. */
  readonly resourceVersion?: string | undefined;
  /**
   * How `resourceVersion` is matched. Default: exactly if there is a `limit`, otherwise not older.
   */
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan' | undefined;
  /**
   * Asks only for the `metadata` of each object, which then has the kind `PartialObjectMetadata`. A
   * server that cannot do that sends whole objects. Default: false.
   */
  readonly metadataOnly?: boolean | undefined;
}

/** One page of a list. `continue` is set if there are more pages. */
export interface ListResult<T> {
  /** The objects that match. */
  readonly items: readonly T[];
  /** The version of the list. Start a watch from it. */
  readonly resourceVersion: string;
  readonly continue?: string | undefined;
}

/** Which objects a watch follows, from which version and for how long. */
export interface WatchOptions extends CallOptions {
  /** Namespace to watch. Default: all. */
  readonly namespace?: string | undefined;
  /** Label selector, such as `app=shop,tier!=db`. Default: none. */
  readonly labelSelector?: string | undefined;
  /** Field selector, such as `spec.nodeName=worker-1`. Default: none. */
  readonly fieldSelector?: string | undefined;
  /**
   * Reports the changes after this version. Default: start with an `ADDED` event for every existing
   * object.
   */
  readonly resourceVersion?: string | undefined;
  /** The server ends the watch after this many seconds. Default: 600. */
  readonly timeoutSeconds?: number | undefined;
  /**
   * Rejects with `ClientTimeout` if nothing arrives for this long, not even a bookmark. Default: no
   * limit.
   */
  readonly idleMilliseconds?: number | undefined;
  /**
   * Also rejects with `ClientTimeout` when a request of this client, other than a watch, times out.
   * What has cut off that request may have cut off the watch too. Default: false.
   */
  readonly sharesTimeouts?: boolean | undefined;
  /**
   * Whether the client repeats a start that is throttled or loses its connection. A cache sets it
   * to false, to learn at once that it is falling behind. Default: true.
   */
  readonly retry?: boolean | undefined;
}

/** A change to an object, or a bookmark to resume the watch from. */
export type WatchEvent<T> =
  | { readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'; readonly object: T }
  | { readonly type: 'BOOKMARK'; readonly resourceVersion: string | undefined };

/**
 * A patch and its type. For a precondition, put `metadata.resourceVersion` (and `metadata.uid`) in
 * the body of a merge or strategic patch. If it is stale, the call rejects with a `KubeError` of
 * reason `Conflict`.
 *
 * `apply` is server-side apply, and creates the object if it is missing. The body contains every
 * field that the `fieldManager` wants to own; omitting a field that was applied earlier releases
 * it. Changing a field that another manager owns fails with a `Conflict` whose causes name the
 * field and its owner, unless `force` is set.
 */
export type Patch =
  | { readonly type: 'merge'; readonly body: object }
  | { readonly type: 'strategic'; readonly body: object }
  | { readonly type: 'json'; readonly body: readonly object[] }
  | { readonly type: 'apply'; readonly body: object; readonly force?: boolean | undefined };

/**
 * A subresource that can be written. `approval` is for CertificateSigningRequests, and `resize` is
 * for running pods.
 */
export type Subresource = 'status' | 'approval' | 'resize';

/** The preconditions of a deletion, its grace period and what happens to dependents. */
export interface DeleteOptions extends WriteOptions {
  /**
   * Deletes the object only if it has this UID or resourceVersion; otherwise rejects with the
   * reason `Conflict`.
   */
  readonly preconditions?:
    | { readonly uid?: string | undefined; readonly resourceVersion?: string | undefined }
    | undefined;
  /**
   * Time that a pod gets to terminate; 0 deletes it immediately. Default: the pod's own grace
   * period.
   */
  readonly gracePeriodSeconds?: number | undefined;
  /**
   * Whether dependents are deleted after the object, before it, or not at all. Default: the
   * server's choice for the resource.
   */
  readonly propagationPolicy?: 'Background' | 'Foreground' | 'Orphan' | undefined;
}

/** Which pod an eviction may hit, and how long it gets to terminate. */
export interface EvictOptions extends CallOptions {
  /** The pod's UID, so that a newer pod with the same name is never evicted. */
  readonly uid?: string | undefined;
  /** Time that the pod gets to terminate. Default: the pod's own grace period. */
  readonly gracePeriodSeconds?: number | undefined;
  /** The server checks the eviction but does not delete the pod. Default: false. */
  readonly dryRun?: boolean | undefined;
}

/**
 * A Kubernetes client that works with plain JSON. Methods reject only with a `KubeError`. Objects
 * are returned as the server sent them, with `apiVersion` and `kind` filled in on list items and
 * watch events.
 */
export interface KubeClient {
  /** Reads one object from the server. Rejects with the reason `NotFound` if there is none. */
  get<T extends KubeObject>(
    resource: Resource,
    reference: ObjectReference,
    options?: CallOptions,
  ): Promise<T>;
  /** One page. */
  list<T extends KubeObject>(resource: Resource, options?: ListOptions): Promise<ListResult<T>>;
  /** Ends when the server ends it; throws when it breaks. */
  watch<T extends KubeObject>(
    resource: Resource,
    options?: WatchOptions,
  ): AsyncIterable<WatchEvent<T>>;
  /**
   * Resolves with the stored object. Rejects with the reason `AlreadyExists` if the name is taken.
   */
  create<T extends KubeObject>(resource: Resource, object: T, options?: WriteOptions): Promise<T>;
  /**
   * Replaces the whole object: only for objects read as raw JSON an instant ago, with their
   * resourceVersion.
   */
  replace<T extends KubeObject>(
    resource: Resource,
    object: T,
    options?: WriteOptions & { readonly subresource?: Subresource | undefined },
  ): Promise<T>;
  /**
   * Resolves with the stored object. A `metadata.resourceVersion` in the patch is its precondition.
   */
  patch<T extends KubeObject>(
    resource: Resource,
    reference: ObjectReference,
    patch: Patch,
    options?: WriteOptions & { readonly subresource?: Subresource | undefined },
  ): Promise<T>;
  /** Resolves when the deletion was accepted. Finalizers or a grace period may keep the object. */
  delete(resource: Resource, reference: ObjectReference, options?: DeleteOptions): Promise<void>;
  /** Resolves when the eviction was accepted; the pod may still be there. */
  evict(reference: ObjectReference, options?: EvictOptions): Promise<void>;
  /** Assigns a pod that has no node yet to one, as a scheduler does. */
  bind(reference: ObjectReference, nodeName: string, options?: WriteOptions): Promise<void>;
  /** The unchecked answer of `/version`. Other implementations may lack it. */
  version?(options?: CallOptions): Promise<{ readonly gitVersion?: unknown }>;
}
