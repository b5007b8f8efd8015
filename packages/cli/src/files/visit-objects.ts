// Streams the Kubernetes objects of YAML and JSON files to a visitor, and limits how much of them
// the visitor may keep in memory.
import { withProgress } from '../output/progress.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { extractObjects, type FileObject, noObject } from './file-object.js';
import { type ListedFile, listFiles, type FileSource } from './list-files.js';
import { createMemoryGuard, type MemoryGuard } from './memory.js';
import { FileReader } from './read-text.js';
import { splitDocuments } from './split-documents.js';
import { requireRendered } from './unrendered.js';

/** Receives the objects of files as they are read. */
export interface Visitor {
  /** Handles an object. Returns what it keeps in memory, or undefined if it keeps nothing. */
  readonly visit: (object: FileObject, file: ListedFile) => KeptData | undefined;
  /**
   * Called if a file from a folder has a value that is not an object. Default: that is an error.
   */
  readonly skip?: (where: string) => void;
  /** Whether the files may consist of empty Lists only. Default: false. */
  readonly mayBeEmpty?: boolean;
  /** Called if a file from a folder cannot be read to its end. Default: that is an error. */
  readonly onUnreadable?: (file: string, problem: Problem) => void;
}

/**
 * What a visitor keeps of an object, and what therefore counts against the memory limit:
 *
 * - If it is the visited `FileObject` itself, its value and the text of its document count.
 * - If it is other data, such as a trimmed copy, only that data counts.
 */
type KeptData = object;

/** The state that one call of `visitObjects` shares between its files. */
interface VisitState {
  readonly visitor: Visitor;
  readonly guardMemory: MemoryGuard;
  readonly reportProgress: (line: () => string) => void;
  objectCount: number;
}

/** The estimated memory of a `FileObject` without its value and its text. */
const fileObjectOverheadBytes = 1000;

/**
 * Reads the objects of YAML and JSON files one by one, so that a dump need not fit into memory. It
 * skips empty documents, and visits the items of a List.
 *
 * An empty file is an error, or a warning if it is in a folder, because a failed export leaves such
 * a file. A file with an empty List is neither, because kubectl saves one if it finds nothing. All
 * files together must still hold an object, unless the visitor sets `mayBeEmpty`.
 *
 * @param paths Files, folders, and `-` for stdin.
 * @returns Why objects may be missing, such as "subfolders were skipped".
 * @throws Problem `FILE_UNREADABLE`, `NOT_RENDERED`, `NOT_TEXT`, `NOT_YAML`, `NOT_AN_OBJECT`,
 *   `NO_OBJECT` or `TOO_LARGE`.
 */
export async function visitObjects(
  source: FileSource,
  paths: readonly string[],
  visitor: Visitor,
): Promise<string[]> {
  const reasonsForMissingObjects = new Set<string>();
  const listedFiles = await listFiles(source, paths, {
    onSkippedFolders: () => reasonsForMissingObjects.add('subfolders were skipped'),
  });
  const files = await requireRendered(source, listedFiles);

  const { objectCount, hasEmptyFile } = await visitFiles(source, files, visitor);
  if (objectCount === 0 && !visitor.mayBeEmpty) throw noObject(paths.join(', '));
  if (hasEmptyFile) reasonsForMissingObjects.add('a file is empty');
  return [...reasonsForMissingObjects];
}

/** Does the same for files that the caller has chosen, and which may hold no object. */
export async function visitFiles(
  source: FileSource,
  files: readonly ListedFile[],
  visitor: Visitor,
): Promise<{ readonly objectCount: number; readonly hasEmptyFile: boolean }> {
  const { stderr = { write: () => undefined } } = source;
  const emptyFiles: string[] = [];
  const objectCount = await withProgress(stderr, async (reportProgress) => {
    const state = { visitor, guardMemory: createMemoryGuard(), reportProgress, objectCount: 0 };
    // The files are read in turn, because stdin can be read only once and messages keep their
    // order.
    for (const file of files) {
      try {
        await FileReader.use(source, file, async (reader) => {
          if (await reader.isEmpty()) emptyFiles.push(file.name);
          await visitFile(state, file, reader);
        });
      } catch (error) {
        const isAboutFile = error instanceof Problem && file.isFromFolder;
        if (!isAboutFile || !visitor.onUnreadable) throw error;
        visitor.onUnreadable(file.name, error);
      }
    }
    return state.objectCount;
  });

  for (const name of emptyFiles) {
    writeLine(
      stderr,
      `warning: ${name}: the file is empty; if an export failed, objects are missing`,
    );
  }
  return { objectCount, hasEmptyFile: emptyFiles.length > 0 };
}

async function visitFile(state: VisitState, file: ListedFile, reader: FileReader): Promise<void> {
  const { visitor, guardMemory, reportProgress } = state;
  const skip = file.isFromFolder ? visitor.skip : undefined;
  const progressLine = (): string =>
    `Reading ${file.name}: ${state.objectCount} objects, ${Math.round(reader.size / 1e6)} MB`;

  let hasContent = false;
  for await (const document of splitDocuments(reader)) {
    if (document.value !== null) hasContent = true;

    // A `FileObject` keeps the text of its document alive. That text counts only once.
    let uncountedTextSize = document.size;
    for (const object of extractObjects(file.name, document, skip)) {
      state.objectCount += 1;
      const kept = visitor.visit(object, file);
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
