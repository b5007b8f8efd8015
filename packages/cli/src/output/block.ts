import { sanitize } from './sanitize.js';
import { joined, wrapLines } from './wrap.js';

/** Rows under titles. An empty cell reads `<none>`. */
export interface Table {
  readonly titles: readonly string[];
  readonly rows: readonly (readonly (string | number)[])[];
}

/** A piece of human-readable output: a table, or lines without their line breaks. */
export type Block = Table | readonly string[];

export const table = (titles: Table['titles'], rows: Table['rows']): Table => ({ titles, rows });

/** Lines under a title; nothing if there are no lines. */
export const section = (title: string, lines: readonly string[]): readonly Block[] =>
  lines.length === 0 ? [] : [[title, ...lines]];

export const isTable = (block: Block): block is Table => 'titles' in block;

/**
 * Only a time that is a word of its own, because one in quotes or in a path must stay as it was
 * typed.
 */
const fractionOfTime =
  /(?<=(?:^|[ (])\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\.\d+(?=(?:Z|[+-]\d\d:\d\d)[.,;:)]*(?: |$))/g;

/** Objects store times with any precision. Text shows them all to the second, as kubectl does. */
export const withWholeSeconds = (text: string): string => text.replaceAll(fractionOfTime, '');

const shown = (text: string): string => withWholeSeconds(sanitize(text));

/** Lines as they are shown. */
export const shownLines = (lines: readonly string[], width = Infinity): string =>
  joined(wrapLines(lines.map(shown), width));

/** Cells as they are shown. */
export const shownRows = ({ rows }: Table): readonly (readonly string[])[] =>
  rows.map((row) => row.map((cell) => (cell === '' ? '<none>' : shown(String(cell)))));
