import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { isKubeError, KubeError } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access } from './access.js';
import { type KubeconfigTarget, loadKubeconfigs, resolveTarget } from './kubeconfig.js';

/** The files that were named, or else those that kubectl would read. */
export const kubeconfigPaths = (named: string | undefined, env: Environment): readonly string[] => {
  // A file that is named after a context of EKS has colons in its name.
  if (named !== undefined) return existsSync(named) ? [named] : named.split(delimiter);
  const { KUBECONFIG: paths, HOME: home } =
    (env['KUBECONFIG'] ?? env['HOME']) === undefined ? process.env : env;
  // Set and empty counts as not set, as for kubectl.
  return paths ? paths.split(delimiter) : [join(home || homedir(), '.kube', 'config')];
};

/**
 * Changes whenever one of the files does. Undefined if one is a pipe, which can be read only once.
 */
const fingerprintFiles = async (paths: readonly string[]): Promise<string | undefined> => {
  const files = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  return files.some((file) => file?.isFIFO() || file?.isSocket())
    ? undefined
    : JSON.stringify(files.map((file) => file && [file.ino, file.size, file.ctimeMs]));
};

/** Runs a step that depends on the content of a kubeconfig, and names the file if it fails. */
async function inFile<T>(kubeconfig: string, step: () => T | Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (failure) {
    if (!isKubeError(failure)) throw failure;
    const { code, reason, message } = failure;
    throw new KubeError({ code, reason, message, kubeconfig });
  }
}

/**
 * Access through kubeconfig files that may be renewed while the program runs. Undefined if none of
 * them exists, or if they name no context and `isOptional` is set.
 *
 * The context, the server's address and its proxy stay those of the start:
 * `kubectl config use-context` must not move a running program to another cluster, nor send another
 * cluster's credentials to this one. Files that are unusable or half written leave the last
 * credentials in use.
 */
export const accessThroughFiles = async (
  paths: readonly string[],
  wantedContext: string | undefined,
  open: (target: KubeconfigTarget) => Promise<Access>,
  isOptional = false,
): Promise<Access | undefined> => {
  let fingerprint = await fingerprintFiles(paths);
  const first = await loadKubeconfigs(paths);
  if (first === undefined) return undefined;
  const context = wantedContext ?? first['current-context'];
  if (context === undefined && isOptional) return undefined;
  const kubeconfig = paths.filter((path) => existsSync(path)).join(delimiter);
  let target = await inFile(kubeconfig, () => resolveTarget(first, context));
  let current = await inFile(kubeconfig, () => open(target));
  const isPipe = fingerprint === undefined;

  const renew = async (rejected: boolean): Promise<void> => {
    if (isPipe) return;
    const latestFingerprint = await fingerprintFiles(paths);
    // File times are coarse, so after a 401 the content decides.
    if (latestFingerprint === undefined || (latestFingerprint === fingerprint && !rejected)) return;
    fingerprint = latestFingerprint;
    const config = await loadKubeconfigs(paths);
    const next = config && resolveTarget(config, context);
    // An unchanged user keeps the credential that its plugin returned.
    if (
      next === undefined ||
      next.cluster.server !== target.cluster.server ||
      JSON.stringify(next) === JSON.stringify(target)
    ) {
      return;
    }
    current = await open(next);
    target = next;
  };
  let renewing: Promise<void> = Promise.resolve();

  return {
    ...current,
    kubeconfig,
    get isAttended() {
      return current.isAttended === true;
    },
    credentials: async (request) => {
      renewing = renewing.then(() => renew(request.rejected)).catch(() => undefined);
      await renewing;
      return inFile(kubeconfig, () => current.credentials(request));
    },
    abandon: () => current.abandon?.(),
  };
};

/**
 * The contexts of the kubeconfig files that `createKubeClient` would read with the same options.
 * There are none if a file is unusable or is a pipe, which only the client may read.
 *
 * @example
 * const { current, names } = await readKubeconfigContexts({
 *   kubeconfig: '/etc/kubernetes/admin.conf',
 * });
 */
export const readKubeconfigContexts = async ({
  kubeconfig,
  env = process.env,
}: {
  readonly kubeconfig?: string | undefined;
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
} = {}): Promise<{ readonly current: string | undefined; readonly names: readonly string[] }> => {
  const paths = kubeconfigPaths(kubeconfig, env);
  const config =
    (await fingerprintFiles(paths)) === undefined
      ? undefined
      : await loadKubeconfigs(paths).catch(() => undefined);
  return {
    current: config?.['current-context'],
    names: [...(config?.contexts.keys() ?? [])].filter((name) => name !== '').toSorted(),
  };
};
