import { clientError } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access } from './access.js';
import { readClusterInfo } from './cluster-info.js';
import { chooseServerUrl, effectiveUser } from './credential-policy.js';
import { ExecCredentialSource, withExecCredential } from './exec-credential.js';
import { type ExecPlugin, isAttended } from './exec-plugin.js';
import { accessThroughProvider } from './kube-config.js';
import type { KubeconfigCluster, KubeconfigTarget } from './kubeconfig.js';
import { accessToServer, type ServerOptions } from './server.js';

/** Access through one context: its static credentials, plus those of a plugin or auth provider. */
export const accessToTarget = async (
  target: KubeconfigTarget,
  env: Environment,
): Promise<Access> => {
  const cluster = { ...target.cluster, server: chooseServerUrl(target) };
  const user = effectiveUser(target.user, cluster);
  const plain: Access = {
    ...accessToServer(buildServerOptions({ ...target, cluster, user }), { allowsRemoteHttp: true }),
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
