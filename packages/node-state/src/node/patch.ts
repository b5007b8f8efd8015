import { type Condition, marks, type Node, resources, type Taint } from '@gardener-inplace/api';
import type { PatchWrite } from '../objects/write.js';
import { mergeCondition } from './condition.js';
import { hasRetryRequest, inPlaceCondition } from './marks.js';
import { taintOwnerAnnotation } from './taints.js';

/** One patch of one node. `metadata.resourceVersion` in the body is its precondition. */
export interface NodePatch {
  /** Status patches are strategic merges (conditions merge by type), others JSON merges. */
  readonly subresource: 'status' | undefined;
  readonly body: object;
}

/** The changes that effects ask for, before they are compared with the node. */
export interface Draft {
  readonly labels: Record<string, string | null>;
  readonly annotations: Record<string, string | null>;
  unschedulable: boolean | undefined;
  taints: readonly Taint[] | undefined;
  condition: Condition | undefined;
}

/** The patch for the changes that the node does not have yet. Undefined if there are none. */
export function buildPatch(node: Node, draft: Draft): NodePatch | undefined {
  const spec = buildSpecPatch(node, draft);
  const hasSpec = spec !== undefined;
  // A merge would change only the first of two conditions, and the request would stay for ever.
  const removal =
    draft.condition !== undefined && hasRetryRequest(node)
      ? [{ type: marks.inPlaceCondition, $patch: 'delete' }]
      : [];
  const hasCondition =
    draft.condition !== undefined &&
    (draft.condition.reason !== inPlaceCondition(node)?.reason || removal.length > 0);
  // The status subresource ignores `spec`, so the cordon and the taint are not written and must not
  // get an owner.
  if (hasCondition && hasSpec) delete draft.annotations[marks.cordonOwner];
  if (hasCondition && draft.taints !== undefined && draft.annotations[taintOwnerAnnotation]) {
    draft.annotations[taintOwnerAnnotation] = '';
  }
  const labels = changed(draft.labels, node.metadata?.labels ?? {});
  const annotations = changed(draft.annotations, node.metadata?.annotations ?? {});
  const metadata: { resourceVersion?: string; labels?: object; annotations?: object } = {};
  if (node.metadata?.resourceVersion !== undefined) {
    metadata.resourceVersion = node.metadata.resourceVersion;
  }
  if (labels !== undefined) metadata.labels = labels;
  if (annotations !== undefined) metadata.annotations = annotations;
  if (hasCondition) {
    return {
      subresource: 'status',
      body: {
        metadata,
        status: {
          conditions: [...removal, mergeCondition(inPlaceCondition(node), draft.condition!)],
        },
      },
    };
  }
  if (labels === undefined && annotations === undefined && !hasSpec) return undefined;
  return { subresource: undefined, body: hasSpec ? { metadata, spec } : { metadata } };
}

function buildSpecPatch({ spec }: Node, { unschedulable, taints }: Draft): object | undefined {
  const hasCordon = unschedulable !== undefined && unschedulable !== (spec?.unschedulable ?? false);
  if (!hasCordon && taints === undefined) return undefined;
  const cordon = hasCordon ? { unschedulable } : {};
  if (taints === undefined) return cordon;
  return { ...cordon, taints: taints.length === 0 ? null : taints };
}

function changed(
  wanted: Readonly<Record<string, string | null>>,
  have: Readonly<Record<string, string>>,
): object | undefined {
  let different: Record<string, string | null> | undefined;
  for (const key in wanted) {
    const value = wanted[key] ?? null;
    if (value === (have[key] ?? null)) continue;
    different ??= {};
    different[key] = value;
  }
  return different;
}

export const nodePatch = ({ metadata }: Node, { subresource, body }: NodePatch): PatchWrite => {
  const { nodes: resource } = resources;
  const object = { name: metadata?.name ?? '' };
  return subresource === undefined
    ? { store: 'target', resource, object, verb: 'patch', type: 'merge', body }
    : { store: 'target', resource, object, verb: 'patch', type: 'strategic', subresource, body };
};
