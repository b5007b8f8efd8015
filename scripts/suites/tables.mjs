// The stages of `.ci/run` and the suites of `verify`, as `npm run generate` writes them into the
// pages and the workflows.
import { readFileSync } from 'node:fs';
import { inRoot, readJson } from '../stages/root.mjs';
import { parseStages } from './ci-stages.mjs';
import { suites } from './suites.mjs';

/** @type {(head: string[], rows: string[][]) => string} */
const table = (head, rows) =>
  `\n${[head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('')}\n`;

/** @param {string} name */
const betweenMarkers = (name) =>
  new RegExp(`(?<=<!-- ${name}: written by .* -->\\n)[^]*?(?=<!-- end of ${name} -->)`);

const stages = parseStages(
  /<<'STAGES'\n([^]*)\nSTAGES\n/.exec(readFileSync(inRoot('.ci/run'), 'utf8'))?.[1] ?? '',
);
const stageTable = table(
  ['Stage', 'Command', 'Fails after'],
  stages.map(({ title, command, minutes, inBackground }) => [
    inBackground ? `${title}, in the background` : title,
    `\`${command}\``,
    `${minutes} min`,
  ]),
);
const suiteTable = table(
  ['Suite', 'Run it when you change', 'Needs', 'Long form'],
  suites.map(({ name, after, long, needs, needsConda, builds, notOnGitHub }) => {
    const needed = [
      (needs === 'Go' || builds !== undefined) && 'Go',
      needsConda && 'micromamba',
      notOnGitHub,
    ]
      .filter(Boolean)
      .join(', ');
    return [`\`${name}\``, after, needed, long === undefined ? '' : 'yes'];
  }),
);
const onGitHub = suites.filter(({ notOnGitHub }) => notOnGitHub === undefined);
const beforePublishing = onGitHub.filter(({ isTiming }) => !isTiming);
/** @param {readonly import('./suites.mjs').Suite[]} chosen */
const renderMatrix = (chosen) => chosen.map(({ name }) => `          - ${name}\n`).join('');
const matrixPlace = /(?<=\n +suite:\n)(?: +- .*\n)+/;

export const outputs = [
  { path: 'docs/maintainers/testing.md', place: betweenMarkers('stages'), text: stageTable },
  { path: 'tests/README.md', place: betweenMarkers('suites'), text: suiteTable },
  { path: '.github/workflows/nightly.yaml', place: matrixPlace, text: renderMatrix(onGitHub) },
  {
    path: '.github/workflows/release.yaml',
    place: matrixPlace,
    text: renderMatrix(beforePublishing),
  },
  {
    path: '.github/workflows/ci.yaml',
    place: /(?<=generate`\.\n +node-version: ').*(?=')/,
    text: readJson(inRoot('tools/upkeep/support.json')).oldestNode,
  },
];
