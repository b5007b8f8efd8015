// Generators of the manual's pages and of other files that no package is built from. They import
// the built packages.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readSupport, supportFiles, supportProblems } from '@gardener-inplace-tools/upkeep';
import { run } from '@gardener-inplace/cli';
import { page } from './markdown.js';
import { type Generated, type Output, root } from './output.js';
import { chart } from './pages/chart.js';
import { chartValues } from './pages/chart-values.js';
import { codes } from './pages/codes.js';
import { configuration } from './pages/configuration.js';
import { events } from './pages/events.js';
import { inPlacePool } from './pages/in-place-pool.js';
import { kindsOfPool } from './pages/kinds.js';
import { labels } from './pages/labels.js';
import { mainApi } from './pages/main-api.js';
import { metrics } from './pages/metrics.js';
import { policyPage } from './pages/policy.js';
import { publicNames } from './pages/public-names.js';
import { rules } from './pages/rules.js';
import { stateMachine } from './pages/state-machine.js';

async function commands(): Promise<Generated> {
  let help = '';
  const code = await run(['help', '--markdown'], {
    stdout: {
      write: (text) => {
        help += text;
      },
    },
    stderr: process.stderr,
    env: {},
  });
  if (code !== 0) throw new Error(`\`help --markdown\` ended with ${code}`);
  return { outputs: [page('docs/reference/commands.md', 'the commands of packages/cli', [help])] };
}

function support(): Generated {
  const versions = readSupport();
  return { outputs: supportFiles(versions), problems: supportProblems(versions) };
}

/**
 * The lists of CI are plain JavaScript in scripts/, which has to run before anything is compiled.
 */
const suites = (): Promise<{ readonly outputs: readonly Output[] }> =>
  import(pathToFileURL(join(root, 'scripts/suites/tables.mjs')).href);

export const generators = {
  'public names': publicNames,
  'main API': mainApi,
  commands,
  configuration,
  rules,
  'state machine': stateMachine,
  'kinds of pool': kindsOfPool,
  codes,
  'InPlacePool fields': inPlacePool,
  'policy fields': policyPage,
  'chart values': chartValues,
  labels,
  metrics,
  events,
  support,
  suites,
  chart,
};
