// Decides where the requests of a kubeconfig's context go, and which credentials they carry.
import { unescape } from 'node:querystring';
import { unusableConfig } from '../error.js';
import type { KubeconfigTarget, KubeconfigUser } from './kubeconfig.js';
import { isLoopback, quotedAddress } from './server.js';

interface Endpoint {
  /** `accessToServer` refuses it if it is malformed. */
  readonly url: string;
  readonly sendsCredentials: boolean;
}

const startsWithScheme = /^[a-z][a-z0-9+.-]*:\/\//i;
const containsPath = /\/./;
/** `as`, `as-uid`, `as-groups` and `as-user-extra`. */
const impersonationField = /^as(-|$)/;

/**
 * The server's URL, and whether it gets the user's credentials. Over plain HTTP, as to a
 * `kubectl proxy`, kubectl sends none (clientcmd/client_config.go). We do send them to loopback,
 * and to any host with `insecure-skip-tls-verify`.
 *
 * A bare `host:port` gets HTTPS if the kubeconfig names a certificate, or if it skips verification
 * for a host other than loopback. Otherwise it gets plain HTTP.
 */
export function chooseEndpoint(target: KubeconfigTarget): Endpoint {
  const { server = '', 'insecure-skip-tls-verify': skipsVerification = false } = target.cluster;
  let url = server;
  if (server !== '' && !startsWithScheme.test(server)) {
    if (containsPath.test(server)) {
      throw unusableConfig(
        `the server address ${quotedAddress(server)} is neither a URL nor host:port`,
      );
    }
    const usesTls =
      namesCertificate(target) || (skipsVerification && !isLoopbackUrl(`http://${server}`));
    url = `${usesTls ? 'https' : 'http'}://${server}`;
  }
  const isPlainHttp = url.toLowerCase().startsWith('http:');
  return { url, sendsCredentials: !isPlainHttp || isLoopbackUrl(url) || skipsVerification };
}

const isLoopbackUrl = (url: string): boolean =>
  URL.canParse(url) && isLoopback(new URL(url).hostname);

const namesCertificate = ({ cluster, user }: KubeconfigTarget): boolean =>
  Boolean(cluster['certificate-authority'] ?? cluster['certificate-authority-data']) ||
  Boolean(user['client-certificate'] ?? user['client-certificate-data']);

/** The user with only the fields that take effect at this endpoint. */
export const effectiveUser = (user: KubeconfigUser, endpoint: Endpoint): KubeconfigUser =>
  endpoint.sendsCredentials
    ? withoutUnusedPlugin(withLoginFromUrl(endpoint.url, user))
    : onlyImpersonation(user);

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
