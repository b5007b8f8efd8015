import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { command, referenceOf } from './reference.js';

const root = join(import.meta.dirname, '../../../..');
const { files, problems } = referenceOf(root);
const failures = [...problems];
for (const [path, text] of files) {
  if (existsSync(join(root, path)) && readFileSync(join(root, path), 'utf8') === text) continue;
  if (process.argv.includes('--check')) failures.push(`${path} is out of date: run \`${command}\``);
  else writeFileSync(join(root, path), text);
}
for (const failure of failures) console.error(failure);
if (failures.length > 0) process.exitCode = 1;
else console.log('docs/reference describes every export, and each package names its main API');
