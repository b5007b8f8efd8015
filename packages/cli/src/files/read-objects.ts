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
import { createMemoryGuard } from './memory.js';
import { FileReader, type TextFile } from './read-text.js';
import { splitDocuments } from './split-documents.js';
import { splitFieldPath } from './steps.js';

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

/** What is done with the objects of files. */
export interface Visitor {
  /** Returns what it keeps in memory, if anything: the object itself, or data made from it. */
  readonly visit: (object: FileObject) => unknown;
  /** Called for a value in a folder's file that is no object. Default: that is an error. */
  readonly skip?: (where: string) => void;
  /** Whether it is fine that all files are empty Lists. Default: false. */
  readonly mayBeEmpty?: boolean;
}

/**
 * Reads the objects of YAML and JSON files one by one, so that a dump need not fit into memory.
 * Empty documents are skipped, a List is opened. An empty List is what kubectl saves if it finds
 * nothing, whereas an empty file is what a failed export leaves.
 *
 * @param paths Files, folders, and `-` for stdin.
 * @returns Why objects may be missing, such as "subfolders were skipped".
 * @throws Problem with the place: `FILE_UNREADABLE`, `NOT_TEXT`, `NOT_YAML`, `NOT_AN_OBJECT`,
 *   `NO_OBJECT`, `TOO_LARGE`.
 */
export async function visitObjects(
  source: FileSource,
  paths: readonly string[],
  { visit, skip, mayBeEmpty }: Visitor,
): Promise<string[]> {
  const gaps = new Set<string>();
  const files = await listFiles(source, paths, () => gaps.add('subfolders were skipped'));
  const { stderr = { write: () => undefined } } = source;
  const guard = createMemoryGuard();
  const blank: string[] = [];
  let count = 0;
  const read = async (
    file: ListedFile,
    reader: FileReader,
    report: (line: () => string) => void,
  ): Promise<void> => {
    const progress = (): string =>
      `Reading ${file.name}: ${count} objects, ${Math.round(reader.size / 1e6)} MB`;
    let hasContent = false;
    for await (const document of splitDocuments(reader)) {
      hasContent ||= document.value !== null;
      let { size } = document;
      for (const object of opened(file.name, document, file.isFound ? skip : undefined)) {
        count += 1;
        const kept = visit(object);
        if (kept !== undefined) {
          guard(
            object.where,
            kept === object ? object.value : kept,
            kept === object ? 1000 + size : 0,
          );
        }
        if (kept === object) size = 0;
        report(progress);
      }
    }
    if (!hasContent && !file.isFound) throw noObject(file.path);
    if (reader.size === 0) blank.push(file.name);
  };
  await withProgress(stderr, async (report) => {
    // One after the other: stdin can be read only once, and messages keep the order of the files.
    for (const file of files) {
      await FileReader.use(source, file, (reader) => read(file, reader, report));
    }
  });
  if (count === 0 && !mayBeEmpty) throw noObject(paths.join(', '));
  for (const name of blank) {
    writeLine(
      stderr,
      `warning: ${name}: the file is empty; if an export failed, objects are missing`,
    );
  }
  if (blank.length > 0) gaps.add('a file is empty');
  return [...gaps];
}

const noObject = (path: string): Problem =>
  new Problem('NO_OBJECT', {
    where: path === '-' ? 'stdin' : path,
    detail: 'the file contains no objects',
    help: `pass a YAML or JSON file with Kubernetes objects${path === '-' ? '; stdin can be read only once' : ''}`,
  });

/** Every object of a file or folder. It throws what {@link visitObjects} throws. */
export async function readObjects(source: FileSource, path: string): Promise<Objects> {
  const objects: FileObject[] = [];
  await visitObjects(source, [path], { visit: (object) => objects.push(object) && object });
  return objects as unknown as Objects;
}

/** Whether an object is a Shoot, or a profile that a Shoot can name. */
export const isShootOrProfile = ({ kind }: FileObject['value']): boolean =>
  kind === 'Shoot' || kind === 'CloudProfile' || kind === 'NamespacedCloudProfile';

/**
 * The objects that a command looks for among others; one that is the same in two files counts once.
 * The first of each other kind is there too, so that an error can say what the files hold instead.
 */
export async function readFiles(
  source: FileSource,
  paths: readonly string[],
  isWanted = isShootOrProfile,
): Promise<Objects> {
  const objects: FileObject[] = [];
  const firsts = new Map<string, FileObject>();
  await visitObjects(source, paths, {
    visit: (object) => {
      const wanted = isWanted(object.value);
      const key = wanted ? identityKey(object.value) : identityOf(object.value).kind;
      const first = firsts.get(key);
      if (first !== undefined && (!wanted || isDeepStrictEqual(first.value, object.value))) {
        return undefined;
      }
      firsts.set(key, first ?? object);
      objects.push(object);
      return object;
    },
  });
  return objects as unknown as Objects;
}

/** Like {@link readObjects}, for texts that were read already. */
export function objectsIn(
  files: readonly TextFile[],
  path: string,
  options?: YamlOptions,
): Objects {
  const [first, ...others] = files.flatMap((file) =>
    parseDocuments(file, options).flatMap((document) => opened(file.name, document)),
  );
  if (first === undefined) throw noObject(path);
  return [first, ...others];
}

export function onlyObject([object, second]: Objects): FileObject {
  if (second === undefined) return object;
  throw new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: 'the file contains more than one object',
    help: 'pass a file with a single object',
  });
}

/**
 * The only object of a policy or a configuration. As the programs read it, a word such as `no`
 * stays a string in a field that takes no boolean.
 *
 * @param refusedIn The fields that are wrong in a value, such as `window[0].days`.
 */
export function settingsIn(
  files: readonly TextFile[],
  path: string,
  refusedIn: (value: FileObject['value']) => readonly string[],
): FileObject {
  const read = (isString: (steps: readonly string[]) => boolean): FileObject =>
    onlyObject(objectsIn(files, path, { isString }));
  const refused = refusedIn(read(() => false).value).map(splitFieldPath);
  return read((steps) =>
    refused.some(
      (field) => field.length > 0 && field.every((step, index) => step === steps[index]),
    ),
  );
}

function opened(
  name: string,
  { value, line }: Omit<FileDocument, 'size'>,
  skip?: Visitor['skip'],
  depth = 0,
): readonly FileObject[] {
  if (value === null || value === undefined) return [];
  const where = (field = ''): string => `${name}:${line(field)}`;
  if (!isRecord(value)) {
    if (skip !== undefined) {
      skip(where());
      return [];
    }
    throw new Problem('NOT_AN_OBJECT', {
      where: where(),
      detail: `found ${Array.isArray(value) ? 'a list' : `a ${typeof value}`} where an object should be`,
      help: 'a Kubernetes object has apiVersion, kind, metadata and spec',
    });
  }
  // Go writes a list without items as null.
  const items = value['items'] === null ? [] : value['items'];
  if (!isListKind(value['kind']) || !Array.isArray(items)) {
    return [{ value, where, line: (field = '') => line(field) }];
  }
  if (depth > 20) {
    throw new Problem('NOT_AN_OBJECT', {
      where: where(),
      detail: 'Lists are nested too deeply',
      help: 'pass one List',
    });
  }
  return items.flatMap((item: unknown, index) =>
    opened(
      name,
      { value: withItemKind(value, item), line: (field) => line(`items[${index}].${field}`) },
      skip,
      depth + 1,
    ),
  );
}
