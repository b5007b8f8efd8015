import type { Output } from './output.js';

/** A page that is generated as a whole. */
export const page = (path: string, source: string, lines: readonly string[]): Output => ({
  path,
  text: [`<!-- Generated from ${source} by \`npm run generate\`. Do not edit. -->`, '', ...lines]
    .join('\n')
    .replace(/\n*$/, '\n'),
});

/**
 * Wraps at 120 characters. No line is broken before a word that Markdown would read as a list, a
 * heading or a quote.
 */
export function wrap(text: string, firstPrefix = ''): string[] {
  const [first = '', ...words] = text.split(/ (?![-+*#>|=]|\d+[.)])/);
  const lines = [firstPrefix + first];
  for (const word of words) {
    if (`${lines.at(-1)} ${word}`.length > 120) lines.push(' '.repeat(firstPrefix.length) + word);
    else lines[lines.length - 1] += ` ${word}`;
  }
  return lines;
}

/** A list item, `level` lists deep. */
export const item = (text: string, level = 0): string[] => wrap(text, `${'  '.repeat(level)}- `);

/**
 * Markdown would read `<` as HTML, except in code. There it would print the entity as it is
 * written.
 */
export const escapeHtml = (text: string): string =>
  text.replaceAll(/`[^`]*`|</g, (found) => (found === '<' ? '&lt;' : found));

/** A list item that may contain `<`. */
export const plainItem = (text: string): string => item(escapeHtml(text)).join('\n');

export const codeList = (names: readonly string[]): string =>
  names.map((name) => `\`${name}\``).join(', ');

/** Joins blocks with empty lines, and leaves out empty blocks. */
export const blocks = (...all: readonly (readonly string[])[]): string[] =>
  all
    .filter((block) => block.length > 0)
    .flatMap((block, index) => (index === 0 ? block : ['', ...block]));

/** Paragraphs that are separated by empty lines, wrapped anew. */
export const prose = (text: string): string[] =>
  blocks(
    ...text
      .split(/\n\s*\n/)
      .map((paragraph) => wrap(escapeHtml(paragraph.replaceAll(/\s+/g, ' ').trim()))),
  );

/** Turns a phrase into a sentence. Names of programs keep their lower case. */
export const sentence = (phrase: string): string =>
  `${phrase.replace(/^(?!gardenlet)./, (first) => first.toUpperCase())}.`;

const cell = (text: string): string =>
  escapeHtml(text).replaceAll('|', '\\|').replaceAll(/\s+/g, ' ');

/** A table without the columns that are empty in every row. Nothing if it has no rows. */
export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return [];
  const isUsed = (_: string, column: number): boolean => rows.some((row) => row[column] !== '');
  return [heads, heads.map(() => '---'), ...rows].map(
    (row) => `| ${row.filter(isUsed).map(cell).join(' | ')} |`,
  );
}
