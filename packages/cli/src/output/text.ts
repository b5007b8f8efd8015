import type { Output } from '../run-options.js';
import { type Block, isTable, shownLines, shownRows, type Table } from './block.js';
import { joined, wrapWidth, wrapRow } from './wrap.js';

/** Blocks as text, an empty line between two of them. Sentences are wrapped at `width`. */
export const formatBlocks = (blocks: readonly Block[], width = Infinity): string =>
  blocks
    .map((block) => (isTable(block) ? tableText(block, width) : shownLines(block, width)))
    .join('\n');

/** Writes blocks as human-readable text. A terminal gets them wrapped. */
export const writeBlocks = (output: Output, blocks: readonly Block[]): void => {
  output.write(formatBlocks(blocks, wrapWidth(output)));
};

/** Columns are as wide as their widest cell; the last one is never padded. */
function tableText(table: Table, width: number): string {
  const rows = [table.titles, ...shownRows(table)];
  const last = table.titles.length - 1;
  const widths = table.titles.map((_, column) =>
    rows.reduce((widest, row) => Math.max(widest, (row[column] ?? '').length), 0),
  );
  const lines = rows.flatMap((row) => {
    const head = row.slice(0, last).map((cell, column) => `${cell.padEnd(widths[column] ?? 0)}   `);
    return wrapRow(head.join(''), row[last] ?? '', width);
  });
  return joined(lines.map((line) => line.trimEnd()));
}
