import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { isRecord, parseJson } from '@gardener-inplace/api/internal';
import { exists, readText } from '../journal/files.js';
import { paths } from '../paths.js';
import type { FileSystem, ImageFile, Ports } from '../ports.js';
import { errorDetail } from '../problems/error-detail.js';

export type FileInImage = Pick<ImageFile, 'image' | 'filePathInImage'>;

/**
 * What may have been staged. Each entry is written before its download begins, so an agent that is
 * killed leaves nothing unknown.
 */
export interface StagedDownloads {
  /** Paths of the staged files. A file is complete if it exists. */
  readonly files: readonly string[];
  /** Images that containerd did not have before. */
  readonly images: readonly string[];
  /** The sandbox image, once its pull has been tried. */
  readonly sandboxImage?: string | undefined;
  /** Why that pull failed. */
  readonly sandboxFailure?: string | undefined;
  readonly os?:
    | { readonly version: string; readonly attempt: string; readonly isDone: boolean }
    | undefined;
}

const stateDirectory = posix.dirname(paths.journal);
const directory = `${stateDirectory}/staged`;
/** Outside the directory, so that it goes last. */
const recordPath = `${stateDirectory}/staged.json`;

const nothingStaged: StagedDownloads = { files: [], images: [] };

export const stagedPath = ({ image, filePathInImage }: FileInImage): string =>
  `${directory}/${createHash('sha256').update(`${image}\0${filePathInImage}`).digest('hex').slice(0, 16)}`;

const stringsIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];

/** Undefined if nothing is staged. What cannot be read is staged again. */
export async function readStaged(files: FileSystem): Promise<StagedDownloads | undefined> {
  const text = await readText(files, recordPath);
  if (text === undefined) return undefined;
  const value = parseJson(text);
  if (!isRecord(value)) return nothingStaged;
  const { version, attempt, isDone } = isRecord(value['os']) ? value['os'] : {};
  return {
    files: stringsIn(value['files']).filter((path) => posix.dirname(path) === directory),
    images: stringsIn(value['images']),
    sandboxImage: stringsIn([value['sandboxImage']])[0],
    sandboxFailure: stringsIn([value['sandboxFailure']])[0],
    os:
      typeof version === 'string' && typeof attempt === 'string'
        ? { version, attempt, isDone: isDone === true }
        : undefined,
  };
}

export const writeStaged = (files: FileSystem, staged: StagedDownloads): Promise<void> =>
  files.write(recordPath, JSON.stringify(staged), 0o600);

/** Puts a staged file in place. Returns false if it is not staged. */
export async function installStaged(files: FileSystem, file: ImageFile): Promise<boolean> {
  const from = stagedPath(file);
  if (!(await exists(files, from))) return false;
  if (files.copy !== undefined) await files.copy(from, file.destination, file.mode);
  else await files.write(file.destination, (await files.read(from))!, file.mode);
  return true;
}

/** The command outlives a killed agent, and must never run beside another one. */
export async function stopStageCommand(
  { commands }: Ports,
  staged: StagedDownloads | undefined,
): Promise<void> {
  if (staged?.os?.isDone === false) await commands.stop(staged.os.attempt);
}

/** What the current config still has a use for. */
export interface WantedDownloads {
  readonly files: readonly string[];
  readonly images: readonly string[];
  readonly osVersion?: string | undefined;
}

/** Removes what was staged for another config. Returns what is left. */
export async function discardOthers(
  ports: Ports,
  wanted: WantedDownloads,
): Promise<StagedDownloads> {
  const staged = await readStaged(ports.files);
  if (staged === undefined) return nothingStaged;
  const kept: StagedDownloads = {
    files: staged.files.filter((path) => wanted.files.includes(path)),
    images: staged.images.filter((image) => wanted.images.includes(image)),
    sandboxImage: wanted.images.find((image) => image === staged.sandboxImage),
    sandboxFailure: staged.sandboxFailure,
    os: staged.os?.version === wanted.osVersion ? staged.os : undefined,
  };
  if (JSON.stringify(kept) === JSON.stringify(staged)) return staged;
  await remove(ports, staged, kept);
  await writeStaged(ports.files, kept);
  return kept;
}

/** Removes all that was staged, except the images that are in use. */
export async function discardAll(ports: Ports, images: readonly string[]): Promise<void> {
  const staged = await readStaged(ports.files);
  if (staged === undefined) return;
  await remove(ports, staged, { files: [], images });
  await ports.files.removeTree(directory);
  await ports.files.remove(recordPath);
}

async function remove(ports: Ports, staged: StagedDownloads, kept: StagedDownloads): Promise<void> {
  if (kept.os === undefined) await stopStageCommand(ports, staged);
  for (const path of staged.files) if (!kept.files.includes(path)) await ports.files.remove(path);
  for (const image of staged.images.filter((each) => !kept.images.includes(each))) {
    // The kubelet's garbage collection removes what stays.
    await ports.images?.remove?.(image).catch((error: unknown) => {
      ports.logger.error({ image, detail: errorDetail(error) }, 'cannot remove a staged image');
    });
  }
}
