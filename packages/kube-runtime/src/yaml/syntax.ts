// The main ESM build gives its parser's state a new shape for each text, which makes it four times
// slower on Node 20.
import { type Event, parseEvents, YAMLException } from 'js-yaml/browser';
import { brandError } from '../brand.js';

const listItemOrKey = /^\s*(?:- |[\w./-]+:(?:\s|$))/;
const blankOrComment = /^\s*(?:#|$)/;

/** A mistake in YAML. It never quotes the text, which may hold a credential. */
export class YamlError extends SyntaxError {
  static {
    brandError(this, 'YamlError');
  }

  override readonly name = 'YamlError';

  /**
   * @param reason What is wrong, without the place.
   * @param line Counted from 1, like `column`.
   */
  constructor(
    readonly code: 'SYNTAX' | 'REPEATED_KEY' | 'ALIAS' | 'TOO_DEEP' | 'SEVERAL_DOCUMENTS',
    readonly reason: string,
    readonly line: number,
    readonly column: number,
  ) {
    super(`${reason} at line ${line}, column ${column}`);
  }
}

/** The parser's events, and the text that their offsets refer to. */
export interface Syntax {
  readonly text: string;
  readonly events: readonly Event[];
}

export function errorAt(
  text: string,
  offset: number,
  code: YamlError['code'],
  reason: string,
): YamlError {
  const before = text.slice(0, Math.max(offset, 0));
  return new YamlError(
    code,
    reason,
    before.split('\n').length,
    before.length - before.lastIndexOf('\n'),
  );
}

/** The parser is recursive. */
const maxDepth = 200;

/** How many characters may be parsed again because of lines that are indented too little. */
const maxReparsed = 50_000_000;

/**
 * Where the parser refuses what kubectl accepts, the text is corrected and parsed again.
 *
 * @throws YamlError
 */
export function parseSyntax(given: string): Syntax {
  // A carriage return alone ends a line too.
  let text = given.includes('\r') ? given.replaceAll(/\r(?!\n)/g, '\n') : given;
  for (let reparsed = 0; ; reparsed += text.length) {
    try {
      return { text, events: parseEvents(text, { maxDepth }) };
    } catch (error) {
      if (!(error instanceof YAMLException)) throw error;
      const offset = Math.min(error.mark?.position ?? 0, text.length);
      // kubectl writes Unicode's separators of lines and paragraphs as they are, and goes on as
      // after any other line break.
      const corrected =
        (error.reason === underIndented && indentLine(text, offset)) ||
        text.replaceAll(/[\u2028\u2029]/g, '\n');
      if (corrected === text || reparsed > maxReparsed) {
        throw explainError(text, offset, error.reason);
      }
      text = corrected;
    }
  }
}

const underIndented = 'deficient indentation';

const lineStart = (text: string, offset: number): number =>
  offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
const lineFrom = (text: string, start: number): string =>
  /.*/.exec(text.slice(start, start + 1000))?.[0] ?? '';

/**
 * kubectl ignores indentation between brackets or quotes, and users put a closing bracket below
 * its key. The parser refuses that, so the line is moved to the right. A line such as `key: value`
 * is left alone: there it is more likely that a bracket was never closed.
 */
function indentLine(text: string, offset: number): string | undefined {
  const start = lineStart(text, offset);
  // The parser also takes a tab before or between brackets for indentation.
  const tab = text.lastIndexOf('\t', offset - 1);
  if (tab >= start && tab < offset) return `${text.slice(0, tab)} ${text.slice(tab + 1)}`;
  if (offset === text.length || listItemOrKey.test(lineFrom(text, start))) {
    return undefined;
  }
  const above = lineFrom(text, lineStart(text, Math.max(start - 1, 0)));
  return text.slice(0, start) + ' '.repeat(above.search(/[^ -]|$/) + 1) + text.slice(start);
}

/** Traces of copying from a web page, which the parser's own messages do not name. */
const pasteMistakes = [
  { pattern: /^```/, reason: 'the line is a Markdown code fence: remove it' },
  {
    pattern: /^[^#]*\u00A0/,
    reason: 'the line has a non-breaking space: replace it with a plain one',
  },
] as const;

function explainError(text: string, offset: number, reason: string): YamlError {
  if (reason.includes('maxDepth')) {
    return errorAt(text, offset, 'TOO_DEEP', 'the YAML is nested too deeply');
  }
  // The parser may fail only at the line after such a mistake.
  const start = lineStart(text, offset);
  let above = start;
  do above = lineStart(text, Math.max(above - 1, 0));
  while (above > 0 && blankOrComment.test(lineFrom(text, above)));
  for (const at of [start, above]) {
    const mistake = pasteMistakes.find(({ pattern }) => pattern.test(lineFrom(text, at)));
    if (mistake !== undefined) return errorAt(text, at, 'SYNTAX', mistake.reason);
  }
  // Some messages end with a piece of the text.
  return errorAt(text, offset, 'SYNTAX', reason.replace(/(?:: | ").*/s, ''));
}
