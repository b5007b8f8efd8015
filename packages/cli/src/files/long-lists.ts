import { isRecord } from '@gardener-inplace/api';
import { createAnchors } from '@gardener-inplace/kube-runtime/yaml';
import { Problem } from '../problem/problem.js';
import { cutOff, type FileDocument, fromJson, fromYaml } from './documents.js';
import { findValueEnd } from './json-text.js';
import { mebibyte } from './memory.js';
import type { FileReader, TextFile } from './read-text.js';

type Plain = Readonly<Record<string, unknown>>;
type TextPart = Required<TextFile>;
type Parse = (part: TextPart) => readonly FileDocument[];

export const isListKind = (kind: unknown): kind is string =>
  typeof kind === 'string' && kind.endsWith('List');

/** The items of a typed list such as PodList need not repeat their kind. */
export function withItemKind({ kind, apiVersion }: Plain, item: unknown): unknown {
  if (!isRecord(item) || !isListKind(kind) || kind === 'List') return item;
  return {
    ...(apiVersion !== undefined && { apiVersion }),
    kind: kind.slice(0, -'List'.length),
    ...item,
  };
}

function searchFrom(pattern: RegExp, bytes: string, from: number): number {
  pattern.lastIndex = from;
  return pattern.exec(bytes)?.index ?? -1;
}

/** Where the next YAML document begins, or a log of `kubectl cluster-info dump`. */
export const yamlEnd = (bytes: string, from: number): number =>
  searchFrom(/(?<![^\n])(?:(?:---|\.\.\.)\s|==== START logs for )/g, bytes, from);

/**
 * How the text of a List is cut into what comes before its items, each item, and what comes after
 * them.
 */
interface Layout {
  readonly headLength: number;
  /** What makes a document of the head. */
  readonly closing: string;
  /** Undefined after the last item. */
  readonly nextItem: () => Promise<TextPart | undefined>;
  readonly parseItem: Parse;
  /** The rest, as a document. */
  readonly tail: () => Promise<TextPart>;
}

/** JSON, and what `kubectl get -o kyaml` writes. */
function bracketLayout(reader: FileReader, parse: Parse): Layout | undefined {
  const head = /[{,]\s*"?items"?\s*:\s*\[/.exec(reader.bytes);
  if (head === null) return undefined;
  const takeValue = async (opening: string): Promise<TextPart> => {
    const find = (bytes: string): number => findValueEnd(opening + bytes) - opening.length;
    const end = await reader.seek(find);
    if (end < 0) {
      throw cutOff(`${reader.name}:${reader.line}`, 'a bracket or a quote is never closed');
    }
    const part = await reader.take(() => end);
    return { ...part, text: opening + part.text };
  };
  return {
    headLength: head.index + head[0].length,
    closing: ']}',
    nextItem: async () => {
      for (;;) {
        reader.skip(Math.max(await reader.seek((bytes) => bytes.search(/[^\s,]/)), 0));
        if (!reader.bytes.startsWith('#')) {
          return reader.bytes.startsWith(']') ? undefined : takeValue('');
        }
        await reader.take((bytes) => bytes.indexOf('\n'));
      }
    },
    parseItem: parse,
    tail: () => takeValue('{"items": ['),
  };
}

/**
 * An item ends before the next line that is not indented further than its dash. kubectl writes
 * Unicode's separators of lines and paragraphs, whose first byte is E2, before the indentation.
 */
function blockLayout(reader: FileReader, parse: Parse): Layout | undefined {
  const head = /^(["']?items["']?:(?:[ \t]*(?:#.*)?\r?\n)+)( *)-\s/m.exec(reader.bytes);
  if (head === null) return undefined;
  const [, key = '', indent = ''] = head;
  const dash = new RegExp(`^${indent}-\\s`);
  const outside = new RegExp(`\\n {0,${indent.length}}[^\\s#\\]}\\xE2]`, 'g');
  const itemEnd = (bytes: string): number => searchFrom(outside, bytes, 0) + 1 || -1;
  // Two Lists without --- between them: the second key is enough for the error.
  const tailEnd = (bytes: string): number => {
    const end = yamlEnd(bytes, 0);
    const again = bytes.indexOf('\nitems:');
    return again >= 0 && (end < 0 || again < end) ? again + '\nitems:'.length : end;
  };
  return {
    headLength: head.index + key.length,
    closing: '',
    nextItem: async () => {
      await reader.fill(indent.length + 2);
      return dash.test(reader.bytes) ? reader.take(itemEnd) : undefined;
    },
    parseItem: (part) =>
      parse(part).flatMap(({ value, line, size }) =>
        [value].flat().map((item: unknown, index) => ({
          value: item,
          line: (field) => (field === '' && index === 0 ? part.line : line(`[${index}].${field}`)),
          size,
        })),
      ),
    tail: async () => {
      const part = await reader.take(tailEnd);
      return { ...part, text: `items: []\n${part.text}`, line: part.line - 1 };
    },
  };
}

/**
 * If a List begins at the reader's place: its items as they are read, and then the List without
 * them.
 */
export function readListItems(
  reader: FileReader,
  hasBrackets: boolean,
): AsyncIterable<FileDocument> | undefined {
  const anchors = createAnchors();
  const parse: Parse = (part) => fromJson(part) ?? fromYaml(part, { anchors });
  const layout = (hasBrackets ? bracketLayout : blockLayout)(reader, parse);
  if (layout === undefined) return undefined;
  let head: unknown;
  try {
    const part = reader.peek(layout.headLength);
    const [first, second] = parse({ ...part, text: part.text + layout.closing });
    if (second === undefined) head = first?.value;
  } catch {
    // These items belong to something else, or the document has a mistake, which is reported when
    // it is parsed as a whole.
  }
  if (!isRecord(head) || !('items' in head) || ('kind' in head && !isListKind(head['kind']))) {
    return undefined;
  }
  return readItems(reader, head, layout, parse);
}

async function* readItems(
  reader: FileReader,
  head: Plain,
  layout: Layout,
  parse: Parse,
): AsyncGenerator<FileDocument> {
  const { line } = reader;
  reader.skip(layout.headLength);
  const typed = (list: Plain, items: readonly FileDocument[]): readonly FileDocument[] =>
    items.map((item) => ({ ...item, value: withItemKind(list, item.value) }));
  // In the order of the alphabet, `kind` comes after `items`. Items that don't state their own have
  // to wait for it.
  let waiting: Shelf | undefined;
  for (let part = await layout.nextItem(); part !== undefined; part = await layout.nextItem()) {
    const items = waiting ? [] : typed(head, layout.parseItem(part));
    if (!('kind' in head) && items.some(({ value }) => isRecord(value) && !('kind' in value))) {
      waiting = new Shelf();
    }
    if (waiting) waiting.add(part);
    else yield* items;
  }
  const tail = parse(await layout.tail())[0]?.value;
  const list = { ...head, ...(isRecord(tail) && tail), items: [] } as Plain;
  if (!('kind' in list)) throw cutOff(`${reader.name}:${line}`, 'the list has no kind');
  for (const part of waiting ?? []) yield* typed(list, layout.parseItem(part));
  yield { value: list, line: () => line, size: 0 };
}

/** Keeps parts of a file compressed, to about a twentieth. A pipe cannot be read twice. */
class Shelf {
  private readonly packs: Buffer[] = [];
  private packed = 0;
  private parts: TextPart[] = [];
  private length = 0;

  add(part: TextPart): void {
    this.parts.push(part);
    this.length += part.text.length;
    if (this.length < mebibyte / 4) return;
    const pack = Buffer.from(
      process
        .getBuiltinModule('node:zlib')
        .deflateRawSync(JSON.stringify(this.parts), { level: 4 }),
    );
    this.packs.push(pack);
    this.packed = this.packed + pack.length;
    this.parts = [];
    this.length = 0;
    if (this.packed < 256 * mebibyte) return;
    throw new Problem('TOO_LARGE', {
      where: `${part.name}:${part.line}`,
      detail: 'the list is too long to wait for its kind, which its items do not state',
      help: 'export the objects with kubectl get -o json or -o yaml',
    });
  }

  *[Symbol.iterator](): Generator<TextPart> {
    for (let pack = this.packs.shift(); pack !== undefined; pack = this.packs.shift()) {
      yield* JSON.parse(
        process.getBuiltinModule('node:zlib').inflateRawSync(pack).toString(),
      ) as TextPart[];
    }
    yield* this.parts;
  }
}
