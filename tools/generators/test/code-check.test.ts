import { expect, it } from '@jest/globals';
import { codeProblems } from '../src/pages/code-check.js';

it.each<[string, string, string[], string[]]>([
  ['accepts a listed code', "fail('NO_POOL')", ['NO_POOL'], []],
  ['accepts the key of a table', "  NO_POOL: wait('x'),", ['NO_POOL'], []],
  ['ignores signals and comments', "kill('SIGTERM');\n/** fail('EXAMPLE') */", [], []],
  ['reports a code that is not listed', "fail('NO_POOL')", [], ['NO_POOL is missing']],
  ['reports a code of one word', "{ code: 'BROKEN' }", [], ['BROKEN is missing']],
  ['reports a code that starts a message', '`NO_POOL: it is gone`', [], ['NO_POOL is missing']],
  ['reports a reason of the client', "fail('ClientBusy')", [], ['ClientBusy is missing']],
  [
    'reports a listed code that is left only in a comment',
    "// 'NO_POOL'",
    ['NO_POOL'],
    ['NO_POOL is in no package'],
  ],
  [
    'reports a listed code that is only part of another',
    "'NO_PODS'",
    ['NO_POD', 'NO_PODS'],
    ['NO_POD is in no package'],
  ],
])('the check of codes %s', (_, text, listed, problems) => {
  expect(codeProblems(new Set(listed), [{ path: 'a.ts', text }])).toEqual(
    problems.map((each) => expect.stringContaining(each)),
  );
});
