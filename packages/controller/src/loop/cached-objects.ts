import type { Node, Pod } from '@gardener-inplace/api';
import { registryFor, requiredForScheduling, type Requirement } from '@gardener-inplace/declared-features';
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

type Volumes = NonNullable<Pod['spec']>['volumes'];

/** Turns a pod from the API server into what the cache stores. */
export type PodReader = (pod: Pod) => CheckedObject<Pod>;

/**
 * Keeps what plans read.
 *
 * @param schedulerVersion if given, a pod that needs declared features keeps what they are inferred from: its whole spec, and the
 * device resources in its status.
 */
export const createPodReader = (schedulerVersion: string | undefined): PodReader =>
  podReader((pod) => (schedulerVersion === undefined ? undefined : requiredForScheduling(pod, schedulerVersion)), false);

/** Also keeps what `checkDrain` reads. The scheduler's version may change, so every known feature counts, and none as retired. */
export function createDrainCheckPodReader(): PodReader {
  const newest = registryFor('1.999.0');
  return podReader((pod) => requiredForScheduling(pod, '1.0.0', newest), true);
}

/** Of volumes whose data a drain loses or leaves behind, only the name and the type. */
const localVolumesOf = ({ spec }: Pod) =>
  (spec?.volumes ?? []).flatMap((volume) =>
    ['emptyDir', 'ephemeral', 'hostPath'].filter((type) => volume[type] !== undefined).map((type) => ({ name: volume.name, [type]: {} })),
  );

function podReader(featuresOf: (pod: Pod) => Requirement | undefined, keepsLocalVolumes: boolean): PodReader {
  const [shared, sharedNodeName] = [createInterner(), createInterner()];
  const withLocalVolumes = (kept: Volumes, pod: Pod = {}): Volumes => {
    const local = keepsLocalVolumes ? localVolumesOf(pod) : [];
    if (local.length === 0) return kept;
    const names = new Set(local.map(({ name }) => name));
    const others = kept?.filter(({ name }) => !names.has(name)) ?? [];
    return shared([...others, ...local.map((volume) => kept?.find(({ name }) => name === volume.name) ?? volume)]);
  };
  return (pod) => {
    const checked = readObject('Pod', pod);
    const { metadata = {}, spec = {}, status } = trimPod(checked);
    const required = featuresOf(pod);
    const isNeedy = required?.ok === true && required.value.length > 0;
    const extraNodeAllocatableResources = isNeedy ? pod.status?.extraNodeAllocatableResources : undefined;
    const value = {
      metadata: {
        ...metadata,
        namespace: shared(metadata.namespace),
        labels: shared(metadata.labels),
        annotations: shared(metadata.annotations),
        ownerReferences: shared(metadata.ownerReferences),
      },
      spec: isNeedy
        ? checked.value?.spec
        : {
            ...spec,
            nodeName: sharedNodeName(spec.nodeName),
            tolerations: shared(spec.tolerations),
            volumes: withLocalVolumes(spec.volumes, checked.value),
          },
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
