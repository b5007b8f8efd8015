import type { Logger } from '@gardener-inplace/kube-runtime';
import type { ClientApi } from '../plain-api.js';
import type { FileSystem, TokenSync } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';
import { isForbidden, missingSecret } from '../problems/problem.js';

/** A token to copy from a key of a Secret to a file on the node. */
export interface TokenFile {
  readonly secretName: string;
  /** Default `token`. */
  readonly dataKey?: string;
  readonly path: string;
}

const tokenMode = 0o640;

/**
 * Copies tokens from Secrets to files. If one fails, the others are still written and the sync then
 * rejects. Secrets that the agent may not read are skipped.
 */
export const createTokenSync = (
  tokens: readonly TokenFile[],
  api: ClientApi,
  files: FileSystem,
  logger?: Pick<Logger, 'error'>,
): TokenSync => {
  const inTurn = oneAtATime();
  return {
    sync: async () => {
      const failures = await inTurn(() => writeTokens(tokens, api, files));
      for (const { token, error } of failures.filter((failure) => isForbidden(failure.error))) {
        logger?.error(
          { secret: token.secretName, path: token.path, detail: errorDetail(error) },
          'the agent may not read a token',
        );
      }
      for (const { error } of failures) if (!isForbidden(error)) throw error;
    },
  };
};

/** Writes every token that changed, and resolves to the failures. */
export async function writeTokens(tokens: readonly TokenFile[], api: ClientApi, files: FileSystem) {
  const write = async ({ secretName, dataKey = 'token', path }: TokenFile): Promise<void> => {
    const token = (await api.getSecret(secretName))?.data?.[dataKey];
    if (!token) {
      throw missingSecret(secretName, `Secret ${secretName} has no ${dataKey} for ${path}`);
    }
    const next = Buffer.from(token, 'base64');
    const present = await files.read(path);
    if (present === undefined || !next.equals(present)) await files.write(path, next, tokenMode);
  };
  const failures: { readonly token: TokenFile; readonly error: unknown }[] = [];
  for (const token of tokens) {
    await write(token).catch((error: unknown) => failures.push({ token, error }));
  }
  return failures;
}

/**
 * The periodic sync and that of a key rotation may overlap. Two writers of one file could leave the
 * older token.
 */
export function oneAtATime(): <T>(work: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const next = last.then(work, work);
    last = next;
    return next;
  };
}
