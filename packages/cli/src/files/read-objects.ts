// Collects the Kubernetes objects of YAML and JSON files in a list. A command that can handle
// objects one by one uses `visitObjects` instead, which needs less memory.
import { isDeepStrictEqual } from 'node:util';
import type { YamlOptions } from '@gardener-inplace/kube-runtime/yaml';
import { Problem } from '../problem/problem.js';
import { identityOf, identityKey } from '../validation/identity.js';
import { parseDocuments } from './documents.js';
import { extractObjects, type FileObject, noObject } from './file-object.js';
import { type FileSource, listFiles } from './list-files.js';
import { FileReader, maxPartBytes, type TextFile } from './read-text.js';
import { requireRendered } from './unrendered.js';
import { visitObjects } from './visit-objects.js';

type NonEmptyObjectList = readonly [FileObject, ...FileObject[]];

/** Reads every object of a file or folder. It throws what {@link visitObjects} throws. */
export async function readAllObjects(
  source: FileSource,
  path: string,
): Promise<NonEmptyObjectList> {
  const objects: FileObject[] = [];
  function visit(object: FileObject): FileObject {
    objects.push(object);
    return object;
  }

  await visitObjects(source, [path], { visit });
  return requireObjects(objects, path);
}

/**
 * Reads the objects that `isWanted` accepts, without copies. The result also has the first object
 * of each unwanted kind, so that an error can say what the files hold instead.
 */
export async function readWantedObjects(
  source: FileSource,
  paths: readonly string[],
  isWanted: (value: FileObject['value']) => boolean,
): Promise<NonEmptyObjectList> {
  const objects: FileObject[] = [];
  const unwantedKinds = new Set<string>();
  function visit(object: FileObject): FileObject | undefined {
    if (!isWanted(object.value)) {
      const { kind } = identityOf(object.value);
      if (unwantedKinds.has(kind)) return undefined;
      unwantedKinds.add(kind);
    }
    objects.push(object);
    return object;
  }

  await visitObjects(source, paths, { visit });
  return requireObjects(withoutCopies(objects), paths.join(', '));
}

/** Drops the exact copies of the first object with the same kind, namespace and name. */
export function withoutCopies(objects: readonly FileObject[]): readonly FileObject[] {
  const firstByIdentity = new Map<string, FileObject>();
  return objects.filter((object) => {
    const key = identityKey(object.value);
    const first = firstByIdentity.get(key);
    if (first === undefined) firstByIdentity.set(key, object);
    return first === undefined || !isDeepStrictEqual(first.value, object.value);
  });
}

/**
 * Reads the whole text of a file, of each YAML and JSON file of a folder, or of stdin if the path
 * is `-`. Use it for files that hold a single object.
 *
 * @param maxBytes The limit of each file, counted in UTF-8. Default: the limit of one object.
 * @throws Problem `FILE_UNREADABLE`, `NOT_RENDERED`, `NOT_TEXT` or `TOO_LARGE`.
 */
export async function readTexts(
  source: FileSource,
  path: string,
  maxBytes = maxPartBytes,
): Promise<readonly TextFile[]> {
  const files: TextFile[] = [];
  const listedFiles = await requireRendered(source, await listFiles(source, [path]));
  // The files are read in turn, because a folder may hold more files than a process may open.
  for (const file of listedFiles) {
    files.push(await FileReader.use(source, file, (reader) => reader.takeAll(maxBytes)));
  }
  return files;
}

/** Parses every object of files whose text is in memory already. `path` is for error messages. */
export function parseAllObjects(
  files: readonly TextFile[],
  path: string,
  options?: YamlOptions,
): NonEmptyObjectList {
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
export function requireSingleObject([object, second]: NonEmptyObjectList): FileObject {
  if (second === undefined) return object;
  throw new Problem('SEVERAL_OBJECTS', {
    where: second.where(),
    detail: 'the file contains more than one object',
    help: 'pass a file with a single object',
  });
}

function requireObjects(objects: readonly FileObject[], path: string): NonEmptyObjectList {
  if (!hasObjects(objects)) throw noObject(path);
  return objects;
}

const hasObjects = (objects: readonly FileObject[]): objects is NonEmptyObjectList =>
  objects.length > 0;
