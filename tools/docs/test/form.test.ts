import { expect, it } from '@jest/globals';
import { formProblems, sizeProblems } from '../src/form.js';
import { isManual, parsePage } from '../src/page.js';

const problemsOf = (text: string, path = 'docs/a.md') =>
  formProblems(
    [parsePage(path, text), parsePage('docs/b.md', '# The `roll` command')],
    (file) => [path, 'docs/b.md'].includes(file),
    () => 'stage npm test',
  );

it.each([
  ['a full line', 'x'.repeat(120)],
  [
    'links that resolve',
    '# Top\n[a](#top) [b](b.md#the-roll-command)\n[c](../docs/b.md) [d](https://example.org)',
  ],
  ['a wide row of a table', `| a | b |\n| - | - |\n| a | ${'x'.repeat(120)} |`],
  ['a number and a word that look like hashes', '`1048576` is `defaced`'],
  ['old and new code', '```diff\n- a();\n+ b();\n```'],
  ['a hash in a name or an address', 'pool-def5678 https://example.org/commit/def5678'],
  ['a link in code', '`[a](gone.md)`'],
  [
    'a command that the covering file has',
    '```sh covered-by=docs/b.md\nnpm test  # everything\n```',
  ],
  ['a file in any language', '```ini file=a.service\n```'],
])('accepts %s', (_, text) => {
  expect(problemsOf(text)).toEqual([]);
});

it.each([
  [':2: the line is 121', `\n${'x'.repeat(121)}`],
  [':1: the line is 121', `| ${'x'.repeat(117)} |`],
  ['"Earlier releases" is history', 'Earlier releases ignored them.'],
  ['docs/gone.png does not exist', '![a](gone.png)'],
  ['docs/gone.md does not exist', '[a]\n\n[a]: ../docs/gone.md'],
  ['docs/b.md has no heading #gone', '[a](b.md#gone)'],
  ['would not be run', '```bash\nls\n```'],
  ['would not be run', '    ls'],
  ['are not run', '```text\n$ ls\n```'],
  ['starts with "$ "', '```console\nls\n```'],
  ['unknown attribute skip', '```sh skip\nls\n```'],
  ['would not be run', '```yaml\na: 1\n```'],
  ['does not contain "npm start"', '```sh covered-by=docs/b.md\nnpm test\nnpm start\n```'],
  ['gone.mjs does not exist', '```sh covered-by=gone.mjs\nls\n```'],
])('reports %s', (problem, text) => {
  expect(problemsOf(text)).toEqual([expect.stringContaining(problem)]);
});

it.each([
  ['docs/upgrading.md', 'From `def5678`'],
  ['docs/maintainers/releasing.md', 'From commit def5678'],
  ['tests/README.md', 'The chart of def5678.'],
])('refuses a commit in %s: %s', (path, text) => {
  expect(problemsOf(text, path)).toEqual([expect.stringContaining(':1: "def5678" is a commit')]);
});

it('keeps the blocks of the API pages from being run', () => {
  const paths = ['docs/reference/api/rollout.md', 'docs/reference/apis.md'];
  expect(paths.filter(isManual)).toEqual(['docs/reference/apis.md']);
});

it('holds READMEs to 20 to 60 lines', () => {
  expect(
    [19, 20, 60, 61].map(
      (lines) => problemsOf('x\n'.repeat(lines), 'packages/api/README.md').length,
    ),
  ).toEqual([1, 0, 0, 1]);
});

it('holds a sample to the lines that it promises', () => {
  expect(
    [2, 3].map(
      (lines) => problemsOf(`\`\`\`js lines=2\n${'go();\n'.repeat(lines)}\`\`\`\n`).length,
    ),
  ).toEqual([0, 1]);
});

it.each([
  ['docs/b.md', '', 1],
  ['docs/maintainers/b.md', '', 1],
  ['docs/reference/b.md', '<!-- Generated from c -->\n', 0],
  ['docs/upgrading.md', '', 1],
  ['docs/upgrading.md', '## 0.1.0\n', 0],
  ['docs/b.md', '## 0.1.0\n', 1],
  ['examples/b/README.md', '', 0],
])('beside 40,000 words, one more in %s after %j gives %i problems', (path, head, count) => {
  const full = parsePage('docs/a.md', 'two words\n'.repeat(20_000));
  expect(sizeProblems([full, parsePage(path, `${head}word`)])).toHaveLength(count);
});
