import { readFile } from 'node:fs/promises';
import type { KubeconfigCluster } from './kubeconfig.js';

/** Under this name a kubeconfig's cluster keeps what is meant for the credential plugin. */
const extensionName = 'client.authentication.k8s.io/exec';

/**
 * The cluster details that are passed to credential plugins. client-go: `ConfigToExecCluster`,
 * rest/exec.go.
 */
export interface ClusterInfo {
  readonly server?: string | undefined;
  readonly 'tls-server-name'?: string | undefined;
  readonly 'insecure-skip-tls-verify'?: boolean | undefined;
  /** Base64 of the PEM text, also where the kubeconfig names a file. Left out above 120 KiB. */
  readonly 'certificate-authority-data'?: string | undefined;
  readonly 'proxy-url'?: string | undefined;
  readonly 'disable-compression'?: boolean | undefined;
  /** What the kubeconfig holds for the plugin, for example which Shoot it is for. */
  readonly config?: unknown;
}

/** A cluster as a kubeconfig describes it. */
export type DescribedCluster = {
  readonly [Field in keyof KubeconfigCluster]: KubeconfigCluster[Field] | undefined;
};

/** Read again for every run of a plugin, since the authority's file may have been renewed. */
export const readClusterInfo = async (cluster: DescribedCluster): Promise<ClusterInfo> => ({
  server: cluster.server,
  'tls-server-name': cluster['tls-server-name'],
  'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'],
  'certificate-authority-data': ifItFits(
    cluster['certificate-authority-data'] ?? (await readAsBase64(cluster['certificate-authority'])),
  ),
  'proxy-url': cluster['proxy-url'],
  'disable-compression': cluster['disable-compression'],
  config: cluster.extensions?.find(({ name }) => name === extensionName)?.extension,
});

/**
 * Linux starts no program with an environment variable over 128 KiB, and the CA bundle of a whole
 * system is larger.
 */
const maxAuthorityLength = 120 * 1024;
const ifItFits = (data: string | undefined): string | undefined =>
  (data?.length ?? 0) > maxAuthorityLength ? undefined : data;

// A file that can't be read fails the request itself, with a message that names it.
const readAsBase64 = async (path: string | undefined): Promise<string | undefined> =>
  path === undefined ? undefined : readFile(path, 'base64').catch(() => undefined);
