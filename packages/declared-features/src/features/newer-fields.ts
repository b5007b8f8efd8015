// Warns if a pod comes from a Kubernetes client that is too old to know a field which a feature
// reads. Such a client drops the field, and the pod would then seem to fit every node.
import type { Input, Pod } from '@gardener-inplace/api';
import { warnOfDroppedFields } from '@gardener-inplace/api/internal';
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

/** Warns if the pod's client drops a field that one of the registry's features reads. @internal */
export function warnOfDroppedPodFields(pod: Input<Pod> | undefined, { names }: Registry): void {
  // Only a client's model classes drop fields. Plain JSON is the usual case, and must stay fast.
  const specClass = pod?.spec?.constructor;
  if (specClass === undefined || specClass === Object) return;
  warnOfDroppedFields(
    pod,
    names.flatMap((name) => newerFields.get(name) ?? []),
  );
}
