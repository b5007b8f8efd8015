import type { Output } from './output.js';

/** A page that is generated as a whole. */
export const page = (path: string, source: string, lines: readonly string[]): Output => ({
  path,
  text: [`<!-- Generated from ${source} by \`npm run generate\`. Do not edit. -->`, '', ...lines].join('\n'),
});

/** Wraps at 120 characters. No line is broken before a word that Markdown would read as a list, a heading or a quote. */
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

/** A list item of a text that may contain `<`, which Markdown would read as HTML. */
export const plainItem = (text: string): string => item(text.replaceAll('<', '&lt;')).join('\n');

/** Sources may be wider than pages. A long line is broken at its last comma, brace or comment that fits and is not in a string. */
function wrapCode(line: string): string[] {
  const gaps = [...line.matchAll(/'[^']*'|(?<=[,{;]) /g)].filter(({ 0: found, index }) => found === ' ' && index <= 120);
  const comment = gaps.find(({ index }) => line.startsWith(' // ', index));
  const end = (comment ?? gaps.at(-1))?.index;
  if (line.length <= 120 || end === undefined) return [line];
  const indent = comment ? '' : line.startsWith('//') ? '// ' : '  ';
  return [line.slice(0, end), ...wrapCode(indent + line.slice(end + 1))];
}

/** Not `ts`, because `npm run check -- docs` would run the block: signatures and the examples of doc comments are fragments. */
export const codeBlock = (code: string): string[] => ['```text', ...code.split('\n').flatMap(wrapCode), '```'];

export const codeList = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');

/** Joins blocks with empty lines, and leaves out empty blocks. */
export const blocks = (...all: readonly (readonly string[])[]): string[] =>
  all.filter((block) => block.length > 0).flatMap((block, index) => (index === 0 ? block : ['', ...block]));

/** A heading with its blocks, or nothing if they are all empty. */
export const section = (heading: string, ...body: readonly (readonly string[])[]): string[] =>
  body.every((block) => block.length === 0) ? [] : blocks([heading], ...body);

/** Paragraphs and flat lists of a doc comment, wrapped anew. */
export const prose = (text: string): string[] =>
  blocks(
    ...text.split(/\n{2,}/).map((paragraph) =>
      paragraph.split(/\n(?=- )/).flatMap((part) => {
        const line = part.replaceAll(/\s+/g, ' ');
        return line.startsWith('- ') ? item(line.slice(2)) : wrap(line);
      }),
    ),
  );
