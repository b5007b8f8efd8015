import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readBaselines, recordBaseline } from './baseline.js';
import { readExceptions, sortByExceptions } from './exceptions.js';
import { compareSurfaces } from './programs/compare-surfaces.js';
import { checkConfigurations, loadReaders } from './programs/configurations.js';
import { readSurface } from './programs/surface.js';
import { describe } from './report.js';
import { comparePackages } from './types/compare-packages.js';
import { readDeclarations } from './types/declarations.js';
import { misleadingNames } from './types/misleading-names.js';

const usage = `usage: npm run check -- api [--record CHECKOUT]

Tells what programs written against each baseline miss today.
  --record  adds a built checkout of another commit as a baseline`;

const home = join(import.meta.dirname, '..');
const root = join(home, '../..');
const baselines = join(home, 'baselines');

/** Types that users write and no function asks for. */
const written = ['controller: ControllerConfig', 'admission: AdmissionConfig'];

async function check(): Promise<number> {
  const programs = await readSurface(root);
  const readers = await loadReaders(root);
  const today = readDeclarations(root);
  const misleading = misleadingNames(readDeclarations(root, String));
  for (const line of misleading) console.log(line);
  let open = misleading.length;
  for (const { commit, declarations, surface } of readBaselines(baselines)) {
    const differences = [
      ...comparePackages(declarations, today, written),
      ...compareSurfaces(surface, programs),
      ...(await checkConfigurations(join(baselines, commit, 'configurations'), readers)),
    ];
    const sorted = sortByExceptions(
      differences,
      readExceptions(join(baselines, commit, 'exceptions.json')),
    );
    console.log(describe(sorted, commit));
    open += sorted.open.length;
  }
  return open === 0 ? 0 : 1;
}

async function record(checkout: string): Promise<number> {
  const commit = execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], {
    cwd: checkout,
    encoding: 'utf8',
  }).trim();
  await recordBaseline(join(baselines, commit), checkout, commit);
  console.log(
    `${commit} is a baseline now; add its new configuration keys to baselines/${commit}/configurations`,
  );
  return 0;
}

const { values } = parseArgs({
  options: { record: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
if (values.help === true) console.log(usage);
else process.exitCode = await (values.record === undefined ? check() : record(values.record));
