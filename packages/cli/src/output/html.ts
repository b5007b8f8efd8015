import { type Block, isTable, shownLines, shownRows, type Table } from './block.js';
import { sanitize } from './sanitize.js';

/** Blocks as one page that needs nothing else, to be attached to a change or a ticket. */
export const renderHtmlPage = (title: string, blocks: readonly Block[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${htmlText(title)}</title>
<style>
${pageStyle}</style>
<h1>${htmlText(title)}</h1>
${blocksHtml(blocks)}</html>
`;

export const blocksHtml = (blocks: readonly Block[]): string =>
  blocks
    .map((block) =>
      isTable(block) ? tableHtml(block) : `<pre>${escaped(shownLines(block))}</pre>\n`,
    )
    .join('');

/** One line of untrusted text, safe in an element or a quoted attribute. */
export const htmlText = (text: string): string => escaped(sanitize(text));

const pageStyle = `:root { color-scheme: light dark; font-family: system-ui, sans-serif; }
h1 { font-size: 1.2rem; }
table { border-collapse: collapse; margin-block: 1rem; }
th, td { padding: 0.3rem 0.8rem; text-align: start; vertical-align: top; border-block-end: 1px solid #8886; }
pre { white-space: pre-wrap; }
`;

const tableHtml = (table: Table): string =>
  [
    '<table>',
    `<thead>${row(table.titles, 'th scope="col"', 'th')}</thead>`,
    '<tbody>',
    ...shownRows(table).map((cells) => row(cells, 'td', 'td')),
    '</tbody>',
    '</table>\n',
  ].join('\n');

const row = (cells: readonly string[], open: string, close: string): string =>
  `<tr>${cells.map((cell) => `<${open}>${cellText(cell)}</${close}>`).join('')}</tr>`;

/**
 * An invisible word joiner keeps a cell from becoming a formula when the table is pasted into a
 * spreadsheet.
 */
const cellText = (text: string): string =>
  (/^\s*[=+@-]./u.test(text) ? '&NoBreak;' : '') + escaped(text);

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Names come from clusters and files: none of them may become markup. */
const escaped = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? character);
