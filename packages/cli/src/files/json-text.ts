// Parses JSON and finds positions in its text, which `JSON.parse` does not report: where a value
// ends, where a field is, and where a key is repeated.
import { splitFieldPath } from './field-path.js';

export interface JsonValue {
  readonly value: unknown;
  /** Returns the offset of a field. For a missing field, it returns that of the nearest parent. */
  readonly offset: (field: string) => number;
}

/** A member of an object, or an item of an array. */
interface Member {
  /** The key, or the index. */
  readonly name: string;
  /** The offset to show to a user: that of the key, or of the item. */
  readonly start: number;
  readonly valueStart: number;
}

/** An object or array that has been scanned up to some member. */
interface Container {
  readonly scanned: Map<string, Member>;
  readonly remaining: Iterator<Member, void>;
}

interface RepeatedKey {
  readonly key: string;
  /** The offset of the second occurrence. */
  readonly at: number;
}

// These patterns are sticky, so they match only at the offset that `skipPattern` sets.
const space = /\s*/y;
const separators = /[\s,:]*/y;
const scalar = /[^\s,\]}]*/y;

const quote = 0x22;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const openBracket = 0x5b;
const closeBracket = 0x5d;

/**
 * Parses one JSON value or several in a row. `jq -c` writes several, and so do two runs of kubectl
 * into one file.
 *
 * @throws SyntaxError if the text contains anything else.
 */
export function parseJson(text: string): readonly JsonValue[] {
  const firstStart = skipPattern(space, text, 0);
  try {
    return [{ value: JSON.parse(text) as unknown, offset: createFieldFinder(text, firstStart) }];
  } catch (error) {
    const isSingleValue = text.slice(skipValue(text, firstStart)).trim() === '';
    if (isSingleValue) throw error;
  }

  const values: JsonValue[] = [];
  let start = firstStart;
  while (start < text.length) {
    const end = skipValue(text, start);
    const value: unknown = JSON.parse(text.slice(start, end));
    values.push({ value, offset: createFieldFinder(text, start) });
    start = skipPattern(space, text, end);
  }
  return values;
}

/** Finds the end of the first value in a partly read file. Returns -1 if the value may continue. */
export function findValueEnd(text: string): number {
  const start = skipPattern(space, text, 0);
  const end = skipValue(text, start);
  if (end < text.length) return end;

  // At the end of the text, only a closing brace or bracket shows that the value is complete.
  return end === text.length && isContainerAt(text, start) ? end : -1;
}

/**
 * Finds the first key that occurs twice in one object of well-formed JSON. `JSON.parse` silently
 * keeps the last value.
 */
export function findRepeatedKey(text: string): RepeatedKey | undefined {
  const keysOfOpenObjects: Set<string>[] = [];
  for (let at = 0; at < text.length; at += 1) {
    if (text[at] === '{') keysOfOpenObjects.push(new Set());
    if (text[at] === '}') keysOfOpenObjects.pop();
    if (text[at] !== '"') continue;

    const end = skipString(text, at);
    const isKey = text[skipPattern(space, text, end)] === ':';
    if (isKey) {
      const key = JSON.parse(text.slice(at, end)) as string;
      const keys = keysOfOpenObjects.at(-1);
      if (keys?.has(key)) return { key, at };
      keys?.add(key);
    }
    at = end - 1;
  }
  return undefined;
}

/**
 * Returns a function that finds fields in the well-formed value at `start`. It scans each object
 * and array once, and no further than needed.
 */
function createFieldFinder(text: string, start: number): JsonValue['offset'] {
  const containersByStart = new Map<number, Container>();

  function findMember(containerStart: number, name: string): Member | undefined {
    let container = containersByStart.get(containerStart);
    if (container === undefined) {
      container = { scanned: new Map(), remaining: scanMembers(text, containerStart) };
      containersByStart.set(containerStart, container);
    }
    while (!container.scanned.has(name)) {
      const { value: member, done } = container.remaining.next();
      if (done) break;
      container.scanned.set(member.name, member);
    }
    return container.scanned.get(name);
  }

  return (field) => {
    let nearest: Member = { name: '', start, valueStart: start };
    for (const name of splitFieldPath(field)) {
      const member = findMember(nearest.valueStart, name);
      if (member === undefined) break;
      nearest = member;
    }
    return nearest.start;
  };
}

/**
 * Yields the members of the object or array at `containerStart`. The value of a member is scanned
 * only when the next member is requested.
 */
function* scanMembers(text: string, containerStart: number): Generator<Member, void> {
  if (!isContainerAt(text, containerStart)) return;
  const isObject = text[containerStart] === '{';

  let start = skipPattern(separators, text, containerStart + 1);
  for (let index = 0; !isContainerEnd(text, start); index += 1) {
    const member = isObject
      ? readKey(text, start)
      : { name: String(index), start, valueStart: start };
    yield member;
    start = skipPattern(separators, text, skipValue(text, member.valueStart));
  }
}

function readKey(text: string, start: number): Member {
  const keyEnd = skipString(text, start);
  const name = JSON.parse(text.slice(start, keyEnd)) as string;
  return { name, start, valueStart: skipPattern(separators, text, keyEnd) };
}

const isContainerAt = (text: string, at: number): boolean => text[at] === '{' || text[at] === '[';

const isContainerEnd = (text: string, at: number): boolean =>
  at >= text.length || text[at] === '}' || text[at] === ']';

/**
 * Returns the offset after the value at `start`, without validating the value. If an object or
 * array is never closed, the offset is beyond the end of the text.
 */
function skipValue(text: string, start: number): number {
  if (text[start] === '"') return skipString(text, start);
  if (!isContainerAt(text, start)) return Math.max(skipPattern(scalar, text, start), start + 1);

  // The loop compares character codes for speed: a large dump has a hundred million characters.
  let depth = 0;
  for (let at = start; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote) at = skipString(text, at) - 1;
    else if (code === openBrace || code === openBracket) depth += 1;
    else if (code === closeBrace || code === closeBracket) depth -= 1;
    if (depth === 0) return at + 1;
  }
  return text.length + 1;
}

/** Returns the offset after the string at `start`, or the end of the text if it is never closed. */
function skipString(text: string, start: number): number {
  let end = text.indexOf('"', start + 1);
  while (end > 0) {
    // An odd number of backslashes escapes the quote.
    let backslashes = 0;
    while (text[end - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return end + 1;
    end = text.indexOf('"', end + 1);
  }
  return text.length;
}

/** Returns the offset after what a sticky pattern matches at `start`. */
function skipPattern(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start;
  pattern.test(text);
  return pattern.lastIndex;
}
