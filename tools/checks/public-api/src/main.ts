import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readBaseline, recordBaseline } from './baseline.js';
import { readExceptions, sortByExceptions } from './exceptions.js';
import { compareSurfaces } from './programs/compare-surfaces.js';
import { checkConfigurations, readersOf } from './programs/configurations.js';
import { readSurface } from './programs/surface.js';
import { describe } from './report.js';
import { comparePackages } from './types/compare-packages.js';
import { readDeclarations } from './types/declarations.js';

const usage = `usage: npm run api [-- --record CHECKOUT]

Tells what programs written against the baseline miss today.
  --record  takes a built checkout of another commit as the baseline`;

const home = join(import.meta.dirname, '..');
const root = join(home, '../../..');
const baseline = join(home, 'baseline');

/** Types that users write and no function asks for. */
const written = ['controller: ControllerConfig', 'admission: AdmissionConfig'];

async function check(): Promise<number> {
  const { commit, declarations, surface } = readBaseline(baseline);
  const programs = await readSurface(root);
  const configurations = await checkConfigurations(join(baseline, 'configurations'), await readersOf(root));
  const differences = [
    ...comparePackages(declarations, readDeclarations(root), written),
    ...compareSurfaces(surface, programs),
    ...configurations,
  ];
  const sorted = sortByExceptions(differences, readExceptions(join(home, 'exceptions.json')));
  console.log(describe(sorted, commit));
  return sorted.open.length === 0 ? 0 : 1;
}

async function record(checkout: string): Promise<number> {
  const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { cwd: checkout, encoding: 'utf8' }).trim();
  await recordBaseline(baseline, checkout, commit);
  console.log(`the baseline is ${commit} now`);
  return 0;
}

const { values } = parseArgs({ options: { record: { type: 'string' }, help: { type: 'boolean', short: 'h' } } });
if (values.help === true) console.log(usage);
else process.exitCode = await (values.record === undefined ? check() : record(values.record));
