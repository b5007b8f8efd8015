import { posix } from 'node:path';
import type { File } from '@gardener-inplace/api';
import { readText } from '../journal/files.js';
import type { Ports } from '../ports.js';
import type { ConfigFiles } from './in-effect.js';
import { containerdPaths } from './settings.js';

/**
 * The node's files as they will be once `written` are written and `removed` are removed.
 *
 * @param known paths of files that may be on the disk
 */
export function filesAfter(
  ports: Ports,
  known: readonly string[],
  written: readonly File[] = [],
  removed: readonly string[] = [],
): ConfigFiles {
  return {
    read: async (path) => {
      const file = written.find((each) => each.path === path);
      return removed.includes(path)
        ? undefined
        : ((file && (await readFileContent(file, ports))) ?? readText(ports.files, path));
    },
    list: async (directory) => [
      ...((await ports.files.list?.(directory)) ?? []),
      ...known
        .filter((path) => posix.dirname(path) === directory)
        .map((path) => posix.basename(path)),
    ],
  };
}

/** The same files with another config.toml. */
export const withConfigToml = (files: ConfigFiles, text: string): ConfigFiles => ({
  ...files,
  read: async (path) => (path === containerdPaths.config ? text : files.read(path)),
});

/**
 * Undefined for a file from an image, or from a Secret that is missing. The step that writes it
 * reports the latter.
 */
async function readFileContent(
  { content: { inline, secretRef } }: File,
  { api }: Ports,
): Promise<string | undefined> {
  if (inline !== undefined && inline.encoding !== 'b64') return inline.data;
  const data =
    inline?.data ?? (secretRef && (await api.getSecret(secretRef.name))?.data?.[secretRef.dataKey]);
  return data && Buffer.from(data, 'base64').toString();
}
