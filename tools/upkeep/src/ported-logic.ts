// Tables can be generated, but logic is ported by hand. This finds the logic that changed since the
// releases that were ported.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readDeclarations } from './go-source.js';
import { download, goFiles, listing, read, write } from './repository.js';

/** Versions of k8s.io/component-helpers and k8s.io/kubernetes. */
export interface Sources {
  readonly library: string;
  readonly server: string;
}

export const modules: Sources = {
  library: 'k8s.io/component-helpers',
  server: 'k8s.io/kubernetes',
};
export const portedFile = 'tools/upkeep/ported.json';

/** By minor, the sources whose logic `declared-features` follows. */
export const readPorted = (): Readonly<Record<string, Sources>> =>
  JSON.parse(read(portedFile)) as Record<string, Sources>;

export function writePorted(minor: string, sources: Sources): void {
  const lines = Object.entries({ ...readPorted(), [minor]: sources }).map(
    ([each, { library, server }]) =>
      `  "${each}": { "library": "${library}", "server": "${server}" }`,
  );
  write(portedFile, `{\n${lines.join(',\n')}\n}\n`);
}

/** Upstream code that we follow. */
interface Watched {
  readonly module: keyof Sources;
  readonly folder: string;
  /** Only the declarations that match. Default: all. */
  readonly only?: RegExp;
  /** Where it is ported, below packages/declared-features/src. */
  readonly ours: string;
}

const mention = /declaredfeature|\bndf\b/i;

/**
 * A declaration belongs to the first entry that covers it. The last ones also find code in places
 * that we do not know yet.
 */
const watched: readonly Watched[] = [
  { module: 'library', folder: 'nodedeclaredfeatures/features', ours: 'features/' },
  {
    module: 'library',
    folder: 'nodedeclaredfeatures',
    ours: 'inference.ts, discover.ts, match.ts',
  },
  {
    module: 'library',
    folder: 'resource',
    only: /^func IsPodResizeDeferred/,
    ours: 'scheduler/pre-filter.ts',
  },
  { module: 'server', folder: 'plugin/pkg/admission/nodedeclaredfeatures', ours: 'admission/' },
  {
    module: 'server',
    folder: 'pkg/scheduler/framework/plugins/nodedeclaredfeatures',
    ours: 'scheduler/',
  },
  { module: 'server', folder: 'pkg/scheduler', only: mention, ours: 'scheduler/' },
  {
    module: 'server',
    folder: 'pkg/kubelet/allocation',
    only: /^func copyPassthroughFields/,
    ours: 'kubelet/',
  },
  { module: 'server', folder: 'pkg/kubelet', only: mention, ours: 'kubelet/' },
  { module: 'server', folder: 'pkg/registry', only: mention, ours: 'status/storage.ts' },
  {
    module: 'server',
    folder: 'pkg/apis/core/validation',
    only: mention,
    ours: 'status/validation.ts',
  },
  { module: 'server', folder: 'plugin', only: mention, ours: 'admission/' },
];

/** Go files by their path in the module. */
type Files = ReadonlyMap<string, string>;

/**
 * One line for each file with declarations that were changed, added or removed. Comments, layout
 * and moves within a file don't count.
 */
export function changedDeclarations(before: Files, after: Files, only?: RegExp): readonly string[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((file) => {
    const oldSource = before.get(file) ?? '';
    const source = after.get(file) ?? '';
    if (oldSource === source) return [];
    const old = readDeclarations(oldSource);
    const current = readDeclarations(source);
    const names = [...new Set([...old.keys(), ...current.keys()])].filter((name) => {
      const codes = [old.get(name), current.get(name)];
      return (
        codes[0] !== codes[1] &&
        codes.some((code) => code !== undefined && (only?.test(code) ?? true))
      );
    });
    if (names.length === 0) return [];
    if (only === undefined && before.has(file) !== after.has(file)) {
      return [`${file} (${after.has(file) ? 'new' : 'removed'})`];
    }
    const describeChange = (name: string): string => {
      if (!old.has(name)) return `${name} (new)`;
      return current.has(name) ? name : `${name} (removed)`;
    };
    return [`${file}: ${names.map(describeChange).join(', ')}`];
  });
}

function readWatchedFiles({ module, folder }: Watched, sources: Sources): Files {
  const path = join(download(modules[module], sources[module]), folder);
  const isCovered = (file: string): boolean =>
    watched.some(
      (other) =>
        other.only === undefined &&
        other.folder.startsWith(`${folder}/`) &&
        file.startsWith(`${other.folder}/`),
    );
  if (!existsSync(path)) {
    throw new Error(
      `${modules[module]}@${sources[module]} has no ${folder}. Correct upkeep/src/ported-logic.ts.`,
    );
  }
  const files = [...goFiles(path)].map(([file, source]) => [join(folder, file), source] as const);
  return new Map(
    files.filter(([file]) => !isCovered(file) && !dirname(file).split('/').includes('testing')),
  );
}

/**
 * What a maintainer has to port or dismiss to get from the old sources to the new ones. Empty if no
 * logic changed.
 */
export function logicDecisions(before: Sources, after: Sources): readonly string[] {
  return (['library', 'server'] as const).flatMap((module) => {
    if (before[module] === after[module]) return [];
    const changes = watched
      .filter((each) => each.module === module)
      .flatMap((watch) =>
        listing(
          `Ours: ${watch.ours}`,
          changedDeclarations(
            readWatchedFiles(watch, before),
            readWatchedFiles(watch, after),
            watch.only,
          ),
        ),
      );
    const folders = [before, after].map((sources) => download(modules[module], sources[module]));
    const title = `Logic changed in ${modules[module]}. Compare ${folders.join(' with ')}:`;
    return listing(title, changes.length === 0 ? [] : changes.join('\n').split('\n'));
  });
}
