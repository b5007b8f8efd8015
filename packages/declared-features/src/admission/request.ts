import type { Node } from '@gardener-inplace/api';

/** The part of an AdmissionReview's request that the plugin reads. */
export interface AdmissionRequest {
  readonly operation: string;
  /** Plural name: `pods`, `resourceslices`. */
  readonly resource: string;
  /** Empty or absent for the object itself. */
  readonly subresource?: string | null;
  readonly object?: unknown;
  readonly oldObject?: unknown;
}

/** Looks up cached nodes by name: a `Map` or a `NodeFeatureIndex`. */
export interface ClusterNodes<N = Node> {
  get(name: string): N | undefined;
  values(): Iterable<N>;
}

/** What `admit` knows about the cluster. */
export interface AdmissionState<N = Node> {
  readonly nodes: ClusterNodes<N>;
  /** Whether the node cache has synced. Upstream waits up to ten seconds for that; here the caller does the waiting. Default: synced. */
  readonly isReady?: boolean;
}
