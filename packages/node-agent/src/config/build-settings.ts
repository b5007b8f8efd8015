// Converts the agent's config file to the settings that `runNodeAgent` takes.
import type { Settings } from '@gardener-inplace/node-update';
import type { AgentConfig } from './agent-config.js';

/**
 * The settings that the config file sets. `timeouts` is not among them, because `Settings` needs
 * all timeouts and the file may set only some. Callers that need timeouts add them separately.
 */
type ConfiguredSettings = Pick<Settings, 'nodeName'> & Partial<Omit<Settings, 'timeouts'>>;

/**
 * Picks the agent's settings from its config. A setting that is missing or an empty string gets no
 * key, so that it does not overwrite its default when the result is spread over the defaults.
 */
export function buildSettings(config: AgentConfig): ConfiguredSettings {
  const { nodeName, secretName, ownUnit, unmanagedUnits, unmanagedFiles } = config;
  const { osVersionField, osStageCommand, apiServer, clusterCA, kubeconfig, root } = config;

  return {
    nodeName,
    ...(secretName && { secretName }),
    ...(ownUnit && { ownUnit }),
    ...(unmanagedUnits && { unmanagedUnits }),
    ...(unmanagedFiles && { unmanagedFiles }),
    ...(osVersionField && { osVersionField }),
    ...(osStageCommand && { osStageCommand }),
    ...(apiServer && { apiServer }),
    ...(clusterCA && { clusterCA: toNodePath(clusterCA, root) }),
    ...(kubeconfig && { agentKubeconfig: kubeconfig }),
  };
}

/**
 * Removes `root` from the start of a path: with the root `/host`, `/host/etc/ca.crt` becomes
 * `/etc/ca.crt`. The agent puts `root` in front of every path that it opens, so it would otherwise
 * look for `/host/host/etc/ca.crt`.
 */
function toNodePath(path: string, root: string): string {
  const startsWithRoot = root !== '/' && path.startsWith(`${root}/`);
  return startsWithRoot ? path.slice(root.length) : path;
}
