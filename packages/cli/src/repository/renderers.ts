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
  notRendered,
  readKustomization,
  resourcesOf,
} from '../files/unrendered.js';
import { Problem } from '../problem/problem.js';
import { identityOf } from '../validation/identity.js';
import { listDeliveries } from './gitops.js';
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
      throw notRendered(file.name, detail, `helm template ${folder}`);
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
  /** The files with Shoots or profiles that each kustomization includes. */
  readonly includedFiles = new Map<string, readonly string[]>();
  private readonly kustomizations = new Map<string, Kustomization | undefined>();
  private readonly filesWithShoots: readonly string[];

  constructor(
    private readonly source: FileSource,
    private readonly read: ReadFiles,
  ) {
    const entries = [...read.shootsByFile].filter(([, shoots]) => shoots.length > 0);
    this.filesWithShoots = entries.map(([path]) => path);
  }

  /** @throws Problem `NOT_RENDERED` if the kustomization can change a Shoot or a profile. */
  async checkKustomization({ path, name }: ListedFile): Promise<void> {
    const folder = resolve(dirname(path));
    const kustomization = await this.readKustomizationOf(folder);
    if (kustomization === undefined) return;
    const refuse = (detail: string): Problem =>
      notRendered(name, `the kustomization ${detail}`, `kubectl kustomize ${dirname(path)}`);

    const files = await this.listFilesWithShoots(folder, { origin: name, visited: new Set() });
    const unread = files.find((file) => !this.read.shootsByFile.has(file));
    if (unread !== undefined) {
      throw refuse(`includes ${relative(folder, unread)}, which is not among the files read`);
    }

    const field = await this.findChangingField(kustomization.fields, files, folder);
    if (field !== undefined) throw refuse(`can change a Shoot or a profile with ${field}`);
    this.includedFiles.set(path, files);
  }

  /** @throws Problem `NOT_RENDERED` if an object of Flux or Argo CD can change one. */
  async checkDelivery(object: FileObject): Promise<void> {
    for (const { path, fields, command } of listDeliveries(object.value)) {
      const folder = path === undefined ? undefined : this.findFolder(path);
      const walk = { origin: object.where(), visited: new Set<string>() };
      if (folder === undefined) this.remoteSources.add(walk.origin);

      const files = folder === undefined ? [] : await this.listFilesWithShoots(folder, walk);
      const field = await this.findChangingField(fields, files, folder ?? '');
      if (field === undefined) continue;
      const { kind, name } = identityOf(object.value);
      const detail = `the ${kind} ${name} can change a Shoot or a profile with ${field}`;
      throw notRendered(object.where(), detail, command);
    }
  }

  private findChangingField(
    fields: Kustomization['fields'],
    files: readonly string[],
    folder: string,
  ): Promise<string | undefined> {
    const shoots = files.flatMap((file) => this.read.shootsByFile.get(file) ?? []);
    return findChangingField({ fields, shoots, folder }, (path) => this.mayHoldShoot(path));
  }

  /** The user may have named a subfolder of the repository, so its parents are tried too. */
  private findFolder(path: string): string | undefined {
    const candidates = this.read.roots.flatMap((root) => {
      const names = root.split(sep);
      return names.map((_, index) => join(names.slice(0, names.length - index).join(sep), path));
    });
    const overlaps = (folder: string): boolean =>
      this.read.roots.some((root) => isWithin(root, folder) || isWithin(folder, root));
    return candidates
      .map((each) => resolve(each))
      .find((each) => overlaps(each) && existsSync(each));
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
    for (const name of resourcesOf(kustomization)) {
      const resource = resolve(path, name);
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

const isWithin = (folder: string, path: string): boolean =>
  path === folder || isInside(folder, path);

export const isKustomizationFile = ({ path }: ListedFile): boolean =>
  kustomizationNames.includes(basename(path));
