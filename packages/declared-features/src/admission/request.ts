// Defines the inputs of `admit`: the request, and the cached nodes that it is checked against.
import type { Node } from '@gardener-inplace/api';

/** The part of an AdmissionReview's request that the plugin reads. */
export interface AdmissionRequest {
  /** `CREATE`, `UPDATE`, `DELETE` or `CONNECT`. */
  readonly operation: string;
  /** Plural name: `pods`, `resourceslices`. */
  readonly resource: string;
  /** Empty or absent for the object itself. */
  readonly subresource?: string | null;
  /** The object to store. */
  readonly object?: unknown;
  /** The stored object, for an update. */
  readonly oldObject?: unknown;
}

/** Looks up cached nodes by name: a `Map` or a `NodeFeatureIndex`. */
export interface ClusterNodes<N = Node> {
  get(name: string): N | undefined;
  values(): Iterable<N>;
}

/** The cached nodes that `admit` looks up, and whether they are complete. */
export interface AdmissionState<N = Node> {
  /** Finds a node by name. */
  readonly nodes: ClusterNodes<N>;
  /**
   * Whether the node cache has synced. Upstream waits up to ten seconds for that; here the caller
   * does the waiting. Default: synced.
   */
  readonly isReady?: boolean;
}
