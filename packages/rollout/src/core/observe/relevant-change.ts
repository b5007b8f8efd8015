// Lets a caller skip the plan after a change to a Node that does not matter, such as a heartbeat.
import { marks, type Node } from '@gardener-inplace/api';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { readMarks, requireNode, suffixedKeys } from '@gardener-inplace/node-state/internal';
import { holdAnnotation } from '../../node/hold.js';
import { allocatableDevices } from './baseline.js';

/** As in machine-controller-manager, the values of these labels do not matter. */
const presenceOnlyMarks: readonly string[] = [marks.candidate, marks.selected];

/**
 * Whether a change to a node can affect a plan. Heartbeats, images, CPU, memory and unrelated
 * labels and annotations cannot. Of conditions only type and status count, and the reason of
 * `InPlaceUpdate`.
 *
 * @example if (hasRelevantChange(before, after)) queue.add(pool);
 */
export function hasRelevantChange(before: ObjectInput<Node>, after: ObjectInput<Node>): boolean {
  return (
    serializeRelevantFields(requireNode(before)) !== serializeRelevantFields(requireNode(after))
  );
}

function serializeRelevantFields(node: Node): string {
  const { metadata, spec, status } = node;
  return JSON.stringify([
    metadata?.uid,
    metadata?.deletionTimestamp,
    // This covers `spec.unschedulable` and the reason of the `InPlaceUpdate` condition.
    readMarks(node),
    metadata?.annotations?.[holdAnnotation],
    relevantMarkValues(metadata?.labels),
    relevantMarkValues(metadata?.annotations),
    // A node in several InPlacePools has its host report and staging annotations once for each
    // pool, under keys that end in the pool's name.
    suffixedKeys(node).map((key) => metadata?.annotations?.[key]),
    spec?.taints?.map(({ key, value, effect }) => [key, value, effect]),
    (status?.conditions ?? []).map(({ type, status: value }) => `${type}=${value}`).sort(),
    allocatableDevices(node),
    status?.nodeInfo?.kubeletVersion,
    status?.declaredFeatures,
    status?.volumesAttached?.map(({ name, devicePath }) => [name, devicePath]),
    status?.volumesInUse,
  ]);
}

function relevantMarkValues(
  labelsOrAnnotations: Readonly<Record<string, string>> | undefined,
): readonly (string | boolean | undefined)[] {
  return Object.values(marks).map((mark) => {
    const value = labelsOrAnnotations?.[mark];
    return presenceOnlyMarks.includes(mark) ? value !== undefined : value;
  });
}
