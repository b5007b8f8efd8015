import type { Output } from '../run-options.js';
import { sanitize, writeLine } from './sanitize.js';
import { joined, wrapWidth } from './wrap.js';

/** Progress that is redrawn in place on a terminal, and appended anywhere else. */
export interface LiveView {
  /** Shows these lines instead of the previous ones. Does nothing if they are the same. */
  update(text: string): void;
  /** Prints a permanent line above the view, optionally through another stream such as stderr. */
  log(line: string, to?: Output): void;
}

/**
 * Lines available to a view. The last line of the terminal holds the cursor. A terminal of unknown
 * size reports 0.
 */
export const heightOf = ({ rows }: Output): number => Math.max(1, (rows || 24) - 1);

const csi = '\u001B[';

/**
 * Every write leaves the terminal in its normal mode, so nothing has to be restored when the
 * process is killed.
 */
export function createLiveView(output: Output): LiveView {
  let shown: readonly string[] = [];
  const erase = (): string =>
    shown.length === 0 ? '' : `${csi}${countTerminalRows(shown, output)}F${csi}J`;
  // With wrapping off, double-width characters cannot spill onto a line that `erase` does not know
  // about. Only commands may be longer.
  const draw = (lines: readonly string[]): string => {
    const drawn = lines.map((line) =>
      line.length > wrapWidth(output) ? `${csi}?7h${line}${csi}?7l` : line,
    );
    return `${csi}?7l${joined(drawn)}${csi}?7h`;
  };
  return {
    update(text) {
      const all = text === '' ? [] : text.replace(/\n$/, '').split('\n').map(sanitize);
      const lines = output.isTTY ? clipped(all, output) : all;
      if (joined(lines) === joined(shown)) return;
      const separator = shown.length > 1 ? '\n' : '';
      output.write(output.isTTY ? erase() + draw(lines) : `${separator}${joined(lines)}`);
      shown = lines;
    },
    log(line, to = output) {
      if (output.isTTY) output.write(erase());
      writeLine(to, line);
      if (output.isTTY) output.write(draw(shown));
    },
  };
}

const countTerminalRows = (lines: readonly string[], output: Output): number =>
  lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / wrapWidth(output))), 0);

/**
 * The terminal wraps such a line, so that it is copied in one piece. Its rows can be counted only
 * if it is ASCII.
 */
const hasCommand = (line: string): boolean => line.includes('kubectl ') && /^[ -~]*$/.test(line);

/** The cursor cannot return to lines that have scrolled off the screen. */
function clipped(lines: readonly string[], output: Output): readonly string[] {
  const height = heightOf(output);
  const width = wrapWidth(output);
  const cut = (line: string): string =>
    line.length <= width || hasCommand(line) ? line : `${line.slice(0, width - 1)}…`;
  const visible = lines.slice(0, height + 1).map(cut);
  if (countTerminalRows(visible, output) <= height) return visible;
  while (countTerminalRows(visible, output) >= height) visible.pop();
  return [...visible, cut(`… ${lines.length - visible.length} more lines`)];
}

/** @example progressBar(1, 4) // '[#####---------------]' */
export function progressBar(done: number, total: number, width = 20): string {
  const filled = done >= total ? width : Math.floor((width * done) / total);
  return `[${'#'.repeat(filled).padEnd(width, '-')}]`;
}
