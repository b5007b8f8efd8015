// Where distributions keep the kubelet's kubeconfig, which an agent for InPlacePools uses.
import { exists } from '@gardener-inplace/node-update/internal';
import { createRootedFiles } from '../adapters/rooted-files.js';
import type { AgentConfig } from './agent-config.js';

/** The default of the manifests and the chart. */
export const kubeadmKubeconfig = '/etc/kubernetes/kubelet.conf';

const usual = [
  kubeadmKubeconfig,
  '/var/lib/rancher/k3s/agent/kubelet.kubeconfig',
  '/var/lib/rancher/rke2/agent/kubelet.kubeconfig',
  '/var/lib/k0s/kubelet.conf',
  // EKS
  '/var/lib/kubelet/kubeconfig',
];

/**
 * With `inPlacePools`, the default path means any of the usual locations. Any other path is used as
 * it is.
 */
export const listKubeconfigPaths = ({
  kubeconfig,
  inPlacePools,
}: AgentConfig): readonly string[] => {
  if (inPlacePools === true && kubeconfig === kubeadmKubeconfig) return usual;
  return kubeconfig === undefined ? [] : [kubeconfig];
};

/**
 * The config with the path that exists on this host. Undefined if it has a `kubeconfig`, and none
 * does.
 */
export async function withKubeconfig(config: AgentConfig): Promise<AgentConfig | undefined> {
  const files = createRootedFiles(config.root);
  for (const kubeconfig of listKubeconfigPaths(config)) {
    if (await exists(files, kubeconfig)) return { ...config, kubeconfig };
  }
  return config.kubeconfig === undefined ? config : undefined;
}
