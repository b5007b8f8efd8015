import { splitFieldPath } from './steps.js';

/**
 * Consecutive JSON values in a string, as `jq -c` or two answers of kubectl in one file make them.
 */
export interface JsonValue {
  readonly value: unknown;
  /** Offset of a field, or of the nearest one above it that is there. */
  readonly offset: (field: string) => number;
}

const space = /\s*/y;
const separators = /[\s,:]*/y;

const after = (pattern: RegExp, text: string, at: number): number => {
  pattern.lastIndex = at;
  pattern.test(text);
  return pattern.lastIndex;
};

/** Where the string that begins at an offset ends. */
const afterString = (text: string, at: number): number => {
  let end = text.indexOf('"', at + 1);
  while (end > 0) {
    let slashes = 0;
    while (text[end - 1 - slashes] === '\\') slashes += 1;
    if (slashes % 2 === 0) return end + 1;
    end = text.indexOf('"', end + 1);
  }
  return text.length;
};

const scalar = /[^\s,\]}]*/y;
const quote = 0x22;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const openBracket = 0x5b;
const closeBracket = 0x5d;

/**
 * Where the value that begins at an offset ends. Well-formed JSON is passed over; anything else
 * ends somewhere, or after the text.
 */
const afterValue = (text: string, start: number): number => {
  if (text[start] === '"') return afterString(text, start);
  if (text[start] !== '{' && text[start] !== '[') {
    return Math.max(after(scalar, text, start), start + 1);
  }
  let depth = 0;
  // By character code: a dump of a large cluster has a hundred million characters.
  for (let at = start; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === quote) at = afterString(text, at) - 1;
    else if (code === openBrace || code === openBracket) depth += 1;
    else if (code === closeBrace || code === closeBracket) depth -= 1;
    if (depth === 0) return at + 1;
  }
  return text.length + 1;
};

/** Where the first value ends in the beginning of a file; -1 if it may go on. */
export function findValueEnd(text: string): number {
  const start = after(space, text, 0);
  const end = afterValue(text, start);
  return end < text.length || (end === text.length && /[{[]/.test(text.charAt(start))) ? end : -1;
}

interface Place {
  /** The offset to show to a user: that of a member's name, or of a list item. */
  readonly at: number;
  readonly value: number;
}

/**
 * Members of a map, or items of a list, and where they begin. A value is passed over only when the
 * next one is asked for.
 */
function* placesIn(text: string, start: number): Generator<readonly [name: string, place: Place]> {
  const isMap = text[start] === '{';
  if (!isMap && text[start] !== '[') return;
  let index = 0;
  for (
    let at = after(separators, text, start + 1);
    at < text.length && text[at] !== '}' && text[at] !== ']';
    index += 1
  ) {
    const end = isMap ? afterString(text, at) : at;
    const value = isMap ? after(separators, text, end) : at;
    yield [isMap ? (JSON.parse(text.slice(at, end)) as string) : String(index), { at, value }];
    at = after(separators, text, afterValue(text, value));
  }
}

/**
 * Finds fields in JSON that was parsed already. Each map and list is looked through once, and no
 * further than needed.
 */
function offsets(text: string, start: number): JsonValue['offset'] {
  const opened = new Map<
    number,
    { readonly places: Map<string, Place>; readonly others: ReturnType<typeof placesIn> }
  >();
  const placeIn = (container: number, name: string): Place | undefined => {
    const { places, others } = opened.get(container) ?? {
      places: new Map<string, Place>(),
      others: placesIn(text, container),
    };
    opened.set(container, { places, others });
    while (!places.has(name)) {
      const { value, done } = others.next();
      if (done) break;
      places.set(...value);
    }
    return places.get(name);
  };
  return (field) => {
    let place: Place = { at: start, value: start };
    for (const step of splitFieldPath(field)) {
      const next = placeIn(place.value, step);
      if (next === undefined) break;
      place = next;
    }
    return place.at;
  };
}

/**
 * The JSON values in a string.
 *
 * @throws SyntaxError where there is anything else.
 */
export function parseJson(text: string): readonly JsonValue[] {
  const first = after(space, text, 0);
  try {
    return [{ value: JSON.parse(text) as unknown, offset: offsets(text, first) }];
  } catch (error) {
    const end = afterValue(text, first);
    if (text.slice(end).trim() === '') throw error;
  }
  const values: JsonValue[] = [];
  for (let at = first; at < text.length;) {
    const end = afterValue(text, at);
    values.push({ value: JSON.parse(text.slice(at, end)) as unknown, offset: offsets(text, at) });
    at = after(space, text, end);
  }
  return values;
}

/**
 * The first key that an object of well-formed JSON has twice, and its offset. `JSON.parse` keeps
 * the last value without a word.
 */
export function repeatedKey(
  text: string,
): { readonly key: string; readonly at: number } | undefined {
  const open: Set<string>[] = [];
  for (let at = 0; at < text.length; at += 1) {
    if (text[at] === '{') {
      open.push(new Set());
    } else if (text[at] === '}') {
      open.pop();
    } else if (text[at] === '"') {
      const end = afterString(text, at);
      if (text[after(space, text, end)] === ':') {
        const key = JSON.parse(text.slice(at, end)) as string;
        if (open.at(-1)?.has(key)) return { key, at };
        open.at(-1)?.add(key);
      }
      at = end - 1;
    }
  }
  return undefined;
}
