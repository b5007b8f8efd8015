// Makes untrusted text from clusters, files and agents safe to print.
import type { Output } from '../run-options.js';
import { joinLines, wrapLines, wrapWidth } from './wrap.js';

/** An output that also wants each line whole, before it is wrapped. */
export interface RecordingOutput extends Output {
  readonly record?: (line: string) => void;
}

/** Writes one human-readable line, which may contain untrusted text. A terminal gets it wrapped. */
export function writeLine(output: RecordingOutput, line: string): void {
  output.record?.(line);
  output.write(joinLines(wrapLines([sanitize(line)], wrapWidth(output))));
}

/** Matches C0 and C1 controls, line separators, and bidirectional controls, which reorder text. */
const unsafeCharacters = /[\p{Cc}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

/**
 * Makes untrusted text from a cluster or a file safe to print as one line: it cannot move the
 * cursor, set a title or reorder text. Line breaks and tabs become spaces, and other control
 * characters become visible escapes.
 *
 * @example
 * sanitize('a\u001B[2Jb\nc'); // 'a\\x1b[2Jb c'
 */
export const sanitize = (text: string): string =>
  text.replaceAll(/\r?\n|\t/g, ' ').replaceAll(unsafeCharacters, visibleEscape);

/**
 * Escapes the unsafe characters in the quoted strings of JSON or YAML, which keeps their values.
 * Line breaks stay, because they are layout there.
 */
export const escapeInQuotedStrings = (text: string): string =>
  text.replaceAll(unsafeCharacters, (character) =>
    character === '\n' ? character : unicodeEscape(character),
  );

function visibleEscape(character: string): string {
  const fitsInOneByte = codePointOf(character) <= 0xff;
  return fitsInOneByte ? `\\x${toHex(character, 2)}` : unicodeEscape(character);
}

const unicodeEscape = (character: string): string => `\\u${toHex(character, 4)}`;

const toHex = (character: string, digits: number): string =>
  codePointOf(character).toString(16).padStart(digits, '0');

const codePointOf = (character: string): number => character.codePointAt(0) ?? 0;

const longestSentence = 1000;

/**
 * Cuts the middle out of a sentence that may quote an agent's message, which can have any length.
 * The advice at its end stays. `sanitize` does not do this, because lines that list nodes must be
 * complete.
 */
export function shorten(text: string): string {
  if (text.length <= longestSentence) return text;

  const start = text.slice(0, longestSentence / 2);
  const end = text.slice(-longestSentence / 4);
  const omitted = text.length - start.length - end.length;
  return `${start} [${omitted} characters left out] ${end}`;
}
