import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { flagsIn, helpPages } from './help-pages.js';
import { readPaths } from './paths.js';
import type { Surface } from './compare-surfaces.js';

const run = promisify(execFile);

const programs = {
  'gardener-inplace-controller': 'controller',
  'gardener-inplace-node-agent': 'node-agent',
  'gardener-inplace-admission': 'admission',
} as const;

/** Only ends a program that hangs: a busy machine must not reach it. */
const hangMilliseconds = 600_000;

/** Asks the programs of a built checkout for their help, and its servers for their paths. */
export async function readSurface(checkout: string): Promise<Surface> {
  const help = async (name: string, ...args: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await run(
      process.execPath,
      [join(checkout, 'packages', name, 'dist/bin.js'), ...args],
      {
        timeout: hangMilliseconds,
      },
    );
    return stdout + stderr;
  };
  const [pages, paths, ...usages] = await Promise.all([
    help('cli', 'help', '--markdown'),
    readPaths(checkout),
    ...Object.values(programs).map((name) => help(name, '--help')),
  ]);
  const flags = Object.keys(programs).map(
    (name, index) => [name, flagsIn(withoutExamples(usages[index] ?? ''))] as const,
  );
  return {
    'installed commands': readInstalledCommands(checkout),
    ...helpPages(pages),
    ...Object.fromEntries(flags),
    ...paths,
  };
}

/** In an example, a flag with its value would look like a flag that takes none. */
const withoutExamples = (help: string): string => help.replace(/^Examples:[^]*?^usage:/m, '');

const readInstalledCommands = (checkout: string): readonly string[] =>
  readdirSync(join(checkout, 'packages')).flatMap((name) => {
    const manifest = readFileSync(join(checkout, 'packages', name, 'package.json'), 'utf8');
    return Object.keys((JSON.parse(manifest) as { readonly bin?: object }).bin ?? {});
  });
