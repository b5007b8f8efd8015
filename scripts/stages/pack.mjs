import { pack, published } from '../packages/pack.mjs';
import { build } from './build.mjs';
import { inRoot } from './root.mjs';

const quoted = (path) => (/^[\w@./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`);

/**
 * `npm run pack -- state-machine`: packs the named packages and those they depend on. Standard output is the install line alone.
 * @param {string[]} args
 */
export const packCommand = async (args) => {
  const all = published();
  const find = (wanted) => all.find(({ folder, name }) => wanted === folder || wanted === name);
  const usage = `Usage: npm run pack -- [PACKAGE...]\n\nPackages (default: all):\n${all.map(({ folder }) => `  ${folder}`).join('\n')}`;
  if (args.includes('--help')) {
    console.log(usage);
    return 0;
  }
  const unknown = args.find((name) => !find(name));
  if (unknown !== undefined) {
    console.error(`Unknown package "${unknown}".\n${usage}`);
    return 1;
  }
  const needed = new Set(args.length === 0 ? all : args.map(find));
  for (const { manifest } of needed) all.filter(({ name }) => manifest.dependencies?.[name]).forEach((each) => needed.add(each));

  const built = await build({ projects: [...needed].map(({ folder }) => `packages/${folder}`), types: true, quiet: true });
  if (built !== 0) return built;
  const packed = await pack([...needed], inRoot('tarballs'));
  console.error('\nRun this in your project:\n');
  console.log(`npm install ${packed.map(({ tarball }) => quoted(tarball)).join(' ')}`);
  return 0;
};
