import { delimiter } from 'node:path';
import { unusableConfig } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access } from './access.js';
import { inClusterServer } from './in-cluster.js';
import { accessThroughKubeConfig, isKubeConfigShape, type KubeConfigShape } from './kube-config.js';
import { accessThroughFiles, kubeconfigPaths } from './kubeconfig-files.js';
import { parseKubeconfig, resolveTarget } from './kubeconfig.js';
import { accessToServer, type ServerOptions } from './server.js';
import { accessToTarget } from './target-access.js';

/** Text of a kubeconfig, or one or more paths separated by the system's path delimiter. */
export type KubeconfigSource = string;

export interface AccessOptions {
  readonly kubeconfig?: KubeconfigSource | KubeConfigShape | undefined;
  readonly context?: string | undefined;
  readonly server?: ServerOptions | undefined;
  readonly env?: Environment | undefined;
}

const isKubeconfigText = (source: string): boolean =>
  source.includes('\n') || source.trimStart().startsWith('{');

/**
 * Uses the options, or else the default kubeconfig, or else the service account of the pod. With
 * `context`, it switches the current context of the caller's `KubeConfig` object.
 */
export const openAccess = async (
  { kubeconfig, context: wanted, server, env = process.env }: AccessOptions,
  accountFolder?: string,
): Promise<Access> => {
  if (server !== undefined) return accessToServer(server);
  // Empty counts as not set, as for kubectl.
  const context = wanted || undefined;
  if (isKubeConfigShape(kubeconfig)) {
    if (context !== undefined) kubeconfig.setCurrentContext(context);
    return accessThroughKubeConfig(kubeconfig, env);
  }
  if (kubeconfig === undefined) return findDefaultAccess(context, env, accountFolder);
  if (typeof kubeconfig !== 'string') {
    throw unusableConfig('the kubeconfig must be YAML, a path or a KubeConfig');
  }
  if (isKubeconfigText(kubeconfig)) {
    return accessToTarget(resolveTarget(parseKubeconfig(kubeconfig), context), env);
  }
  const access = await accessThroughFiles(kubeconfigPaths(kubeconfig, env), { context, env });
  if (access === undefined) {
    throw unusableConfig(`there is no kubeconfig at ${kubeconfig}`, kubeconfig);
  }
  return access;
};

const findDefaultAccess = async (
  context: string | undefined,
  env: Environment,
  accountFolder?: string,
): Promise<Access> => {
  const paths = kubeconfigPaths(undefined, env);
  const account = await inClusterServer({ ...process.env, ...env }, accountFolder);
  const access = await accessThroughFiles(paths, {
    context,
    env,
    hasFallback: account !== undefined,
  });
  if (access !== undefined) return access;
  if (account !== undefined) return accessToServer(account);
  throw unusableConfig(
    env['KUBECONFIG']
      ? `there is no kubeconfig at ${paths.join(delimiter)}`
      : 'there is neither a kubeconfig (KUBECONFIG, ~/.kube/config) nor a service account',
    paths.join(delimiter),
  );
};
