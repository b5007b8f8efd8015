// Refuses the sources of kustomize and Helm. Their files are not the objects that get applied, so a
// check of them would miss a change that is made in a patch or a value.
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isRecord } from '@gardener-inplace/api/internal';
import { Problem } from '../problem/problem.js';
import { stringAt } from '../validation/identity.js';
import { parseDocuments } from './documents.js';
import { type FileSource, isFolder, kustomizationNames, type ListedFile } from './list-files.js';
import { FileReader, maxSettingsBytes } from './read-text.js';

export interface Kustomization {
  readonly file: ListedFile;
  /** The absolute path of its folder. */
  readonly folder: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Any other field counts as a change, so that one of a newer kustomize is not overlooked. */
const fieldsWithoutEffect = ['apiVersion', 'kind', 'metadata', 'resources', 'bases', 'sortOptions'];

/**
 * Returns the files without the kustomizations, which may only list the files of their folders.
 *
 * @throws Problem `NOT_RENDERED` for any other kustomization, and for a Helm chart.
 */
export async function requireRendered(
  source: FileSource,
  files: readonly ListedFile[],
): Promise<readonly ListedFile[]> {
  const kustomizations: Kustomization[] = [];
  const manifests: ListedFile[] = [];
  for (const file of files) {
    if (await isChart(file)) {
      const command = `helm template ${dirname(file.path)}`;
      throw notRendered(file.name, 'the folder is a Helm chart', command);
    }
    const kustomization = await readKustomization(source, file);
    if (kustomization === undefined) manifests.push(file);
    else kustomizations.push(kustomization);
  }

  const manifestPaths = manifests.map(({ path }) => resolve(path));
  const readPaths = new Set([...manifestPaths, ...kustomizations.map(({ folder }) => folder)]);
  for (const kustomization of kustomizations) {
    const change =
      findChangingField(kustomization) ??
      findForeignResource(kustomization, readPaths) ??
      findUnlistedFile(kustomization, manifestPaths);
    if (change !== undefined) {
      const { name, path } = kustomization.file;
      throw notRendered(name, `the kustomization ${change}`, `kubectl kustomize ${dirname(path)}`);
    }
  }
  return manifests;
}

export const isChart = async ({ path }: ListedFile): Promise<boolean> =>
  basename(path) === 'Chart.yaml' && (await isFolder(join(dirname(path), 'templates')));

/** Returns undefined for any other file, such as a Kustomization of Flux under the same name. */
export async function readKustomization(
  source: FileSource,
  file: ListedFile,
): Promise<Kustomization | undefined> {
  if (!kustomizationNames.includes(basename(file.path))) return undefined;

  const text = await FileReader.use(source, file, (reader) => reader.takeAll(maxSettingsBytes));
  const fields = parseDocuments(text).find(({ value }) => value !== null)?.value ?? {};
  const apiVersion = stringAt(fields, 'apiVersion');
  const isOfKustomize = apiVersion === '' || apiVersion.startsWith('kustomize.config.k8s.io/');
  if (!isOfKustomize || !isRecord(fields)) return undefined;
  return { file, folder: resolve(dirname(file.path)), fields };
}

function findChangingField({ fields }: Kustomization): string | undefined {
  const name = Object.keys(fields).find((key) => hasEffect(key, fields[key]));
  return name === undefined ? undefined : `changes its resources with ${name}`;
}

/** Whether a field of a kustomization does more than list resources. */
export function hasEffect(name: string, value: unknown): boolean {
  if (fieldsWithoutEffect.includes(name)) return false;
  if (typeof value === 'object') return Object.keys(value ?? {}).length > 0;
  return value !== '' && value !== undefined;
}

/** Finds a resource that is outside of the folder, or that the command does not read. */
function findForeignResource(
  kustomization: Kustomization,
  readPaths: ReadonlySet<string>,
): string | undefined {
  const { folder } = kustomization;
  const resource = resourcesOf(kustomization).find((name) => {
    const path = resolve(folder, name);
    return !isInside(folder, path) || !readPaths.has(path);
  });
  if (resource === undefined) return undefined;
  return `includes ${resource}, which is not among the files read from its folder`;
}

/** Finds a file that the command would read, although kustomize leaves it out. */
function findUnlistedFile(
  kustomization: Kustomization,
  manifestPaths: readonly string[],
): string | undefined {
  const { folder } = kustomization;
  // A listed subfolder has a kustomization of its own, which answers for the files in it.
  const resources = new Set(resourcesOf(kustomization).map((name) => resolve(folder, name)));
  const isListed = (path: string): boolean =>
    resources.has(path) || (path !== folder && isListed(dirname(path)));
  const prefix = join(folder, sep);

  const unlisted = manifestPaths
    .filter((path) => path.startsWith(prefix) && !isListed(path))
    .map((path) => relative(folder, path))
    // Hidden files, such as .sops.yaml, are the settings of other tools.
    .find((name) => !name.startsWith('.'));
  return unlisted === undefined ? undefined : `leaves out ${unlisted}`;
}

export const resourcesOf = ({ fields }: Kustomization): readonly string[] =>
  [fields['resources'] ?? [], fields['bases'] ?? []].flat().map(String);

export const isInside = (folder: string, path: string): boolean =>
  path.startsWith(join(folder, sep));

const notRendered = (where: string, detail: string, command: string): Problem =>
  new Problem('NOT_RENDERED', {
    where,
    detail,
    help: `pass the output of \`${command}\`, as a file or as - for stdin`,
  });
