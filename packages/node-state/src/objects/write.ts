import type { ResourceType } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';

/** Names the object that a write is about. */
export interface ObjectName {
  readonly namespace?: string | undefined;
  readonly name: string;
}

/**
 * Which API server holds the object: machines live in the control cluster, nodes and pods in the
 * target cluster.
 */
export type Store = 'control' | 'target';

export interface Addressed {
  /** The API server to send it to: `control` has the machines, `target` the nodes and pods. */
  readonly store: Store;
  readonly resource: ResourceType;
  readonly object: ObjectName;
}

/**
 * One PATCH request: the object to send it to, and its `type`, `subresource` and `body`. Send the
 * body unchanged and with that type. As a merge patch, a `strategic` body would delete the node's
 * other conditions.
 */
export type PatchWrite = Addressed & {
  readonly verb: 'patch';
  readonly type: 'merge' | 'strategic';
  readonly subresource?: 'status';
  readonly body: object;
};

/** As a merge patch, but conditions merge by type, as the API server does for nodes. */
export function strategicPatch(target: object, patch: object): object {
  const merged = mergePatch(target, patch) as {
    status?: { conditions?: readonly { readonly type: string }[] };
  };
  const before = (target as typeof merged).status?.conditions ?? [];
  const wanted = (patch as typeof merged).status?.conditions;
  if (wanted === undefined) return merged;
  const kept = before.filter(({ type }) => !wanted.some((condition) => condition.type === type));
  const conditions = [...kept, ...wanted.filter((condition) => !('$patch' in condition))];
  return { ...merged, status: { ...merged.status, conditions } };
}
