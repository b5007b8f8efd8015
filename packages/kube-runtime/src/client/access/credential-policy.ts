// Decides where the requests of a kubeconfig's context go, and which credentials they carry.
import { unescape } from 'node:querystring';
import { unusableConfig } from '../error.js';
import { isLoopback, isLoopbackAddress } from '../loopback.js';
import type { Proxy } from '../proxy/choose-proxy.js';
import type { Access, Credentials } from './access.js';
import type { KubeconfigTarget, KubeconfigUser } from './kubeconfig.js';
import { quotedAddress } from './server.js';

const startsWithScheme = /^[a-z][a-z0-9+.-]*:\/\//i;
const containsPath = /\/./;
/** `as`, `as-uid`, `as-groups` and `as-user-extra`. */
const impersonationField = /^as(-|$)/;

/**
 * The server's URL, which `accessToServer` refuses if it is malformed. A bare `host:port` gets
 * HTTPS if the kubeconfig names a certificate, or if it skips verification for a host other than
 * loopback. Otherwise it gets plain HTTP.
 */
export function chooseServerUrl(target: KubeconfigTarget): string {
  const { server = '', 'insecure-skip-tls-verify': skipsVerification = false } = target.cluster;
  if (server === '' || startsWithScheme.test(server)) return server;
  if (containsPath.test(server)) {
    throw unusableConfig(
      `the server address ${quotedAddress(server)} is neither a URL nor host:port`,
    );
  }
  const usesTls =
    namesCertificate(target) || (skipsVerification && !isLoopbackUrl(`http://${server}`));
  return `${usesTls ? 'https' : 'http'}://${server}`;
}

const isLoopbackUrl = (url: string): boolean =>
  URL.canParse(url) && isLoopback(new URL(url).hostname);

const namesCertificate = ({ cluster, user }: KubeconfigTarget): boolean =>
  Boolean(cluster['certificate-authority'] ?? cluster['certificate-authority-data']) ||
  Boolean(user['client-certificate'] ?? user['client-certificate-data']);

/**
 * Throws if a request would carry credentials off this machine unencrypted. It judges the headers
 * of each request, so it holds for every source of credentials, and for those that appear later.
 */
export function refuseExposedCredentials(
  { server, kubeconfig }: Pick<Access, 'server' | 'kubeconfig'>,
  proxy: Proxy | undefined,
  { headers }: Credentials,
): void {
  if (server.protocol === 'https:' || staysOnLoopback(server, proxy)) return;
  if (Object.keys(headers).every((name) => name.startsWith('Impersonate-'))) return;

  const route = proxy ? `${server.host} through the proxy ${proxy.address.host}` : server.host;
  throw unusableConfig(
    `plain http to ${route} would send credentials unencrypted; use https, or remove the credentials if the server needs none`,
    kubeconfig,
  );
}

function staysOnLoopback(server: URL, proxy: Proxy | undefined): boolean {
  if (proxy === undefined) return isLoopback(server.hostname);
  // A proxy resolves names by itself, so only an address says where it will connect.
  return isLoopback(proxy.address.hostname) && isLoopbackAddress(server.hostname);
}

/**
 * The user with only the fields that take effect at this cluster. Over plain HTTP, as to a remote
 * `kubectl proxy`, kubectl sends no credentials (clientcmd/client_config.go), and neither do we.
 * But `insecure-skip-tls-verify` shows that HTTPS was meant, so there they stay, and are refused.
 */
export function effectiveUser(
  user: KubeconfigUser,
  { server = '', 'insecure-skip-tls-verify': skipsVerification }: KubeconfigTarget['cluster'],
): KubeconfigUser {
  const isRemoteHttp = server.toLowerCase().startsWith('http:') && !isLoopbackUrl(server);
  if (isRemoteHttp && skipsVerification !== true) return onlyImpersonation(user);
  return withoutUnusedPlugin(withLoginFromUrl(server, user));
}

const onlyImpersonation = (user: KubeconfigUser): KubeconfigUser =>
  Object.fromEntries(Object.entries(user).filter(([field]) => impersonationField.test(field)));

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
