import type { Node, Pod } from '@gardener-inplace/api';
import { own, podName } from '../objects/helpers.js';

/** A pod may mount a claim under several names. */
export const volumeClaimsOf = (pod: Pod): readonly string[] => [
  ...new Set(
    (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) =>
      persistentVolumeClaim === undefined
        ? []
        : [`${pod.metadata?.namespace ?? ''}/${persistentVolumeClaim.claimName}`],
    ),
  ),
];

/**
 * By pod, the claims (`namespace/name`) that no other pod in the list uses. A shared volume is not
 * detached when one pod leaves, so the drain does not wait for it.
 *
 * @source machine-controller-manager, drain.go
 * @example exclusiveClaims([web, database]) // Map { 'default/database' => ['default/data'] }
 */
export function exclusiveClaims(pods: readonly Pod[]): ReadonlyMap<string, readonly string[]> {
  const users = new Map<string, number>();
  for (const claim of pods.flatMap(volumeClaimsOf)) users.set(claim, (users.get(claim) ?? 0) + 1);
  return new Map(
    pods
      .map(
        (pod) =>
          [podName(pod), volumeClaimsOf(pod).filter((claim) => users.get(claim) === 1)] as const,
      )
      .filter(([, claims]) => claims.length > 0),
  );
}

/**
 * Volumes that are still attached to a node although none of its pods uses them. `attachedNames`
 * maps a claim to the volume's name in the node's status.
 */
export function leftAttached(
  node: Node,
  pods: readonly Pod[],
  attachedNames: Readonly<Record<string, string>>,
): readonly string[] {
  const used = new Set(pods.flatMap(volumeClaimsOf).map((claim) => own(attachedNames, claim)));
  const known = new Set(Object.values(attachedNames));
  return (node.status?.volumesAttached ?? [])
    .map(({ name }) => name)
    .filter((name) => known.has(name) && !used.has(name));
}

/** The volume sources that can appear in a node's `volumesInUse`. */
const attachable = [
  'persistentVolumeClaim',
  'ephemeral',
  'awsElasticBlockStore',
  'azureDisk',
  'cinder',
  'fc',
  'gcePersistentDisk',
  'iscsi',
  'portworxVolume',
  'rbd',
  'vsphereVolume',
];

export const isAttachable = (volume: Readonly<Record<string, unknown>>): boolean =>
  attachable.some((source) => volume[source] !== undefined);

/**
 * The kubelet's volumes in use, if there are more than the remaining pods account for. A restart
 * could then damage one that is still being unmounted. Volumes cannot be matched to claims here, so
 * only their numbers are compared.
 */
export function leftInUse(node: Node, pods: readonly Pod[]): readonly string[] {
  const { volumesInUse = [] } = node.status ?? {};
  if (volumesInUse.length === 0) return [];
  // The kubelet unmounts the volumes of finished pods.
  const mounts = pods
    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .flatMap((pod) =>
      (pod.spec?.volumes ?? []).filter(isAttachable).map((volume) => [pod, volume] as const),
    );
  const claims = new Set(
    mounts.map(([pod, { name, persistentVolumeClaim }]) =>
      persistentVolumeClaim === undefined
        ? `${podName(pod)}/${name}`
        : `${pod.metadata?.namespace ?? ''}/${persistentVolumeClaim.claimName}`,
    ),
  );
  return volumesInUse.length > claims.size ? volumesInUse : [];
}
