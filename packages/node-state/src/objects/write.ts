// The form of a patch that a caller sends, and a way to apply one without an API server.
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

/** Where a request goes. */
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

interface HasConditions {
  readonly status?: { readonly conditions?: readonly { readonly type: string }[] };
}

/**
 * Applies a strategic merge patch to a copy of a node. It works like a JSON merge patch, except
 * that conditions are replaced by type, and an entry with `$patch` only deletes those of its type.
 */
export function strategicPatch(target: object, patch: object): object {
  const merged = mergePatch(target, patch) as HasConditions;
  const patchEntries = (patch as HasConditions).status?.conditions;
  if (patchEntries === undefined) return merged;

  const existing = (target as HasConditions).status?.conditions ?? [];
  const untouched = existing.filter(
    ({ type }) => !patchEntries.some((entry) => entry.type === type),
  );
  const written = patchEntries.filter((entry) => !('$patch' in entry));
  return { ...merged, status: { ...merged.status, conditions: [...untouched, ...written] } };
}
