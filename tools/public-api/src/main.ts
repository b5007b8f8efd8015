import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import readChangesets from '@changesets/read';
import { compareSurfaces, type Surface } from './compare-surfaces.js';
import { checkConfigurations, loadReaders } from './configurations.js';
import type { Difference } from './difference.js';
import { type Exports, readExports } from './exports.js';
import { findNeededChangesets } from './needed-changesets.js';
import { readSurface } from './surface.js';

const usage = `usage: npm run check -- api [--record CHECKOUT | --record-exports CHECKOUT]

Fails if a command, flag, configuration key or HTTP path of the latest release is lost, or if an
export has changed without the changeset that it needs.
  --record          replaces the recorded commands, flags and paths with those of a built checkout
  --record-exports  does that for the exports; \`npm run release:version\` calls it`;

const root = join(import.meta.dirname, '../../..');
const baseline = join(import.meta.dirname, '../baseline');
const surfaceFile = join(baseline, 'programs.golden.json');
const exportsFile = join(baseline, 'exports.golden.json');

function report(differences: readonly Difference[], success: string, advice: string): void {
  for (const { place, what } of differences) console.log(`${place}: ${what}`);
  console.log(differences.length === 0 ? success : advice);
  if (differences.length > 0) process.exitCode = 1;
}

async function checkPrograms(): Promise<void> {
  const released = JSON.parse(readFileSync(surfaceFile, 'utf8')) as Surface;
  const differences = [
    ...compareSurfaces(released, await readSurface(root)),
    ...(await checkConfigurations(join(baseline, 'configurations'), await loadReaders(root))),
  ];
  report(
    differences,
    'Every command, flag, key and path of the latest release is there.',
    'Users of the latest release rely on these. Keep each beside its replacement.',
  );
}

async function checkExports(): Promise<void> {
  const released = JSON.parse(readFileSync(exportsFile, 'utf8')) as Exports;
  const changesets = await readChangesets(root).catch((error: Error) => {
    console.error(`A file in .changeset cannot be read: ${error.message}`);
    process.exit(1);
  });
  const releases = changesets.flatMap((changeset) => changeset.releases);
  report(
    findNeededChangesets(released, readExports(root), releases),
    'Every change of an export has its changeset.',
    'Run `npx changeset`. tools/public-api/README.md has the rules.',
  );
}

const write = (file: string, recorded: object): void =>
  writeFileSync(file, `${JSON.stringify(recorded, undefined, 1)}\n`);

const { values } = parseArgs({
  options: {
    record: { type: 'string' },
    'record-exports': { type: 'string' },
    help: { type: 'boolean', short: 'h' },
  },
});
if (values.help === true) {
  console.log(usage);
} else if (values.record !== undefined) {
  write(surfaceFile, await readSurface(realpathSync(values.record)));
  console.log('Recorded. Add the new keys to tools/public-api/baseline/configurations.');
} else if (values['record-exports'] !== undefined) {
  write(exportsFile, readExports(realpathSync(values['record-exports'])));
} else {
  await checkPrograms();
  await checkExports();
}
