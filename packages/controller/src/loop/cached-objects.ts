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

const isNeedy = (required: Requirement): boolean => required.ok && required.value.length > 0;

/**
 * Keeps what plans read.
 *
 * @param schedulerVersion if given, a pod that needs declared features keeps what they are inferred
 *   from.
 */
export const createPlanPodReader = (schedulerVersion: string | undefined): PodReader =>
  createPodReader({
    needsFeatures: (pod) =>
      schedulerVersion !== undefined && isNeedy(requiredForScheduling(pod, schedulerVersion)),
  });

/**
 * Also keeps what `checkDrain` reads, except what it needs to look for free capacity. The
 * scheduler's version may change, so every known feature counts, and none as retired.
 */
export function createDrainCheckPodReader(): PodReader {
  const newest = registryFor('1.999.0');
  return createPodReader({
    keepsLocalVolumes: true,
    keepsPlacement: false,
    needsFeatures: (pod) => isNeedy(requiredForScheduling(pod, '1.0.0', newest)),
  });
}

/** Whether two versions of a cached pod differ in more than their version. */
export const hasPodChanged = (before: CheckedObject<Pod>, after: CheckedObject<Pod>): boolean =>
  serializeWithoutVersion(before) !== serializeWithoutVersion(after);

const serializeWithoutVersion = ({ value, metadata }: CheckedObject<Pod>): string =>
  JSON.stringify({ ...value, metadata: { ...metadata, resourceVersion: '' } });

/**
 * Drops the list of images, which is most of a node. The rest stays, because a custom `order` of
 * the policy may read it.
 */
export function readNode(node: Node): CheckedObject<Node> {
  const { images, ...status } = (node.status ?? {}) as NonNullable<Node['status']> & {
    readonly images?: unknown;
  };
  return readObject('Node', images === undefined ? node : { ...node, status });
}
