// npm needs no overrides. It must get all our tarballs in one call, or it asks the registry for the
// others.
/** @import { Installer } from './install.mjs' */
/** @import { Packed } from './edits.mjs' */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { noRegistry } from '../packages/pack.mjs';
import { run } from '../stages/stage.mjs';
import { readFields } from './project.mjs';
import { replaceTarball } from './vendor.mjs';

/** @type {Installer} */
export const installWithNpm = async ({ folder, root }, packed, isDev, backup) => {
  const manifest = join(folder, 'package.json');
  const vendor = join(folder, 'vendor');
  backup.remember(
    manifest,
    vendor,
    ...['package-lock.json', 'npm-shrinkwrap.json', 'node_modules'].map((name) => join(root, name)),
  );
  // Without one, npm would change the nearest project above.
  if (!existsSync(manifest)) backup.write(manifest, '{}\n');
  mkdirSync(vendor, { recursive: true });
  /** @param {Packed} pkg */
  const vendoredPath = ({ tarball }) => join(vendor, basename(tarball));
  for (const { name, tarball } of packed) {
    const file = basename(tarball);
    replaceTarball(vendor, { name, file, content: readFileSync(tarball) }, backup);
  }

  /** @type {(flag: string, packages: Packed[]) => Promise<number>} */
  const install = (flag, packages) =>
    run('npm', ['install', flag, noRegistry, ...packages.map(vendoredPath)], { cwd: folder });
  const { dependencies = {} } = readFields(manifest);
  const code = await install(isDev ? '--save-dev' : '--save-prod', packed);
  // npm has moved these to devDependencies, although the project runs on them.
  const moved = isDev ? packed.filter(({ name }) => name in dependencies) : [];
  return code === 0 && moved.length > 0 ? install('--save-prod', moved) : code;
};
