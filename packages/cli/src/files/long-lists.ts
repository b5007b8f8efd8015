// Reads a Kubernetes List item by item, so that a dump of a large cluster need not fit into memory.
import { isRecord } from '@gardener-inplace/api/internal';
import { createAnchors } from '@gardener-inplace/kube-runtime/internal';
import { CompressedQueue } from './compressed-queue.js';
import {
  type FileDocument,
  parseYaml,
  startsLikeJson,
  truncatedFileProblem,
  tryParseJson,
} from './documents.js';
import {
  findBlockLayout,
  findBracketLayout,
  type ListLayout,
  type ParsePart,
} from './list-layouts.js';
import type { FileReader } from './read-text.js';

/** The top-level fields of a List, as far as they have been read. */
type ListFields = Readonly<Record<string, unknown>>;

/**
 * Streams the List at the reader's position: first its items, and then the List without them.
 * Returns undefined, and consumes nothing, if no List begins there.
 */
export function readListItems(reader: FileReader): AsyncIterable<FileDocument> | undefined {
  // The parts share their anchors, because a YAML alias may refer to an earlier item.
  const anchors = createAnchors();
  const parse: ParsePart = (part) => tryParseJson(part) ?? parseYaml(part, { anchors });

  const layout = startsLikeJson(reader.bytes)
    ? findBracketLayout(reader, parse)
    : findBlockLayout(reader, parse);
  if (layout === undefined) return undefined;

  const head = peekHead(reader, layout, parse);
  return isListHead(head) ? streamItems(reader, head, layout, parse) : undefined;
}

/** Parses the text before the items. Returns undefined unless that text is a single document. */
function peekHead(reader: FileReader, layout: ListLayout, parse: ParsePart): unknown {
  try {
    const part = reader.peek(layout.headLength);
    const documents = parse({ ...part, text: part.text + layout.headSuffix });
    return documents.length === 1 ? documents[0]?.value : undefined;
  } catch {
    // Either the key `items` belongs to a nested object, or the document has a mistake. A mistake
    // is reported when the document is parsed as a whole.
    return undefined;
  }
}

function isListHead(head: unknown): head is ListFields {
  if (!isRecord(head) || !('items' in head)) return false;
  return !('kind' in head) || isListKind(head['kind']);
}

async function* streamItems(
  reader: FileReader,
  head: ListFields,
  layout: ListLayout,
  parse: ParsePart,
): AsyncGenerator<FileDocument> {
  const listLine = reader.line;
  reader.skip(layout.headLength);

  // If the keys are sorted, `kind` comes after `items`. An item without a kind of its own then has
  // to wait for the tail, and so do all later items, to keep their order.
  let waiting: CompressedQueue | undefined;
  for (let part = await layout.takeItem(); part !== undefined; part = await layout.takeItem()) {
    if (waiting === undefined) {
      const items = addItemKinds(head, layout.parseItem(part));
      if ('kind' in head || !items.some(lacksKind)) {
        yield* items;
        continue;
      }
      waiting = new CompressedQueue();
    }
    waiting.add(part);
  }

  const tail = parse(await layout.takeTail())[0]?.value;
  const list: ListFields = { ...head, ...(isRecord(tail) && tail), items: [] };
  if (!('kind' in list)) {
    throw truncatedFileProblem(`${reader.name}:${listLine}`, 'the list has no kind');
  }

  for (const part of waiting ?? []) yield* addItemKinds(list, layout.parseItem(part));
  yield { value: list, line: () => listLine, size: 0 };
}

const lacksKind = ({ value }: FileDocument): boolean => isRecord(value) && !('kind' in value);

const addItemKinds = (list: ListFields, items: readonly FileDocument[]): readonly FileDocument[] =>
  items.map((item) => ({ ...item, value: withItemKind(list, item.value) }));

export const isListKind = (kind: unknown): kind is string =>
  typeof kind === 'string' && kind.endsWith('List');

/** Adds the `apiVersion` and `kind` that the items of a typed list, such as a PodList, may omit. */
export function withItemKind({ kind, apiVersion }: ListFields, item: unknown): unknown {
  const isTypedList = isListKind(kind) && kind !== 'List';
  if (!isTypedList || !isRecord(item)) return item;
  return {
    ...(apiVersion !== undefined && { apiVersion }),
    kind: kind.slice(0, -'List'.length),
    ...item,
  };
}
