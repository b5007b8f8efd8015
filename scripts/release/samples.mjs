// `npm run check -- samples`: takes the latest release from git, and hands it to the manual's
// runner.
//
// An example with a package.json needs a page in tools/docs/setup/examples that runs it. A sample
// that a changeset excuses must really fail, or the check fails too.
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from '../stages/build.mjs';
import { inRoot, workspacesIn } from '../stages/root.mjs';
import { node } from '../stages/stage.mjs';
import { extractRelease, findLatestRelease, noHistory } from './latest-release.mjs';

const usage = `Usage: npm run check -- samples [PAGE...]

Runs the samples and examples of the latest release against today's packed packages.
Name pages or folders of the release, such as docs/libraries or examples/quickstart, to run only those.
A page that calls kubectl itself needs \`npm run control-plane\`.

A sample may fail only if the changeset with its upgrade step names it:
  <!-- breaks: packages/api/README.md:12 -->   the block that starts on this line in the release
  <!-- breaks: packages/api/README.md -->      any block of this page
  <!-- breaks: examples/dashboard -->          this example`;

/**
 * @param {string[]} args
 * @returns {Promise<number>} the exit code
 */
export const checkSamples = async (args) => {
  if (args.some((arg) => arg.startsWith('-'))) {
    console.log(usage);
    return args.includes('--help') ? 0 : 1;
  }
  const revision = await findLatestRelease();
  if (revision === undefined) {
    console.log(`Cannot run the samples: ${noHistory}.`);
    return 1;
  }
  const built = await build({ projects: ['tools/docs', ...workspacesIn('packages')], types: true });
  if (built !== 0) return built;

  const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'samples-')));
  // Ctrl-C also reaches the runner. This process outlives it, to remove the folder.
  process.once('SIGINT', () => console.error('\nInterrupted.'));
  try {
    await extractRelease(revision, join(scratch, 'release'));
    console.log(`The samples of ${revision}, on today's packages:`);
    return await node([inRoot('tools/docs/dist/release/main.js'), scratch, ...args]);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
};
