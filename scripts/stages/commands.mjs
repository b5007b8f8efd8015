import { rehearse } from '../release/rehearse.mjs';
import { test } from './test.mjs';
import { withLogs } from '../suites/logs.mjs';
import { verify } from '../suites/verify.mjs';
import { build } from './build.mjs';
import { generate } from './generate.mjs';
import { jestFlags } from './jest.mjs';
import { packCommand } from './pack.mjs';
import { inRoot, workspacesIn } from './root.mjs';
import { node, reporterTo, stage } from './stage.mjs';

/** These start clusters. If they fail, the ends of the programs' logs are printed. */
const withClusters = ['e2e', 'interop', 'server-conformance', 'docs'];

const launch = (name, file, args, quiet = false, flags = []) => {
  const run = (env) => node([...flags, inRoot(file), ...args], { stdio: 'inherit', env });
  return stage(name, () => (withClusters.includes(name) ? withLogs(name, run) : run({})), reporterTo(quiet ? 'stderr' : 'stdout'));
};

/** Prepares, then hands over to the program; its output and its exit code are the command's. */
const program =
  (name, { file, parts, quiet = false }) =>
  async (args) => {
    const prepared = await build({ projects: parts, quiet });
    if (prepared !== 0) return prepared;
    return launch(name, file, args, quiet);
  };

const script = (name, file) => async (args) => {
  const prepared = await build({ types: true });
  return prepared === 0 ? launch(name, file, args) : prepared;
};

/** A jest project of tests/suites. */
const suite = (name) => async (args) =>
  (await build({ projects: ['tests/suites'] })) || launch(name, 'tests/suites/dist/main.js', [name, ...args], false, jestFlags);

const upkeep = (name) => (args) => program(name, { file: 'tools/upkeep/dist/main.js', parts: ['tools/upkeep'] })([name, ...args]);

export const commands = {
  start: program('start', { file: 'examples/quickstart/dist/main.js', parts: ['examples/quickstart'] }),
  test,
  verify: (args) => verify(args, () => build({ types: true })),
  build: () => build({ types: true }),
  generate,
  conformance: program('conformance', { file: 'tests/conformance/dist/main.js', parts: ['tests/conformance'], quiet: true }),
  bench: program('bench', { file: 'tests/bench/dist/main.js', parts: ['tests/bench'], quiet: true }),
  browser: suite('browser'),
  picture: program('picture', { file: 'tests/suites/dist/browser/picture.js', parts: ['tests/suites'] }),
  explore: program('explore', { file: 'tests/explore/dist/main.js', parts: ['tests/explore'] }),
  oracle: program('oracle', { file: 'tests/oracle/dist/main.js', parts: ['tests/oracle'] }),
  'agent-binary': program('agent-binary', { file: 'tools/agent-binary/dist/main.js', parts: ['tools/agent-binary'] }),
  'agent-crashes': suite('agent-crashes'),
  'server-conformance': suite('server-conformance'),
  api: program('api', { file: 'tools/public-api/dist/main.js', parts: ['tools/public-api'] }),
  interop: suite('interop'),
  e2e: suite('e2e'),
  'control-plane': program('control-plane', { file: 'tests/cluster/control-plane/dist/main.js', parts: ['tests/cluster/control-plane'] }),
  playground: program('playground', { file: 'examples/playground/dist/main.js', parts: ['examples/playground'] }),
  dashboard: program('dashboard', { file: 'examples/dashboard/dist/main.js', parts: ['examples/dashboard'] }),
  docs: async (args) =>
    (await build({ projects: ['tools/docs', ...workspacesIn('packages')], types: true })) ||
    (args.includes('--form') ? 0 : await commands['agent-binary']([])) ||
    launch('docs', 'tools/docs/dist/main.js', args),
  'node-matrix': script('node-matrix', 'scripts/node-matrix.mjs'),
  'release:rehearse': rehearse,
  'agent-node': upkeep('agent-node'),
  kubernetes: upkeep('kubernetes'),
  gardener: upkeep('gardener'),
  support: upkeep('support'),
  pack: packCommand,
};
