import { expect, it } from '@jest/globals';
import { overridePolicy, type PoolPolicy } from '../../src/policy/policy.js';

it.each<{ rule: string; changes: PoolPolicy; expected: PoolPolicy }>([
  { rule: 'replaces only its keys', changes: { canary: 2 }, expected: { canary: 2, soak: '1h' } },
  {
    rule: 'to no canary ends the soak',
    changes: { canary: 0 },
    expected: { canary: 0, soak: '0s' },
  },
  {
    rule: 'keeps its own soak, even an invalid one',
    changes: { canary: 0, soak: '5m' },
    expected: { canary: 0, soak: '5m' },
  },
])('a change of a policy $rule', ({ changes, expected }) => {
  expect(overridePolicy<PoolPolicy>({ canary: 1, soak: '1h' }, changes)).toEqual(expected);
});
