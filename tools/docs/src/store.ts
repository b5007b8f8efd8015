import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { noRegistry } from './npm.js';

/**
 * Installs every package from its tarball in `store`, outside the checkout, for the pages that have
 * no install line.
 *
 * @param others packages to install from the registry, as `NAME@RANGE`
 */
export async function fillStore(
  root: string,
  store: string,
  signal: AbortSignal,
  others: readonly string[] = [],
): Promise<void> {
  const run = (cwd: string, program: string, ...args: readonly string[]) =>
    promisify(execFile)(program, args, { cwd, signal });
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    readonly packageManager: string;
  };
  mkdirSync(store, { recursive: true });
  await run(
    root,
    'npx',
    '-y',
    packageManager,
    '-r',
    '--filter',
    './packages/*',
    'pack',
    '--pack-destination',
    store,
  );
  const tarballs = readdirSync(store)
    .filter((name) => name.endsWith('.tgz'))
    .map((name) => `./${name}`);
  writeFileSync(join(store, 'package.json'), '{}');
  await run(
    store,
    'npm',
    'install',
    `--${noRegistry}`,
    '--no-audit',
    '--no-fund',
    '--ignore-scripts',
    '--prefer-offline',
    ...tarballs,
    ...others,
  );
}
