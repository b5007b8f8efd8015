import type { Settings } from '@gardener-inplace/node-update';
import type { AgentConfig } from './agent-config.js';

/**
 * The agent's settings from the config file. A setting that the file leaves out keeps its default.
 */
export const buildSettings = ({
  nodeName,
  secretName,
  ownUnit,
  apiServer,
  clusterCA,
  kubeconfig,
  root,
  unmanagedUnits,
  unmanagedFiles,
  osVersionField,
  osStageCommand,
}: AgentConfig): Pick<Settings, 'nodeName'> & Partial<Omit<Settings, 'timeouts'>> => ({
  nodeName,
  ...(secretName && { secretName }),
  ...(ownUnit && { ownUnit }),
  ...(unmanagedUnits && { unmanagedUnits }),
  ...(unmanagedFiles && { unmanagedFiles }),
  ...(osVersionField && { osVersionField }),
  ...(osStageCommand && { osStageCommand }),
  ...(apiServer && { apiServer }),
  // Is a path on the node; one on this machine, into the root, means the same file.
  ...(clusterCA && {
    clusterCA:
      root !== '/' && clusterCA.startsWith(`${root}/`) ? clusterCA.slice(root.length) : clusterCA,
  }),
  ...(kubeconfig && { agentKubeconfig: kubeconfig }),
});
