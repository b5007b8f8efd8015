import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { KubeError } from '../error.js';
import type { Access } from './access.js';
import { kubeConfigFromText } from './client-node.js';
import { clusterInfoOf } from './cluster-info.js';
import { createExecCredentialSource, isAttended } from './exec-plugin.js';
import { inClusterServer } from './in-cluster.js';
import { accessThroughKubeConfig, isKubeConfigShape, type KubeConfigShape } from './kube-config.js';
import { accessThroughFiles } from './kubeconfig-files.js';
import { type KubeconfigTarget, type KubeconfigUser, parseKubeconfig, targetOf } from './kubeconfig.js';
import { accessToServer, isLoopback, type ServerOptions } from './server.js';
import { systemRoots } from './system-roots.js';

/** Text of a kubeconfig, or one or more paths separated by the system's path delimiter. */
export type KubeconfigSource = string;

export interface AccessOptions {
  readonly kubeconfig?: KubeconfigSource | KubeConfigShape | undefined;
  readonly context?: string | undefined;
  readonly server?: ServerOptions | undefined;
}

const unusable = (message: string): KubeError => new KubeError({ code: 0, reason: 'ClientConfiguration', message });

const isText = (source: string): boolean => source.includes('\n') || source.trimStart().startsWith('{');

/** Finds the way to the API server that the options, or else the surroundings, describe. */
export const openAccess = async ({ kubeconfig, context, server }: AccessOptions): Promise<Access> => {
  if (server !== undefined) return accessToServer(server);
  if (isKubeConfigShape(kubeconfig)) {
    if (context !== undefined) kubeconfig.setCurrentContext(context);
    return accessThroughKubeConfig(kubeconfig);
  }
  if (kubeconfig !== undefined) {
    if (typeof kubeconfig !== 'string') throw unusable('the kubeconfig must be YAML, a path or a KubeConfig');
    if (isText(kubeconfig)) return accessToTarget(targetOf(parseKubeconfig(kubeconfig), context));
    const access = await accessThroughFiles(kubeconfig.split(delimiter), context, accessToTarget);
    if (access === undefined) throw unusable(`there is no kubeconfig at ${kubeconfig}`);
    return access;
  }
  return accessFromSurroundings(context);
};

const accessFromSurroundings = async (context: string | undefined): Promise<Access> => {
  // Set and empty counts as not set, as for kubectl.
  const paths = process.env['KUBECONFIG'] || join(homedir(), '.kube', 'config');
  const access = await accessThroughFiles(paths.split(delimiter), context, accessToTarget);
  if (access !== undefined) return access;
  const server = await inClusterServer();
  if (server === undefined) throw unusable('there is neither a kubeconfig (KUBECONFIG, ~/.kube/config) nor a service account');
  return accessToServer(server);
};

const accessToTarget = async (found: KubeconfigTarget): Promise<Access> => {
  const user = withoutUnusedPlugin(found.user);
  const target = { ...found, user, cluster: { ...found.cluster, server: addressOf(found) } };
  const { cluster } = target;
  const info = () => clusterInfoOf(cluster);
  if (user['auth-provider'] !== undefined || cluster['proxy-url'] !== undefined)
    return accessThroughKubeConfig(await kubeConfigFromText(textOf(await withSystemRoots(target))), info);
  const direct = serverOf(target);
  const plain = accessToServer(direct);
  if (user.exec === undefined) return plain;
  const plugin = createExecCredentialSource(user.exec, info);
  return {
    server: plain.server,
    isAttended: isAttended(user.exec),
    credentials: async (request) => {
      const [{ headers, tls }, { token, certificate, key }] = await Promise.all([plain.credentials(request), plugin.credential(request)]);
      return {
        headers: { ...headers, ...(token !== undefined && { Authorization: `Bearer ${token}` }) },
        tls: { ...tls, ...(certificate !== undefined && { cert: certificate }), ...(key !== undefined && { key }) },
      };
    },
    abandon: () => plugin.abandon(),
  };
};

/** A token, password or certificate wins over a plugin, which then doesn't run. client-go: `UpdateTransportConfig`, exec.go. */
const withoutUnusedPlugin = (user: KubeconfigUser): KubeconfigUser => {
  const { exec: _, ...rest } = user;
  const hasCertificate = (user['client-certificate'] ?? user['client-certificate-data']) && (user['client-key'] ?? user['client-key-data']);
  return user.token || user.tokenFile || user.username || hasCertificate ? rest : user;
};

/** client-node, which serves proxies and auth providers, trusts only Node's own authorities. */
const withSystemRoots = async (target: KubeconfigTarget): Promise<KubeconfigTarget> => {
  const { cluster } = target;
  const roots = hasAuthority(target) || cluster['insecure-skip-tls-verify'] ? undefined : await systemRoots();
  return roots === undefined
    ? target
    : { ...target, cluster: { ...cluster, 'certificate-authority-data': Buffer.from(roots).toString('base64') } };
};

const hasAuthority = ({ cluster }: Pick<KubeconfigTarget, 'cluster'>): boolean =>
  Boolean(cluster['certificate-authority'] ?? cluster['certificate-authority-data']);

/**
 * An address without a scheme is `host:port`. kubectl uses plain HTTP for it and drops the credentials (clientcmd/client_config.go). We
 * send them, so we use HTTPS if the kubeconfig names a certificate, or skips the check for a host other than this one.
 */
const addressOf = ({ cluster, user }: KubeconfigTarget): string => {
  const { server = '' } = cluster;
  if (server === '' || /^[a-z][a-z0-9+.-]*:\/\//i.test(server)) return server;
  if (/\/./.test(server)) throw unusable(`the server address ${JSON.stringify(server)} is neither a URL nor host:port`);
  const hasCertificate = hasAuthority({ cluster }) || Boolean(user['client-certificate'] ?? user['client-certificate-data']);
  const isLocal = URL.canParse(`http://${server}`) && isLoopback(new URL(`http://${server}`).hostname);
  return `${hasCertificate || (cluster['insecure-skip-tls-verify'] && !isLocal) ? 'https' : 'http'}://${server}`;
};

const decoded = (data: string | undefined): string | undefined =>
  data === undefined || data === '' ? undefined : Buffer.from(data, 'base64').toString('utf8');

const serverOf = ({ cluster, user }: KubeconfigTarget): ServerOptions => ({
  url: cluster.server ?? '',
  insecure: cluster['insecure-skip-tls-verify'],
  serverName: cluster['tls-server-name'],
  caData: decoded(cluster['certificate-authority-data']),
  caFile: cluster['certificate-authority'],
  token: user.token,
  tokenFile: user.tokenFile,
  username: user.username,
  password: user.password,
  certificate: decoded(user['client-certificate-data']),
  certificateFile: user['client-certificate'],
  key: decoded(user['client-key-data']),
  keyFile: user['client-key'],
  impersonate:
    user.as === undefined ? undefined : { user: user.as, uid: user['as-uid'], groups: user['as-groups'], extra: user['as-user-extra'] },
});

/** One context as a kubeconfig of its own; JSON is YAML. */
const textOf = ({ context, cluster, user }: KubeconfigTarget): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'target',
    contexts: [{ name: 'target', context: { ...context, cluster: 'target', user: 'target' } }],
    clusters: [{ name: 'target', cluster }],
    users: [{ name: 'target', user }],
  });
