import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** A file, or a directory if it has no content. */
export interface Entry {
  readonly mode: number;
  readonly content?: string;
}

/** Entries by their path on the node, parents first. */
export type Tree = ReadonlyMap<string, Entry>;

/** `visible` is what processes see, `synced` is what a power cut leaves. */
type View = 'visible' | 'synced';
type Inode = Record<View, { entry: Entry; names: Map<string, Inode> }>;

const directory: Entry = { mode: 0o755 };

const inodeOf = (entry: Entry): Inode => ({
  visible: { entry, names: new Map() },
  synced: {
    entry: entry.content === undefined ? entry : { ...entry, content: '' },
    names: new Map(),
  },
});

/**
 * A real folder, and a record of what in it has been synced. It keeps only what POSIX promises:
 * fsync of a file saves its content and mode, and fsync of a directory saves its names.
 */
export class Disk {
  #top = inodeOf(directory);
  readonly root: string;

  constructor(root: string, tree: Tree) {
    this.root = root;
    this.#restore(tree);
  }

  /** Records an operation that a process has just performed on the real folder. */
  record(verb: string, [path = '', target = '']: readonly string[]): void {
    if (['create', 'write', 'chmod', 'mkdir'].includes(verb)) {
      this.#adopt(path).visible.entry = this.#entryAt(path);
    }
    const inode = this.#find(path);
    if (inode === undefined) return;
    if (verb === 'fsync') {
      inode.synced = { entry: inode.visible.entry, names: new Map(inode.visible.names) };
    }
    if (verb === 'rename' || verb === 'link') {
      this.#find(dirname(target))?.visible.names.set(basename(target), inode);
    }
    if (verb === 'rename' || verb === 'remove') {
      this.#find(dirname(path))?.visible.names.delete(basename(path));
    }
  }

  cutPower(): void {
    this.#restore(this.tree('synced'));
  }

  read(path: string): string | undefined {
    return this.#find(path)?.visible.entry.content;
  }

  /**
   * Writes for another program, such as the kubelet. The write is durable, and syncs nothing of the
   * agent's.
   */
  put(path: string, entry: Entry): void {
    if (this.#find(dirname(path)) === undefined) this.put(dirname(path), directory);
    if (entry.content === undefined) mkdirSync(join(this.root, path));
    else writeFileSync(join(this.root, path), entry.content);
    chmodSync(join(this.root, path), entry.mode);
    const inode = inodeOf(entry);
    inode.synced.entry = entry;
    for (const view of ['visible', 'synced'] as const) {
      this.#find(dirname(path))?.[view].names.set(basename(path), inode);
    }
  }

  /** Removes a file or directory for another program. */
  remove(path: string): void {
    rmSync(join(this.root, path), { recursive: true, force: true });
    for (const view of ['visible', 'synced'] as const) {
      this.#find(dirname(path))?.[view].names.delete(basename(path));
    }
  }

  tree(view: View): Tree {
    const below = (inode: Inode, parent: string): [string, Entry][] =>
      [...inode[view].names]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .flatMap(([name, child]) => [
          [`${parent}/${name}`, child[view].entry],
          ...below(child, `${parent}/${name}`),
        ]);
    return new Map(below(this.#top, ''));
  }

  /** Reads the real folder. */
  scan(): Tree {
    const names = readdirSync(this.root, { recursive: true, encoding: 'utf8' }).sort();
    return new Map(names.map((name) => [`/${name}`, this.#entryAt(name)]));
  }

  #restore(tree: Tree): void {
    rmSync(this.root, { recursive: true, force: true });
    mkdirSync(this.root, { recursive: true });
    this.#top = inodeOf(directory);
    for (const [path, entry] of tree) this.put(path, entry);
  }

  #find(path: string): Inode | undefined {
    if (!path.startsWith('/')) return undefined;
    return path === '/' ? this.#top : this.#find(dirname(path))?.visible.names.get(basename(path));
  }

  #adopt(path: string): Inode {
    const known = this.#find(path);
    if (known !== undefined) return known;
    const inode = inodeOf(this.#entryAt(path));
    this.#adopt(dirname(path)).visible.names.set(basename(path), inode);
    return inode;
  }

  #entryAt(path: string): Entry {
    const stats = lstatSync(join(this.root, path));
    const mode = stats.mode & 0o7777;
    return stats.isDirectory()
      ? { mode }
      : { mode, content: readFileSync(join(this.root, path), 'utf8') };
  }
}
