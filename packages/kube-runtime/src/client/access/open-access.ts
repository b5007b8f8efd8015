import { delimiter } from 'node:path';
import { unescape } from 'node:querystring';
import { clientError, unusableConfig } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access } from './access.js';
import { readClusterInfo } from './cluster-info.js';
import { ExecCredentialSource, withExecCredential } from './exec-credential.js';
import { type ExecPlugin, isAttended } from './exec-plugin.js';
import { inClusterServer } from './in-cluster.js';
import {
  accessThroughKubeConfig,
  accessThroughProvider,
  isKubeConfigShape,
  type KubeConfigShape,
} from './kube-config.js';
import { accessThroughFiles, kubeconfigPaths } from './kubeconfig-files.js';
import {
  type KubeconfigCluster,
  type KubeconfigTarget,
  type KubeconfigUser,
  parseKubeconfig,
  resolveTarget,
} from './kubeconfig.js';
import { accessToServer, isLoopback, quotedAddress, type ServerOptions } from './server.js';

/** Text of a kubeconfig, or one or more paths separated by the system's path delimiter. */
export type KubeconfigSource = string;

export interface AccessOptions {
  readonly kubeconfig?: KubeconfigSource | KubeConfigShape | undefined;
  readonly context?: string | undefined;
  readonly server?: ServerOptions | undefined;
  readonly env?: Environment;
}

const isKubeconfigText = (source: string): boolean =>
  source.includes('\n') || source.trimStart().startsWith('{');

/** Uses the options, or else the default kubeconfig, or else the service account of the pod. */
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
  const access = await accessThroughFiles(kubeconfigPaths(kubeconfig, env), context, (target) =>
    accessToTarget(target, env),
  );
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
  const access = await accessThroughFiles(
    paths,
    context,
    (target) => accessToTarget(target, env),
    account !== undefined,
  );
  if (access !== undefined) return access;
  if (account !== undefined) return accessToServer(account);
  throw unusableConfig(
    env['KUBECONFIG']
      ? `there is no kubeconfig at ${paths.join(delimiter)}`
      : 'there is neither a kubeconfig (KUBECONFIG, ~/.kube/config) nor a service account',
    paths.join(delimiter),
  );
};

const accessToTarget = async (target: KubeconfigTarget, env: Environment): Promise<Access> => {
  const cluster = { ...target.cluster, server: resolveServerUrl(target) };
  const dropsCredentials =
    isPlainHttpToOtherHost(cluster.server) && !cluster['insecure-skip-tls-verify'];
  const user = dropsCredentials
    ? withoutCredentials(target.user)
    : withoutUnusedPlugin(withLoginFromUrl(cluster.server, target.user));
  const plain: Access = {
    ...accessToServer({
      ...buildServerOptions({ ...target, cluster, user }),
      ...(dropsCredentials && { insecure: true }),
    }),
    proxyUrl: cluster['proxy-url'],
    disableCompression: cluster['disable-compression'],
    namespace: target.context.namespace,
  };
  if (user.exec !== undefined) return withPlugin(plain, user.exec, cluster, env);
  if (user['auth-provider'] === undefined) return plain;
  return withAuthProvider(plain, await accessThroughProvider(user['auth-provider'], env));
};

function withPlugin(
  plain: Access,
  plugin: ExecPlugin,
  cluster: KubeconfigCluster,
  env: Environment,
): Access {
  const source = new ExecCredentialSource(plugin, () => readClusterInfo(cluster), env);
  return {
    ...plain,
    isAttended: isAttended(plugin),
    credentials: async (request) => {
      const [credentials, fromPlugin] = await Promise.all([
        plain.credentials(request),
        source.credential(request),
      ]);
      return withExecCredential(credentials, fromPlugin);
    },
    abandon: () => source.abandon(),
  };
}

const withAuthProvider = (plain: Access, provider: Access): Access => ({
  ...plain,
  credentials: async (request) => {
    const [{ headers, tls }, provided] = await Promise.all([
      plain.credentials(request),
      provider.credentials(request).catch(throwNotRenewed),
    ]);
    const { cert, key } = provided.tls;
    return {
      headers: { ...provided.headers, ...headers },
      tls: { ...tls, ...(cert && key && { cert, key }) },
    };
  },
  abandon: () => provider.abandon?.(),
});

/** kubectl writes a renewed token into the kubeconfig, where a running client finds it too. */
const throwNotRenewed = (): never => {
  const message =
    'the token of the auth provider could not be renewed; run any kubectl command to renew it';
  throw clientError('ClientCredentials', message);
};

/**
 * A user and password in the server's address, as for a gateway in front of it, replace any other
 * `Authorization`, as in Go.
 */
const withLoginFromUrl = (server: string, user: KubeconfigUser): KubeconfigUser => {
  if (!URL.canParse(server) || new URL(server).username === '') return user;
  const { username, password } = new URL(server);
  const { token: _, tokenFile: __, ...rest } = user;
  return { ...rest, username: unescape(username), password: unescape(password) };
};

const isPlainHttpToOtherHost = (server: string): boolean =>
  /^http:/i.test(server) && URL.canParse(server) && !isLoopback(new URL(server).hostname);

/**
 * Over plain HTTP, as to a `kubectl proxy` on another host, kubectl sends no credentials
 * (clientcmd/client_config.go).
 */
const withoutCredentials = (user: KubeconfigUser): KubeconfigUser =>
  Object.fromEntries(Object.entries(user).filter(([field]) => /^as(-|$)/.test(field)));

/**
 * A token, password or certificate wins over a plugin, which then doesn't run. client-go:
 * `UpdateTransportConfig`, exec.go.
 */
const withoutUnusedPlugin = (user: KubeconfigUser): KubeconfigUser => {
  const { exec: _, ...rest } = user;
  const hasCertificate =
    (user['client-certificate'] ?? user['client-certificate-data']) &&
    (user['client-key'] ?? user['client-key-data']);
  return user.token || user.tokenFile || user.username || hasCertificate ? rest : user;
};

const hasAuthority = (cluster: KubeconfigCluster): boolean =>
  Boolean(cluster['certificate-authority'] ?? cluster['certificate-authority-data']);

/**
 * An address without a scheme is `host:port`. kubectl uses plain HTTP for it and drops the
 * credentials (clientcmd/client_config.go). We send them, so we use HTTPS if the kubeconfig names a
 * certificate, or skips the check for a host other than this one.
 */
const resolveServerUrl = ({ cluster, user }: KubeconfigTarget): string => {
  const { server = '' } = cluster;
  if (server === '' || /^[a-z][a-z0-9+.-]*:\/\//i.test(server)) return server;
  if (/\/./.test(server)) {
    throw unusableConfig(
      `the server address ${quotedAddress(server)} is neither a URL nor host:port`,
    );
  }
  const hasCertificate =
    hasAuthority(cluster) || Boolean(user['client-certificate'] ?? user['client-certificate-data']);
  const isLocal =
    URL.canParse(`http://${server}`) && isLoopback(new URL(`http://${server}`).hostname);
  const usesTls = hasCertificate || (cluster['insecure-skip-tls-verify'] && !isLocal);
  return `${usesTls ? 'https' : 'http'}://${server}`;
};

const decodeBase64 = (data: string | undefined): string | undefined =>
  data === undefined || data === '' ? undefined : Buffer.from(data, 'base64').toString('utf8');

const buildServerOptions = ({ cluster, user }: KubeconfigTarget): ServerOptions => ({
  url: cluster.server ?? '',
  insecure: cluster['insecure-skip-tls-verify'],
  serverName: cluster['tls-server-name'],
  caData: decodeBase64(cluster['certificate-authority-data']),
  caFile: cluster['certificate-authority'],
  token: user.token,
  tokenFile: user.tokenFile,
  username: user.username,
  password: user.password,
  certificate: decodeBase64(user['client-certificate-data']),
  certificateFile: user['client-certificate'],
  key: decodeBase64(user['client-key-data']),
  keyFile: user['client-key'],
  impersonate:
    user.as === undefined
      ? undefined
      : {
          user: user.as,
          uid: user['as-uid'],
          groups: user['as-groups'],
          extra: user['as-user-extra'],
        },
});
