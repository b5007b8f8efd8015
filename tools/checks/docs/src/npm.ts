// What pages get as `npm`: it installs from the packed packages, so that a page is never checked against a published release.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { linkPackage } from './store.js';

const options = {
  global: { type: 'boolean', short: 'g' },
  'save-dev': { type: 'boolean', short: 'D' },
  prefix: { type: 'string' },
} as const;
const [command, ...names] = parseArgs({ options, allowPositionals: true }).positionals;
const { DOCS_STORE = '', REPO = '' } = process.env;
if (command === 'install') {
  for (const name of names) linkPackage(DOCS_STORE, process.cwd(), name);
} else if (command === 'run' && names[0] === 'playground') {
  execFileSync(process.execPath, [join(REPO, 'examples/playground/dist/main.js'), ...names.slice(1)], { stdio: 'inherit' });
} else {
  throw new Error(`npm ${command} cannot run outside the checkout; mark the block with covered-by=`);
}
