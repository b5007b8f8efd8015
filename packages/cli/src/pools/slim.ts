import type { Node, Pod } from '@gardener-inplace/api';
import { registryFor, requiredForScheduling } from '@gardener-inplace/declared-features';
import { createPodReader } from '@gardener-inplace/rollout/reading';

// A large cluster fits into memory only if each object is trimmed as it arrives.

const newest = registryFor('1.999.0');

/**
 * The scheduler's version is not known yet, so every feature counts. A pod that cannot be judged
 * stays whole, to be reported.
 */
function needsFeatures(pod: Pod): boolean {
  const required = requiredForScheduling(pod, '1.0.0', newest);
  return !required.ok || required.value.length > 0;
}

const readPod = createPodReader({ keepsLocalVolumes: true, needsFeatures });

function withoutManagedFields<T extends Node>(object: T): T {
  if (object.metadata?.managedFields === undefined) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Images are most of a node. Its managed fields show who cordoned it. */
function trimNode(node: Node): Node {
  const { images, ...status } = (node.status ?? {}) as NonNullable<Node['status']> & {
    readonly images?: unknown;
  };
  const slim = images === undefined ? node : { ...node, status };
  return node.spec?.unschedulable === true ? slim : withoutManagedFields(slim);
}

type Slice = Pick<Node, 'metadata'> & {
  readonly spec?: { readonly devices?: readonly ({ readonly taints?: unknown } | null)[] };
};

/** Plans only count the devices and read their taints. */
function slimSlice({ metadata, spec }: Slice): object {
  const devices =
    spec?.devices?.map((device) => (device?.taints ? { taints: device.taints } : {})) ?? [];
  return withoutManagedFields({ metadata: metadata ?? {}, spec: { ...spec, devices } } as Node);
}

/**
 * An object without the parts that no command reads. The items of a list from the server state no
 * `kind`.
 */
export function slimmed<T extends object>(
  object: T,
  kind: unknown = (object as { readonly kind?: unknown }).kind,
): T {
  if (kind === 'Pod') return readPod(object).value as T;
  if (kind === 'ResourceSlice') return slimSlice(object) as T;
  return (kind === 'Node' ? trimNode(object) : withoutManagedFields(object)) as T;
}
