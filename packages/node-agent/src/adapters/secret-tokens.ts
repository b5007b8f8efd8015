import { isKubeError, type Logger } from '@gardener-inplace/kube-runtime';
import type { FileSystem, NodeApi, TokenSync } from '../ports.js';

export interface TokenFile {
  readonly secretName: string;
  /** Default `token`. */
  readonly dataKey?: string;
  readonly path: string;
}

const tokenMode = 0o640;

/**
 * Copies tokens from Secrets to files. If one fails, the others are still written and the sync then rejects. Secrets that the agent may
 * not read are skipped.
 */
export const createTokenSync = (
  tokens: readonly TokenFile[],
  api: NodeApi,
  files: FileSystem,
  logger?: Pick<Logger, 'error'>,
): TokenSync => {
  const write = async ({ secretName, dataKey = 'token', path }: TokenFile): Promise<void> => {
    const token = (await api.getSecret(secretName))?.data?.[dataKey];
    if (token === undefined) throw new Error(`Secret ${secretName} has no ${dataKey} for ${path}`);
    const next = Buffer.from(token, 'base64');
    const present = await files.read(path);
    if (present === undefined || !next.equals(present)) await files.write(path, next, tokenMode);
  };
  const syncAll = async (): Promise<void> => {
    const problems: unknown[] = [];
    for (const token of tokens) {
      try {
        await write(token);
      } catch (error) {
        if (!isKubeError(error) || error.code !== 403) problems.push(error);
        else logger?.error({ secret: token.secretName, path: token.path, detail: error.message }, 'the agent may not read a token');
      }
    }
    if (problems.length > 0) throw problems[0];
  };
  // The hourly sync and that of a run may meet: two writers of one file would leave the older token, or fail.
  let last: Promise<void> = Promise.resolve();
  return {
    sync: () => {
      const next = last.then(syncAll);
      last = next.catch(() => undefined);
      return next;
    },
  };
};
