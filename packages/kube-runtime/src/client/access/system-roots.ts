import { readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import tls from 'node:tls';

/**
 * Where distributions keep the authorities that the whole system trusts; the first file that exists
 * counts.
 */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

type ListRoots = (type: 'default' | 'system') => readonly string[];

/** Missing in older releases of Node. */
const { getCACertificates } = tls as { readonly getCACertificates?: ListRoots };

let cachedRoots: Promise<string | undefined> | undefined;

/**
 * Authorities for a server whose kubeconfig names none: those of Node.js, and those of the
 * operating system, as in kubectl. Usually, only the system has a company's own authority.
 *
 * Undefined only if Node.js lacks `getCACertificates` and the system's files have no authority.
 * TLS then uses the defaults of Node.js.
 */
export const systemRoots = (): Promise<string | undefined> => {
  cachedRoots ??= readRoots(process.env, getCACertificates);
  return cachedRoots;
};

export const readRoots = async (
  env: NodeJS.ProcessEnv,
  listRoots: ListRoots | undefined,
): Promise<string | undefined> => {
  if (listRoots !== undefined) {
    return [...new Set([...listRoots('default'), ...listRoots('system')])].join('\n');
  }
  const ofSystem = [
    ...(await readFirstFile(env['SSL_CERT_FILE'] ? [env['SSL_CERT_FILE']] : bundles)),
    ...(await readDirectories(env['SSL_CERT_DIR'])),
  ];
  if (ofSystem.length === 0) return undefined;
  // Node leaves its own authorities and those of this variable out as soon as it is given any.
  const extra = await readFirstFile(env['NODE_EXTRA_CA_CERTS'] ? [env['NODE_EXTRA_CA_CERTS']] : []);
  return [...tls.rootCertificates, ...extra, ...ofSystem].join('\n');
};

/**
 * The authorities that Node.js trusts by default, if NODE_EXTRA_CA_CERTS adds some to its own.
 * Otherwise undefined.
 */
export function rootsWithExtraCaCerts(): readonly string[] | undefined {
  const extraFile = process.env['NODE_EXTRA_CA_CERTS'];
  if (!extraFile) return undefined;
  const ownRoots = getCACertificates?.('default') ?? tls.rootCertificates;
  try {
    return [...ownRoots, readFileSync(extraFile, 'utf8')];
  } catch {
    // Node.js warns about such a file when it starts, and goes on without it too.
    return undefined;
  }
}

const tryReadFile = (path: string): Promise<string | undefined> =>
  readFile(path, 'utf8').catch(() => undefined);

const readFirstFile = async (paths: readonly string[]): Promise<readonly string[]> => {
  for (const path of paths) {
    const text = await tryReadFile(path);
    if (text !== undefined) return [text];
  }
  return [];
};

const readDirectories = async (directories = ''): Promise<readonly string[]> => {
  const read = async (directory: string) => {
    const names = await readdir(directory).catch(() => []);
    return Promise.all(names.map((name) => tryReadFile(join(directory, name))));
  };
  const texts = await Promise.all(
    directories
      .split(delimiter)
      .filter((directory) => directory !== '')
      .map(read),
  );
  return texts
    .flat()
    .filter((text) => text?.includes('-----BEGIN CERTIFICATE-----') === true) as readonly string[];
};
