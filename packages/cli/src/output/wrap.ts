// Fits human-readable text to a terminal. Everything that the plugin shows to a user is wrapped
// here. Output that goes into a pipe is not wrapped, except for help.
import type { Output } from '../run-options.js';

/** The columns that tables and help are laid out for. */
export const textWidth = 100;

/**
 * The width at which sentences are wrapped. In a pipe they stay whole, so that grep finds them. A
 * terminal of unknown size reports 0.
 */
export const wrapWidth = ({ isTTY, columns }: Pick<Output, 'isTTY' | 'columns'>): number =>
  isTTY ? columns || 80 : Infinity;

/** Joins pieces into lines. A piece that is wider than a line gets a line of its own. */
export function filled(
  pieces: readonly string[],
  width: number,
  firstWidth = width,
): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    const room = lines.length === 1 ? firstWidth : width;
    if (last !== undefined && last.length + piece.length < room) {
      lines[lines.length - 1] = `${last} ${piece}`;
    } else {
      lines.push(piece);
    }
  }
  return lines;
}

/** An argument that is quoted for the shell may have spaces. */
const argument = /'[^']*'(?:\\''[^']*')*\S*|\S+/y;
const programName = /^[("`]?(?:kubectl|journalctl|systemctl)$/;
const endOfClause = /(?:[,;:)"`]|[^.]\.)$/;

/**
 * The words of a sentence. A command counts as one word, which lasts until the punctuation that
 * ends its clause.
 */
function splitIntoPieces(text: string): readonly string[] {
  const pieces: string[] = [];
  for (let start = 0; start <= text.length;) {
    const space = text.indexOf(' ', start);
    const wordEnd = space < 0 ? text.length : space;
    const end = programName.test(text.slice(start, wordEnd)) ? commandEnd(text, wordEnd) : wordEnd;
    pieces.push(text.slice(start, end));
    start = end + 1;
  }
  return pieces;
}

/**
 * The parts of a sentence between its semicolons. A semicolon inside a command, such as in a quoted
 * path, does not count.
 */
export function splitIntoClauses(text: string): readonly string[] {
  const clauses: string[] = [];
  let words: string[] = [];
  for (const piece of splitIntoPieces(text)) {
    const endsClause = piece.endsWith(';');
    words.push(endsClause ? piece.slice(0, -1) : piece);
    if (!endsClause) continue;
    clauses.push(words.join(' '));
    words = [];
  }
  return words.length === 0 ? clauses : [...clauses, words.join(' ')];
}

function commandEnd(text: string, programEnd: number): number {
  let end = programEnd;
  while (end < text.length) {
    argument.lastIndex = end + 1;
    const [word] = argument.exec(text) ?? [];
    if (word === undefined) return end;
    end += 1 + word.length;
    // A path may end like a clause.
    if (endOfClause.test(word) && !text.startsWith(' -', end)) return end;
  }
  return end;
}

/**
 * Wraps a sentence that follows `head` on its line, and indents its further lines. A command is
 * never broken: one that is too long is left for the terminal to wrap, which copies it in one
 * piece.
 */
export function wrapAfter(
  head: string,
  sentence: string,
  width: number,
  indent: number,
): readonly string[] {
  if (head.length + sentence.length <= width) return [head + sentence];
  const lines = filled(splitIntoPieces(sentence), width - indent, width - head.length);
  return lines.map((line, index) => ((index === 0 ? head : ' '.repeat(indent)) + line).trimEnd());
}

/**
 * Wraps each line. Its further lines are indented more than the line itself, so that they cannot be
 * taken for the next one.
 */
export const wrapLines = (lines: readonly string[], width: number): readonly string[] =>
  lines.flatMap((line) => {
    const sentence = line.trimStart();
    const indent = line.length - sentence.length;
    return wrapAfter(line.slice(0, indent), sentence, width, indent + 2);
  });

/** A column that is narrower than this is too hard to read. */
const narrowestColumn = 30;

/**
 * Wraps the sentence at the end of a row within its column, or else below the row. The other
 * columns are never wrapped.
 */
export function wrapRow(head: string, sentence: string, width: number): readonly string[] {
  if (head.length + sentence.length <= width || !sentence.includes(' ')) return [head + sentence];
  const widest = splitIntoPieces(sentence).reduce(
    (most, { length }) => Math.max(most, length),
    narrowestColumn,
  );
  if (head.length + widest <= width) return wrapAfter(head, sentence, width, head.length);
  const indent = head.length - head.trimStart().length + 4;
  return [head.trimEnd(), ...wrapAfter(' '.repeat(indent), sentence, width, indent)];
}

/** Lines with their ends. */
export const joined = (lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('');
