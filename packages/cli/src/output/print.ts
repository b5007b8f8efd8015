// Prints the result of a command in the format that `-o` asks for.
import type { Call } from '../command-line/command.js';
import { formats } from '../command-line/flags.js';
import { Problem } from '../problem/problem.js';
import type { Block } from './block.js';
import { formatJson, formatYaml } from './data.js';
import { sanitize } from './sanitize.js';
import { renderHtmlPage } from './html.js';
import { type Comment, renderMarkdown } from './markdown.js';
import { writeBlocks } from './text.js';
import { joinLines } from './wrap.js';

/** The result of a command, in every form that `-o` can ask for. */
export interface Answer {
  /** The value for `-o json` and `-o yaml`. Programs read it, so its shape is stable. */
  readonly data: unknown;
  /** Builds the human-readable form. */
  readonly blocks: (options: { readonly isWide: boolean }) => readonly Block[];
  /** The lines for `-o name`. A command without them does not support that format. */
  readonly names?: readonly string[];
  /** Renders a custom page for `-o html`. Default: the blocks as a page. */
  readonly html?: () => string;
  /** Arranges the output for `-o markdown`. Default: the blocks under the command's name. */
  readonly comment?: () => Comment;
}

/** Prints an answer to stdout. */
export function print(call: Call, { data, blocks, names, html, comment }: Answer): void {
  const format = requireOutputFormat(call);
  if (format === 'json') {
    call.stdout.write(formatJson(data));
  } else if (format === 'yaml') {
    call.stdout.write(formatYaml(data));
  } else if (format === 'name') {
    if (names === undefined) throw namesNotSupported(call);
    call.stdout.write(joinLines(names.map(sanitize)));
  } else if (format === 'html') {
    const page = html ? html() : renderHtmlPage(pageTitle(call), blocks({ isWide: true }));
    call.stdout.write(page);
  } else if (format === 'markdown') {
    const content = comment?.() ?? { title: pageTitle(call), summary: blocks({ isWide: false }) };
    call.stdout.write(renderMarkdown(content));
  } else {
    writeBlocks(call.stdout, blocks({ isWide: format === 'wide' }));
  }
}

/**
 * Returns the format that `-o` asks for. It is also checked before any work starts.
 *
 * @throws Problem `USAGE` if the format is unknown
 */
export function requireOutputFormat(call: Pick<Call, 'flags' | 'command' | 'formats'>): string {
  const { output = 'table' } = call.flags;
  const accepted: readonly string[] = call.formats ?? formats;
  if (accepted.includes(output)) return output;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${call.command} -o`,
    detail: `${JSON.stringify(output)} is not an output format`,
    help: `one of ${accepted.join(', ')}`,
  });
}

/** Returns the command and its arguments, without flags. */
const pageTitle = ({ command, positionals }: Call): string =>
  ['kubectl inplace', command, ...positionals].join(' ');

const namesNotSupported = ({ command }: Call): Problem =>
  new Problem('USAGE', {
    where: `kubectl inplace ${command} -o name`,
    detail: 'this command does not support -o name',
    help: 'use table, json or yaml',
  });
