import { isDeepStrictEqual } from 'node:util';
import { type ContainerdPlugin, isRecord } from '@gardener-inplace/api';
import { parse, stringify, TomlError } from 'smol-toml';
import { containerdPaths, type ContainerdSettings } from './settings.js';

type Table = Readonly<Record<string, unknown>>;
type Path = readonly string[];
/** Replaces the value at a path. `undefined` removes it. */
type Edit = readonly [path: Path, change: (value: unknown) => unknown];

const criPlugin = 'io.containerd.grpc.v1.cri';
// Version 3 of the file splits that plugin in two.
const imagesPlugin = 'io.containerd.cri.v1.images';
const runtimePlugin = 'io.containerd.cri.v1.runtime';

/** The starting point when there is no file and containerd cannot be asked for its defaults. Every release since 1.3 reads it. */
export const minimalConfig = `version = 2\n[plugins."${criPlugin}".containerd.runtimes.runc]\nruntime_type = "io.containerd.runc.v2"\n`;

/**
 * Applies a pool's settings to containerd's config.toml and keeps all other values. Returns the same string if no value changes.
 *
 * @param release output of `containerd --version`, if known
 * @throws Error if the text is not a containerd configuration of version 1 to 4
 * @source gardener-node-agent, `ensureContainerdConfiguration`
 */
export function patchConfigToml(text: string, settings: ContainerdSettings, release?: string): string {
  const before = read(text);
  const after = editsFor(before, settings, release).reduce(edited, before);
  // TOML tells 1 from 1.0, and so does containerd: integers are bigints here, and numbers are floats.
  const written = `${stringify(after, { numbersAsFloat: true }).trimEnd()}\n`;
  return isDeepStrictEqual(read(written), before) ? text : written;
}

function read(text: string): Table {
  try {
    return parse(text, { integersAsBigInt: true });
  } catch (error) {
    // The parser's message quotes the file, which may hold a registry password.
    throw error instanceof TomlError ? new Error(`invalid TOML in line ${error.line}, column ${error.column}`) : error;
  }
}

function editsFor(config: Table, settings: ContainerdSettings, release: string | undefined): readonly Edit[] {
  const version = config['version'] ?? 1n;
  if (typeof version !== 'bigint' || version < 1n || version > 4n) throw new Error('version must be 1, 2, 3 or 4');
  const plugins = settings.plugins ?? [];
  const imports: Edit = [['imports'], withImport];
  if (version >= 3n)
    return [
      imports,
      ...registryEdits(config, imagesPlugin, settings),
      ...splitEdits(settings, takesBinDirs(config, release)),
      ...plugins.map(movedRuntimes).map(pluginEdit),
    ];
  // containerd 1.x looks up the plugins of a version 1 file by their short names.
  const names = version === 1n && valueAt(config, ['plugins', 'cri']) !== undefined ? [criPlugin, 'cri'] : [criPlugin];
  return [
    imports,
    ...names.flatMap((name) => [...registryEdits(config, name, settings), ...criEdits(name, settings)]),
    ...plugins.map(pluginEdit),
  ];
}

const set = (path: Path, value: unknown): Edit => [['plugins', ...path], () => value];

/** containerd's CRI plugin does not start if the file has both `config_path` and the older inline settings. */
function registryEdits(config: Table, plugin: string, { plugins, registries }: ContainerdSettings): readonly Edit[] {
  const { mirrors, configs } = tableOf(valueAt((plugins ?? []).map(pluginEdit).reduce(edited, config), ['plugins', plugin, 'registry']));
  const isInline = Object.keys(tableOf(mirrors)).length > 0 || Object.values(tableOf(configs)).some((host) => 'tls' in tableOf(host));
  if (!isInline) return [set([plugin, 'registry', 'config_path'], containerdPaths.registries)];
  if (registries?.length) throw new Error("registry.mirrors and registry.configs.*.tls cannot be combined with the pool's registries");
  return [set([plugin, 'registry', 'config_path'], undefined)];
}

const criEdits = (plugin: string, settings: ContainerdSettings): readonly Edit[] => [
  set([plugin, 'cni', 'bin_dir'], containerdPaths.cniPlugins),
  ...sandboxImageEdits([plugin, 'sandbox_image'], settings),
  ...cgroupEdits(plugin, settings),
];

const splitEdits = (settings: ContainerdSettings, hasBinDirs: boolean): readonly Edit[] => [
  set([runtimePlugin, 'cni', 'bin_dir'], hasBinDirs ? undefined : containerdPaths.cniPlugins),
  ...(hasBinDirs ? [set([runtimePlugin, 'cni', 'bin_dirs'], [containerdPaths.cniPlugins])] : []),
  ...sandboxImageEdits([imagesPlugin, 'pinned_images', 'sandbox'], settings),
  ...cgroupEdits(runtimePlugin, settings),
];

const sandboxImageEdits = (path: Path, { sandboxImage }: ContainerdSettings): readonly Edit[] =>
  sandboxImage ? [set(path, sandboxImage)] : [];

const cgroupEdits = (plugin: string, { cgroupDriver }: ContainerdSettings): readonly Edit[] =>
  cgroupDriver ? [set([plugin, 'containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup'], cgroupDriver === 'systemd')] : [];

/** From containerd 2.2 on, the list `bin_dirs` replaces `bin_dir`. If the release is unknown, the file decides. */
function takesBinDirs(config: Table, release = ''): boolean {
  const [, major, minor] = /(\d{1,9})\.(\d{1,9})\.\d/.exec(release) ?? [];
  if (major === undefined) return valueAt(config, ['plugins', runtimePlugin, 'cni', 'bin_dirs']) !== undefined;
  return Number(major) > 2 || (Number(major) === 2 && Number(minor) >= 2);
}

function withImport(present: unknown): readonly unknown[] {
  const imports: readonly unknown[] = Array.isArray(present) ? present : [];
  const pattern = `${containerdPaths.imports}/*.toml`;
  return imports.includes(pattern) ? imports : [...imports, pattern];
}

/** Extensions name runtimes by their place in version 2. */
function movedRuntimes(plugin: ContainerdPlugin): ContainerdPlugin {
  const [name, ...rest] = plugin.path;
  return name === criPlugin && rest[0] === 'containerd' && rest[1] === 'runtimes' ? { ...plugin, path: [runtimePlugin, ...rest] } : plugin;
}

const pluginEdit = ({ op, path, values }: ContainerdPlugin): Edit => [
  ['plugins', ...path],
  (present) => (op === 'remove' ? undefined : { ...tableOf(present), ...tableOf(fromJson(values)) }),
];

const tableOf = (value: unknown): Table => (isRecord(value) ? value : {});

function fromJson(value: unknown): unknown {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt(value);
  if (Array.isArray(value)) return value.map(fromJson);
  return isRecord(value) ? Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, fromJson(entry)])) : value;
}

const valueAt = (table: Table, path: Path): unknown =>
  path.reduce<unknown>((value, key) => (isRecord(value) && Object.hasOwn(value, key) ? value[key] : undefined), table);

function edited(table: Table, [[key = '', ...rest], change]: Edit): Table {
  const present = valueAt(table, [key]);
  if (present === undefined && change(undefined) === undefined) return table;
  if (rest.length === 0) return { ...table, [key]: change(present) };
  if (present !== undefined && !isRecord(present)) throw new Error(`cannot set ${rest.join('.')}, because ${key} is not a table`);
  return { ...table, [key]: edited(tableOf(present), [rest, change]) };
}
