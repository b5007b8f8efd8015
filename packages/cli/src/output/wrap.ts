// Fits human-readable text to a terminal. Everything that the plugin shows to a user is wrapped
// here. Output that goes into a pipe is not wrapped, except for help.
import type { Output } from '../run-options.js';

/** The columns that tables and help are laid out for. */
export const textWidth = 100;

/** The width that is assumed for a terminal of unknown size, which reports 0 columns. */
const defaultColumns = 80;

/** Returns the width at which to wrap. In a pipe, sentences stay whole so that grep finds them. */
export function wrapWidth({ isTTY, columns }: Pick<Output, 'isTTY' | 'columns'>): number {
  if (!isTTY) return Infinity;
  return columns || defaultColumns;
}

/** Joins lines into one string, with a line break after each. */
export const joinLines = (lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('');

const continuationIndent = 2;

/**
 * Wraps each line. Its continuation lines are indented further than the line itself, so that they
 * cannot be mistaken for the next line.
 */
export const wrapLines = (lines: readonly string[], width: number): readonly string[] =>
  lines.flatMap((line) => {
    const sentence = line.trimStart();
    const indent = line.length - sentence.length;
    return wrapAfter(line.slice(0, indent), sentence, width, indent + continuationIndent);
  });

/** A column that is narrower than this is too hard to read. */
const narrowestColumn = 30;
const indentBelowRow = 4;

/**
 * Wraps the sentence at the end of a table's row within its column, or below the row if that column
 * is too narrow. `head` holds the other columns, which are never wrapped.
 */
export function wrapRow(head: string, sentence: string, width: number): readonly string[] {
  const fits = head.length + sentence.length <= width;
  if (fits || !sentence.includes(' ')) return [head + sentence];

  const neededWidth = splitIntoPieces(sentence).reduce(
    (widest, piece) => Math.max(widest, piece.length),
    narrowestColumn,
  );
  if (head.length + neededWidth <= width) return wrapAfter(head, sentence, width, head.length);

  const rowIndent = head.length - head.trimStart().length;
  const indent = rowIndent + indentBelowRow;
  return [head.trimEnd(), ...wrapAfter(' '.repeat(indent), sentence, width, indent)];
}

/**
 * Wraps a sentence that follows `head` on its line, and indents its continuation lines. A command
 * is never broken. If it is too long, the terminal wraps it, and it is still copied in one piece.
 */
export function wrapAfter(
  head: string,
  sentence: string,
  width: number,
  indent: number,
): readonly string[] {
  if (head.length + sentence.length <= width) return [head + sentence];

  const lines = fillLines(splitIntoPieces(sentence), width - indent, width - head.length);
  return lines.map((line, index) => {
    const prefix = index === 0 ? head : ' '.repeat(indent);
    return (prefix + line).trimEnd();
  });
}

/** Fills lines with pieces, separated by spaces. A piece that is too wide gets its own line. */
export function fillLines(
  pieces: readonly string[],
  width: number,
  firstWidth = width,
): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const lastLine = lines.at(-1);
    const lineWidth = lines.length === 1 ? firstWidth : width;
    if (lastLine !== undefined && lastLine.length + piece.length < lineWidth) {
      lines[lines.length - 1] = `${lastLine} ${piece}`;
    } else {
      lines.push(piece);
    }
  }
  return lines;
}

/**
 * Splits a sentence at its semicolons. A semicolon inside a command, such as in a quoted path, does
 * not count.
 */
export function splitIntoClauses(text: string): readonly string[] {
  const clauses: string[] = [];
  let words: string[] = [];
  for (const piece of splitIntoPieces(text)) {
    if (piece.endsWith(';')) {
      clauses.push([...words, piece.slice(0, -1)].join(' '));
      words = [];
    } else {
      words.push(piece);
    }
  }
  if (words.length > 0) clauses.push(words.join(' '));
  return clauses;
}

/** Matches the first word of a command, which may follow an opening parenthesis or quote. */
const programName = /^[("`]?(?:kubectl|journalctl|systemctl)$/;

/** Matches one argument at `lastIndex`. A quoted one may have spaces, as in `'Ann'\''s lab'`. */
const shellArgument = /'[^']*'(?:\\''[^']*')*\S*|\S+/y;

/** Matches a word that ends with punctuation. A lone `.` and `..` are paths, and do not match. */
const endOfClause = /(?:[,;:)"`]|[^.]\.)$/;

/**
 * Splits a sentence into the pieces that must not be broken, which are its words and its commands.
 *
 * @example
 * splitIntoPieces('run kubectl get pods, then wait');
 * // ['run', 'kubectl get pods,', 'then', 'wait']
 */
function splitIntoPieces(text: string): readonly string[] {
  const pieces: string[] = [];
  let start = 0;
  while (start <= text.length) {
    const space = text.indexOf(' ', start);
    const wordEnd = space < 0 ? text.length : space;
    const startsCommand = programName.test(text.slice(start, wordEnd));
    const end = startsCommand ? findCommandEnd(text, wordEnd) : wordEnd;

    pieces.push(text.slice(start, end));
    start = end + 1;
  }
  return pieces;
}

/** Returns the index after a command, which lasts until the punctuation that ends its clause. */
function findCommandEnd(text: string, programEnd: number): number {
  let end = programEnd;
  while (end < text.length) {
    shellArgument.lastIndex = end + 1;
    const argument = shellArgument.exec(text)?.[0];
    if (argument === undefined) return end;
    end += 1 + argument.length;

    // A path may end with punctuation too, so the command continues if a flag follows.
    const isFollowedByFlag = text.startsWith(' -', end);
    if (endOfClause.test(argument) && !isFollowedByFlag) return end;
  }
  return end;
}
