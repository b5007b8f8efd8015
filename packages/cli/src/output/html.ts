// Renders blocks as HTML for `-o html`.
import { type Block, formatCells, formatLines, isTable, type Table } from './block.js';
import { sanitize } from './sanitize.js';

/** Renders blocks as a self-contained page, which can be attached to a change or a ticket. */
export const renderHtmlPage = (title: string, blocks: readonly Block[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${htmlText(title)}</title>
<style>
${pageStyle}</style>
<h1>${htmlText(title)}</h1>
${blocksHtml(blocks)}</html>
`;

/** Renders blocks as HTML elements, without a page around them. */
export const blocksHtml = (blocks: readonly Block[]): string =>
  blocks.map((block) => (isTable(block) ? tableHtml(block) : linesHtml(block))).join('');

/** Makes one line of untrusted text safe for an element or a quoted attribute. */
export const htmlText = (text: string): string => escapeHtml(sanitize(text));

const pageStyle = `:root { color-scheme: light dark; font-family: system-ui, sans-serif; }
h1 { font-size: 1.2rem; }
table { border-collapse: collapse; margin-block: 1rem; }
th, td { padding: 0.3rem 0.8rem; text-align: start; vertical-align: top; border-block-end: 1px solid #8886; }
pre { white-space: pre-wrap; }
`;

const linesHtml = (lines: readonly string[]): string =>
  `<pre>${escapeHtml(formatLines(lines))}</pre>\n`;

function tableHtml(table: Table): string {
  const titles = table.titles.map((title) => `<th scope="col">${cellText(title)}</th>`);
  return [
    '<table>',
    `<thead><tr>${titles.join('')}</tr></thead>`,
    '<tbody>',
    ...formatCells(table).map(rowHtml),
    '</tbody>',
    '</table>\n',
  ].join('\n');
}

function rowHtml(row: readonly string[]): string {
  const cells = row.map((cell) => `<td>${cellText(cell)}</td>`);
  return `<tr>${cells.join('')}</tr>`;
}

/** Matches text that a spreadsheet would evaluate, such as `=A1` or `-1+2`. */
const formulaStart = /^\s*[=+@-]./u;

/**
 * Escapes the text of a cell. An invisible word joiner keeps the cell from becoming a formula when
 * the table is pasted into a spreadsheet.
 */
function cellText(text: string): string {
  const wordJoiner = formulaStart.test(text) ? '&NoBreak;' : '';
  return wordJoiner + escapeHtml(text);
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes markup. Names come from clusters and files, so they may contain any character. */
const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? character);
