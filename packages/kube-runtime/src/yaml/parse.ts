import { type Event, EVENT_ID, getScalarValue } from 'js-yaml/browser';
import { type Syntax, parseSyntax, YamlError } from './syntax.js';
import { DocumentBuilder, startOf, type YamlOptions } from './values.js';

/** One document of a YAML text. It holds on to the text. */
export interface YamlDocument {
  /** What JSON can hold; `null` for an empty document. */
  readonly value: unknown;
  /**
   * Line of the field at a path such as `['spec', 'units', '0']`, or of the nearest one above it
   * that is there.
   */
  readonly line: (path: readonly string[]) => number;
}

/**
 * Reads the documents of a YAML text as kubectl does: `yes` and `off` are booleans, `0644` is
 * octal, `<<` merges, and times stay strings. Unlike kubectl, it refuses a key that is given twice.
 * Nesting is limited to 200 levels, and what aliases expand to, to 4 MB.
 *
 * @throws YamlError
 */
export function parseYamlDocuments(
  text: string,
  options: YamlOptions = {},
): readonly YamlDocument[] {
  const syntax = parseSyntax(text);
  const locator = new FieldLocator(syntax.text);
  const documents: YamlDocument[] = [];
  // A document's value lies between an event that opens it and one that closes it.
  for (let next = 0; next < syntax.events.length;) {
    const first = next + 1;
    const builder = new DocumentBuilder(syntax, first, options);
    documents.push({
      value: builder.value(),
      line: locator.forDocument(first, startOf(syntax.events[first])),
    });
    next = builder.next + 1;
  }
  return documents;
}

/**
 * Like {@link parseYamlDocuments} for YAML with one document. Empty documents don't count; without
 * any other the result is `null`.
 *
 * @throws YamlError
 * @example parseYaml('mode: 0644'); // { mode: 420 }
 */
export function parseYaml(text: string, options: YamlOptions = {}): unknown {
  const [first, second] = parseYamlDocuments(text, options).filter(({ value }) => value !== null);
  if (second !== undefined) {
    throw new YamlError(
      'SEVERAL_DOCUMENTS',
      'the file has more than one YAML document',
      second.line([]),
      1,
    );
  }
  return first?.value ?? null;
}

/**
 * Finds the lines of fields. The syntax takes twenty times the memory of the text, so it is not
 * kept, but parsed again for the rare question about a field.
 */
class FieldLocator {
  private readonly lineAt: (offset: number) => number;
  private syntax: Syntax | undefined;

  constructor(private readonly text: string) {
    this.lineAt = lineFinder(text);
  }

  forDocument(firstEvent: number, startOffset: number): YamlDocument['line'] {
    let root: Place | undefined;
    return (path) => {
      if (path.length === 0) return this.lineAt(startOffset);
      this.syntax ??= parseSyntax(this.text);
      root ??= new PlaceReader(this.syntax, firstEvent).readPlace();
      return this.lineAt(findOffset(root, path));
    };
  }
}

/** Where a user would look for a field: at its key, or at the list item. */
interface Place {
  readonly offset: number;
  readonly members?: ReadonlyMap<string, Place>;
}

class PlaceReader {
  /** @param next Index of the next event. */
  constructor(
    private readonly syntax: Syntax,
    private next: number,
  ) {}

  /** Reads the next value, with all that is nested in it. */
  readPlace(): Place {
    const event = this.takeEvent();
    if (event?.type !== EVENT_ID.MAPPING && event?.type !== EVENT_ID.SEQUENCE) {
      return { offset: startOf(event) };
    }
    const members = new Map<string, Place>();
    while (this.syntax.events[this.next]?.type !== EVENT_ID.POP) {
      const key = event.type === EVENT_ID.MAPPING ? this.takeEvent() : undefined;
      if (key === undefined) {
        members.set(String(members.size), this.readPlace());
      } else {
        const name = key.type === EVENT_ID.SCALAR ? getScalarValue(this.syntax.text, key) : '';
        members.set(name, { ...this.readPlace(), offset: startOf(key) });
      }
    }
    this.next += 1;
    return { offset: event.start, members };
  }

  private takeEvent(): Event | undefined {
    const event = this.syntax.events[this.next];
    this.next += 1;
    return event;
  }
}

function findOffset(root: Place, path: readonly string[]): number {
  let place = root;
  for (const step of path) {
    const member = place.members?.get(step);
    if (member === undefined || member.offset < 0) break;
    place = member;
  }
  return place.offset;
}

/**
 * Returns the line of an offset in a string, counted from 1. It counts the lines once, when the
 * first one is asked for.
 */
export function lineFinder(text: string): (offset: number) => number {
  let ends: readonly number[] | undefined;
  return (offset) => {
    if (offset <= 0) return 1;
    ends ??= Array.from(text.matchAll(/\n/g), ({ index }) => index);
    let low = 0;
    let high = ends.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((ends[middle] ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    return low + 1;
  };
}
