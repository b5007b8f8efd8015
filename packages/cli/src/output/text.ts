// Renders blocks as plain text, with tables in the style of kubectl.
import type { Output } from '../run-options.js';
import { type Block, formatCells, formatLines, isTable, type Table } from './block.js';
import { joinLines, wrapRow, wrapWidth } from './wrap.js';

/** Writes blocks as human-readable text. On a terminal, sentences are wrapped. */
export function writeBlocks(output: Output, blocks: readonly Block[]): void {
  output.write(formatBlocks(blocks, wrapWidth(output)));
}

/** Formats blocks with an empty line between them, and wraps their sentences at `width`. */
export const formatBlocks = (blocks: readonly Block[], width = Infinity): string =>
  blocks
    .map((block) => (isTable(block) ? formatTable(block, width) : formatLines(block, width)))
    .join('\n');

const columnGap = '   ';

/** Pads each column to its widest cell. The last column is wrapped instead. */
function formatTable(table: Table, width: number): string {
  const rows = [table.titles, ...formatCells(table)];
  const lastColumn = table.titles.length - 1;
  const columnWidths = table.titles.map((_, column) =>
    rows.reduce((widest, row) => Math.max(widest, (row[column] ?? '').length), 0),
  );

  const lines = rows.flatMap((row) => {
    const paddedCells = row
      .slice(0, lastColumn)
      .map((cell, column) => cell.padEnd(columnWidths[column] ?? 0) + columnGap);
    return wrapRow(paddedCells.join(''), row[lastColumn] ?? '', width);
  });
  return joinLines(lines.map((line) => line.trimEnd()));
}
