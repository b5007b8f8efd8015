import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, normalize, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { isRunnable } from './blocks.js';
import { pagesIn } from './find-pages.js';
import { formProblems, sizeProblems } from './form.js';
import { forEachCluster, formatFailure, isManual, type Page, parsePage } from './page.js';
import { needsPromtool, providePromtool } from './promtool.js';
import { fillStore } from './store.js';
import { Tally } from './tally.js';
import { allTasks, taskProblems, withSamplePool } from './tasks.js';

const root = join(import.meta.dirname, '../../..');
const exists = (path: string): boolean => existsSync(join(root, path));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const tally = new Tally();

/**
 * A page that a program prints has no room for hidden setup, so that is kept in a page of its own.
 */
function withSetup(page: Page, all: readonly Page[]): Page {
  const setup = all.find(({ path }) => path === `tools/docs/setup/${page.path}`);
  return setup === undefined
    ? page
    : { ...setup, ...page, blocks: [...setup.blocks, ...page.blocks] };
}

async function runPages(queue: Page[], kept: string | undefined): Promise<void> {
  // Loaded here so that --form works before the packages are bundled.
  const { findControlPlane } = await import('@gardener-inplace-tests/cluster/control-plane');
  const { needsBinaries, runPage } = await import('./session.js');
  // Pages install and delete things: never in a cluster that the developer happens to be logged in
  // to.
  delete process.env['KUBECONFIG'];
  const controlPlane = findControlPlane();
  const binaries = controlPlane.from === 'binaries' ? controlPlane.folder : undefined;
  const stopping = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => stopping.abort());
  const scratch = kept === undefined ? mkdtempSync(join(tmpdir(), 'docs-')) : resolve(kept);
  const workspace = { root, binaries, scratch, signal: stopping.signal };
  const lacksPromtool =
    binaries !== undefined &&
    queue.some(({ blocks }) => blocks.some(needsPromtool)) &&
    !providePromtool(scratch);
  const work = async (): Promise<void> => {
    for (
      let page = queue.shift();
      page !== undefined && !stopping.signal.aborted;
      page = queue.shift()
    ) {
      if (binaries === undefined && needsBinaries(page)) {
        tally.skip(`${page.path}: needs the programs of \`npm run control-plane\``);
        continue;
      }
      if (lacksPromtool && page.blocks.some(needsPromtool)) {
        tally.skip(
          `part of ${page.path}: promtool is not installed, and apt-get could not download it`,
        );
        page = { ...page, blocks: page.blocks.filter((block) => !needsPromtool(block)) };
      }
      const failures = await runPage(page, workspace).then(
        (all) => all.map(formatFailure),
        (error: Error) => [error.message],
      );
      tally.report(`${page.path} (${page.blocks.filter(isRunnable).length} blocks)`, failures);
    }
  };
  try {
    if (!existsSync(join(scratch, 'store/package-lock.json'))) {
      await fillStore(root, join(scratch, 'store'), stopping.signal);
    }
    await Promise.all([work(), work(), work()]);
  } finally {
    if (kept === undefined) rmSync(scratch, { recursive: true, force: true });
  }
}

const usage = `Usage: npm run check -- docs [PAGE...] [--form] [--only real-cluster | no-real-cluster] [--keep FOLDER]

Checks the form of the pages and runs their blocks. See tools/docs/README.md.`;

function readArguments() {
  try {
    return parseArgs({
      options: { form: { type: 'boolean' }, keep: { type: 'string' }, only: { type: 'string' } },
      allowPositionals: true,
    });
  } catch (error) {
    const isHelp = process.argv.includes('--help');
    console.log(isHelp ? usage : `${(error as Error).message}\n${usage}`);
    return process.exit(isHelp ? 0 : 1);
  }
}

const { values, positionals } = readArguments();
if (![undefined, 'real-cluster', 'no-real-cluster'].includes(values.only)) {
  console.error(`--only takes real-cluster or no-real-cluster, not "${values.only}"`);
  process.exit(1);
}
const pages = pagesIn(root).map((path) => parsePage(path, read(path)));
const prefixes = positionals.map(normalize);
const isChosen = (text: string): boolean =>
  prefixes.length === 0 || prefixes.some((prefix) => text.startsWith(prefix));
const unknown = prefixes.filter((prefix) => !pages.some(({ path }) => path.startsWith(prefix)));
tally.report('widths, links and lengths', [
  ...unknown.map((path) => `${path}: no such page`),
  ...formProblems(pages, exists, read).filter(isChosen),
  ...sizeProblems(pages).filter(isChosen),
  ...taskProblems(pages).filter(isChosen),
]);
const tasksTogether = {
  ...parsePage('docs/control: all tasks in one pool', ''),
  blocks: allTasks(pages),
};
const runnable = [tasksTogether, ...pages.map((page) => withSamplePool(page, pages))]
  .filter(({ path, blocks }) => isChosen(path) && isManual(path) && blocks.some(isRunnable))
  .flatMap((page) => forEachCluster(withSetup(page, pages)))
  .filter(
    ({ cluster }) =>
      values.only === undefined || (cluster === 'real') === (values.only === 'real-cluster'),
  );
if (values.only !== undefined && runnable.length === 0) {
  tally.report(`--only ${values.only}`, ['no page has blocks to run']);
}
if (!values.form && runnable.length > 0) await runPages(runnable, values.keep);
process.exitCode = tally.close();
