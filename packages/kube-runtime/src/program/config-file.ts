import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { parseYaml } from '../yaml/parse.js';
import { parseSyntax, YamlError } from '../yaml/syntax.js';
import { ConfigError } from './config-error.js';

/** The size limit of a ConfigMap. */
const maximumBytes = 1024 * 1024;

/**
 * Reads a configuration file of at most 1 MiB, in UTF-8 or in UTF-16 with a byte order mark, as
 * PowerShell writes it.
 *
 * @throws ConfigError if the file cannot be read.
 */
export async function readConfigFile(path: string): Promise<string> {
  const unreadable = (detail: string): ConfigError =>
    new ConfigError('CONFIG_UNREADABLE', {
      object: path,
      detail,
      help: 'name a readable YAML file with --config',
    });
  const bytes = await firstBytes(path).catch((error: NodeJS.ErrnoException) => {
    throw unreadable(`the file can't be read (${error.code ?? 'unknown'})`);
  });
  if (bytes.length > maximumBytes) throw unreadable('the file is larger than 1 MiB');
  return new TextDecoder(detectEncoding(bytes)).decode(bytes);
}

function detectEncoding(bytes: Buffer): string {
  const byteOrderMark = bytes.toString('hex', 0, 2);
  if (byteOrderMark === 'fffe') return 'utf-16le';
  if (byteOrderMark === 'feff') return 'utf-16be';
  return 'utf-8';
}

const firstBytes = async (path: string): Promise<Buffer> =>
  buffer(createReadStream(path, { end: maximumBytes }));

const helps: Partial<Record<YamlError['code'], string>> = {
  TOO_DEEP: 'look for brackets that are never closed',
  SEVERAL_DOCUMENTS: 'keep only the configuration',
  ALIAS: 'write the value out',
};

/**
 * Reads a configuration by kubectl's rules.
 *
 * @param isString The fields in which a word such as `no` stays a string.
 * @throws ConfigError `CONFIG_NOT_YAML`.
 */
export function parseConfigYaml(
  text: string,
  object: string,
  isString: (path: readonly string[]) => boolean,
): unknown {
  const notYaml = (detail: string, help: string): ConfigError =>
    new ConfigError('CONFIG_NOT_YAML', { object, detail, help });
  if (typeof text !== 'string') throw notYaml('is not a string', 'pass the content of a YAML file');
  try {
    return parseYaml(text, { isString });
  } catch (error) {
    throw error instanceof YamlError
      ? notYaml(error.message, helps[error.code] ?? 'correct the YAML')
      : error;
  }
}

/**
 * Whether YAML is nested about 200 levels deep or more. Call it before a recursive parser: running
 * out of stack can abort the process instead of throwing. The parsers of this package check it
 * themselves.
 *
 * @example isYamlTooDeep('['.repeat(1000)); // true
 */
export function isYamlTooDeep(text: string): boolean {
  try {
    parseSyntax(text);
    return false;
  } catch (error) {
    return error instanceof YamlError && error.code === 'TOO_DEEP';
  }
}
