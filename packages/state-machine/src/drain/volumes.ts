import type { Node, Pod } from '@gardener-inplace/api';
import { own, podName } from '../objects/helpers.js';

/** A pod may mount a claim under several names. */
export const claimsOf = (pod: Pod): readonly string[] => [
  ...new Set(
    (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) =>
      persistentVolumeClaim === undefined ? [] : [`${pod.metadata?.namespace ?? ''}/${persistentVolumeClaim.claimName}`],
    ),
  ),
];

/**
 * Claims that one pod of a node uses alone, as `namespace/name`, by pod. A volume that two pods share is not detached when one of
 * them leaves, so nobody waits for it.
 *
 * @source machine-controller-manager, drain.go
 * @example exclusiveClaims([web, database]) // Map { 'default/database' => ['default/data'] }
 */
export function exclusiveClaims(pods: readonly Pod[]): ReadonlyMap<string, readonly string[]> {
  const users = new Map<string, number>();
  for (const claim of pods.flatMap(claimsOf)) users.set(claim, (users.get(claim) ?? 0) + 1);
  return new Map(
    pods
      .map((pod) => [podName(pod), claimsOf(pod).filter((claim) => users.get(claim) === 1)] as const)
      .filter(([, claims]) => claims.length > 0),
  );
}

/**
 * Volumes that are still attached to a node although no pod on it uses them: they are on their way out. `attachedNames` tells the
 * name under which the node lists the volume of a claim.
 */
export function leftAttached(node: Node, pods: readonly Pod[], attachedNames: Readonly<Record<string, string>>): readonly string[] {
  const used = new Set(
    pods

      .flatMap(claimsOf)
      .map((claim) => own(attachedNames, claim)),
  );
  const known = new Set(Object.values(attachedNames));
  return (node.status?.volumesAttached ?? []).map(({ name }) => name).filter((name) => known.has(name) && !used.has(name));
}

/** Volume sources that are attached to a node, beside claims: those that its `volumesInUse` can name. */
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
 * Volumes that a node's kubelet has still in use although their pods have left: a restart now could damage them. Which volume belongs to
 * which claim is not known here, so as many are left out as the pods that stay may use.
 */
export function leftInUse(node: Node, pods: readonly Pod[]): readonly string[] {
  const { volumesInUse = [] } = node.status ?? {};
  if (volumesInUse.length === 0) return [];
  // The kubelet lets go of the volumes of pods that are over.
  const mounts = pods

    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .flatMap((pod) => (pod.spec?.volumes ?? []).filter(isAttachable).map((volume) => [pod, volume] as const));
  const claims = new Set(
    mounts.map(([pod, { name, persistentVolumeClaim }]) =>
      persistentVolumeClaim === undefined
        ? `${podName(pod)}/${name}`
        : `${pod.metadata?.namespace ?? ''}/${persistentVolumeClaim.claimName}`,
    ),
  );
  return volumesInUse.length > claims.size ? volumesInUse : [];
}
