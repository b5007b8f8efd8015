import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { compareSurfaces, type Surface } from './compare-surfaces.js';
import { checkConfigurations, loadReaders } from './configurations.js';
import { readSurface } from './surface.js';

const usage = `usage: npm run check -- api [--record CHECKOUT]

Fails if a command, flag, configuration key or HTTP path of the latest release is lost.
  --record  replaces the recorded commands, flags and paths with those of a built checkout`;

const root = join(import.meta.dirname, '../../..');
const baseline = join(import.meta.dirname, '../baseline');
const surfaceFile = join(baseline, 'programs.golden.json');

async function check(): Promise<void> {
  const released = JSON.parse(readFileSync(surfaceFile, 'utf8')) as Surface;
  const differences = [
    ...compareSurfaces(released, await readSurface(root)),
    ...(await checkConfigurations(join(baseline, 'configurations'), await loadReaders(root))),
  ];
  if (differences.length === 0) {
    console.log('Every command, flag, key and path of the latest release is there.');
    return;
  }
  for (const { place, what } of differences) console.log(`${place}: ${what}`);
  console.log('Users of the latest release rely on these. Keep each beside its replacement.');
  process.exitCode = 1;
}

async function record(checkout: string): Promise<void> {
  const surface = await readSurface(resolve(checkout));
  writeFileSync(surfaceFile, `${JSON.stringify(surface, undefined, 1)}\n`);
  console.log('Recorded. Add the new keys to tools/public-api/baseline/configurations.');
}

const { values } = parseArgs({
  options: { record: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
if (values.help === true) console.log(usage);
else if (values.record === undefined) await check();
else await record(values.record);
