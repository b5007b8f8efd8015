// What pages get as `npm`: it installs from the packed packages, so that a page is never checked against a published release.
import { parseArgs } from 'node:util';
import { linkPackage } from './store.js';

const options = {
  global: { type: 'boolean', short: 'g' },
  'save-dev': { type: 'boolean', short: 'D' },
  prefix: { type: 'string' },
} as const;
const [command, ...names] = parseArgs({ options, allowPositionals: true }).positionals;
if (command !== 'install') throw new Error(`npm ${command} cannot run outside the checkout; mark the block with covered-by=`);
for (const name of names) linkPackage(process.env['DOCS_STORE'] ?? '', process.cwd(), name);
