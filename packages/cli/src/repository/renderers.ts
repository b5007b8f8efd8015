// Refuses the charts, kustomizations and GitOps objects of a repository that can change a Shoot or
// a profile. The files would then not be what gets applied. All others are left alone.
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { FileObject } from '../files/file-object.js';
import {
  type FileSource,
  isFolder,
  kustomizationNames,
  type ListedFile,
} from '../files/list-files.js';
import {
  isChart,
  isInside,
  type Kustomization,
  readKustomization,
  resourcesOf,
} from '../files/unrendered.js';
import { Problem } from '../problem/problem.js';
import { type Delivery, listDeliveries } from './gitops.js';
import { findMentions } from './mentions.js';
import { findChangingField } from './overlays.js';

/**
 * Returns the files without the templates and values of charts.
 *
 * @throws Problem `NOT_RENDERED` for a chart that has a Shoot or a profile in one of those.
 */
export async function withoutCharts(
  source: FileSource,
  files: readonly ListedFile[],
): Promise<readonly ListedFile[]> {
  const ofCharts = new Set<string>();
  for (const file of files) {
    if (!(await isChart(file))) continue;
    const folder = dirname(file.path);
    for (const path of await listChartFiles(folder)) {
      ofCharts.add(resolve(path));
      if (!(await findMentions(source, path)).mayHoldShoot) continue;
      const detail = `the Helm chart can make a Shoot or a profile from ${path}`;
      throw notApplied(file.name, detail, '`helm template` for the top chart');
    }
  }
  return files.filter(({ path }) => !ofCharts.has(resolve(path)));
}

async function listChartFiles(folder: string): Promise<readonly string[]> {
  const templates = await readdir(join(folder, 'templates'), { recursive: true });
  // Helm prints the notes, and does not apply them.
  const applied = templates.filter((name) => name !== 'NOTES.txt').sort();
  return [...applied.map((name) => join(folder, 'templates', name)), join(folder, 'values.yaml')];
}

/** What has been read of a repository. */
export interface ReadFiles {
  /** The folders that the user has named, as absolute paths. */
  readonly roots: readonly string[];
  /** The Shoots and profiles of each file that was read, by its absolute path. */
  readonly shootsByFile: ReadonlyMap<string, readonly FileObject[]>;
}

/** A file with Shoots or profiles, and what applies it. */
export interface Inclusion {
  readonly file: string;
  /** The path of a kustomization. Empty for all GitOps objects, which may be renamed or moved. */
  readonly owner: string;
  /** The owner's globs, which may exclude the file. */
  readonly filter?: string | undefined;
  readonly where: string;
}

/** One search for the files that a kustomization or a GitOps object applies. */
interface Walk {
  /** Its place, for messages. */
  readonly origin: string;
  readonly visited: Set<string>;
}

/** Follows kustomizations and GitOps objects to the files that they apply. */
export class Renderers {
  /** The places that take objects from another repository, or from a chart. */
  readonly remoteSources = new Set<string>();
  readonly inclusions: Inclusion[] = [];
  private readonly kustomizations = new Map<string, Kustomization | undefined>();
  private readonly filesWithShoots: readonly string[];
  private readonly allShoots: readonly FileObject[];

  constructor(
    private readonly source: FileSource,
    private readonly read: ReadFiles,
  ) {
    const entries = [...read.shootsByFile].filter(([, shoots]) => shoots.length > 0);
    this.filesWithShoots = entries.map(([path]) => path);
    this.allShoots = entries.flatMap(([, shoots]) => shoots);
  }

  /** @throws Problem `NOT_RENDERED` if the kustomization can change a Shoot or a profile. */
  async checkKustomization({ path, name }: ListedFile): Promise<void> {
    const folder = resolve(dirname(path));
    const kustomization = await this.readKustomizationOf(folder);
    if (kustomization === undefined) return;
    const refuse = (detail: string): Problem =>
      notApplied(name, `the kustomization ${detail}`, '`kubectl kustomize` for the top overlay');

    const files = await this.listFilesWithShoots(folder, { origin: name, visited: new Set() });
    const unread = files.find((file) => !this.read.shootsByFile.has(file));
    if (unread !== undefined) {
      throw refuse(`includes ${relative(folder, unread)}, which is not among the files read`);
    }

    const field = await this.findChangingField(kustomization.fields, files, folder);
    if (field !== undefined) throw refuse(`can change a Shoot or a profile with ${field}`);
    for (const file of files) this.inclusions.push({ file, owner: path, where: `${name}:1` });
  }

  /** @throws Problem `NOT_RENDERED` if an object of Flux or Argo CD can change one. */
  async checkDelivery(object: FileObject, file: string): Promise<void> {
    for (const delivery of listDeliveries(object.value, file)) {
      const walk = { origin: object.where(), visited: new Set<string>() };
      const folders = this.findFolders(delivery, file);
      if (folders.length === 0) this.remoteSources.add(walk.origin);

      const files: string[] = [];
      for (const folder of folders) files.push(...(await this.listApplied(delivery, folder, walk)));
      const field = await this.findChangingField(delivery.fields, files, folders[0] ?? '');
      if (field !== undefined) {
        const detail = `this can change a Shoot or a profile with ${field}`;
        throw notApplied(walk.origin, detail, `\`${delivery.command}\``);
      }
      const applier = { owner: '', filter: delivery.filter, where: walk.origin };
      for (const each of files) this.inclusions.push({ file: each, ...applier });
    }
  }

  hasShootsIn(folder: string): boolean {
    return this.filesWithShoots.some((file) => isInside(resolve(folder), file));
  }

  /** A component is a kustomization that is applied to the files of its user. */
  private async findChangingField(
    { components = [], ...fields }: Kustomization['fields'],
    files: readonly string[],
    folder: string,
    visited = new Set<string>(),
  ): Promise<string | undefined> {
    const { allShoots } = this;
    const shoots = files.flatMap((file) => this.read.shootsByFile.get(file) ?? []);
    const field = await findChangingField({ fields, shoots, allShoots, folder }, (path) =>
      this.mayHoldShoot(path),
    );
    if (field !== undefined) return field;

    for (const path of listPaths(folder, components).filter((each) => !visited.has(each))) {
      visited.add(path);
      const component = await this.readKustomizationOf(path);
      const changesShoot = component
        ? await this.findChangingField(component.fields, files, path, visited)
        : shoots.length > 0;
      if (changesShoot) return 'components';
    }
    return undefined;
  }

  /** Returns no folder if the path is not in this repository. */
  private findFolders({ path, from }: Delivery, file: string): readonly string[] {
    if (path === undefined) return [];
    if (from === 'ownFolder') return [resolve(dirname(file))];
    if (from === 'anyFolder') {
      // The root of an artifact says nothing about where it comes from.
      const ending = resolve(sep, path);
      const folders = [...this.read.shootsByFile.keys()].flatMap(listParents);
      return ending === sep ? [] : [...new Set(folders.filter((each) => each.endsWith(ending)))];
    }

    // The user may have named a subfolder of the repository, so its parents are tried too.
    const { roots } = this.read;
    const overlaps = (folder: string): boolean =>
      roots.some((root) => isWithin(root, folder) || isWithin(folder, root));
    const found = roots
      .flatMap((root) => [root, ...listParents(root)])
      .map((folder) => resolve(join(folder, path)))
      .find((folder) => overlaps(folder) && existsSync(folder));
    return found === undefined ? [] : [found];
  }

  private async listApplied({ isFlat }: Delivery, folder: string, walk: Walk): Promise<string[]> {
    const files = await this.listFilesWithShoots(folder, walk);
    if (!isFlat || (await this.readKustomizationOf(folder))) return files;
    return files.filter((file) => dirname(file) === folder);
  }

  /** A folder with a kustomization has what that lists. Any other has all that is below it. */
  private async listFilesWithShoots(path: string, walk: Walk): Promise<string[]> {
    if (walk.visited.has(path)) return [];
    walk.visited.add(path);
    if (!(await isFolder(path))) {
      const shoots = this.read.shootsByFile.get(path);
      const hasShoots = shoots === undefined ? await this.mayHoldShoot(path) : shoots.length > 0;
      return hasShoots ? [path] : [];
    }

    const kustomization = await this.readKustomizationOf(path);
    if (kustomization === undefined) {
      return this.filesWithShoots.filter((file) => isInside(path, file));
    }
    const files: string[] = [];
    const names = [resourcesOf(kustomization), kustomization.fields['components']].flat();
    for (const resource of listPaths(path, names)) {
      if (existsSync(resource)) files.push(...(await this.listFilesWithShoots(resource, walk)));
      else this.remoteSources.add(walk.origin);
    }
    return files;
  }

  private async mayHoldShoot(path: string): Promise<boolean> {
    return (await findMentions(this.source, path)).mayHoldShoot;
  }

  /** One that cannot be read is treated like any other such file. */
  private async readKustomizationOf(folder: string): Promise<Kustomization | undefined> {
    if (this.kustomizations.has(folder)) return this.kustomizations.get(folder);
    const path = kustomizationNames.map((name) => join(folder, name)).find(existsSync);
    const file = path === undefined ? undefined : { path, name: path, isFromFolder: true };
    const kustomization =
      file &&
      (await readKustomization(this.source, file).catch((error: unknown) => {
        if (error instanceof Problem) return undefined;
        throw error;
      }));
    this.kustomizations.set(folder, kustomization);
    return kustomization;
  }
}

/** The nearest comes first. */
function listParents(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...listParents(parent)];
}

/** The place may be a base or a subchart, whose own output lacks what its users change. */
const notApplied = (where: string, detail: string, command: string): Problem =>
  new Problem('NOT_RENDERED', {
    where,
    detail,
    help: `pass the objects as they are finally applied, for each branch: the output of ${command}`,
  });

const listPaths = (folder: string, names: unknown): readonly string[] =>
  [names].flat().flatMap((name) => (typeof name === 'string' ? resolve(folder, name) : []));

const isWithin = (folder: string, path: string): boolean =>
  path === folder || isInside(folder, path);

export const isKustomizationFile = ({ path }: Pick<ListedFile, 'path'>): boolean =>
  kustomizationNames.includes(basename(path));
