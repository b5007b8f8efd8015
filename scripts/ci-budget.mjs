// Prints the deadlines of .ci/run as the table in CONTRIBUTING.md; `--check` compares instead, and holds the plan to its
// limits: the clock of the whole run, the stages that are never left out, and a root command behind each.
import { readFileSync, writeFileSync } from 'node:fs';
import { formatDuration } from './stages/duration.mjs';
import { inRoot, readJson } from './stages/root.mjs';

/** A run of CI is ended after 90 minutes. */
const longestClock = 85 * 60;

const ciRun = readFileSync(inRoot('.ci/run'), 'utf8');
const clock = Number(/^clock=(\d+)$/m.exec(ciRun)?.[1]);
const stages = [...ciRun.matchAll(/^stage '([^']+)' (\d+) (.+)$/gm)].map(([, title, seconds, command]) => ({
  title,
  seconds: Number(seconds),
  command: command.replace('$command', 'npm run'),
}));

/** The two commands that everybody relies on begin at once, so that no clock leaves them out. */
const neverLeftOut = ['npm test', 'npm start'];

const table = [
  '| Stage | Command | At most |',
  '| --- | --- | --- |',
  ...stages.map(({ title, seconds, command }) => `| ${title} | \`${command}\` | ${formatDuration(seconds)} |`),
  `| all of them | \`.ci/run\` | ${formatDuration(clock)} |`,
].join('\n');

const document = inRoot('CONTRIBUTING.md');
const [begin, end] = [
  '<!-- time budget: printed from .ci/run by `node scripts/ci-budget.mjs`, do not edit -->',
  '<!-- time budget: end -->',
];
const written = readFileSync(document, 'utf8');
const [from, to] = [written.indexOf(begin), written.indexOf(end)];
const wanted = from < 0 || to < from ? undefined : `${written.slice(0, from)}${begin}\n\n${table}\n\n${written.slice(to)}`;

const { scripts } = readJson(inRoot('package.json'));
const problems = [
  ...(clock <= longestClock ? [] : [`.ci/run may take ${formatDuration(clock)}, more than ${formatDuration(longestClock)}`]),
  ...(neverLeftOut.every((command, index) => stages[index]?.command === command)
    ? []
    : [`.ci/run has to begin with ${neverLeftOut.join(' and ')}`]),
  ...stages
    .map(({ command }) => /^npm (?:run )?([\w:-]+)/.exec(command)?.[1])
    .filter((name) => name !== undefined && scripts[name] === undefined)
    .map((name) => `.ci/run asks for ${name}, which package.json does not have`),
  ...(wanted === undefined ? ['CONTRIBUTING.md lacks the markers of the time budget'] : []),
];
if (process.argv.includes('--check')) {
  if (wanted !== undefined && wanted !== written)
    problems.push('the time budget in CONTRIBUTING.md is out of date: run `node scripts/ci-budget.mjs`');
} else if (wanted !== undefined) writeFileSync(document, wanted);

problems.forEach((problem) => console.log(problem));
console.log(`${stages.length} stages of CI, ${formatDuration(clock)} at most: ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;
