// Compares the changes that effects ask for with the node, and builds a patch of the difference.
import { type Condition, marks, type Node, resources, type Taint } from '@gardener-inplace/api';
import type { PatchWrite } from '../objects/write.js';
import { mergeCondition } from './condition.js';
import { hasRetryRequest, inPlaceCondition } from './marks.js';
import { noTaintOwner, taintOwnerAnnotation } from './taints.js';

/** One patch of one node. `metadata.resourceVersion` in the body is its precondition. */
export interface NodePatch {
  /** Status patches are strategic merges (conditions merge by type), others JSON merges. */
  readonly subresource: 'status' | undefined;
  readonly body: object;
}

/** New values of labels or annotations. Null removes the key. */
type Changes = Record<string, string | null>;

/** The changes that effects ask for, before they are compared with the node. */
export interface Draft {
  readonly labels: Changes;
  readonly annotations: Changes;
  unschedulable: boolean | undefined;
  taints: readonly Taint[] | undefined;
  condition: Condition | undefined;
}

interface MetadataPatch {
  resourceVersion?: string;
  labels?: Changes;
  annotations?: Changes;
}

interface SpecPatch {
  unschedulable?: boolean;
  taints?: readonly Taint[] | null;
}

/**
 * Builds the patch for the changes that the node does not have yet, or returns undefined if there
 * are none. If the condition changes, the patch goes to the status subresource and leaves the spec
 * to a later patch.
 */
export function buildPatch(node: Node, draft: Draft): NodePatch | undefined {
  const spec = buildSpecPatch(node, draft);
  const conditions = buildConditionsPatch(node, draft.condition);

  if (conditions !== undefined) {
    const annotations = spec === undefined ? draft.annotations : withoutOwnersOfSpec(draft);
    const metadata = buildMetadataPatch(node, draft.labels, annotations);
    return { subresource: 'status', body: { metadata, status: { conditions } } };
  }

  const metadata = buildMetadataPatch(node, draft.labels, draft.annotations);
  if (spec !== undefined) return { subresource: undefined, body: { metadata, spec } };

  const hasChanges = metadata.labels !== undefined || metadata.annotations !== undefined;
  return hasChanges ? { subresource: undefined, body: { metadata } } : undefined;
}

/** Adds the address and the patch type that a client needs to send the patch. */
export function nodePatch({ metadata }: Node, { subresource, body }: NodePatch): PatchWrite {
  const resource = resources.nodes;
  const object = { name: metadata?.name ?? '' };
  return subresource === undefined
    ? { store: 'target', resource, object, verb: 'patch', type: 'merge', body }
    : { store: 'target', resource, object, verb: 'patch', type: 'strategic', subresource, body };
}

function buildSpecPatch(node: Node, { unschedulable, taints }: Draft): SpecPatch | undefined {
  const isCordoned = node.spec?.unschedulable ?? false;
  const changesCordon = unschedulable !== undefined && unschedulable !== isCordoned;
  if (!changesCordon && taints === undefined) return undefined;

  const spec: SpecPatch = {};
  if (changesCordon) spec.unschedulable = unschedulable;
  if (taints !== undefined) spec.taints = taints.length === 0 ? null : taints;
  return spec;
}

/** Returns the entries for `status.conditions`, or undefined if the condition needs no change. */
function buildConditionsPatch(
  node: Node,
  wanted: Condition | undefined,
): readonly unknown[] | undefined {
  if (wanted === undefined) return undefined;

  const existing = inPlaceCondition(node);
  if (hasRetryRequest(node)) {
    // A retry request may be a second condition of the same type. A merge would change only the
    // first, and the request would stay forever. So all are deleted first.
    return [{ type: marks.inPlaceCondition, $patch: 'delete' }, mergeCondition(existing, wanted)];
  }
  return wanted.reason === existing?.reason ? undefined : [mergeCondition(existing, wanted)];
}

/**
 * Returns the draft's annotations for a status patch. The status subresource ignores `spec`, so the
 * cordon and the taint are not written, and must not get an owner yet.
 */
function withoutOwnersOfSpec(draft: Draft): Changes {
  const { [marks.cordonOwner]: _, ...annotations } = draft.annotations;
  const namesTaintOwner = Boolean(annotations[taintOwnerAnnotation]);
  if (draft.taints !== undefined && namesTaintOwner) {
    annotations[taintOwnerAnnotation] = noTaintOwner;
  }
  return annotations;
}

function buildMetadataPatch(node: Node, labels: Changes, annotations: Changes): MetadataPatch {
  const metadata: MetadataPatch = {};
  if (node.metadata?.resourceVersion !== undefined) {
    metadata.resourceVersion = node.metadata.resourceVersion;
  }

  const changedLabels = findChanges(labels, node.metadata?.labels ?? {});
  if (changedLabels !== undefined) metadata.labels = changedLabels;

  const changedAnnotations = findChanges(annotations, node.metadata?.annotations ?? {});
  if (changedAnnotations !== undefined) metadata.annotations = changedAnnotations;

  return metadata;
}

/** Returns the wanted values that differ from the existing ones, or undefined if none does. */
function findChanges(
  wanted: Changes,
  existing: Readonly<Record<string, string>>,
): Changes | undefined {
  let changes: Changes | undefined;
  for (const key in wanted) {
    const value = wanted[key] ?? null;
    if (value === (existing[key] ?? null)) continue;
    changes ??= {};
    changes[key] = value;
  }
  return changes;
}
