import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { Block } from './page.js';
import type { Shell } from './shell.js';
import { addFields } from './tasks.js';

interface Command {
  readonly script: string;
  /** Lines that the output must contain, in this order. */
  readonly expected: readonly string[];
}

const compile =
  'node "$REPO/node_modules/typescript/bin/tsc" --strict --skipLibCheck --module nodenext --target es2023 ' +
  '--typeRoots "$REPO/node_modules/@types" --types node';

export const isRunnable = ({ language, attributes }: Block): boolean =>
  attributes['covered-by'] === undefined &&
  (attributes['file'] !== undefined || !['text', 'diff', 'mermaid'].includes(language));

/** Runs one block in the page's folder. Resolves with what went wrong, if anything did. */
export async function runBlock(
  block: Block,
  folder: string,
  shell: Shell,
): Promise<string | undefined> {
  if (block.language === 'yaml' || block.language === 'json') {
    const [error] = parseAllDocuments(block.code, {
      schema: block.language === 'json' ? 'json' : 'core',
    }).flatMap(({ errors }) => errors);
    if (error !== undefined) return error.message;
  }
  const commands = prepare(block, folder);
  for (const command of commands) {
    const { until, exit = '0' } = command === commands.at(-1) ? block.attributes : {};
    const { output, end } = await shell(command.script, until);
    const wanted = until === undefined ? Number(exit) : 'stopped';
    const transcript = `$ ${command.script.trim()}\n${output.slice(-6000)}`;
    if (end !== wanted) return `ended with ${end}, expected ${until ?? exit}\n${transcript}`;
    const missing = firstMissing(command.expected, output);
    if (missing !== undefined) return `the output lacks: ${missing}\n${transcript}`;
  }
  return undefined;
}

/** Writes the block's file, if it is one, and returns what to run. */
function prepare(
  { language, code, line, attributes: { file, 'add-to': poolFile } }: Block,
  folder: string,
): readonly Command[] {
  if (poolFile !== undefined) {
    const pool = join(folder, poolFile);
    writeFileSync(pool, addFields(readFileSync(pool, 'utf8'), code));
    return [];
  }
  if (file === undefined && language === 'sh') return [{ script: code, expected: [] }];
  if (file === undefined && language === 'console') {
    return code.split(/^\$ /m).slice(1).map(parseExchange);
  }
  const isProgram = file === undefined && (language === 'js' || language === 'ts');
  const path = join(folder, file ?? `.line-${line}.m${language}`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code);
  const expected = [...code.matchAll(/\/\/ => (.*)/g)].map(([, text = '']) => text);
  return [
    ...(language === 'ts' ? [{ script: `${compile} "${path}"`, expected: [] }] : []),
    ...(isProgram ? [{ script: `node "${path.replace(/ts$/, 'js')}"`, expected }] : []),
  ];
}

function parseExchange(text: string): Command {
  const lines = text.split('\n');
  const length = lines.findIndex((line) => !/[\\|]$/.test(line)) + 1;
  return { script: lines.slice(0, length).join('\n'), expected: lines.slice(length) };
}

/** `...` matches anything. All white space is equal, so a page may wrap a long line of output. */
function firstMissing(expected: readonly string[], output: string): string | undefined {
  const squeeze = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();
  const actual = squeeze(output);
  let position = 0;
  for (const line of expected) {
    for (const part of line.split('...').map(squeeze)) {
      const index = actual.indexOf(part, position);
      if (index === -1) return line;
      position = index + part.length;
    }
  }
  return undefined;
}
