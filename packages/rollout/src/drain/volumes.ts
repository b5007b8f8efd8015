// Finds the volumes that a drain waits for, because they are still attached or mounted after their
// pods have left the node.
import type { Node, Pod } from '@gardener-inplace/api';
import { own, podName } from '../objects/helpers.js';
import { hasFinished } from './pods.js';

/**
 * Lists the volumes that are still attached to a node although none of its pods uses them. A volume
 * that is missing from `attachedNames` is left out, because it is not known which pods use it.
 *
 * @param attachedNames by volume claim (`namespace/name`), the volume's name in the node's
 *   `status.volumesAttached`
 */
export function leftAttached(
  node: Node,
  pods: readonly Pod[],
  attachedNames: Readonly<Record<string, string>>,
): readonly string[] {
  const usedClaims = pods.flatMap(volumeClaimsOf);
  const usedVolumes = new Set(usedClaims.map((claim) => own(attachedNames, claim)));
  const knownVolumes = new Set(Object.values(attachedNames));

  const attachedVolumes = (node.status?.volumesAttached ?? []).map(({ name }) => name);
  return attachedVolumes.filter((name) => knownVolumes.has(name) && !usedVolumes.has(name));
}

/**
 * Returns all of a node's `volumesInUse` if there are more than its pods account for, and none
 * otherwise. A surplus volume is still being unmounted, and a reboot could damage it. The names in
 * `volumesInUse` cannot be matched to pods here, so only the numbers are compared.
 */
export function leftInUse(node: Node, pods: readonly Pod[]): readonly string[] {
  const { volumesInUse = [] } = node.status ?? {};
  if (volumesInUse.length === 0) return [];

  // The kubelet unmounts the volumes of finished pods.
  const unfinishedPods = pods.filter((pod) => !hasFinished(pod));
  const neededVolumes = new Set(unfinishedPods.flatMap(identifyAttachableVolumes));
  return volumesInUse.length > neededVolumes.size ? volumesInUse : [];
}

/**
 * Gives each attachable volume of a pod a key. Pods that share a volume claim get the same key for
 * it, because the kubelet lists that volume only once.
 */
function identifyAttachableVolumes(pod: Pod): readonly string[] {
  const volumes = (pod.spec?.volumes ?? []).filter(isAttachable);
  return volumes.map(({ name, persistentVolumeClaim }) => {
    if (persistentVolumeClaim === undefined) return `${podName(pod)}/${name}`;
    return qualifyClaimName(pod, persistentVolumeClaim.claimName);
  });
}

const attachableSources = [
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

/** Whether the pod has a volume that may have to be detached when the pod leaves. */
export function hasAttachableVolume({ spec }: Pod): boolean {
  return (spec?.volumes ?? []).some(isAttachable);
}

/** Whether a volume of a pod has a source that can appear in a node's `volumesInUse`. */
export function isAttachable(volume: Readonly<Record<string, unknown>>): boolean {
  return attachableSources.some((source) => volume[source] !== undefined);
}

/**
 * Lists, by pod, the volume claims (`namespace/name`) that no other of these pods uses. A shared
 * volume is not detached when one pod leaves, so a drain does not wait for it.
 *
 * @source machine-controller-manager, drain.go
 * @example exclusiveClaims([web, database]) // Map { 'default/database' => ['default/data'] }
 */
export function exclusiveClaims(pods: readonly Pod[]): ReadonlyMap<string, readonly string[]> {
  const podCountByClaim = new Map<string, number>();
  for (const claim of pods.flatMap(volumeClaimsOf)) {
    podCountByClaim.set(claim, (podCountByClaim.get(claim) ?? 0) + 1);
  }

  const claimsByPod = new Map<string, readonly string[]>();
  for (const pod of pods) {
    const claims = volumeClaimsOf(pod).filter((claim) => podCountByClaim.get(claim) === 1);
    if (claims.length > 0) claimsByPod.set(podName(pod), claims);
  }
  return claimsByPod;
}

/**
 * Lists a pod's PersistentVolumeClaims as `namespace/name`. Each is listed once, even if the pod
 * mounts it under several names.
 */
export function volumeClaimsOf(pod: Pod): readonly string[] {
  const claims = new Set<string>();
  for (const { persistentVolumeClaim } of pod.spec?.volumes ?? []) {
    if (persistentVolumeClaim === undefined) continue;
    claims.add(qualifyClaimName(pod, persistentVolumeClaim.claimName));
  }
  return [...claims];
}

/** Builds `namespace/name` for a volume claim, which is always in the namespace of its pod. */
function qualifyClaimName({ metadata }: Pod, claimName: string): string {
  return `${metadata?.namespace ?? ''}/${claimName}`;
}
