import { isRecord } from '@gardener-inplace/api';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { documentsOf, type FileDocument } from './documents.js';
import { readTexts, type TextFile } from './read-text.js';

/** One object as a file holds it. */
export interface FileObject {
  /** Place for messages, as `file:line`: of the object, or of one of its fields. */
  readonly where: (field?: string) => string;
  /** Line number in the file: of the object, or of a field such as `spec.region`. */
  readonly line: (field?: string) => number;
  /** The parsed object. Its structure is not checked. */
  readonly value: Readonly<Record<string, unknown>>;
}

/** Where fields of one document are. */
interface Places extends Pick<FileDocument, 'line'> {
  readonly name: string;
}

const placeOf = ({ name, line }: Places, field: string): string => `${name}:${line(field)}`;

type Source = Pick<Call, 'stdin'>;

/**
 * Reads every object of a YAML or JSON file, or of the files in a folder; `-` is stdin. Empty documents are skipped, a list is opened.
 *
 * @throws Problem with the place: `FILE_UNREADABLE`, `NOT_TEXT`, `NOT_YAML`, `NOT_AN_OBJECT`, `NO_OBJECT`.
 */
export async function readObjects(source: Source, path: string): Promise<readonly [FileObject, ...FileObject[]]> {
  return objectsIn(await readTexts(source, path), path);
}

export function objectsIn(files: readonly TextFile[], path: string): readonly [FileObject, ...FileObject[]] {
  const [first, ...others] = files.flatMap((file) =>
    documentsOf(file).flatMap(({ value, line }) => opened(value, '', { name: file.name, line })),
  );
  if (first !== undefined) return [first, ...others];
  throw new Problem('NO_OBJECT', {
    where: path === '-' ? 'stdin' : path,
    detail: 'the file contains no objects',
    help: `pass a YAML or JSON file with Kubernetes objects${path === '-' ? '; stdin can be read only once' : ''}`,
  });
}

/** Every object of several files or folders. */
export async function readFiles(source: Source, paths: readonly string[]): Promise<readonly FileObject[]> {
  const files: (readonly FileObject[])[] = [];
  // One after the other: stdin can be read only once, and messages keep the order of the files.
  for (const path of paths) files.push(await readObjects(source, path));
  return files.flat();
}

/** The only object of a file. */
export async function readObject(source: Source, path: string): Promise<FileObject> {
  return onlyObject(await readObjects(source, path));
}

export function onlyObject([object, second]: readonly [FileObject, ...FileObject[]]): FileObject {
  if (second === undefined) return object;
  throw new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: 'the file contains more than one object',
    help: 'pass a file with a single object',
  });
}

function opened(value: unknown, at: string, places: Places): readonly FileObject[] {
  if (value === null || value === undefined) return [];
  if (!isRecord(value)) {
    throw new Problem('NOT_AN_OBJECT', {
      where: placeOf(places, at),
      detail: `found ${Array.isArray(value) ? 'a list' : `a ${typeof value}`} where an object should be`,
      help: 'a Kubernetes object has apiVersion, kind, metadata and spec',
    });
  }
  const { kind, items } = value;
  if (typeof kind !== 'string' || !kind.endsWith('List') || !Array.isArray(items)) {
    const inFile = (field: string | undefined): string => [at, field ?? ''].filter((part) => part !== '').join('.');
    return [{ value, where: (field) => placeOf(places, inFile(field)), line: (field) => places.line(inFile(field)) }];
  }
  // Items of a typed list need not repeat their kind.
  const common =
    kind === 'List' ? {} : { ...('apiVersion' in value && { apiVersion: value['apiVersion'] }), kind: kind.slice(0, -'List'.length) };
  return items.flatMap((item: unknown, index) => opened(isRecord(item) ? { ...common, ...item } : item, `${at}items[${index}]`, places));
}
