import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { isKubeError, KubeError, unusableConfig } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access } from './access.js';
import { type KubeconfigTarget, loadKubeconfigs, resolveTarget } from './kubeconfig.js';
import { accessToTarget } from './target-access.js';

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
    const { code, reason, message, involvesProxy } = failure;
    throw new KubeError({ code, reason, message, involvesProxy, kubeconfig });
  }
}

/**
 * Access through kubeconfig files that may be renewed while the program runs. Undefined if none of
 * them exists, or if they name no context and the caller has a fallback.
 *
 * The context, the server's address and its proxy stay those of the start:
 * `kubectl config use-context` must not move a running program to another cluster, nor send another
 * cluster's credentials to this one. Files that are unusable or half written leave the last
 * credentials in use.
 */
export const accessThroughFiles = async (
  paths: readonly string[],
  options: {
    readonly context: string | undefined;
    readonly env: Environment;
    readonly hasFallback?: boolean;
  },
): Promise<Access | undefined> => {
  const { env, hasFallback = false } = options;
  refuseContentAsPath(paths);
  const fingerprint = await fingerprintFiles(paths);
  const config = await loadKubeconfigs(paths);
  if (config === undefined) return undefined;
  const context = options.context ?? config['current-context'];
  if (context === undefined && hasFallback) return undefined;
  const kubeconfig = paths.filter((path) => existsSync(path)).join(delimiter);
  const target = await inFile(kubeconfig, () => resolveTarget(config, context));
  const access = await inFile(kubeconfig, () => accessToTarget(target, env));
  const files = new KubeconfigReloader({ paths, context, env }, fingerprint, { target, access });

  return {
    ...access,
    kubeconfig,
    get isAttended() {
      return files.access.isAttended === true;
    },
    credentials: async (request) => {
      await files.refresh(request);
      return inFile(kubeconfig, () => files.access.credentials(request));
    },
    abandon: () => files.access.abandon?.(),
  };
};

/** Matches JSON, YAML even if its lines were joined, and base64 that is longer than a SHA-256. */
const kubeconfigContent = /\{\s*"|:\s|[A-Za-z\d+]{72}/;

/** Other errors quote the paths, which would show the credentials in such a value. */
function refuseContentAsPath(paths: readonly string[]): void {
  const isContent = kubeconfigContent.test(paths.join(delimiter));
  if (!isContent || paths.some((path) => existsSync(path))) return;
  throw unusableConfig(
    'the path of the kubeconfig looks like its content; save that in a file, and name the file',
  );
}

/** Keeps the access of one context up to date with its files. */
class KubeconfigReloader {
  /** Reloads run one after the other. This is the last one, and never rejects. */
  private lastReload: Promise<void> = Promise.resolve();

  constructor(
    private readonly source: {
      readonly paths: readonly string[];
      readonly context: string | undefined;
      readonly env: Environment;
    },
    /** Of the files when they were last read. Undefined for a pipe, which is never read again. */
    private fingerprint: string | undefined,
    private current: { readonly target: KubeconfigTarget; readonly access: Access },
  ) {}

  get access(): Access {
    return this.current.access;
  }

  refresh(request: { readonly rejected: boolean }): Promise<void> {
    this.lastReload = this.lastReload.then(() => this.reload(request)).catch(() => undefined);
    return this.lastReload;
  }

  private async reload({ rejected }: { readonly rejected: boolean }): Promise<void> {
    if (this.fingerprint === undefined) return;
    const { paths, context, env } = this.source;
    const fingerprint = await fingerprintFiles(paths);
    if (fingerprint === undefined) return;
    // File times are coarse, so after a 401 the content decides.
    if (fingerprint === this.fingerprint && !rejected) return;
    this.fingerprint = fingerprint;

    const config = await loadKubeconfigs(paths);
    if (config === undefined) return;
    const target = resolveTarget(config, context);
    if (target.cluster.server !== this.current.target.cluster.server) return;
    // An unchanged user keeps the credential that its plugin returned.
    if (JSON.stringify(target) === JSON.stringify(this.current.target)) return;
    this.current = { target, access: await accessToTarget(target, env) };
  }
}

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
