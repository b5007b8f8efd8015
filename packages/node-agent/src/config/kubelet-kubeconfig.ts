// Finds the kubelet's kubeconfig, which an agent for InPlacePools uses as its own. Each Kubernetes
// distribution keeps that file in a different place.
import { exists } from '@gardener-inplace/node-update/internal';
import { createRootedFiles } from '../adapters/rooted-files.js';
import type { AgentConfig } from './agent-config.js';

/**
 * Where kubeadm puts the kubelet's kubeconfig. The manifests and the chart use it as the default.
 */
export const kubeadmKubeconfig = '/etc/kubernetes/kubelet.conf';

const kubeletKubeconfigs = [
  kubeadmKubeconfig,
  '/var/lib/rancher/k3s/agent/kubelet.kubeconfig',
  '/var/lib/rancher/rke2/agent/kubelet.kubeconfig',
  '/var/lib/k0s/kubelet.conf',
  // EKS
  '/var/lib/kubelet/kubeconfig',
];

/**
 * Lists the paths at which to look for the kubeconfig. With `inPlacePools`, kubeadm's path stands
 * for the paths of all known distributions. Any other path is used as it is.
 */
export const listKubeconfigPaths = ({
  kubeconfig,
  inPlacePools,
}: AgentConfig): readonly string[] => {
  if (inPlacePools === true && kubeconfig === kubeadmKubeconfig) return kubeletKubeconfigs;
  return kubeconfig === undefined ? [] : [kubeconfig];
};

/**
 * Returns the config with `kubeconfig` set to the first of its possible paths that exists, or
 * undefined if none exists. A config without `kubeconfig` is returned unchanged.
 */
export async function withExistingKubeconfig(
  config: AgentConfig,
): Promise<AgentConfig | undefined> {
  const files = createRootedFiles(config.root);
  for (const kubeconfig of listKubeconfigPaths(config)) {
    if (await exists(files, kubeconfig)) return { ...config, kubeconfig };
  }
  return config.kubeconfig === undefined ? config : undefined;
}
