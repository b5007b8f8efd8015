import { describe, expect, it } from '@jest/globals';
import { patchBetween } from '../../src/objects/merge.js';

describe('the patch between two objects', () => {
  it.each<{ rule: string; before: object; after: object; patch?: object }>([
    { rule: 'ignores the order of fields', before: { a: 1, b: 2 }, after: { b: 2, a: 1 } },
    { rule: 'ignores null and empty fields', before: { a: null, b: {} }, after: { c: [] } },
    {
      rule: 'has only the fields that differ',
      before: { a: { b: 1, c: 1 } },
      after: { a: { b: 1, c: 2 } },
      patch: { a: { c: 2 } },
    },
    { rule: 'removes a field with null', before: { a: 1 }, after: {}, patch: { a: null } },
    {
      rule: 'replaces a list as a whole',
      before: { a: [1] },
      after: { a: [1, 2] },
      patch: { a: [1, 2] },
    },
  ])('$rule', ({ before, after, patch }) => {
    expect(patchBetween(before, after)).toEqual(patch);
  });

  it('lets a caller compare values by the name of their object', () => {
    const before = { capacity: { cpu: '1' }, labels: { cpu: '1' } };
    const after = { capacity: { cpu: '1000m' }, labels: { cpu: '1000m' } };
    const patch = patchBetween(before, after, (_a, _b, parentName) => parentName === 'capacity');
    expect(patch).toEqual({ labels: { cpu: '1000m' } });
  });
});
