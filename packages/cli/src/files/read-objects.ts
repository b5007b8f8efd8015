// Reads Kubernetes objects from YAML and JSON files, each with its file and line for messages.
import { isDeepStrictEqual } from 'node:util';
import { isRecord } from '@gardener-inplace/api';
import type { YamlOptions } from '@gardener-inplace/kube-runtime/yaml';
import { withProgress } from '../output/progress.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { identityOf, identityKey } from '../validation/identity.js';
import { parseDocuments, type FileDocument } from './documents.js';
import { type ListedFile, listFiles, type FileSource } from './list-files.js';
import { isListKind, withItemKind } from './long-lists.js';
import { createMemoryGuard, type MemoryGuard } from './memory.js';
import { FileReader, type TextFile } from './read-text.js';
import { splitDocuments } from './split-documents.js';
import { splitFieldPath } from './field-path.js';

/** One object as a file holds it. */
export interface FileObject {
  /** Place for messages, as `file:line`: of the object, or of one of its fields. */
  readonly where: (field?: string) => string;
  /** Line number in the file: of the object, or of a field such as `spec.region`. */
  readonly line: (field?: string) => number;
  /** The parsed object. Its structure is not checked. */
  readonly value: Readonly<Record<string, unknown>>;
}

type Objects = readonly [FileObject, ...FileObject[]];

/** Receives the objects of files as they are read. */
export interface Visitor {
  /**
   * Handles an object, and returns what it keeps in memory: the object itself, data made from it,
   * or undefined. The result counts against the memory limit.
   */
  readonly visit: (object: FileObject) => unknown;
  /**
   * Called if a file from a folder has a value that is not an object. Default: that is an error.
   */
  readonly skip?: (where: string) => void;
  /** Whether the files may consist of empty Lists only. Default: false. */
  readonly mayBeEmpty?: boolean;
}

/** The state that one call of `visitObjects` shares between its files. */
interface Reading {
  readonly visitor: Visitor;
  readonly guardMemory: MemoryGuard;
  readonly reportProgress: (line: () => string) => void;
  objectCount: number;
}

/** The estimated memory of a `FileObject` without its value and its text. */
const fileObjectOverheadBytes = 1000;

const maxListDepth = 20;

/**
 * Reads the objects of YAML and JSON files one by one, so that a dump need not fit into memory. It
 * skips empty documents, and visits the items of a List. An empty List is what kubectl saves if it
 * finds nothing, whereas an empty file is what a failed export leaves.
 *
 * @param paths Files, folders, and `-` for stdin.
 * @returns Why objects may be missing, such as "subfolders were skipped".
 * @throws Problem `FILE_UNREADABLE`, `NOT_TEXT`, `NOT_YAML`, `NOT_AN_OBJECT`, `NO_OBJECT` or
 *   `TOO_LARGE`.
 */
export async function visitObjects(
  source: FileSource,
  paths: readonly string[],
  visitor: Visitor,
): Promise<string[]> {
  const { stderr = { write: () => undefined } } = source;
  const gaps = new Set<string>();
  const files = await listFiles(source, paths, () => gaps.add('subfolders were skipped'));

  const emptyFiles: string[] = [];
  const objectCount = await withProgress(stderr, async (reportProgress) => {
    const reading = { visitor, guardMemory: createMemoryGuard(), reportProgress, objectCount: 0 };
    // The files are read in turn, because stdin can be read only once and messages keep their
    // order.
    for (const file of files) {
      await FileReader.use(source, file, async (reader) => {
        await visitFile(reading, file, reader);
        if (reader.size === 0) emptyFiles.push(file.name);
      });
    }
    return reading.objectCount;
  });
  if (objectCount === 0 && !visitor.mayBeEmpty) throw noObject(paths.join(', '));

  for (const name of emptyFiles) {
    writeLine(
      stderr,
      `warning: ${name}: the file is empty; if an export failed, objects are missing`,
    );
    gaps.add('a file is empty');
  }
  return [...gaps];
}

async function visitFile(reading: Reading, file: ListedFile, reader: FileReader): Promise<void> {
  const { visitor, guardMemory, reportProgress } = reading;
  const skip = file.isFromFolder ? visitor.skip : undefined;
  const progressLine = (): string =>
    `Reading ${file.name}: ${reading.objectCount} objects, ${Math.round(reader.size / 1e6)} MB`;

  let hasContent = false;
  for await (const document of splitDocuments(reader)) {
    if (document.value !== null) hasContent = true;

    // A `FileObject` keeps the text of its document alive. That text counts only once.
    let uncountedTextSize = document.size;
    for (const object of extractObjects(file.name, document, skip)) {
      reading.objectCount += 1;
      const kept = visitor.visit(object);
      if (kept === object) {
        guardMemory(object.where, object.value, fileObjectOverheadBytes + uncountedTextSize);
        uncountedTextSize = 0;
      } else if (kept !== undefined) {
        guardMemory(object.where, kept);
      }
      reportProgress(progressLine);
    }
  }
  if (!hasContent && !file.isFromFolder) throw noObject(file.path);
}

/** Reads every object of a file or folder. It throws what {@link visitObjects} throws. */
export async function readObjects(source: FileSource, path: string): Promise<Objects> {
  const objects: FileObject[] = [];
  function visit(object: FileObject): FileObject {
    objects.push(object);
    return object;
  }

  await visitObjects(source, [path], { visit });
  return requireObjects(objects, path);
}

/** Whether an object is a Shoot, or a profile that a Shoot can name. */
export const isShootOrProfile = ({ kind }: FileObject['value']): boolean =>
  kind === 'Shoot' || kind === 'CloudProfile' || kind === 'NamespacedCloudProfile';

/**
 * Reads the objects that a command wants. An object that is the same in two files counts once. The
 * first object of each other kind is kept too, so that an error can say what the files hold
 * instead.
 */
export async function readFiles(
  source: FileSource,
  paths: readonly string[],
  isWanted = isShootOrProfile,
): Promise<Objects> {
  const objects: FileObject[] = [];
  const firstByKey = new Map<string, FileObject>();
  function visit(object: FileObject): FileObject | undefined {
    const isWantedObject = isWanted(object.value);
    const key = isWantedObject ? identityKey(object.value) : identityOf(object.value).kind;
    const first = firstByKey.get(key);
    if (first === undefined) firstByKey.set(key, object);
    else if (!isWantedObject || isDeepStrictEqual(first.value, object.value)) return undefined;

    objects.push(object);
    return object;
  }

  await visitObjects(source, paths, { visit });
  return requireObjects(objects, paths.join(', '));
}

/** Works like {@link readObjects}, for files that have been read already. */
export function parseObjects(
  files: readonly TextFile[],
  path: string,
  options?: YamlOptions,
): Objects {
  const objects = files.flatMap((file) =>
    parseDocuments(file, options).flatMap((document) => extractObjects(file.name, document)),
  );
  return requireObjects(objects, path);
}

/**
 * Returns the single object of a file.
 *
 * @throws Problem `SEVERAL_OBJECTS` if there are more.
 */
export function requireSingleObject([object, second]: Objects): FileObject {
  if (second === undefined) return object;
  throw new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: 'the file contains more than one object',
    help: 'pass a file with a single object',
  });
}

/**
 * Reads the single object of a policy or a configuration, in the same way as the programs do: a
 * word such as `no` stays a string in a field that takes no boolean. To find those fields, it
 * parses the files twice.
 *
 * @param findInvalidFields Returns the fields that are wrong in a value, such as `window[0].days`.
 */
export function parseSettings(
  files: readonly TextFile[],
  path: string,
  findInvalidFields: (value: FileObject['value']) => readonly string[],
): FileObject {
  const withBooleans = requireSingleObject(parseObjects(files, path, { isString: () => false }));
  const invalidFields = findInvalidFields(withBooleans.value).map(splitFieldPath);

  const isString = (field: readonly string[]): boolean =>
    invalidFields.some((invalidField) => isWithin(field, invalidField));
  return requireSingleObject(parseObjects(files, path, { isString }));
}

const isWithin = (field: readonly string[], parent: readonly string[]): boolean =>
  parent.length > 0 && parent.every((name, index) => name === field[index]);

/** Returns the object of a document, or its items if the document is a List. */
function extractObjects(
  fileName: string,
  { value, line }: Omit<FileDocument, 'size'>,
  skip?: Visitor['skip'],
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

function requireObjects(objects: readonly FileObject[], path: string): Objects {
  if (!hasObjects(objects)) throw noObject(path);
  return objects;
}

const hasObjects = (objects: readonly FileObject[]): objects is Objects => objects.length > 0;

function noObject(path: string): Problem {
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
