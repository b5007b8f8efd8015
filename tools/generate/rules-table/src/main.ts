import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ruleDescriptions } from '@gardener-inplace/validation';
import { readDefinitions } from './definitions.js';
import { renderRules } from './render.js';

const target = join(import.meta.dirname, '../../../../docs/rules.md');
const definitions = readDefinitions(join(import.meta.dirname, '../../../../packages/validation/src'));
const unused = [...definitions.keys()].filter((id) => !ruleDescriptions.some((rule) => rule.id === id));
if (unused.length > 0) throw new Error(`${unused.join(', ')} would never run. Add it to a list of rules: see docs/maintainers/rules.md.`);
const table = renderRules(ruleDescriptions, definitions);
const isCurrent = existsSync(target) && readFileSync(target, 'utf8') === table;

if (!process.argv.includes('--check')) {
  writeFileSync(target, table);
  console.log(`docs/rules.md lists ${ruleDescriptions.length} rules`);
} else if (isCurrent) {
  console.log(`docs/rules.md lists all ${ruleDescriptions.length} rules`);
} else {
  console.error('docs/rules.md is out of date');
  console.error('run: pnpm --filter @gardener-inplace-tools/rules-table run generate');
  process.exitCode = 1;
}
