import { isDeepStrictEqual } from 'node:util';
import type { ContainerdPlugin } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { runcType, runtimeEdits } from './runtimes.js';
import { containerdPaths, type ContainerdSettings } from './settings.js';
import {
  type Edit,
  edited,
  asList,
  type Path,
  readToml,
  type Table,
  asTable,
  valueAt,
  writeToml,
} from './table.js';
import {
  criPlugin,
  fullName,
  imagesPlugin,
  isAtLeast,
  runtimePlugin,
  upgraded,
  readConfigVersion,
} from './versions.js';

/**
 * The starting point when there is no file and containerd cannot be asked for its defaults. Every
 * release since 1.3 reads it.
 */
export const minimalConfig = `version = 2\n[plugins."${criPlugin}".containerd.runtimes.runc]\nruntime_type = "${runcType}"\n`;

/**
 * Applies a pool's settings to containerd's config.toml, adds what pods need, and keeps all other
 * values. Returns the same string if no value has to change.
 *
 * @param release output of `containerd --version`, if known
 * @throws Error if the text is not a configuration that this release reads
 * @source gardener-node-agent, `ensureContainerdConfiguration`
 */
export function patchConfigToml(
  text: string,
  settings: ContainerdSettings,
  release?: string,
): string {
  const before = readToml(text);
  const config = upgraded(before, release);
  const base = folderEdits(config, release).reduce(edited, config);
  const patched = (withOptionalEdits: boolean): string =>
    writeToml(withSettings(base, settings, release, withOptionalEdits));
  const wanted = patched(true);
  return [patched(false), wanted].some((each) => isDeepStrictEqual(readToml(each), before))
    ? text
    : wanted;
}

/**
 * A file of version 2 or later with the pool's settings, the CRI plugin enabled, and runtimes that
 * work.
 */
export function withSettings(
  config: Table,
  settings: ContainerdSettings,
  release: string | undefined,
  withOptionalEdits: boolean,
): Table {
  const { sandboxImage, cgroupDriver, plugins = [], registries = [] } = settings;
  const isSplit = readConfigVersion(config, release) >= 3;
  const images = isSplit ? imagesPlugin : criPlugin;
  const runtime = isSplit ? runtimePlugin : criPlugin;
  const sandboxImagePath = isSplit ? ['pinned_images', 'sandbox'] : ['sandbox_image'];
  const isSystemd = cgroupDriver ? cgroupDriver === 'systemd' : undefined;
  const pluginEdits = plugins.map((plugin) => pluginEdit(plugin, runtime));
  const edits: readonly Edit[] = [
    [
      ['disabled_plugins'],
      (present) => present && asList(present).filter((name) => !criNames.includes(name)),
    ],
    ...(sandboxImage ? [set([images, ...sandboxImagePath], sandboxImage)] : []),
    ...(cgroupDriver
      ? [set([runtime, 'containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup'], isSystemd)]
      : []),
    ...registryEdits(pluginEdits.reduce(edited, config), images, registries.length > 0),
    ...pluginEdits,
  ];
  const result = edits.reduce(edited, config);
  return runtimeEdits(result, release, {
    isSystemd,
    explicit: pluginEdits.reduce(edited, {}),
    withOptionalEdits,
  }).reduce(edited, result);
}

/** Docker's package disables the plugin, and the kubelet cannot work without it. */
const criNames: readonly unknown[] = ['cri', criPlugin, imagesPlugin, runtimePlugin];

const set = (path: Path, value: unknown): Edit => [['plugins', ...path], () => value];

/**
 * containerd's CRI plugin does not start if the file has both `config_path` and the older inline
 * settings.
 */
function registryEdits(config: Table, plugin: string, hasRegistries: boolean): readonly Edit[] {
  const { mirrors, configs } = asTable(valueAt(config, ['plugins', plugin, 'registry']));
  const isInline =
    Object.keys(asTable(mirrors)).length > 0 ||
    Object.values(asTable(configs)).some((host) => 'tls' in asTable(host));
  if (isInline && hasRegistries) {
    throw new Error(
      "registry.mirrors and registry.configs.*.tls cannot be combined with the pool's registries",
    );
  }
  if (hasRegistries) return [set([plugin, 'registry', 'config_path'], containerdPaths.registries)];
  return isInline
    ? [
        [
          ['plugins', plugin, 'registry', 'config_path'],
          (present) => (present ? undefined : present),
        ],
      ]
    : [];
}

/** Where Gardener's extensions put their files. */
function folderEdits(config: Table, release: string | undefined): readonly Edit[] {
  const { imports, registries, cniPlugins } = containerdPaths;
  const pattern = `${imports}/*.toml`;
  const isSplit = readConfigVersion(config, release) >= 3;
  const cni = [isSplit ? runtimePlugin : criPlugin, 'cni'];
  // From containerd 2.2 on, the list `bin_dirs` replaces `bin_dir`. 2.1 reads either, and refuses
  // both.
  const takesList =
    isSplit &&
    (isAtLeast(release, 2, 2) ?? valueAt(config, ['plugins', ...cni, 'bin_dirs']) !== undefined);
  const binDirs = takesList ? [cniPlugins] : undefined;
  return [
    [
      ['imports'],
      (present) => (asList(present).includes(pattern) ? present : [...asList(present), pattern]),
    ],
    set([isSplit ? imagesPlugin : criPlugin, 'registry', 'config_path'], registries),
    set([...cni, 'bin_dir'], takesList ? undefined : cniPlugins),
    ...(isSplit ? [set([...cni, 'bin_dirs'], binDirs)] : []),
  ];
}

/** Extensions name runtimes by their place in version 2. */
function pluginEdit(
  { op, path: [name = '', ...rest], values }: ContainerdPlugin,
  runtime: string,
): Edit {
  const isRuntime =
    fullName(name) === criPlugin && rest[0] === 'containerd' && rest[1] === 'runtimes';
  return [
    ['plugins', isRuntime ? runtime : fullName(name), ...rest],
    (present) =>
      op === 'remove' ? undefined : { ...asTable(present), ...asTable(fromJson(values)) },
  ];
}

function fromJson(value: unknown): unknown {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value);
  if (Array.isArray(value)) return value.map(fromJson);
  return isRecord(value)
    ? Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, fromJson(entry)]))
    : value;
}
