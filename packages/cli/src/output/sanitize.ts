import type { Output } from '../run-options.js';
import { joined, wrapWidth, wrapLines } from './wrap.js';

/**
 * C0 and C1 control characters, line separators, and bidirectional controls, which reorder text.
 */
const unsafeCharacters = /[\p{Cc}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu;

const codeOf = (character: string): number => character.codePointAt(0) ?? 0;

const visible = (character: string): string => {
  const code = codeOf(character);
  return code < 0x1_00
    ? `\\x${code.toString(16).padStart(2, '0')}`
    : `\\u${code.toString(16).padStart(4, '0')}`;
};

/**
 * Makes untrusted text from a cluster or a file safe to print as one line: it cannot move the
 * cursor, set a title or reorder text. Line breaks and tabs become spaces, other control characters
 * visible escapes.
 *
 * @example
 * sanitize('a\u001B[2Jb\nc'); // 'a\\x1b[2Jb c'
 */
export const sanitize = (text: string): string =>
  text.replaceAll(/\r?\n|\t/g, ' ').replaceAll(unsafeCharacters, visible);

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
  return `${start} [${text.length - start.length - end.length} characters left out] ${end}`;
}

/**
 * For quoted strings of JSON and YAML: the same value, written with escapes. Line breaks are layout
 * there.
 */
export const escapedInQuotes = (text: string): string =>
  text.replaceAll(unsafeCharacters, (character) =>
    character === '\n' ? character : `\\u${codeOf(character).toString(16).padStart(4, '0')}`,
  );

/** Writes one human-readable line, which may contain untrusted text. A terminal gets it wrapped. */
export const writeLine = (output: Output, line: string): void => {
  output.write(joined(wrapLines([sanitize(line)], wrapWidth(output))));
};
