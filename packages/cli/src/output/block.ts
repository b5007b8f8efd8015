// Commands describe their human-readable output as blocks, which are tables or lists of lines.
// text.ts renders blocks for a terminal or a pipe, and html.ts renders them as a page.
import { sanitize } from './sanitize.js';
import { joinLines, wrapLines } from './wrap.js';

/** A table with column titles. An empty cell is printed as `<none>`. */
export interface Table {
  readonly titles: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
}

/** A piece of human-readable output: a table, or lines without their line breaks. */
export type Block = Table | readonly string[];

export const table = (titles: Table['titles'], rows: Table['rows']): Table => ({ titles, rows });

/** Puts lines under a title. Returns no block if there are no lines. */
export const section = (title: string, lines: readonly string[]): readonly Block[] =>
  lines.length === 0 ? [] : [[title, ...lines]];

/** Indents commands under a title, one on each line. Returns no block if there are none. */
export function commandBlocks(
  title: string,
  commands: readonly string[],
): readonly (readonly string[])[] {
  if (commands.length === 0) return [];
  return [[title, ...commands.map((command) => `  ${command}`)]];
}

export const isTable = (block: Block): block is Table => 'titles' in block;

/** Formats lines for display: sanitized, wrapped at `width`, and each with its line break. */
export const formatLines = (lines: readonly string[], width = Infinity): string =>
  joinLines(wrapLines(lines.map(forDisplay), width));

/** Formats the cells of a table for display, row by row. */
export const formatCells = ({ rows }: Table): readonly (readonly string[])[] =>
  rows.map((row) => row.map((cell) => (cell === '' ? '<none>' : forDisplay(String(cell)))));

const forDisplay = (text: string): string => withWholeSeconds(sanitize(text));

/**
 * Matches the `.123` in "since 2026-11-30T12:00:00.123Z: it fails". The time must be a word of its
 * own, because a time in quotes or in a path has to stay as it was typed.
 */
const fractionOfTime =
  /(?<=(?:^|[ (])\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\.\d+(?=(?:Z|[+-]\d\d:\d\d)[.,;:)]*(?: |$))/g;

/** Cuts times to whole seconds, as kubectl does. Objects store them with any precision. */
export const withWholeSeconds = (text: string): string => text.replaceAll(fractionOfTime, '');
