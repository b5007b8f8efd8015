import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

/** What samples may install besides our packages. */
const thirdParty = ['@kubernetes/client-node@1.4.0', 'deno@2.9.6', 'fastify@5.12.10', 'hono@5.0.5', 'vue@3.5.22', 'yaml@2.9.1'];

/** Packs every package as it would be published and installs the tarballs with npm in `store`, outside the checkout. */
export async function fillStore(root: string, store: string, signal: AbortSignal): Promise<void> {
  const run = (cwd: string, program: string, ...args: readonly string[]) => promisify(execFile)(program, args, { cwd, signal });
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { readonly packageManager: string };
  mkdirSync(store, { recursive: true });
  await run(root, 'npx', '-y', packageManager, '-r', '--filter', './packages/*', 'pack', '--pack-destination', store);
  const tarballs = readdirSync(store)
    .filter((name) => name.endsWith('.tgz'))
    .map((name) => `./${name}`);
  writeFileSync(join(store, 'package.json'), '{}');
  await run(store, 'npm', 'install', '--no-audit', '--no-fund', '--ignore-scripts', '--prefer-offline', ...tarballs, ...thirdParty);
}

/** Makes one package of the store importable in `folder`, without its dependencies: an incomplete install line must fail. */
export function linkPackage(store: string, folder: string, specifier: string): void {
  const name = specifier.replace(/(?<=.)@.*/, '');
  const [source, link] = [join(store, 'node_modules', name), join(folder, 'node_modules', name)];
  if (!existsSync(source)) throw new Error(`${name} is neither one of our packages nor listed in tools/checks/docs/src/store.ts`);
  mkdirSync(dirname(link), { recursive: true });
  if (!existsSync(link)) symlinkSync(source, link);
}
