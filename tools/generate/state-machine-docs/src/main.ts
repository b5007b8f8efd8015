import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renderPage, renderReasons } from './render.js';

for (const [name, page] of Object.entries({ 'docs/state-machine.md': renderPage(), 'docs/reasons.md': renderReasons() })) {
  const target = join(import.meta.dirname, '../../../..', name);
  if (!process.argv.includes('--check')) writeFileSync(target, page);
  if (existsSync(target) && readFileSync(target, 'utf8') === page) {
    console.log(`${name} is up to date`);
  } else {
    console.error(`${name} is out of date`);
    console.error('run: pnpm --filter @gardener-inplace-tools/state-machine-docs run generate');
    process.exitCode = 1;
  }
}
