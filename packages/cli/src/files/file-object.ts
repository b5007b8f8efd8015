// Turns a parsed YAML or JSON document into Kubernetes objects, each with its file and line for
// messages.
import { isRecord } from '@gardener-inplace/api/internal';
import { Problem } from '../problem/problem.js';
import type { FileDocument } from './documents.js';
import { isListKind, withItemKind } from './long-lists.js';

/** One object as a file holds it. */
export interface FileObject {
  /** Place for messages, as `file:line`: of the object, or of one of its fields. */
  readonly where: (field?: string) => string;
  /** Line number in the file: of the object, or of a field such as `spec.region`. */
  readonly line: (field?: string) => number;
  /** The parsed object. Its structure is not checked. */
  readonly value: Readonly<Record<string, unknown>>;
}

const maxListDepth = 20;

/**
 * Returns the object of a document, or its items if the document is a List.
 *
 * @param skip Called for a value that is not an object. Default: such a value is an error.
 * @throws Problem `NOT_AN_OBJECT`.
 */
export function extractObjects(
  fileName: string,
  { value, line }: Omit<FileDocument, 'size'>,
  skip?: (where: string) => void,
  depth = 0,
): readonly FileObject[] {
  if (value === null || value === undefined) return [];
  const where = (field = ''): string => `${fileName}:${line(field)}`;
  if (!isRecord(value)) {
    if (skip === undefined) throw notAnObject(where(), value);
    skip(where());
    return [];
  }

  // Go writes an empty list as null.
  const items = value['items'] === null ? [] : value['items'];
  const isList = isListKind(value['kind']) && Array.isArray(items);
  if (!isList) return [{ value, where, line: (field = '') => line(field) }];

  if (depth > maxListDepth) {
    throw new Problem('NOT_AN_OBJECT', {
      where: where(),
      detail: 'Lists are nested too deeply',
      help: 'pass one List',
    });
  }
  return items.flatMap((item: unknown, index) => {
    const itemDocument = {
      value: withItemKind(value, item),
      line: (field: string) => line(`items[${index}].${field}`),
    };
    return extractObjects(fileName, itemDocument, skip, depth + 1);
  });
}

/** Builds the error for a path that holds no objects. */
export function noObject(path: string): Problem {
  const isStdin = path === '-';
  const stdinHint = isStdin ? '; stdin can be read only once' : '';
  return new Problem('NO_OBJECT', {
    where: isStdin ? 'stdin' : path,
    detail: 'the file contains no objects',
    help: `pass a YAML or JSON file with Kubernetes objects${stdinHint}`,
  });
}

function notAnObject(where: string, value: unknown): Problem {
  const type = Array.isArray(value) ? 'list' : typeof value;
  return new Problem('NOT_AN_OBJECT', {
    where,
    detail: `found a ${type} where an object should be`,
    help: 'a Kubernetes object has apiVersion, kind, metadata and spec',
  });
}
