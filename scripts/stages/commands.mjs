import { rehearse } from '../release/rehearse.mjs';
import { checkSamples } from '../release/samples.mjs';
import { withLogs } from '../suites/logs.mjs';
import { verify } from '../suites/verify.mjs';
import { build, compile } from './build.mjs';
import { checks } from './checks.mjs';
import { generate } from './generate.mjs';
import { install } from './install.mjs';
import { jestFlags } from './jest.mjs';
import { packCommand } from './pack.mjs';
import { inRoot, workspacesIn } from './root.mjs';
import { lintSite, prepareSite } from './site.mjs';
import { node, reporterTo, stage } from './stage.mjs';
import { test, testAll, testMatrix, testUpstream } from './test.mjs';

/** These start clusters. If they fail, the ends of the programs' logs are printed. */
const withClusters = ['e2e', 'interop', 'garden', 'server-conformance', 'docs'];

const launch = (name, file, args, quiet = false, flags = []) => {
  const run = (env) => node([...flags, inRoot(file), ...args], { stdio: 'inherit', env });
  return stage(
    name,
    () => (withClusters.includes(name) ? withLogs(name, run) : run({})),
    reporterTo(quiet ? 'stderr' : 'stdout'),
  );
};

/**
 * Builds a folder, then hands over to its program; its output and its exit code are the command's.
 */
const programCommand =
  (name, folder, { file = 'main.js', quiet = false } = {}) =>
  async (args) =>
    (await build({ projects: [folder], quiet })) ||
    launch(name, `${folder}/dist/${file}`, args, quiet);

/** A jest project of tests/suites. */
const suiteCommand = (name) => async (args) =>
  (await build({ projects: ['tests/suites'] })) ||
  launch(name, 'tests/suites/dist/main.js', [name, ...args], false, jestFlags);

const afterBuild = (name, run) => async (args) =>
  (await build({ types: true })) || stage(name, () => run(args));

const agentBinary = programCommand('agent-binary', 'tools/agent-binary');

const docs = async (args) =>
  (await build({ projects: ['tools/docs', ...workspacesIn('packages')], types: true })) ||
  (args.includes('--form') ? 0 : await agentBinary([])) ||
  launch('docs', 'tools/docs/dist/main.js', args);

const site = async (args) => (await prepareSite()) || launch('site', 'site/.tsbuild/main.js', args);

const checkSite = async (args) => (await prepareSite()) || suiteCommand('site')(args);

/** What `npm run check` can run. */
const singles = {
  ...Object.fromEntries(
    Object.entries(checks).map(([name, { about, run }]) => [
      name,
      { about, run: afterBuild(name, run) },
    ]),
  ),
  docs: { about: 'the form of every page, and the blocks of the manual', run: docs },
  site: {
    about: "the manual's site in Chromium: links, pictures, search and the interactive pages",
    run: checkSite,
  },
  'site-lint': { about: "the types and the lint of the site's own code", run: lintSite },
  matrix: {
    about: 'the slow tests that run a sample in CI, with every kind of pool, state and seed',
    run: testMatrix,
  },
  upstream: {
    about: "our schemas and the node agent, against upstream's CRDs, examples and Secrets",
    run: testUpstream,
  },
  explore: {
    about: 'the invariants, in every state of small pools',
    run: programCommand('explore', 'tests/explore'),
  },
  years: {
    about: 'seeded years of weekly kernels, in which no alarm is answered',
    run: programCommand('years', 'tests/mixed-clusters'),
  },
  oracle: {
    about: "our answers against those of upstream's Go libraries",
    run: programCommand('oracle', 'tests/oracle'),
  },
  'server-conformance': {
    about: 'test-cluster against a real kube-apiserver',
    run: suiteCommand('server-conformance'),
  },
  garden: {
    about: "a Shoot's life and our predictions, in a real Gardener",
    run: suiteCommand('garden'),
  },
  'agent-crashes': {
    about: 'the node agent, killed at every step',
    run: suiteCommand('agent-crashes'),
  },
  'node-matrix': {
    about: 'the quick and the slow tests, on the other supported versions of Node',
    run: afterBuild('node-matrix', (args) => node([inRoot('scripts/node-matrix.mjs'), ...args])),
  },
  samples: {
    about: "the latest release's samples and examples, on today's packages",
    run: checkSamples,
  },
  release: { about: 'a rehearsal of a release, with registries on loopback', run: rehearse },
};

const checkUsage = `Usage: npm run check -- NAME [ARGUMENTS]

Builds, then runs one check:
${Object.entries(singles)
  .map(([name, { about }]) => `  ${name.padEnd(20)}${about}`)
  .join('\n')}`;

const check = async ([name = '', ...args]) => {
  if (Object.hasOwn(singles, name)) return singles[name].run(args);
  if (name === '--help') {
    console.log(checkUsage);
    return 0;
  }
  console.error(`${name === '' ? 'Name a check.' : `Unknown check "${name}".`}\n${checkUsage}`);
  return 1;
};

const upkeep = (args) =>
  args[0] === 'picture'
    ? programCommand('picture', 'tests/suites', { file: 'browser/picture.js' })(args.slice(1))
    : programCommand('upkeep', 'tools/upkeep')(args);

const format = async (args) =>
  (await stage('install', install)) || launch('format', 'node_modules/oxfmt/bin/oxfmt', args);

const typecheck = async () =>
  (await stage('install', install)) || stage('compile', () => compile(['.']));

export const commands = {
  start: programCommand('start', 'examples/quickstart'),
  build: () => build({ types: true }),
  generate,
  format,
  lint: singles.lint.run,
  typecheck,
  test,
  'test:all': testAll,
  check,
  verify: (args) => verify(args, () => build({ types: true })),
  e2e: suiteCommand('e2e'),
  interop: suiteCommand('interop'),
  browser: suiteCommand('browser'),
  conformance: programCommand('conformance', 'tests/conformance', { quiet: true }),
  bench: programCommand('bench', 'tests/bench', { quiet: true }),
  'control-plane': programCommand('control-plane', 'tests/cluster/control-plane'),
  playground: programCommand('playground', 'examples/playground'),
  dashboard: programCommand('dashboard', 'examples/dashboard'),
  site,
  'agent-binary': agentBinary,
  pack: packCommand,
  upkeep,
};
