// Shows progress that is redrawn in place on a terminal, and appended to any other output.
import type { Output } from '../run-options.js';
import { sanitize, writeLine } from './sanitize.js';
import { joinLines, wrapWidth } from './wrap.js';

export interface LiveView {
  /** Shows these lines instead of the previous ones. Does nothing if they are the same. */
  update(text: string): void;
  /** Prints a permanent line above the view, optionally through another stream such as stderr. */
  log(line: string, to?: Output): void;
}

// ANSI escape sequences.
const eraseBelowCursor = '\u001B[J';
const enableWrapping = '\u001B[?7h';
const disableWrapping = '\u001B[?7l';
const moveCursorUp = (rows: number): string => `\u001B[${rows}F`;

/**
 * Creates an empty view. Every write leaves the terminal in its normal mode, so nothing has to be
 * restored when the process is killed.
 */
export function createLiveView(output: Output): LiveView {
  let current: readonly string[] = [];
  return {
    update(text) {
      const allLines = splitIntoLines(text).map(sanitize);
      const lines = output.isTTY ? fitToScreen(allLines, output) : allLines;
      if (joinLines(lines) === joinLines(current)) return;

      if (output.isTTY) {
        output.write(erase(current, output) + draw(lines, output));
      } else {
        const separator = current.length > 1 ? '\n' : '';
        output.write(separator + joinLines(lines));
      }
      current = lines;
    },

    log(line, to = output) {
      if (output.isTTY) output.write(erase(current, output));
      writeLine(to, line);
      if (output.isTTY) output.write(draw(current, output));
    },
  };
}

const splitIntoLines = (text: string): readonly string[] =>
  text === '' ? [] : text.replace(/\n$/, '').split('\n');

/** Returns the escape sequences that remove these lines from above the cursor. */
function erase(lines: readonly string[], output: Output): string {
  if (lines.length === 0) return '';
  return moveCursorUp(countTerminalRows(lines, output)) + eraseBelowCursor;
}

/**
 * Returns the lines with the terminal's wrapping turned off. Otherwise double-width characters
 * could spill onto a row that `erase` does not count. Only a line with a command can be wider than
 * the terminal, and wrapping is turned on for it.
 */
function draw(lines: readonly string[], output: Output): string {
  const width = wrapWidth(output);
  const drawn = lines.map((line) =>
    line.length > width ? enableWrapping + line + disableWrapping : line,
  );
  return disableWrapping + joinLines(drawn) + enableWrapping;
}

/** Cuts a view to the terminal's size. The cursor cannot return to lines that have scrolled off. */
function fitToScreen(lines: readonly string[], output: Output): readonly string[] {
  const height = heightOf(output);
  const width = wrapWidth(output);

  // One line more than fits is enough to notice that the view is too tall.
  const visible = lines.slice(0, height + 1).map((line) => fitToWidth(line, width));
  if (countTerminalRows(visible, output) <= height) return visible;

  // One row has to stay free for the count of the hidden lines.
  while (countTerminalRows(visible, output) >= height) visible.pop();
  return [...visible, fitToWidth(`… ${lines.length - visible.length} more lines`, width)];
}

const printableAscii = /^[ -~]*$/;

/**
 * Cuts a long line. A line with a command is left for the terminal to wrap, so that it is copied in
 * one piece. That requires ASCII, because the rows of other text cannot be counted.
 */
function fitToWidth(line: string, width: number): string {
  if (line.length <= width) return line;
  const mayWrap = line.includes('kubectl ') && printableAscii.test(line);
  return mayWrap ? line : `${line.slice(0, width - 1)}…`;
}

function countTerminalRows(lines: readonly string[], output: Output): number {
  const width = wrapWidth(output);
  return lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / width)), 0);
}

/** The height that is assumed for a terminal of unknown size, which reports 0 rows. */
const defaultRows = 24;

/** Returns the number of rows that a view may use. The terminal's last row holds the cursor. */
export const heightOf = ({ rows }: Output): number => Math.max(1, (rows || defaultRows) - 1);

/**
 * Draws a bar that is full only when everything is done.
 *
 * @example progressBar(1, 4) // '[#####---------------]'
 */
export function progressBar(done: number, total: number, width = 20): string {
  const filled = done >= total ? width : Math.floor((width * done) / total);
  return `[${'#'.repeat(filled).padEnd(width, '-')}]`;
}
