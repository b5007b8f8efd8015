import { expect, it } from '@jest/globals';
import { measureSilence } from '../../src/replicas/silence.js';

const previous = { sign: 'a', readAt: 1000, milliseconds: 500 };

it.each([
  { rule: 'begins at zero', previous: undefined, sign: 'a', now: 3000, silence: 0 },
  { rule: 'grows while the sign stays', previous, sign: 'a', now: 3000, silence: 2500 },
  { rule: 'begins again with a new sign', previous, sign: 'b', now: 3000, silence: 0 },
  {
    rule: 'grows by a quarter of the limit at most',
    previous,
    sign: 'a',
    now: 900_000,
    silence: 15_500,
  },
])('a silence $rule', ({ previous, sign, now, silence }) => {
  expect(measureSilence(previous, { sign, limitMilliseconds: 60_000 }, now)).toEqual({
    sign,
    readAt: now,
    milliseconds: silence,
  });
});
