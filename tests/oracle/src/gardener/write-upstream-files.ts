// Fills the folder in the first argument with what the tests named `*.upstream.test.ts` read.
// `npm run check -- upstream` runs this program, and then those tests.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeGardenletSecrets } from './gardenlet-secrets.js';
import { buildGardenerProgram } from './programs.js';
import { readDefinitions, readExampleManifests } from './upstream-files.js';

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('name the folder to fill');

const seed = buildGardenerProgram('seed', console.log);
if (!seed.ok) throw new Error(seed.reason);

// A file of an earlier run must not stand in for one that upstream no longer has.
rmSync(folder, { recursive: true, force: true });
mkdirSync(join(folder, 'gardenlet-secrets'), { recursive: true });
for (const [name, text] of [...readExampleManifests(), ...readDefinitions()]) {
  writeFileSync(join(folder, name), text);
}
for (const { name, secret } of makeGardenletSecrets(seed.file)) {
  writeFileSync(join(folder, 'gardenlet-secrets', `${name}.json`), JSON.stringify(secret));
}
