// `node main.js SCRATCH [PAGE...]` runs the samples and examples of the release in SCRATCH/release
// against today's packages. `npm run check -- samples` starts it.
import { readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { findControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { isRunnable } from '../blocks.js';
import { pagesIn } from '../find-pages.js';
import {
  type Failure,
  forEachCluster,
  formatFailure,
  isExample,
  isManual,
  type Page,
  parsePage,
} from '../page.js';
import { needsBinaries, runPage, type Workspace } from '../session.js';
import { fillStore } from '../store.js';
import { Tally } from '../tally.js';
import {
  addClusterPackage,
  createExamplePage,
  findExamples,
  readThirdPartyPackages,
  writePackedConfig,
} from './examples.js';
import { excuses, findUnused, readWaivers } from './waivers.js';

const [scratch, ...wanted] = process.argv.slice(2);
if (scratch === undefined) throw new Error('Run `npm run check -- samples`.');
const root = join(import.meta.dirname, '../../../..');
const release = join(scratch, 'release');
const examples = findExamples(release);
if (examples.length === 0) throw new Error('The release has no example.');
const prefixes = wanted.map(normalize);
const isChosen = (path: string): boolean =>
  prefixes.length === 0 || prefixes.some((prefix) => path.startsWith(prefix));
const waivers = readWaivers(root, release).filter(({ place }) => isChosen(place));
const tally = new Tally();

/** An example with a package.json is compiled and run by `createExamplePage`. */
function isPlainExample(path: string): boolean {
  if (!isExample(path) || !path.endsWith('/README.md')) return false;
  const files = readdirSync(join(release, dirname(path)));
  return !files.includes('package.json') && files.some((name) => name.endsWith('.mjs'));
}

const hasSample = ({ path, blocks }: Page): boolean =>
  isPlainExample(path) ||
  blocks.filter(isRunnable).some(({ language }) => language === 'js' || language === 'ts');

/** A page for several clusters leaves out the real one, which adds nothing about our exports. */
function findPages(): Page[] {
  const pages = pagesIn(release)
    .filter((path) => (isExample(path) ? isPlainExample(path) : isManual(path)))
    .map((path) => parsePage(path, readFileSync(join(release, path), 'utf8')))
    .filter(hasSample)
    .flatMap((page) =>
      forEachCluster(page).filter(({ cluster }) => cluster !== 'real' || page.cluster === 'real'),
    );
  if (pages.length === 0) throw new Error('The release has no page with a sample.');
  return pages;
}

/**
 * The release stands in for the reader's clone. It gets today's scripts, so that its install lines
 * install today's packages.
 */
async function prepare({ scratch: folder, signal }: Workspace): Promise<void> {
  rmSync(join(release, 'scripts'), { recursive: true });
  for (const name of ['scripts', 'node_modules']) {
    symlinkSync(join(root, name), join(release, name));
  }
  for (const path of examples) writePackedConfig(join(release, path), root);
  const store = join(folder, 'store');
  const programs = [...examples.map((path) => join(release, path)), join(root, 'tests/cluster')];
  await fillStore(root, store, signal, programs.flatMap(readThirdPartyPackages));
  addClusterPackage(store, root, release);
}

function report({ path, blocks }: Page, failures: readonly Failure[]): void {
  const open = failures.filter((failure) => !waivers.some((waiver) => excuses(waiver, failure)));
  const waived = failures.length - open.length;
  const note = waived === 0 ? '' : `, ${waived} excused by a changeset`;
  const title = `${path} (${blocks.filter(isRunnable).length} blocks${note})`;
  tally.report(title, open.map(formatFailure));
}

/** Resolves with all failures, also those that a waiver excuses. */
async function runPages(queue: Page[], workspace: Workspace): Promise<Failure[]> {
  const all: Failure[] = [];
  const work = async (): Promise<void> => {
    for (let page = queue.shift(); page !== undefined; page = queue.shift()) {
      workspace.signal.throwIfAborted();
      if (workspace.binaries === undefined && needsBinaries(page)) {
        tally.report(page.path, ['It needs kubectl. Run `npm run control-plane` first.']);
        continue;
      }
      try {
        const failures = await runPage(page, workspace);
        report(page, failures);
        all.push(...failures);
      } catch (error) {
        tally.report(page.path, [String(error)]);
      }
    }
  };
  await Promise.all([work(), work(), work()]);
  return all;
}

const pages = [...examples.map((path) => createExamplePage(path, root)), ...findPages()];
const unknown = prefixes.find((prefix) => !pages.some(({ path }) => path.startsWith(prefix)));
if (unknown !== undefined) {
  console.error(`The release has no sample or example in ${unknown}.`);
  process.exit(1);
}

const stopping = new AbortController();
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => stopping.abort());
// Samples drain nodes: never in a cluster that the developer happens to be logged in to.
delete process.env['KUBECONFIG'];
const controlPlane = findControlPlane();
const binaries = controlPlane.from === 'binaries' ? controlPlane.folder : undefined;
const workspace = { root: release, scratch, binaries, signal: stopping.signal };
await prepare(workspace);
const chosen = pages.filter(({ path }) => isChosen(path));
const failures = await runPages(chosen, workspace);
for (const { file, place } of findUnused(waivers, failures)) {
  tally.report(file, [`Nothing fails at ${place}. Correct or remove "breaks: ${place}".`]);
}
if (tally.failed > 0) {
  console.log('If a break is intended, see `npm run check -- samples --help`.');
}
process.exitCode = tally.close();
