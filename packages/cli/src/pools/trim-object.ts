// Trims objects to the fields that commands read. A large cluster fits into memory only if each
// object is trimmed as it arrives.
import type { Node, ObjectMeta, Pod } from '@gardener-inplace/api';
import { registryFor, requiredForScheduling } from '@gardener-inplace/declared-features';
import { createPodReader } from '@gardener-inplace/rollout/reading';

interface ResourceSlice {
  readonly metadata?: ObjectMeta;
  readonly spec?: { readonly devices?: readonly ({ readonly taints?: unknown } | null)[] };
}

// The scheduler's version is not known yet when a pod arrives. With the features of the newest
// version, and a scheduler too old to take any of them for granted, every feature counts.
const allFeatures = registryFor('1.999.0');
const oldestVersion = '1.0.0';

const readPod = createPodReader({ keepsLocalVolumes: true, needsFeatures });

/**
 * Returns an object without the parts that no command reads.
 *
 * @param kind Pass it for the items of a list from the server, which have no field `kind`.
 */
export function trimObject<T extends object>(
  object: T,
  kind: unknown = (object as { readonly kind?: unknown }).kind,
): T {
  if (kind === 'Pod') return readPod(object).value as T;
  if (kind === 'Node') return trimNode(object) as T;
  if (kind === 'ResourceSlice') return trimResourceSlice(object) as T;
  return withoutManagedFields(object);
}

/**
 * Whether a pod may need a declared feature. A pod that cannot be judged counts too, so that it
 * stays whole and its error can be reported.
 */
function needsFeatures(pod: Pod): boolean {
  const required = requiredForScheduling(pod, oldestVersion, allFeatures);
  return !required.ok || required.value.length > 0;
}

/**
 * Drops the list of images, which is the largest part of a Node. A cordoned node keeps its managed
 * fields, because they show which client cordoned it.
 */
function trimNode(node: Node): Node {
  const { images, ...status }: Node['status'] & { readonly images?: unknown } = node.status ?? {};
  const trimmed = images === undefined ? node : { ...node, status };
  return node.spec?.unschedulable === true ? trimmed : withoutManagedFields(trimmed);
}

/** Keeps only the taints of each device, because plans only count devices and read their taints. */
function trimResourceSlice({ metadata, spec }: ResourceSlice): ResourceSlice {
  const devices =
    spec?.devices?.map((device) => (device?.taints ? { taints: device.taints } : {})) ?? [];
  return withoutManagedFields({ metadata: metadata ?? {}, spec: { ...spec, devices } });
}

function withoutManagedFields<T extends Pick<Node, 'metadata'>>(object: T): T {
  if (object.metadata?.managedFields === undefined) return object;
  const { managedFields: _managedFields, ...metadata } = object.metadata;
  return { ...object, metadata };
}
