import { BlockList, isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import { blameProxy, unusableConfig } from '../error.js';
import { isLoopback } from '../loopback.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** A proxy. Its user and password are kept apart from its address, which messages name. */
export interface Proxy {
  readonly address: URL;
  readonly login?: { readonly user: string; readonly password: string };
}

/**
 * kubectl knows `http`, `https` and `socks5`. The others are usual in environment variables and in
 * a `KubeConfig`.
 */
const schemes = new Set([
  'http:',
  'https:',
  'socks5:',
  'socks5h:',
  'socks:',
  'socks4:',
  'socks4a:',
]);

export const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, '');
export const portOf = ({ port, protocol }: URL): number =>
  Number(port || ({ 'http:': 80, 'https:': 443 }[protocol] ?? 1080));

/**
 * The proxy for a server: the kubeconfig's `proxy-url`, which has no exceptions, or else that of
 * the environment. Go: `ProxyFromEnvironment`, x/net/http/httpproxy.
 */
export const proxyFor = (server: URL, env: Environment, proxyUrl?: string): Proxy | undefined => {
  if (proxyUrl) return readProxy(proxyUrl, "proxy-url of the kubeconfig's cluster");
  const variable = (name: string): string => (env[name] || env[name.toLowerCase()] || '').trim();
  const name = server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const text = variable(name);
  // Under CGI, a request's header `Proxy` sets HTTP_PROXY.
  if (text === '' || (name === 'HTTP_PROXY' && env['REQUEST_METHOD'])) return undefined;
  // Plain HTTP to loopback carries credentials, which a proxy must not see. That includes names
  // such as `api.localhost`, for which kubectl would use the proxy.
  if (name === 'HTTP_PROXY' && isLoopback(server.hostname)) return undefined;
  if (server.hostname === 'localhost') return undefined;
  const exceptions = `127.0.0.0/8,::1,${variable('NO_PROXY')}`.toLowerCase().split(',');
  const isException = exceptions.some((exception) => matches(server, exception.trim()));
  if (isException) return undefined;
  return readProxy(text.includes('://') ? text : `http://${text}`, name);
};

/** The text is never quoted: it may hold a password. */
const readProxy = (text: string, source: string): Proxy => {
  try {
    const { protocol, host, username, password, pathname, search, hash } = new URL(text);
    // An `@` after the host means that a `/`, `?` or `#` has cut a password in two.
    if (schemes.has(protocol) && host !== '' && !`${pathname}${search}${hash}`.includes('@')) {
      const login = { user: decodeURIComponent(username), password: decodeURIComponent(password) };
      return {
        address: new URL(`${protocol}//${host}`),
        ...(username + password !== '' && { login }),
      };
    }
  } catch {
    // Reported below.
  }
  const message = `${source} is not an http, https or socks5 URL; write it as http://user:password@host:port, with special characters percent-encoded`;
  throw blameProxy(unusableConfig(message));
};

const networkWithPrefixLength = /^(.+)\/(\d{1,3})$/;
const bracketedAddressAndPort = /^\[(.+)\](?::(\d*))?$/;
const nameAndPort = /^([^:]*):(\d*)$/;
/** A leading `.` or `*.` matches subdomains, but not the domain itself. */
const subdomainsOnly = /^\*?\./;

/** One entry of NO_PROXY: `*`, a network, an address or a domain. The last two may name a port. */
const matches = (server: URL, exception: string): boolean => {
  if (exception === '*') return true;
  const host = hostOf(server);
  const [, network, bits] = networkWithPrefixLength.exec(exception) ?? [];
  if (network !== undefined) return isInNetwork(host, network, Number(bits));
  const [, name = exception, port] =
    bracketedAddressAndPort.exec(exception) ?? nameAndPort.exec(exception) ?? [];
  if (port && Number(port) !== portOf(server)) return false;
  if (isIP(name) !== 0 || isIP(host) !== 0) return isInNetwork(host, name);
  const domain = domainToASCII(name.replace(subdomainsOnly, ''));
  return (
    domain !== '' &&
    (host.endsWith(`.${domain}`) || (host === domain && !subdomainsOnly.test(name)))
  );
};

const isInNetwork = (address: string, network: string, bits?: number): boolean => {
  const familyOf = (text: string) => (isIP(text) === 4 ? 'ipv4' : 'ipv6');
  const size = isIP(network) === 4 ? 32 : 128;
  if (isIP(address) === 0 || isIP(network) === 0 || (bits ?? size) > size) return false;
  // Node would find every IPv4 address in `::/0`.
  if (isIP(address) < isIP(network)) return false;
  const list = new BlockList();
  list.addSubnet(network, bits ?? size, familyOf(network));
  return list.check(address, familyOf(address));
};

/** The header that logs in to an HTTP proxy. */
export const loginHeaders = ({ login }: Proxy): Record<string, string> =>
  login === undefined
    ? {}
    : {
        'Proxy-Authorization': `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`,
      };
