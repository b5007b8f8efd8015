// Refuses a pod that comes from a Kubernetes client that is too old to know a field which a feature
// reads. Such a client drops the field, and the pod would then seem to fit every node.
import type { Input, Pod } from '@gardener-inplace/api';
import { requireKeptFields } from '@gardener-inplace/api/internal';
import { isInstance, tryRead } from '../reading.js';
import type { Registry } from '../registry/registry.js';

type Path = readonly string[];

const pathsInContainers = (lists: readonly string[], ...path: Path): readonly Path[] =>
  lists.map((list) => ['spec', list, ...path]);

const regularAndInitContainers = ['containers', 'initContainers'];
const allContainers = [...regularAndInitContainers, 'ephemeralContainers'];

/**
 * The fields that a client may not know, by the feature that reads them. The other fields that
 * features read are older than declared features themselves, so every supported client has them.
 */
const newerFields: ReadonlyMap<string, readonly Path[]> = new Map([
  ['CgroupNamespacesSupport', pathsInContainers(regularAndInitContainers, 'hostCgroupNamespace')],
  [
    'CgroupOptions',
    pathsInContainers(allContainers, 'securityContext', 'cgroupOptions', 'mountMode'),
  ],
  ['DRAExtraNodeAllocatableResources', [['status', 'extraNodeAllocatableResources']]],
  ['NetworkIsolatedPods', [['spec', 'podNetwork']]],
  [
    'PodCertificateMLDSA',
    [['spec', 'volumes', 'projected', 'sources', 'podCertificate', 'keyType']],
  ],
  [
    'RestartAllContainersOnContainerExits',
    pathsInContainers(regularAndInitContainers, 'restartPolicyRules'),
  ],
  ['VolumeBindMountOptions', pathsInContainers(allContainers, 'volumeMounts', 'bindMountOptions')],
]);

/**
 * Throws a TypeError if the pod's client drops a field that tells whether the pod needs one of the
 * registry's features to run.
 *
 * @internal
 */
export function requireKeptPodFields(pod: Input<Pod>, { names }: Registry): void {
  // Only a client's classes drop fields. Plain JSON is the usual case, and must stay fast.
  // A shallow copy of a client's spec is plain, but its containers are not.
  const isFromClient = tryRead(
    () => isInstance(pod.spec) || isInstance(pod.spec?.containers?.[0]) || isInstance(pod.status),
  );
  if (isFromClient !== true) return;
  requireKeptFields(
    pod,
    names.flatMap((name) => newerFields.get(name) ?? []),
  );
}
