import type { Node, Pod } from '@gardener-inplace/api';
import { requiredForScheduling } from '@gardener-inplace/declared-features';
import { type CheckedObject, readObject, trimPod } from '@gardener-inplace/state-machine';

/** Lists are sorted by name, so replicas arrive together and a small table finds most repeats. */
const maximumShared = 10_000;
const maximumSharedCharacters = 1_000_000;

/** Returns a function that replaces a value with an equal one that it has seen recently, so that replicas share one copy. */
function createInterner(): <T>(value: T) => T {
  const seen = new Map<string, unknown>();
  let characters = 0;
  return <T>(value: T): T => {
    if (value === undefined) return value;
    const key = JSON.stringify(value);
    const known = seen.get(key);
    if (known !== undefined) return known as T;
    if (seen.size >= maximumShared || characters >= maximumSharedCharacters) {
      seen.clear();
      characters = 0;
    }
    seen.set(key, value);
    characters += key.length;
    return value;
  };
}

/**
 * Returns the function that turns a pod from the API server into what the cache stores.
 *
 * @param schedulerVersion if given, a pod that needs declared features keeps what they are inferred from: its whole spec, and the
 * device resources in its status.
 */
export function createPodReader(schedulerVersion: string | undefined): (pod: Pod) => CheckedObject<Pod> {
  const [shared, sharedNodeName] = [createInterner(), createInterner()];
  const needsFeatures = (pod: Pod): boolean => {
    const required = schedulerVersion === undefined ? undefined : requiredForScheduling(pod, schedulerVersion);
    return required?.ok === true && required.value.length > 0;
  };
  return (pod) => {
    const checked = readObject('Pod', pod);
    const { metadata = {}, spec = {}, status } = trimPod(checked);
    const isNeedy = needsFeatures(pod);
    const extraNodeAllocatableResources = isNeedy ? pod.status?.extraNodeAllocatableResources : undefined;
    const value = {
      metadata: {
        ...metadata,
        namespace: shared(metadata.namespace),
        labels: shared(metadata.labels),
        annotations: shared(metadata.annotations),
        ownerReferences: shared(metadata.ownerReferences),
      },
      spec: isNeedy ? checked.value?.spec : { ...spec, nodeName: sharedNodeName(spec.nodeName), tolerations: shared(spec.tolerations) },
      status: shared(extraNodeAllocatableResources ? { ...status, extraNodeAllocatableResources } : status),
    } as Pod & Pick<CheckedObject<Pod>, 'metadata'>;
    return { ...checked, value, metadata: value.metadata };
  };
}

/** Whether two versions of a cached pod differ in more than their version. */
export const hasPodChanged = (before: CheckedObject<Pod>, after: CheckedObject<Pod>): boolean => contentOf(before) !== contentOf(after);

const contentOf = ({ value, metadata }: CheckedObject<Pod>): string =>
  JSON.stringify({ ...value, metadata: { ...metadata, resourceVersion: '' } });

/** Drops the list of images, which is most of a node. The rest stays, because a custom `order` of the policy may read it. */
export function readNode(node: Node): CheckedObject<Node> {
  const { images, ...status } = (node.status ?? {}) as NonNullable<Node['status']> & { readonly images?: unknown };
  return readObject('Node', images === undefined ? node : { ...node, status });
}
