// Reads the Shoots and profiles of files and folders that may hold anything else too, such as the
// root of a repository.
import { dirname, resolve } from 'node:path';
import { isRecord } from '@gardener-inplace/api/internal';
import type { FieldError } from '@gardener-inplace/validation';
import type { FileObject } from '../files/file-object.js';
import { findKindError, hasLostKind } from '../files/kinds.js';
import { type FileSource, isFolder, type ListedFile, listFiles } from '../files/list-files.js';
import { isInside } from '../files/unrendered.js';
import { visitFiles } from '../files/visit-objects.js';
import type { Problem } from '../problem/problem.js';
import { identityOf, stringAt } from '../validation/identity.js';
import { listDeliveries } from './gitops.js';
import { findMentions, mayHoldShoot, type Mentions } from './mentions.js';
import { isKustomizationFile, Renderers, withoutCharts } from './renderers.js';

/** Files are named as in messages. */
export interface Repository {
  /** The Shoots and profiles, including copies and those with a missing or misspelt kind. */
  readonly objects: readonly FileObject[];
  /** The first object of each other kind, so that an error can say what the files hold. */
  readonly others: readonly FileObject[];
  /** The files of the folders that could not be read to their end. */
  readonly unreadable: ReadonlyMap<string, UnreadableFile>;
  /** The objects that have a Shoot or a profile inside them, as the values of a chart may. */
  readonly wrappers: readonly FileObject[];
  readonly renderers: Pick<Renderers, 'remoteSources' | 'inclusions'>;
  /** Whether subfolders, or links to folders, were not followed. */
  readonly skipsFolders: boolean;
}

export interface UnreadableFile extends Mentions {
  readonly problem: Problem;
}

export interface RepositoryOptions {
  /** Files and folders to leave out, if they are inside a folder that is read. Default: none. */
  readonly exclude?: readonly string[];
  /** Whether a folder may be without objects. Default: false. */
  readonly mayBeEmpty?: boolean;
}

/**
 * @throws Problem `NOT_RENDERED` if a chart, a kustomization or a GitOps object can change a Shoot
 *   or a profile, and what `visitObjects` throws for a file that the user has named.
 */
export async function readRepository(
  source: FileSource,
  paths: readonly string[],
  { exclude = [], mayBeEmpty = false }: RepositoryOptions = {},
): Promise<Repository> {
  const roots = await listRoots(paths);
  const inner = exclude
    .map((path) => resolve(path))
    .filter((path) => roots.some((root) => isInside(root, path)));
  const isExcluded = ({ path, isFromFolder }: ListedFile): boolean =>
    isFromFolder && inner.some((each) => each === resolve(path) || isInside(each, resolve(path)));

  let skipsFolders = false;
  const listed = await listFiles(source, paths, {
    mayHaveNoFiles: mayBeEmpty,
    onSkippedFolders: () => {
      skipsFolders = true;
    },
  });
  const files = await withoutCharts(
    source,
    listed.filter((file) => !isExcluded(file)),
  );
  const { shootsByFile, deliveries, problems, ...content } = await readFiles(source, files);

  const renderers = new Renderers(source, { roots, shootsByFile });
  for (const file of files.filter(isKustomizationFile)) await renderers.checkKustomization(file);
  for (const { object, file } of deliveries) await renderers.checkDelivery(object, file);

  const unreadable = new Map<string, UnreadableFile>();
  for (const [file, problem] of problems) {
    const mentions = await findMentions(source, file);
    const mayChangeShoot =
      isKustomizationFile({ path: file }) && renderers.hasShootsIn(dirname(file));
    unreadable.set(file, {
      problem,
      ...mentions,
      mayHoldShoot: mentions.mayHoldShoot || mayChangeShoot,
    });
  }
  return {
    ...content,
    objects: [...shootsByFile.values()].flat(),
    unreadable,
    renderers,
    skipsFolders,
  };
}

async function listRoots(paths: readonly string[]): Promise<readonly string[]> {
  const areFolders = await Promise.all(paths.map(isFolder));
  return paths.filter((_, index) => areFolders[index]).map((path) => resolve(path));
}

async function readFiles(source: FileSource, files: readonly ListedFile[]) {
  const shootsByFile = new Map(
    files.map(({ path }): [string, FileObject[]] => [resolve(path), []]),
  );
  const firstByKind = new Map<string, FileObject>();
  const deliveries: { object: FileObject; file: string }[] = [];
  const wrappers: FileObject[] = [];
  const problems = new Map<string, Problem>();

  function visit(object: FileObject, file: ListedFile): FileObject | undefined {
    const { value } = object;
    if (mayBeShootOrProfile(value)) {
      shootsByFile.get(resolve(file.path))?.push(object);
      return object;
    }

    const { kind } = identityOf(value);
    if (!firstByKind.has(kind)) firstByKind.set(kind, object);
    if (listDeliveries(value, file.path).length > 0) deliveries.push({ object, file: file.path });
    else if (wrapsShoot(value)) wrappers.push(object);
    else if (firstByKind.get(kind) !== object) return undefined;
    return object;
  }

  await visitFiles(source, files, {
    visit,
    onUnreadable: (file, problem) => problems.set(file, problem),
  });
  return { shootsByFile, others: [...firstByKind.values()], deliveries, wrappers, problems };
}

/** Whether an object is a Shoot, or a profile that a Shoot can name. */
export const isShootOrProfile = ({ kind }: FileObject['value']): boolean =>
  kind === 'Shoot' || kind === 'CloudProfile' || kind === 'NamespacedCloudProfile';

const mayBeShootOrProfile = (value: FileObject['value']): boolean =>
  isShootOrProfile(value) || findShootKindError(value) !== undefined;

/** Fields of a `spec` that show a Shoot or a profile, even if it has lost its kind. */
const typicalFields = ['cloudProfile', 'cloudProfileName', 'kubernetes', 'machineImages', 'parent'];

/** Reports a missing or misspelt kind, but only in an object that may be meant as a Shoot. */
export function findShootKindError(value: FileObject['value']): FieldError | undefined {
  const { spec } = value;
  const isTypical = isRecord(spec) && typicalFields.some((name) => name in spec);
  const mayBeShoot =
    (hasLostKind(value) && isTypical) ||
    /shoot/i.test(stringAt(value, 'kind')) ||
    stringAt(value, 'apiVersion').startsWith('core.gardener');
  return mayBeShoot ? findKindError(value) : undefined;
}

/** A reference to a Shoot has its kind too, but no `spec`. */
function wrapsShoot(object: unknown): boolean {
  // A Set visits what is added during the loop, and YAML's aliases only once.
  const values = new Set([object]);
  for (const value of values) {
    if (isRecord(value) && isShootOrProfile(value) && isRecord(value['spec'])) return true;
    for (const member of Object.values(value as object)) {
      if (typeof member === 'object' && member !== null) values.add(member);
      if (typeof member === 'string' && isManifestOfShoot(member)) return true;
    }
  }
  return false;
}

/** A ConfigMap may hold manifests as text, for a controller that applies them. */
const isManifestOfShoot = (text: string): boolean =>
  text.includes('core.gardener.cloud/') && /\bspec"?:/.test(text) && mayHoldShoot(text);
