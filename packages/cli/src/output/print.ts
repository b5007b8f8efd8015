import type { Call } from '../command-line/command.js';
import { formats } from '../command-line/flags.js';
import { Problem } from '../problem/problem.js';
import type { Block } from './block.js';
import { formatJson, formatYaml } from './data.js';
import { sanitize } from './sanitize.js';
import { renderHtmlPage } from './html.js';
import { writeBlocks } from './text.js';
import { joined } from './wrap.js';

/** One answer in every form that can be asked for. */
export interface Answer {
  /** For programs; stable. */
  readonly data: unknown;
  /** The human-readable form. */
  readonly blocks: (options: { readonly isWide: boolean }) => readonly Block[];
  /** What `-o name` prints; absent where the answer names nothing. */
  readonly names?: readonly string[];
  /** A page of its own for `-o html`. Default: the blocks as a page. */
  readonly html?: () => string;
}

type Format = (typeof formats)[number];

/** The format asked for, checked before any work starts. */
export function requireOutputFormat({ flags, command }: Pick<Call, 'flags' | 'command'>): Format {
  const { output = 'table' } = flags;
  const format = formats.find((name) => name === output);
  if (format !== undefined) return format;
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} -o`,
    detail: `${JSON.stringify(output)} is not an output format`,
    help: `one of ${formats.join(', ')}`,
  });
}

/** Prints an answer in the form that was asked for. */
export function print(call: Call, { data, blocks, names, html }: Answer): void {
  const format = requireOutputFormat(call);
  if (format === 'json') {
    call.stdout.write(formatJson(data));
  } else if (format === 'yaml') {
    call.stdout.write(formatYaml(data));
  } else if (format === 'name') {
    call.stdout.write(joined((names ?? noNames(call)).map(sanitize)));
  } else if (format === 'html') {
    call.stdout.write(html?.() ?? renderHtmlPage(commandTitle(call), blocks({ isWide: true })));
  } else {
    writeBlocks(call.stdout, blocks({ isWide: format === 'wide' }));
  }
}

/** What was asked, as it heads a page. */
const commandTitle = ({ command, positionals }: Call): string =>
  ['kubectl inplace', command, ...positionals].join(' ');

function noNames({ command }: Call): never {
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} -o name`,
    detail: 'this command does not support -o name',
    help: 'use table, json or yaml',
  });
}
