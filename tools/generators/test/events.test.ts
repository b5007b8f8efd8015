import { expect, it } from '@jest/globals';
import { eventProblems, findEvents } from '../src/pages/events.js';

it.each<[string, string, string[], string[]]>([
  ['accepts a listed Event', "{ type: 'Normal', reason: 'Started' }", ['Started'], []],
  ['reads an Event of several lines', "type: 'Warning',\n  reason: 'Failed',", ['Failed'], []],
  ['ignores declared types', "type: 'Normal' | 'Warning';\ntype: 'Warning';", [], []],
  [
    'reports an Event that is not listed',
    "{ type: 'Normal', reason: 'Started' }",
    [],
    ['Started is missing'],
  ],
  ['reports a reason that it cannot read', "{ type: 'Normal', reason }", [], ['as a string']],
  [
    'reports a listed Event that is left only in a comment',
    "// { type: 'Normal', reason: 'Started' }",
    ['Started'],
    ['No package records the Event Started'],
  ],
])('the check of Events %s', (_, text, listed, problems) => {
  expect(eventProblems(listed, findEvents([{ path: 'a.ts', text }]))).toEqual(
    problems.map((each) => expect.stringContaining(each)),
  );
});
