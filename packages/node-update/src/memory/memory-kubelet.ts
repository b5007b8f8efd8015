import { parseKubeconfigTarget } from '../credentials/kubeconfig.js';
import { paths } from '../paths.js';
import type { MemoryFile } from './memory-files.js';

/**
 * What a kubelet does at its start: where it has no certificate of its own it gets one with its
 * bootstrap kubeconfig, whatever that says.
 */
export async function startMemoryKubelet(
  files: ReadonlyMap<string, MemoryFile>,
  put: (path: string, content: string) => void,
): Promise<void> {
  const bootstrap = files.get(paths.kubeletBootstrapKubeconfig);
  if (bootstrap === undefined || files.has(paths.kubeletClientCertificate)) return;
  const certificate = paths.kubeletClientCertificate;
  const kubeconfig = {
    clusters: [
      { name: 'cluster', cluster: (await parseKubeconfigTarget(bootstrap.content))?.cluster ?? {} },
    ],
    users: [
      { name: 'kubelet', user: { 'client-certificate': certificate, 'client-key': certificate } },
    ],
    contexts: [{ name: 'context', context: { cluster: 'cluster', user: 'kubelet' } }],
    'current-context': 'context',
  };
  put(paths.kubeletKubeconfig, JSON.stringify(kubeconfig));
  put(certificate, 'certificate of the kubelet');
}
