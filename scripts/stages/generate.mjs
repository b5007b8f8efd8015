import { build } from './build.mjs';
import { install } from './install.mjs';
import { inRoot } from './root.mjs';
import { prepareApiPages } from './site.mjs';
import { node, stage } from './stage.mjs';
import { shortRunFlags } from './v8-flags.mjs';

const generators = 'tools/generators';
const floors = 'tools/floors';

const runGenerators = (group, flags, stdio) =>
  node([...shortRunFlags, inRoot(generators, 'dist/main.js'), group, ...flags], { stdio });

/** With `--check`, the package graph is left to the check of the floors. */
const pages = async (flags) => {
  const drawing =
    flags.length === 0 ? node([...shortRunFlags, inRoot(floors, 'dist/main.js'), '--draw']) : 0;
  return Math.max(...(await Promise.all([runGenerators('pages', flags), drawing])));
};

/** `npm run generate -- --check`, where the workspace is built already. */
export const checkGenerated = async (stdio) =>
  Math.max(
    await runGenerators('sources', ['--check'], stdio),
    (await prepareApiPages(stdio)) || (await runGenerators('pages', ['--check'], stdio)),
  );

/**
 * Types are checked by the build that follows: until the sources are written, the packages may not
 * compile.
 */
const compileGenerators = () =>
  node([inRoot('node_modules/typescript/bin/tsc'), '-p', inRoot(generators), '--noCheck']);

/**
 * Rewrites every generated file, or with `--check` only compares them.
 * @param {string[]} args
 */
export const generate = async (args) => {
  if (args.some((arg) => arg !== '--check')) {
    console.error('Usage: npm run generate [-- --check]');
    return args.includes('--help') ? 0 : 1;
  }
  // Without the `--`, npm takes the flag for its own. A check must not write then either.
  const flags = args.length > 0 || process.env.npm_config_check === 'true' ? ['--check'] : [];
  const prepared = await stage('generators', async () => (await install()) || compileGenerators());
  if (prepared !== 0) return prepared;
  const first = await stage('generated sources', () => runGenerators('sources', flags));
  return (
    (await build({ projects: [generators, floors] })) ||
    (await stage("the site's tools", () => prepareApiPages())) ||
    (await stage('generated pages', () => pages(flags))) ||
    first
  );
};
