// Refuses references that a reader can't look up, such as an item number from somebody's notes. Write the reason instead.
// Usage: node scripts/check-references.mjs [PATH...]
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

const patterns = [
  // A letter and a number. The ids in docs/rules.md and the topics of docs/maintainers/conventions.md can be looked up.
  /(?<![\w%\\/+=.}$-])(?:[ABCDHLNPSVWX]\d\d|[HW]\d|(?:[CDEFHPST]|MT)-\d\d)[a-z]?(?![\w+=-]|[ ,.:]\d)/,
  /\b(?:traps?|holes?|field reports?) \(?[A-Z]?-?\d/i,
  // A section of a document that is not in this repository.
  /(?<=^|[\s('"`])[a-k]\.\d\d?(?=[\s,:;)]|\.?$|\. )/,
  /\b(?:gardener-api|(?:node.agent|machine.controller|declared.features|Gardener API) (?:reference\b|\([a-k]\)))(?!server)/,
  /@source (?:spec|field.reports?|controller.conventions)\b/,
];
const ruleIds = new Set(readFileSync('docs/rules.md', 'utf8').match(/(?<=^### )\S+/gm));
const citesUnknownRule = (line) => line.match(/\b(?:V-[A-Z]+|M|PATH|STRICT)-\d\d[a-z]?\b/g)?.some((id) => !ruleIds.has(id));
const isDangling = (line) => citesUnknownRule(line) || patterns.some((pattern) => pattern.test(line));

const isData = /(?:\.(?:svg|png|pem|sum)|pnpm-lock\.yaml)$/;

const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--', ...process.argv.slice(2)];
// Outside a git checkout there are no files to check.
const files = (spawnSync('git', list, { encoding: 'utf8' }).stdout ?? '')
  .split('\0')
  .filter((file) => existsSync(file) && !isData.test(file) && !file.endsWith('check-references.mjs'));

const found = files.flatMap((file) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line, index) => (isDangling(line) ? [`${file}:${index + 1}: ${line.trim()}`] : [])),
);

for (const line of found) console.log(line);
if (found.length === 0) console.log(`No dangling references in ${files.length} files.`);
else {
  console.error(`${found.length} lines cite a list that is not in this repository. Give the reason, an upstream function or a link.`);
  process.exitCode = 1;
}
