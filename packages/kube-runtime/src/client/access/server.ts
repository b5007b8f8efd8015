import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { unusableConfig } from '../error.js';
import { isLoopback } from '../loopback.js';
import type { Access, Credentials, TlsFacts } from './access.js';
import { createFileCache, type FileCache } from './file-cache.js';
import { systemRoots } from './system-roots.js';

/**
 * The address and credentials of an API server. Certificates and keys are PEM. Files are cached for
 * ten seconds, and read again after a 401.
 */
export interface ServerOptions {
  /** `https://…`; plain `http://` only on loopback, or with `insecure`. A path prefix is kept. */
  readonly url: string;
  /** Bearer token. Takes precedence over `username`. */
  readonly token?: string | undefined;
  /**
   * File that contains the bearer token. Takes precedence over `token`, unless it is empty or
   * cannot be read.
   */
  readonly tokenFile?: string | undefined;
  /** User name for basic authentication. Used only if there is no token. */
  readonly username?: string | undefined;
  /** Password for `username`. Default: empty. */
  readonly password?: string | undefined;
  /**
   * Authorities that may sign the server's certificate, as PEM and not in base64. Default: those
   * that Node and the operating system trust.
   */
  readonly caData?: string | undefined;
  /** File that contains the certificate authorities. Ignored if `caData` is set. */
  readonly caFile?: string | undefined;
  /** Client certificate. Needs `key` or `keyFile`. */
  readonly certificate?: string | undefined;
  /** File that contains the client certificate. Ignored if `certificate` is set. */
  readonly certificateFile?: string | undefined;
  /** Private key of the client certificate. */
  readonly key?: string | undefined;
  /** File that contains the private key. Ignored if `key` is set. */
  readonly keyFile?: string | undefined;
  /** The name the server's certificate is checked against, when it is not the host of `url`. */
  readonly serverName?: string | undefined;
  /**
   * Accepts any server certificate, and plain HTTP without credentials to any host. For experiments
   * only. Default: false.
   */
  readonly insecure?: boolean | undefined;
  /** The user to impersonate, as with `kubectl --as`. Default: none. */
  readonly impersonate?: Impersonation | undefined;
}

/** The user that requests are made as. */
export interface Impersonation {
  readonly user: string;
  readonly uid?: string | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly extra?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** An address for a message, without the user and password that may precede its host. */
export const quotedAddress = (text: string): string =>
  JSON.stringify(text.replace(/^(\w+:\/\/)?[^]*@/, '$1…@'));

interface UrlRules {
  /** Accepts plain HTTP to a host other than loopback. */
  readonly allowsRemoteHttp: boolean | undefined;
}

/** Parses the address of an API server, and throws if it is unusable. */
export const parseServerUrl = (text: string, { allowsRemoteHttp }: UrlRules): URL => {
  if (!URL.canParse(text)) {
    throw unusableConfig(`the server address ${quotedAddress(text)} is not a URL`);
  }
  const url = new URL(text);
  if (url.protocol !== 'https:' && url.protocol !== 'http:') {
    throw unusableConfig(`the server address ${url.origin} is neither https nor http`);
  }
  if (url.protocol === 'http:' && !allowsRemoteHttp && !isLoopback(url.hostname)) {
    throw unusableConfig(`plain http to ${url.host} is not encrypted; use https`);
  }
  return url;
};

const encodeHeaderName = (key: string): string =>
  encodeURIComponent(key).replaceAll('(', '%28').replaceAll(')', '%29');

const impersonationHeaders = (who: Impersonation | undefined): Credentials['headers'] =>
  who === undefined
    ? {}
    : {
        'Impersonate-User': who.user,
        ...(who.uid !== undefined && { 'Impersonate-Uid': who.uid }),
        ...(who.groups !== undefined &&
          who.groups.length > 0 && { 'Impersonate-Group': who.groups }),
        ...Object.fromEntries(
          Object.entries(who.extra ?? {}).map(([key, values]) => [
            `Impersonate-Extra-${encodeHeaderName(key)}`,
            values,
          ]),
        ),
      };

const readAuthorization = async (
  server: ServerOptions,
  files: FileCache,
): Promise<Credentials['headers']> => {
  // A file wins over an inline token, as in client-go: it is the one that gets renewed.
  const reading = server.tokenFile === undefined ? undefined : files.read(server.tokenFile);
  // An unreadable file is an error only if there is no inline token to fall back on.
  const fileToken = await (server.token ? reading?.catch(() => undefined) : reading);
  const token = fileToken?.trim() || server.token;
  if (token !== undefined && token !== '') return { Authorization: `Bearer ${token}` };
  if (server.username === undefined) return {};
  return {
    Authorization: `Basic ${Buffer.from(`${server.username}:${server.password ?? ''}`).toString('base64')}`,
  };
};

/** TLS does not allow an address as the name that a client asks for. */
const serverNameOptions = (name: string): TlsFacts =>
  isIP(name) === 0
    ? { servername: name }
    : {
        servername: '',
        checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
      };

/** TLS ignores what is outside the PEM markers, so a bundle's comments may have any encoding. */
const readPem = (path: string): Promise<string> => readFile(path, 'utf8');

const readTlsFacts = async (server: ServerOptions, files: FileCache): Promise<TlsFacts> => {
  const dataOrFile = async (data: string | undefined, file: string | undefined) =>
    data ?? (file === undefined ? undefined : await files.read(file, readPem));
  const ca =
    (await dataOrFile(server.caData, server.caFile)) ??
    (server.insecure === true ? undefined : await systemRoots());
  const cert = await dataOrFile(server.certificate, server.certificateFile);
  const key = cert === undefined ? undefined : await dataOrFile(server.key, server.keyFile);
  return {
    ...(ca !== undefined && { ca }),
    ...(cert !== undefined && { cert }),
    ...(key !== undefined && { key }),
    ...(server.serverName !== undefined && serverNameOptions(server.serverName)),
    ...(server.insecure === true && { rejectUnauthorized: false }),
  };
};

/** Access to a server that is described directly. */
export const accessToServer = (
  server: ServerOptions,
  rules: UrlRules = { allowsRemoteHttp: server.insecure },
): Access => {
  const files = createFileCache();
  const url = parseServerUrl(server.url, rules);
  const isSecure = url.protocol === 'https:';
  return {
    server: url,
    credentials: async ({ rejected }) => {
      if (rejected) files.forget();
      return {
        headers: {
          ...(await readAuthorization(server, files)),
          ...impersonationHeaders(server.impersonate),
        },
        tls: isSecure ? await readTlsFacts(server, files) : {},
      };
    },
  };
};
