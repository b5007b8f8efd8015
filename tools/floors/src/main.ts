import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { checkFloors } from './floors.js';

// `--check` is the default. `npm run generate` passes it to every generator.
const { values } = parseArgs({ options: { graph: { type: 'boolean', default: false }, check: { type: 'boolean' } } });
const findings = checkFloors(join(import.meta.dirname, '../../..'), { redraw: values.graph });
for (const { where, what, isWarning } of findings) console.log(`${isWarning ? 'warning' : 'error'}: ${where} ${what}`);

const errors = findings.filter(({ isWarning }) => !isWarning).length;
console.log(`${errors} errors, ${findings.length - errors} warnings`);
process.exitCode = errors === 0 ? 0 : 1;
