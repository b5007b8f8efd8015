import type { Input, Pod } from '@gardener-inplace/api';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { plainList, readObject } from '../objects/read.js';
import { deviceFields, groupAnnotation, identifyJob } from './jobs.js';
import { schedulingFailure } from './placement.js';
import { safeToEvictAnnotations } from './risks.js';
import { placementFields } from './room/needs.js';
import { trimPod } from './trim-pod.js';

/** What `createPodReader` keeps beyond the fields of `trimPod`. */
export interface PodReaderOptions {
  /**
   * Keeps what `explain` and `checkDrain` read too: the names of local volumes, and the devices and
   * age of jobs. Default: false.
   */
  readonly keepsLocalVolumes?: boolean | undefined;
  /**
   * Keeps what `checkDrain` needs to place a pod, and the scheduler's reason for `explain`.
   * Default: as `keepsLocalVolumes`.
   */
  readonly keepsPlacement?: boolean | undefined;
  /**
   * Such a pod keeps what declared features are inferred from: its whole spec, and the device
   * resources in its status. Default: none.
   */
  readonly needsFeatures?: ((pod: Pod) => boolean) | undefined;
}

/** Lists are sorted by name, so replicas arrive together and a small table finds most repeats. */
const maximumShared = 10_000;
const maximumSharedCharacters = 1_000_000;

/**
 * Returns a function that replaces a value with an equal one that it has seen recently, so that
 * replicas share one copy.
 */
function createInterner(): <T>(value: T) => T {
  const interned = new Map<string, unknown>();
  let characters = 0;
  return <T>(value: T): T => {
    if (value === undefined) return value;
    const key = JSON.stringify(value);
    const known = interned.get(key);
    if (known !== undefined) return known as T;
    if (interned.size >= maximumShared || characters >= maximumSharedCharacters) {
      interned.clear();
      characters = 0;
    }
    interned.set(key, value);
    characters += key.length;
    return value;
  };
}

type Annotations = Readonly<Record<string, string>> | undefined;
type Volumes = NonNullable<Pod['spec']>['volumes'];

/** Of volumes whose data a drain loses or leaves behind, only the name, the type and the medium. */
const trimLocalVolumes = ({ spec }: Pod) =>
  (spec?.volumes ?? []).flatMap((volume) =>
    ['emptyDir', 'ephemeral', 'hostPath']
      .filter((type) => volume[type] !== undefined)
      .map((type) => ({
        name: volume.name,
        [type]:
          type === 'emptyDir' && volume.emptyDir?.medium ? { medium: volume.emptyDir.medium } : {},
      })),
  );

const checkedAnnotations = [...safeToEvictAnnotations, groupAnnotation];

function withCheckedAnnotations(kept: Annotations, all: Annotations): Annotations {
  const more = checkedAnnotations.flatMap((key) =>
    all?.[key] === undefined ? [] : [[key, all[key]] as const],
  );
  return more.length === 0 ? kept : { ...kept, ...Object.fromEntries(more) };
}

/**
 * Returns a function that checks and trims pods for a cache or a long list. Replicas share their
 * equal parts, so do not modify a result.
 *
 * @example
 * const read = createPodReader();
 * informer.on('update', (pod) => pods.set(pod.metadata.uid, read(pod)));
 */
export function createPodReader(
  options: PodReaderOptions = {},
): (pod: Input<Pod>) => CheckedObject<Pod> {
  const { keepsLocalVolumes, keepsPlacement = keepsLocalVolumes, needsFeatures } = options;
  const shared = createInterner();
  const sharedNodeName = createInterner();
  const withLocalVolumes = (kept: Volumes, pod: Pod = {}): Volumes => {
    const local = keepsLocalVolumes ? trimLocalVolumes(pod) : [];
    if (local.length === 0) return kept;
    const names = new Set(local.map(({ name }) => name));
    const others = kept?.filter(({ name }) => !names.has(name)) ?? [];
    const keptByName = new Map(kept?.map((volume) => [volume.name, volume]));
    return shared([...others, ...local.map((volume) => keptByName.get(volume.name) ?? volume)]);
  };
  return (given) => {
    const pod = needsFeatures === undefined ? undefined : plainList<Pod>('Pod', [given])[0];
    const checked = readObject('Pod', given);
    const { metadata = {}, spec = {}, status: trimmed } = trimPod(checked);
    const whole = keepsPlacement ? checked.value : undefined;
    const failure = whole && schedulingFailure(whole);
    const status = failure
      ? { ...trimmed, conditions: [...(trimmed?.conditions ?? []), failure] }
      : trimmed;
    const affinity: object | undefined = Reflect.get(spec, 'affinity');
    const isNeedy = pod !== undefined && needsFeatures?.(pod) === true;
    const extraNodeAllocatableResources = isNeedy
      ? pod.status?.extraNodeAllocatableResources
      : undefined;
    const job =
      keepsLocalVolumes && checked.value && identifyJob(checked.value) ? checked.value : undefined;
    const value = {
      metadata: {
        ...metadata,
        namespace: shared(metadata.namespace),
        labels: shared(metadata.labels),
        annotations: shared(
          keepsLocalVolumes
            ? withCheckedAnnotations(metadata.annotations, checked.metadata?.annotations)
            : metadata.annotations,
        ),
        ownerReferences: shared(metadata.ownerReferences),
      },
      spec: isNeedy
        ? checked.value?.spec
        : {
            ...spec,
            nodeName: sharedNodeName(spec.nodeName),
            tolerations: shared(spec.tolerations),
            nodeSelector: shared(spec.nodeSelector),
            affinity: shared(affinity),
            volumes: withLocalVolumes(spec.volumes, checked.value),
            ...(job && shared(deviceFields(job))),
            ...(whole && shared(placementFields(whole, affinity))),
          },
      status: shared(
        extraNodeAllocatableResources || job
          ? {
              ...status,
              ...(extraNodeAllocatableResources && { extraNodeAllocatableResources }),
              ...(job && { startTime: job.status?.startTime }),
            }
          : status,
      ),
    } as Pod & Pick<CheckedObject<Pod>, 'metadata'>;
    return { ...checked, value, metadata: value.metadata };
  };
}
