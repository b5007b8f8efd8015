// The fields of a pod that features read and that a client may not know yet. A pod that has lost
// one would fit every node.
import type { Input, Pod } from '@gardener-inplace/api';
import { warnOfDroppedFields } from '@gardener-inplace/api/helpers';
import type { Registry } from '../registry/registry.js';

type Path = readonly string[];

const inContainers = (lists: readonly string[], ...path: Path): readonly Path[] =>
  lists.map((list) => ['spec', list, ...path]);

const declared = ['containers', 'initContainers'];
const all = [...declared, 'ephemeralContainers'];

/**
 * By feature. The other fields that features read are older than declared features themselves, and
 * every supported client has them.
 */
const newerFields: ReadonlyMap<string, readonly Path[]> = new Map([
  ['CgroupNamespacesSupport', inContainers(declared, 'hostCgroupNamespace')],
  ['CgroupOptions', inContainers(all, 'securityContext', 'cgroupOptions', 'mountMode')],
  ['DRAExtraNodeAllocatableResources', [['status', 'extraNodeAllocatableResources']]],
  ['NetworkIsolatedPods', [['spec', 'podNetwork']]],
  [
    'PodCertificateMLDSA',
    [['spec', 'volumes', 'projected', 'sources', 'podCertificate', 'keyType']],
  ],
  ['RestartAllContainersOnContainerExits', inContainers(declared, 'restartPolicyRules')],
  ['VolumeBindMountOptions', inContainers(all, 'volumeMounts', 'bindMountOptions')],
]);

/** Warns if the pod's client drops a field that one of the registry's features reads. @internal */
export function warnOfDroppedPodFields(pod: Input<Pod> | undefined, { names }: Registry): void {
  // Raw JSON is the usual case, and must stay fast.
  const made = pod?.spec?.constructor;
  if (made === undefined || made === Object) return;
  warnOfDroppedFields(
    pod,
    names.flatMap((name) => newerFields.get(name) ?? []),
  );
}
