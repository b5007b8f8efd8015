import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { Lexer, parseDocument, Parser } from 'yaml';
import { ConfigError } from './config-error.js';

/** The size limit of a ConfigMap. */
const maximumBytes = 1024 * 1024;

/**
 * Reads a configuration file of at most 1 MiB, in UTF-8 or in UTF-16 with a byte order mark, as PowerShell writes it.
 *
 * @throws ConfigError if the file cannot be read.
 */
export async function readConfigFile(path: string): Promise<string> {
  const unreadable = (detail: string): ConfigError =>
    new ConfigError('CONFIG_UNREADABLE', { object: path, detail, help: 'name a readable YAML file with --config' });
  const bytes = await firstBytes(path).catch((error: NodeJS.ErrnoException) => {
    throw unreadable(`the file can't be read (${error.code ?? 'unknown'})`);
  });
  if (bytes.length > maximumBytes) throw unreadable('the file is larger than 1 MiB');
  const mark = bytes.toString('hex', 0, 2);
  return new TextDecoder(mark === 'fffe' ? 'utf-16le' : mark === 'feff' ? 'utf-16be' : 'utf-8').decode(bytes);
}

const firstBytes = async (path: string): Promise<Buffer> => buffer(createReadStream(path, { end: maximumBytes }));

/** @param maxAliasCount bounded, because nested aliases can exhaust memory */
export function parseYaml(text: string, object: string, maxAliasCount = 100): unknown {
  const notYaml = (detail: string, help: string): ConfigError => new ConfigError('CONFIG_NOT_YAML', { object, detail, help });
  if (typeof text !== 'string') throw notYaml('is not a string', 'pass the content of a YAML file');
  if (isYamlTooDeep(text)) throw notYaml('the YAML is nested too deeply', 'look for brackets that are never closed');
  const document = parseDocument(text, { logLevel: 'error' });
  const [problem] = document.errors;
  if (problem?.code === 'MULTIPLE_DOCS') throw notYaml('the file has more than one YAML document', 'keep only the configuration');
  if (problem !== undefined) {
    // Further lines quote the file, which may hold a credential.
    const detail = (problem.message.split('\n')[0] ?? '').replace(/:$/, '');
    // Text copied from a web page has these, and they look like ordinary spaces.
    const line = text.split('\n').findIndex((each) => /^[^#]*\u00a0/u.test(each)) + 1;
    throw notYaml(line === 0 ? detail : `${detail}; line ${line} has a no-break space`, 'correct the YAML');
  }
  try {
    return document.toJS({ maxAliasCount }) as unknown;
  } catch {
    throw notYaml('an alias cannot be expanded', 'write the value out');
  }
}

const maximumDepth = 200;

/**
 * Whether YAML is nested about 200 levels deep or more. Call it before parsing: the parser is recursive, and running out of stack can
 * abort the process instead of throwing.
 *
 * @example isYamlTooDeep('['.repeat(1000)); // true
 */
export function isYamlTooDeep(text: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    // The parser only advances while its generator is consumed.
    Array.from(parser.next(lexeme));
    if (parser.stack.length > maximumDepth) return true;
  }
  return false;
}
