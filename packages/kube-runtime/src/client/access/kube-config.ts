import { clientError, KubeError, unusableConfig } from '../error.js';
import type { Environment } from '../proxy/choose-proxy.js';
import type { Access, Credentials, TlsFacts } from './access.js';
import { readClusterInfo, type DescribedCluster } from './cluster-info.js';
import { ExecCredentialSource, withExecCredential } from './exec-credential.js';
import { type ExecPlugin, isAttended } from './exec-plugin.js';
import { parseServerUrl } from './server.js';
import { SingleFlight } from './single-flight.js';

/**
 * The part of a `KubeConfig` of `@kubernetes/client-node` that this package uses. It is the same in
 * 1.x and 2.x.
 */
export interface KubeConfigShape {
  getCurrentCluster(): {
    readonly server: string;
    readonly skipTLSVerify?: boolean | undefined;
    readonly proxyUrl?: string | undefined;
  } | null;
  getCurrentUser(): { readonly exec?: unknown } | null;
  setCurrentContext(context: string): void;
  // Declared as a method on purpose: its parameter is https.RequestOptions in one version and
  // something wider in the other.
  applyToHTTPSOptions(options: object): Promise<void>;
}

/** The request options that `applyToHTTPSOptions` fills in. */
interface Applied extends TlsFacts {
  headers?: Record<string, string | readonly string[]>;
  auth?: string;
}

const pickTlsFacts = ({ ca, cert, key, servername, rejectUnauthorized }: Applied): TlsFacts => ({
  ...(ca !== undefined && { ca }),
  ...(cert !== undefined && { cert }),
  ...(key !== undefined && { key }),
  ...(servername !== undefined && { servername }),
  ...(rejectUnauthorized !== undefined && { rejectUnauthorized }),
});

const basicAuthHeader = (auth: string | undefined): Credentials['headers'] =>
  auth === undefined ? {} : { Authorization: `Basic ${Buffer.from(auth).toString('base64')}` };

export const isKubeConfigShape = (value: unknown): value is KubeConfigShape =>
  typeof value === 'object' &&
  value !== null &&
  'applyToHTTPSOptions' in value &&
  'getCurrentCluster' in value;

/**
 * Access through a `KubeConfig`. It is asked before every request, calls at the same time sharing
 * one answer. Its agents are thrown away, since they would open a connection per request. Exec
 * plugins are run here: the library runs them again for every request when they name no expiry, and
 * never when a token is rejected.
 */
export const accessThroughKubeConfig = (config: KubeConfigShape, env: Environment): Access => {
  const cluster = config.getCurrentCluster();
  if (cluster === null) {
    throw unusableConfig('the KubeConfig has no current cluster');
  }
  const plugin = (config.getCurrentUser()?.exec ?? undefined) as ExecPlugin | undefined;
  const exec =
    plugin &&
    new ExecCredentialSource(plugin, () => readClusterInfo(toDescribedCluster(cluster)), env);
  const source = exec === undefined ? config : withoutExec(config);
  const applying = new SingleFlight<Credentials>();

  const apply = async (rejected: boolean): Promise<Credentials> => {
    const applied: Applied = { headers: {} };
    const [credential] = await Promise.all([
      exec?.credential({ rejected }),
      source.applyToHTTPSOptions(applied),
    ]);
    return withExecCredential(
      {
        headers: { ...applied.headers, ...basicAuthHeader(applied.auth) },
        tls: pickTlsFacts(applied),
      },
      credential,
    );
  };

  return {
    // For the library, `skipTLSVerify` is also the consent to plain HTTP.
    server: parseServerUrl(cluster.server, { allowsRemoteHttp: cluster.skipTLSVerify === true }),
    proxyUrl: cluster.proxyUrl,
    isAttended: plugin !== undefined && isAttended(plugin),
    credentials: ({ rejected }) => applying.run(() => asCredentialError(apply(rejected))),
    abandon: () => {
      applying.forget();
      exec?.abandon();
    },
  };
};

/**
 * Access that only adds the token or certificate of an auth provider. This is the one place that
 * loads `@kubernetes/client-node`: importing it takes longer than most programs' first request.
 */
export const accessThroughProvider = async (
  provider: unknown,
  env: Environment,
): Promise<Access> => {
  const { KubeConfig } = await import('@kubernetes/client-node');
  const config = new KubeConfig();
  config.loadFromClusterAndUser(
    { name: 'unused', server: 'https://unused', skipTLSVerify: false },
    { name: 'user', authProvider: provider },
  );
  return accessThroughKubeConfig(config, env);
};

/** The same config, except that the user has no plugin. */
const withoutExec = (config: KubeConfigShape): KubeConfigShape =>
  Object.create(config, {
    getCurrentUser: { value: () => ({ ...config.getCurrentUser(), exec: undefined }) },
  }) as KubeConfigShape;

/** What the library keeps of a kubeconfig's cluster, under the kubeconfig's own names. */
const toDescribedCluster = (cluster: object): DescribedCluster => {
  const { server, caData, caFile, skipTLSVerify, tlsServerName, proxyUrl } = cluster as Readonly<
    Record<string, never>
  >;
  return {
    server,
    'certificate-authority-data': caData,
    'certificate-authority': caFile,
    'insecure-skip-tls-verify': skipTLSVerify,
    'tls-server-name': tlsServerName,
    'proxy-url': proxyUrl,
  };
};

/**
 * The library's own words may quote a plugin's output, so only the kind of failure is passed on.
 */
const asCredentialError = (work: Promise<Credentials>): Promise<Credentials> =>
  work.catch((failure: unknown) => {
    if (failure instanceof KubeError) throw failure;
    const { code } = failure as { code?: unknown };
    throw clientError(
      'ClientCredentials',
      `credentials could not be prepared${typeof code === 'string' ? ` (${code})` : ''}`,
    );
  });
