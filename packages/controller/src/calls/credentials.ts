import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { resources, type Secret } from '@gardener-inplace/api';
import { isKubeError, type KubeClient } from '@gardener-inplace/kube-runtime';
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
type Values = Partial<Readonly<Record<(typeof keys)[number], string>>>;

/** The size limit of a Secret. */
const largestFileBytes = 1024 * 1024;

/** Reads them for each call, so that a rotation needs no restart. */
export async function readCredentials(
  { secret, secretDirectory }: Call['action'],
  target: Pick<KubeClient, 'get'>,
  signal: AbortSignal,
): Promise<Credentials> {
  if (secret !== undefined) {
    return parseCredentials(await readSecret(secret, target, signal), 'Secret');
  }
  return secretDirectory === undefined
    ? {}
    : parseCredentials(await readDirectory(secretDirectory, signal), 'secretDirectory');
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
      throw new CallFailure(
        `could not read its Secret${isKubeError(error) && error.code > 0 ? ` (${error.code})` : ''}`,
      );
    });
  return Object.fromEntries(
    keys.flatMap((key) =>
      data[key] === undefined ? [] : [[key, Buffer.from(data[key], 'base64').toString()]],
    ),
  );
}

async function readDirectory(directory: string, signal: AbortSignal): Promise<Values> {
  async function read(key: string): Promise<readonly (readonly [string, string])[]> {
    const path = join(directory, key);
    const file = await stat(path).catch((error: NodeJS.ErrnoException) =>
      error.code === 'ENOENT' ? undefined : Promise.reject(error),
    );
    if (file === undefined) return [];
    // Reading a pipe would block a thread for ever.
    if (!file.isFile() || file.size > largestFileBytes) {
      throw new CallFailure(`needs a file of at most 1 MiB for ${key}`);
    }
    return [[key, await readFile(path, { encoding: 'utf8', signal })]];
  }
  try {
    await stat(directory);
    return Object.fromEntries((await Promise.all(keys.map(read))).flat());
  } catch (error) {
    throw error instanceof CallFailure
      ? error
      : new CallFailure(`could not read its secretDirectory${formatErrorCode(error)}`);
  }
}

/**
 * Half a credential fails the call: without it, a server might answer for an anonymous user, who
 * sees no alerts.
 */
function parseCredentials(values: Values, source: string): Credentials {
  const failure = (what: string): CallFailure => new CallFailure(`found ${what} in its ${source}`);
  const present = keys.filter((key) => values[key] !== undefined);
  if (present.length === 0) throw failure(`none of the keys ${keys.join(', ')}`);
  const empty = present.find((key) => values[key]?.trim() === '');
  if (empty !== undefined) throw failure(`an empty ${empty}`);
  const { 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key } = values;
  // Editors and `echo` end a file with a line break.
  const token = values.token?.trim();
  const username = values.username?.trim();
  const password = values.password?.replace(/\r?\n$/, '');
  const url = values.url?.trim();
  if ((username === undefined) !== (password === undefined)) {
    throw failure('only one of username and password');
  }
  if ((cert === undefined) !== (key === undefined)) {
    throw failure('only one of tls.crt and tls.key');
  }
  if (token !== undefined && username !== undefined) throw failure('both a token and a username');
  if (token !== undefined && !/^[!-~]+$/.test(token)) {
    throw failure('a token with white space or other than ASCII');
  }
  const basic = username && `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
  return {
    url,
    authorization: token === undefined ? basic : `Bearer ${token}`,
    tls: { ca, cert, key },
  };
}
