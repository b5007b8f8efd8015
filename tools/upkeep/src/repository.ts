import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));

/** What a command did, and what it leaves to a maintainer. */
export interface Report {
  readonly done: readonly string[];
  readonly decisions: readonly string[];
  /**
   * Set if the product is wrong until a maintainer acts. The command then keeps its changes but
   * exits with 1.
   */
  readonly unfinished?: string;
}

export const inRoot = (path: string): string => join(root, path);
export const read = (path: string): string => readFileSync(inRoot(path), 'utf8');

const originals = new Map<string, string | undefined>();

/** Lets `restore` undo what another program is about to write to these files. */
export function remember(...paths: readonly string[]): void {
  for (const path of paths) {
    if (!originals.has(path)) {
      originals.set(path, existsSync(inRoot(path)) ? read(path) : undefined);
    }
  }
}

export function write(path: string, text: string): void {
  remember(path);
  writeFileSync(inRoot(path), text);
}

/** Undoes every write, so that a failed command leaves no half-updated repository. */
export function restore(): void {
  for (const [path, text] of originals) {
    if (text === undefined) rmSync(inRoot(path), { force: true });
    else writeFileSync(inRoot(path), text);
  }
}

/**
 * Returns the program's standard output. `auto` lets Go fetch the newer toolchain that a new
 * release usually needs.
 */
export function run(program: string, args: readonly string[], cwd = root): string {
  const env = { ...process.env, GOTOOLCHAIN: 'auto', GOWORK: 'off' };
  const { error, status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  if (error) throw new Error(`Cannot run ${program}; is it installed? (${error.message})`);
  if (status !== 0) {
    throw new Error(
      `\`${program} ${args.join(' ')}\` failed:\n${(stdout + stderr).trim().slice(-1500)}`,
    );
  }
  return stdout;
}

/** Compiles a tool of this repository and runs one of its scripts. */
export function runTool(tool: string, script: string, ...args: readonly string[]): void {
  console.log(`Running ${script} of ${tool}`);
  remember(...run('git', ['ls-files', '*.generated.*']).trim().split('\n'));
  // Halfway through a move to a new release, the packages that the tool imports may have type
  // errors.
  run(process.execPath, ['node_modules/typescript/bin/tsc', '-b', tool, '--noCheck']);
  run(process.execPath, [`${tool}/dist/${script}.js`, ...args]);
}

/**
 * The newest version of a Go module that is `wanted` or one of its patches. A pre-release counts
 * only if there is no release.
 */
export function resolveVersion(module: string, wanted: string): string {
  const listed = run('go', ['list', '-m', '-versions', module], tmpdir()).trim().split(' ');
  const matching = listed.filter(
    (version) => version === wanted || version.startsWith(`${wanted}.`),
  );
  const newest = matching.findLast((version) => !version.includes('-')) ?? matching.at(-1);
  if (newest === undefined) {
    throw new Error(`${module} has no version ${wanted}. The newest is ${listed.at(-1)}.`);
  }
  return newest;
}

const announced = new Set<string>();

/** The folder with a Go module's sources. */
export function download(module: string, version: string): string {
  const name = `${module}@${version}`;
  if (!announced.has(name)) console.log(`Reading ${name}`);
  announced.add(name);
  return (
    JSON.parse(run('go', ['mod', 'download', '-json', name], tmpdir())) as { readonly Dir: string }
  ).Dir;
}

/** The hand-written Go files below a folder, without tests, by relative path. */
export const goFiles = (folder: string): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.go') && !/_test\.go$|generated|mock/.test(file))
      .sort()
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );

/** The version of a module that a go.mod of this repository requires. */
export function pinnedVersion(goMod: string, module: string): string {
  const lines = read(goMod).split('\n');
  const version = lines
    .map((line) => line.trim().split(' '))
    .find(([path]) => path === module)?.[1];
  if (version === undefined) throw new Error(`${goMod} does not require ${module}.`);
  return version;
}

/** A decision with the places it concerns; none if there are no places. */
export const listing = (title: string, items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : [[title, ...items.map((item) => `  ${item}`)].join('\n')];

/** Pages that still name the version that was the newest. */
export const staleMentions = (version: string): readonly string[] =>
  listing(
    `Check what these pages say about ${version}:`,
    run('git', ['ls-files', '*.md', ':!*CHANGELOG.md', ':!docs/reference/support.md'])
      .trim()
      .split('\n')
      .filter((file) => existsSync(inRoot(file)) && read(file).includes(version)),
  );
