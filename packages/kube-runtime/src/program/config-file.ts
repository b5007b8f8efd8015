import { TextError } from '../text/decode-text.js';
import { describeReadFailure, readTextFile } from '../text/read-text-file.js';
import { parseYaml } from '../yaml/parse.js';
import { YamlError } from '../yaml/syntax.js';
import { ConfigError } from './config-error.js';

/** The size limit of a ConfigMap. */
const maxMebibytes = 1;

/**
 * Reads a configuration file of at most 1 MiB, in UTF-8 or in UTF-16 with a byte order mark, as
 * PowerShell writes it.
 *
 * @throws ConfigError if the file cannot be read.
 */
export async function readConfigFile(path: string): Promise<string> {
  try {
    return await readTextFile(path, maxMebibytes);
  } catch (error) {
    const problem =
      error instanceof TextError
        ? { detail: error.message, help: error.help }
        : {
            detail: `the file can't be read (${describeReadFailure(error)})`,
            help: 'name a readable YAML file with --config',
          };
    throw new ConfigError('CONFIG_UNREADABLE', { object: path, ...problem });
  }
}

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
