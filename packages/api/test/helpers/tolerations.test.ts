import { describe, expect, it } from '@jest/globals';
import { tolerates } from '../../src/internal.js';

describe('a toleration that compares numbers', () => {
  it.each<[operator: string, bound: string, taint: string | undefined, matches: boolean]>([
    ['Gt', '950', '990', true],
    ['Gt', '950', '1000', true],
    ['Gt', '950', '950', false],
    ['Gt', '950', '900', false],
    ['Lt', '950', '99', true],
    ['Lt', '950', '950', false],
    ['Lt', '950', '990', false],
    ['Gt', '-1', '0', true],
    ['Gt', '9223372036854775806', '9223372036854775807', true],
    ['Gt', '1', '9223372036854775808', false],
    ['Lt', '0', '-9223372036854775808', true],
    ['Lt', '0', '-9223372036854775809', false],
    ['Gt', '0950', '990', false],
    ['Gt', '950', '0990', false],
    ['Gt', '+950', '990', false],
    ['Gt', '-0', '990', false],
    ['Gt', '95.5', '990', false],
    ['Gt', 'high', 'high', false],
    ['Lt', '950', '', false],
    ['Lt', '950', undefined, false],
  ])('%s %j matches the value %j: %j', (operator, bound, value, matches) => {
    const taint = {
      key: 'sla',
      effect: 'NoSchedule',
      ...(value !== undefined && { value }),
    } as const;
    expect(tolerates({ key: 'sla', operator, value: bound }, taint)).toBe(matches);
  });

  it.each([
    { rule: 'matches its key and effect', key: 'sla', effect: 'NoSchedule', matches: true },
    { rule: 'matches no other key', key: 'cost', effect: 'NoSchedule', matches: false },
    { rule: 'matches no other effect', key: 'sla', effect: 'NoExecute', matches: false },
  ])('$rule', ({ key, effect, matches }) => {
    const taint = { key: 'sla', value: '990', effect: 'NoSchedule' } as const;
    expect(tolerates({ key, effect, operator: 'Gt', value: '950' }, taint)).toBe(matches);
  });
});
