// Defines the features for settings that isolate a pod from its node. A kubelet or runtime without
// the feature would ignore such a setting silently.
import type { Container, PodSpec } from '@gardener-inplace/api';
import type { Feature } from '../feature.js';
import { entriesOf, hasContainer } from './entries.js';
import { gatedFeature } from './gated.js';

const isSet = (value: unknown): boolean => value !== undefined && value !== null;

const choosesCgroupNamespace = (container: Container | null | undefined): boolean =>
  isSet(container?.hostCgroupNamespace);

const choosesCgroupMountMode = (container: Container | null | undefined): boolean =>
  isSet(container?.securityContext?.cgroupOptions?.mountMode);

const pullsSeccompProfile = (owner: Container | PodSpec | null | undefined): boolean =>
  owner?.securityContext?.seccompProfile?.type === 'OCI';

/**
 * A container chooses its cgroup namespace. `false` is a choice too. Ephemeral containers can't
 * choose and are not looked at.
 *
 * @since Kubernetes 1.38
 */
export const cgroupNamespaces: Feature = {
  ...gatedFeature('CgroupNamespacesSupport', { runtimeFlags: ['cgroupNamespaces'] }),
  isNeededToRun: ({ spec }) =>
    entriesOf(spec?.containers).some(choosesCgroupNamespace) ||
    entriesOf(spec?.initContainers).some(choosesCgroupNamespace),
};

/**
 * A container chooses how the cgroup file system is mounted. Every mode counts, also `ReadOnly`.
 *
 * @since Kubernetes 1.38
 */
export const cgroupOptions: Feature = {
  ...gatedFeature('CgroupOptions', { runtimeFlags: ['cgroupMountMode'] }),
  isNeededToRun: ({ spec }) => hasContainer(spec, choosesCgroupMountMode),
};

/**
 * A pod that is not attached to the pod network.
 *
 * @source KEP-6313
 * @since Kubernetes 1.38
 */
export const networkIsolatedPods: Feature = {
  ...gatedFeature('NetworkIsolatedPods', { runtimeFlags: ['podNetworkIsolated'] }),
  isNeededToRun: ({ spec }) => spec?.podNetwork === 'Isolated',
};

/**
 * A limit on the number of processes of the whole pod. Any amount counts; Go reads `null` as zero.
 *
 * @since Kubernetes 1.38
 */
export const perPodPidLimit: Feature = {
  ...gatedFeature('PerPodPIDLimit'),
  isNeededToRun: ({ spec }) => spec?.resources?.limits?.['pids'] !== undefined,
};

/**
 * A seccomp profile that is pulled from an OCI registry, for the pod or one of its containers.
 *
 * @since Kubernetes 1.38
 */
export const securityProfileOci: Feature = {
  ...gatedFeature('SecurityProfileOCI', { runtimeFlags: ['seccompProfileOCI'] }),
  isNeededToRun: ({ spec }) => pullsSeccompProfile(spec) || hasContainer(spec, pullsSeccompProfile),
};
