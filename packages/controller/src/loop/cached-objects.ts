// Trims nodes and pods before they are cached, so that a large cluster takes little memory.
import type { Node, Pod } from '@gardener-inplace/api';
import {
  registryFor,
  requiredForScheduling,
  type Requirement,
} from '@gardener-inplace/declared-features';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { createPodReader, readObject } from '@gardener-inplace/rollout/reading';

/** Turns a pod from the API server into what the cache stores. */
export type PodReader = (pod: Pod) => CheckedObject<Pod>;

// With the registry of a far future release and a scheduler of the distant past, every known
// feature counts, and none is retired.
const futureVersion = '1.999.0';
const pastVersion = '1.0.0';

/**
 * Creates a reader that keeps the fields that plans read.
 *
 * @param schedulerVersion if given, a pod that needs declared features also keeps the fields that
 *   they are inferred from.
 */
export function createPlanPodReader(schedulerVersion: string | undefined): PodReader {
  return createPodReader({
    needsFeatures: (pod) =>
      schedulerVersion !== undefined && hasFeatures(requiredForScheduling(pod, schedulerVersion)),
  });
}

/**
 * Creates a reader that also keeps the fields that `checkDrain` reads, except those for finding
 * free capacity. The scheduler's version may change, so it considers every known feature.
 */
export function createDrainCheckPodReader(): PodReader {
  const allFeatures = registryFor(futureVersion);
  return createPodReader({
    keepsLocalVolumes: true,
    keepsPlacement: false,
    needsFeatures: (pod) => hasFeatures(requiredForScheduling(pod, pastVersion, allFeatures)),
  });
}

function hasFeatures(requirement: Requirement): boolean {
  return requirement.ok && requirement.value.length > 0;
}

/** Returns whether two versions of a cached pod differ in more than their resourceVersion. */
export function hasPodChanged(before: CheckedObject<Pod>, after: CheckedObject<Pod>): boolean {
  return serializeWithoutVersion(before) !== serializeWithoutVersion(after);
}

function serializeWithoutVersion({ value, metadata }: CheckedObject<Pod>): string {
  return JSON.stringify({ ...value, metadata: { ...metadata, resourceVersion: '' } });
}

/** The status as the API server sends it. Our type leaves out the images. */
type StatusWithImages = NonNullable<Node['status']> & { readonly images?: unknown };

/**
 * Checks a node, and drops its list of images, which is most of its size. The other fields stay,
 * because a custom `order` of the policy may read them.
 */
export function readNode(node: Node): CheckedObject<Node> {
  const { images, ...status }: StatusWithImages = node.status ?? {};
  return readObject('Node', images === undefined ? node : { ...node, status });
}
