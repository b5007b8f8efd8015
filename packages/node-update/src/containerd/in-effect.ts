import { posix } from 'node:path';
import { messageOf, ProblemError } from '../problems/problem.js';
import { withSettings } from './config-toml.js';
import { checkDefaultRuntime } from './runtimes.js';
import { containerdPaths, type ContainerdSettings } from './settings.js';
import {
  firstDifference,
  asList,
  merged,
  readToml,
  type Table,
  asTable,
  valueAt,
} from './table.js';
import {
  checkPluginNames,
  criPlugin,
  imagesPlugin,
  isAtLeast,
  mayBeRelease1,
  runtimePlugin,
  upgraded,
  readConfigVersion,
} from './versions.js';

/** The files as containerd finds them. */
export interface ConfigFiles {
  /** Undefined if there is no such file. */
  read(path: string): Promise<string | undefined>;
  /** The names in a directory. It may include files that do not exist. */
  list(directory: string): Promise<readonly string[]>;
}

interface LoadedFile {
  readonly path: string;
  readonly config: Table;
}

/** Reports what `action` throws as a problem of this file. */
export function inFile<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw invalidFile(path, messageOf(error));
  }
}

export const invalidFile = (place: string, detail: string): ProblemError =>
  new ProblemError({
    code: 'CONTAINERD_CONFIG_INVALID',
    place,
    // A failed update shows only the detail.
    detail: place === containerdPaths.config ? detail : `${detail} (${place})`,
    help:
      place === containerdPaths.config
        ? "correct the file or spec.criConfig, or delete the file to start from containerd's defaults"
        : 'correct this file, which config.toml imports, or move its settings to spec.criConfig.containerd.plugins',
  });

/** config.toml and all that it imports, in containerd's order. */
async function loadFiles(files: ConfigFiles): Promise<readonly LoadedFile[]> {
  const loaded: LoadedFile[] = [];
  // A Map visits the entries that are added meanwhile, and each only once.
  const isRequired = new Map<string, boolean>([[containerdPaths.config, true]]);
  for (const [path, required] of isRequired) {
    const text = await files.read(path);
    if (text === undefined && required) throw invalidFile(path, 'the file does not exist');
    if (text === undefined) continue;
    const config = inFile(path, () => readToml(text));
    loaded.push({ path, config });
    for (const entry of asList(config['imports'])) {
      const pattern = posix.resolve(posix.dirname(path), String(entry));
      if (!pattern.includes('*')) isRequired.set(pattern, true);
      else for (const match of await expandGlob(pattern, files)) isRequired.set(match, false);
    }
  }
  return loaded;
}

async function expandGlob(pattern: string, files: ConfigFiles): Promise<readonly string[]> {
  const { dir, base } = posix.parse(pattern);
  const shape = new RegExp(`^${base.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '.*')}$`);
  return (await files.list(dir))
    .filter((name) => shape.test(name))
    .sort()
    .map((name) => posix.join(dir, name));
}

/** What is wrong with containerd's files. */
export interface Fault {
  readonly error: ProblemError;
  /**
   * No pod would start. Otherwise only a setting of the pool is overridden, as by the copy that
   * NVIDIA's toolkit imports.
   */
  readonly stopsPods: boolean;
}

export async function findFault(
  files: ConfigFiles,
  settings: ContainerdSettings,
  release: string | undefined,
): Promise<Fault | undefined> {
  // Pods do not run with another cgroup driver than the kubelet's.
  for (const needed of [{ cgroupDriver: settings.cgroupDriver, sandboxImage: '' }, settings]) {
    try {
      await checkInEffect(files, needed, release);
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      return { error, stopsPods: needed !== settings };
    }
  }
  return undefined;
}

async function checkInEffect(
  files: ConfigFiles,
  settings: ContainerdSettings,
  release: string | undefined,
): Promise<void> {
  // Each import is tried on top of those before it. A later one may put right what an earlier one
  // broke.
  let problem: ProblemError | undefined;
  let all: Table | undefined;
  for (const { path, config } of await loadFiles(files)) {
    const next = inFile(path, () =>
      all === undefined ? config : withImport(all, config, release),
    );
    try {
      check(next, settings, release);
      problem = undefined;
    } catch (error) {
      const isReplaced =
        all !== undefined &&
        mayBeRelease1(all, release) &&
        valueAt(config, ['plugins', criPlugin]) !== undefined;
      problem ??= invalidFile(
        path,
        `${messageOf(error)}${isReplaced ? '; in containerd 1.x an import replaces all CRI settings' : ''}`,
      );
    }
    all = next;
  }
  if (problem !== undefined) throw problem;
}

function check(config: Table, settings: ContainerdSettings, release: string | undefined): void {
  if (readConfigVersion(config, release) < 2) throw new Error('version must be 2 or later');
  if (isAtLeast(release, 2, 0) === false) checkPluginNames(config);
  const differenceTo = (withOptionalEdits: boolean) =>
    firstDifference(config, withSettings(config, settings, release, withOptionalEdits));
  const difference = differenceTo(true) && differenceTo(false);
  if (difference !== undefined) {
    throw new Error(`${difference.join('.')} would not have the value that the pool needs`);
  }
  checkDefaultRuntime(config, release);
}

/** @source containerd, `LoadConfig` and `mergeConfig` */
function withImport(all: Table, file: Table, release: string | undefined): Table {
  const before = readConfigVersion(all, release);
  const own = readConfigVersion(file, release);
  const disabled = {
    disabled_plugins: [all, file].flatMap((each) => asList(each['disabled_plugins'])),
  };
  if (mayBeRelease1(all, release) && own < 3) {
    return {
      ...all,
      ...file,
      ...disabled,
      plugins: { ...asTable(all['plugins']), ...asTable(file['plugins']) },
    };
  }
  const over = upgraded(file, release);
  if (before < 3 && own < 3) return { ...merged(all, over), ...disabled };
  // Before 2.3, an import of version 3 makes containerd skip the conversion of what came before.
  const under = isAtLeast(release, 2, 3) === true ? withVersion3CriSettings(all) : all;
  return { ...merged(under, withVersion3CriSettings(over)), ...disabled, version: 3n };
}

/** Copies the CRI settings of version 2 to their places in version 3. */
function withVersion3CriSettings(config: Table): Table {
  if (config['version'] !== 2n) return config;
  const {
    sandbox_image: sandbox,
    registry = {},
    containerd = {},
  } = asTable(valueAt(config, ['plugins', criPlugin]));
  const images = { registry, pinned_images: sandbox === undefined ? {} : { sandbox } };
  return merged(config, { plugins: { [imagesPlugin]: images, [runtimePlugin]: { containerd } } });
}
