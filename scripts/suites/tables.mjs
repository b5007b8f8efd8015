// Writes the stages of `.ci/run` and the suites of `verify` into CONTRIBUTING.md and the workflows. `--check` only compares.
import { readFileSync, writeFileSync } from 'node:fs';
import { inRoot } from '../stages/root.mjs';
import { parseStages } from './ci-stages.mjs';
import { suites } from './suites.mjs';

/** @param {string} file */
const read = (file) => readFileSync(inRoot(file), 'utf8');

/** @type {(head: string[], rows: string[][]) => string} */
const table = (head, rows) => `\n${[head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('')}\n`;

/** @param {string} name */
const betweenMarkers = (name) => new RegExp(`(?<=<!-- ${name}: written by .* -->\\n)[^]*?(?=<!-- end of ${name} -->)`);

const stages = parseStages(/<<'STAGES'\n([^]*)\nSTAGES\n/.exec(read('.ci/run'))?.[1] ?? '');
const stageTable = table(
  ['Stage', 'Command', 'Fails after'],
  stages.map(({ title, command, minutes }) => [title, `\`${command}\``, `${minutes} min`]),
);
const suiteTable = table(
  ['Suite', 'Run it when you change', 'Needs', 'Long form'],
  suites.map(({ name, after, long, needs, builds, notOnGitHub }) => {
    const needed = [(needs === 'Go' || builds !== undefined) && 'Go', notOnGitHub].filter(Boolean).join(', ');
    return [`\`${name}\``, after, needed, long === undefined ? '' : 'yes'];
  }),
);
const matrix = suites.flatMap(({ name, notOnGitHub }) => (notOnGitHub === undefined ? name : [])).join(', ');
const matrixPlace = /(?<=\n +suite: \[).*(?=\])/;

const parts = [
  { file: 'CONTRIBUTING.md', place: betweenMarkers('stages'), text: stageTable },
  { file: 'CONTRIBUTING.md', place: betweenMarkers('suites'), text: suiteTable },
  { file: '.github/workflows/nightly.yaml', place: matrixPlace, text: matrix },
  { file: '.github/workflows/release.yaml', place: matrixPlace, text: matrix },
];

const problems = parts.flatMap(({ file, place, text }) => {
  const written = place.exec(read(file))?.[0];
  if (written === text) return [];
  if (written === undefined) return [`${file} has lost the place of its list: nothing matches ${place}`];
  if (process.argv.includes('--check')) return [`${file} is out of date: run \`node scripts/suites/tables.mjs\``];
  writeFileSync(inRoot(file), read(file).replace(place, text));
  return [];
});

for (const problem of problems) console.log(problem);
console.log(`${stages.length} stages of CI and ${suites.length} suites: ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;
