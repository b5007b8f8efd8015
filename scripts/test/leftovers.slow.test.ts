import { expect, it } from '@jest/globals';
import { ignoreNewerAnnotations } from '../release/leftovers.mjs';

const newer = 'left behind: inplace.gardener.cloud/not-invented-yet';
const concluded = (...details: string[]) => ({
  verdicts: [{ number: 9, broken: details.length }],
  violations: details.map((detail) => ({ invariant: 9, detail })),
});

it.each([
  `${newer}, inplace.gardener.cloud/cordoned-by`,
  `${newer}, the PreferNoSchedule taint`,
  'left behind: node.machine.sapcloud.io/not-invented-yet',
  'nodes still selected in the stored state: worker-1',
])('a release may leave behind an annotation that it does not know, but not: %s', (detail) => {
  expect(ignoreNewerAnnotations(concluded(newer, detail), 'HEAD')).toEqual(concluded(detail));
});

it('a revision that cannot be searched excuses nothing', () => {
  expect(ignoreNewerAnnotations(concluded(newer), 'no-such-revision')).toEqual(concluded(newer));
});
