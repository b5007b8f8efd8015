// Reads pods into a form that takes little memory. The reader starts from the result of `trimPod`,
// adds back the fields that its options ask for, and lets replicas share their equal parts.
import type { Input, ObjectMeta, Pod, PodVolume } from '@gardener-inplace/api';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { plainList, readObject } from '../objects/read.js';
import { createInterner, type Interner } from './interner.js';
import { deviceFields } from './job-devices.js';
import { identifyJob, volcanoGroupAnnotation } from './jobs.js';
import { schedulingFailure } from './placement.js';
import { safeToEvictAnnotations } from './risks.js';
import { trimToSchedulingFields } from './room/requirements.js';
import { trimPod } from './trim-pod.js';

/** What `createPodReader` keeps beyond the fields that `planPool` reads. */
export interface PodReaderOptions {
  /**
   * Also keeps what `explain` and `checkDrain` read: the names of local volumes, and the devices
   * and age of jobs. Default: false.
   */
  readonly keepsLocalVolumes?: boolean | undefined;
  /**
   * Also keeps what `checkDrain` needs to find another node for a pod, and the scheduler's reason
   * for not placing a pod, which `explain` quotes. Default: the value of `keepsLocalVolumes`.
   */
  readonly keepsPlacement?: boolean | undefined;
  /**
   * Says whether a pod needs declared features. Such a pod keeps the fields that those features are
   * inferred from: its whole spec, and the device resources in its status. Default: no pod does.
   */
  readonly needsFeatures?: ((pod: Pod) => boolean) | undefined;
}

/** The options of one reader, and the values that its pods share. */
interface ReaderState extends PodReaderOptions {
  readonly intern: Interner;
  /**
   * Node names repeat throughout a list of pods. They have their own interner, because `intern`
   * forgets all its values whenever it is full.
   */
  readonly internNodeName: Interner;
}

/** The forms of one pod from which the reader builds its result. */
interface PodSource {
  /** The result of `trimPod`. */
  readonly trimmed: Pod;
  /** The pod with all its readable fields. It is empty if the pod as a whole is unreadable. */
  readonly whole: Pod;
  /** Whether the pod belongs to a job, and the options ask for the devices and age of jobs. */
  readonly keepsJobFields: boolean;
  /** Undefined if the pod needs no declared features. */
  readonly featureFields: FeatureFields | undefined;
}

/** The fields of a pod that its declared features are inferred from. */
interface FeatureFields {
  readonly spec: Pod['spec'];
  readonly extraNodeAllocatableResources: PodStatus['extraNodeAllocatableResources'];
}

type PodStatus = NonNullable<Pod['status']>;
type Annotations = ObjectMeta['annotations'];

/**
 * Returns a function that checks and trims pods for a cache or a long list. Replicas share their
 * equal parts, so do not modify a result. A result does not show which fields a client has dropped,
 * so read raw JSON if you check declared features.
 *
 * @example
 * const read = createPodReader();
 * informer.on('update', (pod) => pods.set(pod.metadata.uid, read(pod)));
 */
export function createPodReader(
  options: PodReaderOptions = {},
): (pod: Input<Pod>) => CheckedObject<Pod> {
  requireKnownKeys(options, ['keepsLocalVolumes', 'keepsPlacement', 'needsFeatures'], 'option');
  const { keepsLocalVolumes, keepsPlacement = keepsLocalVolumes, needsFeatures } = options;
  const reader: ReaderState = {
    keepsLocalVolumes,
    keepsPlacement,
    needsFeatures,
    intern: createInterner(),
    internNodeName: createInterner(),
  };
  return (input) => readPod(reader, input);
}

/** Checks one pod, and builds the parts of it that the reader keeps. */
function readPod(reader: ReaderState, input: Input<Pod>): CheckedObject<Pod> {
  const checked = readObject('Pod', input);
  const whole = checked.value ?? {};
  const source: PodSource = {
    trimmed: trimPod(checked),
    whole,
    keepsJobFields: reader.keepsLocalVolumes ? identifyJob(whole) !== undefined : false,
    featureFields: readFeatureFields(reader, input, whole),
  };

  const metadata = buildMetadata(reader, source, checked.metadata?.annotations);
  const spec = buildSpec(reader, source);
  const status = buildStatus(reader, source);

  // As in `trimPod`, absent fields are undefined rather than omitted, which `Pod` cannot express.
  const value = { metadata, spec, status } as Pod & Pick<CheckedObject<Pod>, 'metadata'>;
  return { ...checked, value, metadata: value.metadata };
}

/** Returns the fields to keep for a pod that needs declared features, or else undefined. */
function readFeatureFields(
  { needsFeatures }: ReaderState,
  input: Input<Pod>,
  whole: Pod,
): FeatureFields | undefined {
  if (needsFeatures === undefined) return undefined;

  // A pod from @kubernetes/client-node has Dates where `needsFeatures` expects strings.
  const [plainPod] = plainList<Pod>('Pod', [input]);
  if (plainPod === undefined || needsFeatures(plainPod) !== true) return undefined;

  return {
    spec: whole.spec,
    extraNodeAllocatableResources: plainPod.status?.extraNodeAllocatableResources,
  };
}

function buildMetadata(
  { keepsLocalVolumes, intern }: ReaderState,
  { trimmed: { metadata = {} } }: PodSource,
  allAnnotations: Annotations,
): object {
  const annotations = keepsLocalVolumes
    ? withDrainCheckAnnotations(metadata.annotations, allAnnotations)
    : metadata.annotations;

  return {
    ...metadata,
    namespace: intern(metadata.namespace),
    labels: intern(metadata.labels),
    annotations: intern(annotations),
    ownerReferences: intern(metadata.ownerReferences),
  };
}

/** These annotations tell `checkDrain` which volumes may be lost, and which pods form one job. */
const drainCheckAnnotations = [safeToEvictAnnotations.listedVolumes, volcanoGroupAnnotation];

function withDrainCheckAnnotations(trimmed: Annotations, all: Annotations): Annotations {
  let annotations = trimmed;
  for (const key of drainCheckAnnotations) {
    const value = all?.[key];
    if (value !== undefined) annotations = { ...annotations, [key]: value };
  }
  return annotations;
}

function buildSpec(reader: ReaderState, source: PodSource): object | undefined {
  const { keepsPlacement, intern, internNodeName } = reader;
  const { trimmed, whole, keepsJobFields, featureFields } = source;
  if (featureFields !== undefined) return featureFields.spec;

  const { spec = {} } = trimmed;
  // The type `Pod` does not declare the field `affinity`.
  const affinity: object | undefined = Reflect.get(spec, 'affinity');
  return {
    ...spec,
    nodeName: internNodeName(spec.nodeName),
    tolerations: intern(spec.tolerations),
    nodeSelector: intern(spec.nodeSelector),
    affinity: intern(affinity),
    volumes: buildVolumes(reader, source),
    ...(keepsJobFields && intern(deviceFields(whole))),
    // These fields replace the `containers` of a job. Their requests include the job's devices.
    ...(keepsPlacement && intern(trimToSchedulingFields(whole, affinity))),
  };
}

/** Adds the pod's local volumes to the attachable volumes that `trimPod` has kept. */
function buildVolumes(
  { keepsLocalVolumes, intern }: ReaderState,
  { trimmed, whole }: PodSource,
): readonly PodVolume[] | undefined {
  const attachableVolumes = trimmed.spec?.volumes;
  if (!keepsLocalVolumes) return attachableVolumes;

  const localVolumes = trimLocalVolumes(whole);
  if (localVolumes.length === 0) return attachableVolumes;

  // An ephemeral volume is in both lists. It appears once in the result, as `trimPod` has kept it.
  const localNames = new Set(localVolumes.map(({ name }) => name));
  const attachableByName = new Map(attachableVolumes?.map((volume) => [volume.name, volume]));
  const onlyAttachable = attachableVolumes?.filter(({ name }) => !localNames.has(name)) ?? [];
  return intern([
    ...onlyAttachable,
    ...localVolumes.map((volume) => attachableByName.get(volume.name) ?? volume),
  ]);
}

/** The types of volume whose data a drain loses or leaves behind on the node. */
const localVolumeTypes = ['emptyDir', 'ephemeral', 'hostPath'];

/** Lists the pod's local volumes, each with only its name, its type and an `emptyDir`'s medium. */
function trimLocalVolumes({ spec }: Pod): readonly PodVolume[] {
  const localVolumes: PodVolume[] = [];
  for (const volume of spec?.volumes ?? []) {
    for (const type of localVolumeTypes) {
      if (volume[type] === undefined) continue;
      const medium = type === 'emptyDir' ? volume.emptyDir?.medium : undefined;
      localVolumes.push({ name: volume.name, [type]: medium ? { medium } : {} });
    }
  }
  return localVolumes;
}

function buildStatus({ keepsPlacement, intern }: ReaderState, source: PodSource): object {
  const { trimmed, whole, keepsJobFields, featureFields } = source;
  let status: object = trimmed.status ?? {};

  const schedulerCondition = keepsPlacement ? schedulingFailure(whole) : undefined;
  if (schedulerCondition !== undefined) {
    const trimmedConditions = trimmed.status?.conditions ?? [];
    status = { ...status, conditions: [...trimmedConditions, schedulerCondition] };
  }

  const extraNodeAllocatableResources = featureFields?.extraNodeAllocatableResources;
  if (extraNodeAllocatableResources) status = { ...status, extraNodeAllocatableResources };

  if (keepsJobFields) status = { ...status, startTime: whole.status?.startTime };
  return intern(status);
}
