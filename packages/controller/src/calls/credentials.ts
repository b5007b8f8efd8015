// Reads the credentials of a check or hook from a Secret, or from a directory with the same keys.
import type { Stats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { resources, type Secret } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
import { decodeText, hasCertificate, TextError } from '@gardener-inplace/kube-runtime/internal';
import type { Call } from '@gardener-inplace/rollout';
import { CallFailure, formatErrorCode } from './failure.js';

/** What a Secret or a directory adds to a request. */
export interface Credentials {
  readonly url?: string | undefined;
  readonly authorization?: string | undefined;
  readonly tls?: {
    readonly ca?: string | undefined;
    readonly cert?: string | undefined;
    readonly key?: string | undefined;
  };
}

const keys = ['token', 'username', 'password', 'ca.crt', 'tls.crt', 'tls.key', 'url'] as const;
type Key = (typeof keys)[number];

/** The decoded values of a Secret, or the contents of the files with the same names. */
type Values = Partial<Record<Key, string>>;

/** A file may be as large as a Secret. */
const maxFileBytes = 1024 * 1024;

const visibleAscii = /^[!-~]+$/;
const finalLineBreak = /\r?\n$/;

/**
 * Reads the credentials that a check or hook names. They are not cached, so that a rotation needs
 * no restart.
 *
 * @throws CallFailure if they are unreadable or incomplete.
 */
export async function readCredentials(
  { secret, secretDirectory }: Call['action'],
  target: Pick<KubeClient, 'get'>,
  signal: AbortSignal,
): Promise<Credentials> {
  if (secret !== undefined) {
    return parseCredentials(await readSecret(secret, target, signal), 'Secret');
  }
  if (secretDirectory !== undefined) {
    return parseCredentials(await readDirectory(secretDirectory, signal), 'secretDirectory');
  }
  return {};
}

async function readSecret(
  reference: string,
  target: Pick<KubeClient, 'get'>,
  signal: AbortSignal,
): Promise<Values> {
  const [namespace = '', name = ''] = reference.split('/');
  const { data = {} } = await target
    .get<Secret>(resources.secrets, { namespace, name }, { signal })
    .catch((error: unknown) => {
      const status = isKubeError(error) && error.code > 0 ? ` (${error.code})` : '';
      throw new CallFailure(`could not read its Secret${status}`);
    });

  const values: Values = {};
  for (const key of keys) {
    const encoded = data[key];
    if (encoded !== undefined) values[key] = decodeValue(key, Buffer.from(encoded, 'base64'));
  }
  return values;
}

async function readDirectory(directory: string, signal: AbortSignal): Promise<Values> {
  const values: Values = {};

  async function readKey(key: Key): Promise<void> {
    const path = join(directory, key);
    const file = await statIfPresent(path);
    if (file === undefined) return;

    // Reading a pipe would block a thread forever.
    if (!file.isFile() || file.size > maxFileBytes) {
      throw new CallFailure(`needs a file of at most 1 MiB for ${key}`);
    }
    values[key] = decodeValue(key, await readFile(path, { signal }));
  }

  try {
    // Any of the files may be missing, but the directory must exist.
    await stat(directory);
    await Promise.all(keys.map(readKey));
    return values;
  } catch (error) {
    if (error instanceof CallFailure) throw error;
    throw new CallFailure(`could not read its secretDirectory${formatErrorCode(error)}`);
  }
}

function decodeValue(key: Key, bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    throw new CallFailure(`could not read its ${key}: ${error.reason}`);
  }
}

async function statIfPresent(path: string): Promise<Stats | undefined> {
  try {
    return await stat(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function parseCredentials(values: Values, source: 'Secret' | 'secretDirectory'): Credentials {
  const problem = findProblem(values);
  if (problem !== undefined) throw new CallFailure(`found ${problem} in its ${source}`);

  return {
    url: values.url?.trim(),
    authorization: buildAuthorization(values),
    tls: { ca: values['ca.crt'], cert: values['tls.crt'], key: values['tls.key'] },
  };
}

/**
 * Says why the values cannot be used, if they cannot. Incomplete credentials must fail the call.
 * Otherwise a server might answer for an anonymous user, who sees no alerts.
 */
function findProblem(values: Values): string | undefined {
  const has = (key: Key): boolean => values[key] !== undefined;
  if (!keys.some(has)) return `none of the keys ${keys.join(', ')}`;

  const emptyKey = keys.find((key) => values[key]?.trim() === '');
  if (emptyKey !== undefined) return `an empty ${emptyKey}`;

  if (has('username') !== has('password')) return 'only one of username and password';
  if (has('tls.crt') !== has('tls.key')) return 'only one of tls.crt and tls.key';
  if (has('token') && has('username')) return 'both a token and a username';
  if (values.token !== undefined && !visibleAscii.test(values.token.trim())) {
    return 'a token with white space or other than ASCII';
  }
  if (values['ca.crt'] !== undefined && !hasCertificate(values['ca.crt'])) {
    return 'a ca.crt without a PEM certificate';
  }
  return undefined;
}

/**
 * Builds the `Authorization` header. Editors and `echo` end a file with a line break, so the values
 * are trimmed. A password loses only that line break.
 */
function buildAuthorization({ token, username, password }: Values): string | undefined {
  if (token !== undefined) return `Bearer ${token.trim()}`;
  if (username === undefined || password === undefined) return undefined;

  const login = `${username.trim()}:${password.replace(finalLineBreak, '')}`;
  return `Basic ${Buffer.from(login).toString('base64')}`;
}
