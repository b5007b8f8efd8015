import { expect, it } from '@jest/globals';
import { newerAnnotationsLeft } from '../release/leftovers.mjs';

const [newer, known] = ['inplace.gardener.cloud/not-invented-yet', 'inplace.gardener.cloud/cordoned-by'];
const left = (...marks: string[]): string => `invariant 9 was violated: left behind: ${marks.join(', ')}`;
const output = (...faults: string[]): string => `checked 975 API writes\nNOT_OBSERVED: ${faults.join('; ')} (11 in all)\n  where: nodes/a`;

it('a release may leave behind an annotation that it does not know', () => {
  expect(newerAnnotationsLeft(output(left(newer)), 'HEAD')).toEqual([newer]);
});

it.each([
  ['an annotation that it knows', output(left(newer, known)), 'HEAD'],
  ['a taint', output(left(newer), left('the PreferNoSchedule taint')), 'HEAD'],
  ['another violation', output(left(newer), 'invariant 1 was violated: 4 nodes are out of service'), 'HEAD'],
  ['a rollout that stalls', 'NOT_OBSERVED: no progress for 60 s', 'HEAD'],
  ['a revision that cannot be searched', output(left(newer)), 'no-such-revision'],
])('but that does not excuse %s', (_, text, revision) => {
  expect(newerAnnotationsLeft(text, revision)).toEqual([]);
});
