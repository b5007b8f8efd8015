// Sorts pods into classes by the features that they need. Thousands of pods fall into a few
// classes, so the preflight can reason about classes instead of pods.
//
// What a pod needs depends on the version of the component that asks. Versions that know and have
// retired the same features give the same answer, and form one version group.
import type { Input, Pod, Result } from '@gardener-inplace/api';
import { requiredForScheduling } from '../inference.js';
import type { Registry } from '../registry/registry.js';
import { registryFor } from '../registry/releases.js';
import { retiredFeatures } from '../registry/retirement.js';
import type { NodeFeatures } from './node-features.js';

/**
 * The features that the pods of a class need, with one list for each version group. Pods with equal
 * needs share one object, so classes can be compared by identity.
 */
export type PodClass = readonly (readonly string[])[];

/** Finds the class of a pod, and the version group of a kubelet. */
export interface PodClassifier {
  /** The value is undefined if the pod needs no feature. Returns an error if inference fails. */
  classify(pod: Input<Pod>): Result<PodClass | undefined>;
  /** Returns an index into a `PodClass`. A kubelet of unknown version gets the scheduler's. */
  versionGroupOf(kubeletVersion: string | undefined): number;
}

/** The version that represents a group in inference, with the features that it knows. */
interface VersionGroup {
  readonly version: string;
  readonly registry: Registry;
}

/** @internal */
export const schedulerVersionGroup = 0;

/** Creates the classifier for a cluster that runs these versions. @internal */
export function createPodClassifier(
  schedulerVersion: string,
  kubeletVersions: Iterable<string>,
  customRegistry: Registry | undefined,
): PodClassifier {
  const groups: VersionGroup[] = [];
  const indexByKey = new Map<string, number>();
  const indexByVersion = new Map<string, number>();
  // The scheduler comes first, so that its index is `schedulerVersionGroup`.
  for (const version of [schedulerVersion, ...kubeletVersions]) {
    const group = { version, registry: customRegistry ?? registryFor(version) };
    const key = versionGroupKey(group);
    const index = indexByKey.get(key) ?? groups.length;
    if (index === groups.length) groups.push(group);
    indexByKey.set(key, index);
    indexByVersion.set(version, index);
  }

  function versionGroupOf(kubeletVersion: string | undefined): number {
    if (kubeletVersion === undefined) return schedulerVersionGroup;
    return indexByVersion.get(kubeletVersion) ?? schedulerVersionGroup;
  }

  const classes = new Map<string, PodClass>();
  return { versionGroupOf, classify: (pod) => classifyPod(pod, groups, classes) };
}

/** Returns equal keys for versions that require the same. */
function versionGroupKey({ version, registry }: VersionGroup): string {
  return JSON.stringify([registry.names, retiredFeatures(version, registry)]);
}

/** Infers the class of a pod, and adds it to `classes` if it is new. */
function classifyPod(
  pod: Input<Pod>,
  groups: readonly VersionGroup[],
  classes: Map<string, PodClass>,
): Result<PodClass | undefined> {
  const requiredByGroup: (readonly string[])[] = [];
  for (const { version, registry } of groups) {
    const required = requiredForScheduling(pod, version, registry);
    if (!required.ok) return required;
    requiredByGroup.push(required.value);
  }
  if (requiredByGroup.every((names) => names.length === 0)) return { ok: true, value: undefined };

  const key = JSON.stringify(requiredByGroup);
  const podClass = classes.get(key) ?? shareEqualLists(requiredByGroup);
  classes.set(key, podClass);
  return { ok: true, value: podClass };
}

/** Returns the class with one array for all of its lists that are equal. */
function shareEqualLists(podClass: PodClass): PodClass {
  const lists = new Map<string, readonly string[]>();
  return podClass.map((list) => {
    const key = JSON.stringify(list);
    const shared = lists.get(key) ?? list;
    lists.set(key, shared);
    return shared;
  });
}

/** Lists the features that the scheduler or the kubelet requires and the node lacks. @internal */
export function missingOnNode(
  podClass: PodClass,
  node: NodeFeatures,
  classifier: PodClassifier,
): readonly string[] {
  const required = podClass[schedulerVersionGroup] ?? [];
  const missingForScheduler = required.filter((name) => !node.declared.has(name));
  return [...new Set([...missingForScheduler, ...missingForKubelet(podClass, node, classifier)])];
}

/** Lists the features for whose lack the node's kubelet would reject such a pod. @internal */
export function missingForKubelet(
  podClass: PodClass,
  node: NodeFeatures,
  classifier: PodClassifier,
): readonly string[] {
  if (!node.checksPods) return [];
  const required = podClass[classifier.versionGroupOf(node.version)] ?? [];
  return required.filter((name) => !node.declared.has(name));
}
