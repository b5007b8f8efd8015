import type { Node, Pod } from '@gardener-inplace/api';
import { registryFor, requiredForScheduling } from '@gardener-inplace/declared-features';
import { createPodReader } from '@gardener-inplace/rollout/reading';

// A large cluster fits into memory only if each object is trimmed as it arrives.

const newest = registryFor('1.999.0');

/** The scheduler's version is not known yet, so every feature counts. A pod that cannot be judged stays whole, to be reported. */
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
function slimNode(node: Node): Node {
  const { images, ...status } = (node.status ?? {}) as NonNullable<Node['status']> & { readonly images?: unknown };
  const slim = images === undefined ? node : { ...node, status };
  return node.spec?.unschedulable === true ? slim : withoutManagedFields(slim);
}

/** Plans only count the devices. */
const slimSlice = ({ metadata, spec }: Pick<Node, 'metadata'> & { readonly spec?: { readonly devices?: readonly object[] } }): object =>
  withoutManagedFields({ metadata: metadata ?? {}, spec: { ...spec, devices: spec?.devices?.map(() => ({})) ?? [] } } as Node);

/** An object without the parts that no command reads. The items of a list from the server state no `kind`. */
export function slimmed<T extends object>(object: T, kind: unknown = (object as { readonly kind?: unknown }).kind): T {
  if (kind === 'Pod') return readPod(object).value as T;
  if (kind === 'ResourceSlice') return slimSlice(object) as T;
  return (kind === 'Node' ? slimNode(object) : withoutManagedFields(object)) as T;
}
