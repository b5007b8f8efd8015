import { describe, expect, it } from '@jest/globals';
import { operations } from '@gardener-inplace/api';
import { asksForNothing } from '../src/matching.js';

describe.each([operations.annotation, operations.maintenanceAnnotation])(
  'an update that keeps the spec, with %s',
  (name) => {
    const shootWith = (value: unknown) => ({
      metadata: { annotations: { [name]: value } },
      spec: {},
    });

    it.each<[string, unknown, unknown, 'passes' | 'is checked']>([
      ['another order', 'a;b;c', 'c;a;b', 'passes'],
      ['spaces that are trimmed', 'a; b ', 'b;a', 'passes'],
      ['a repetition that is dropped', 'a;b;a', 'a;b', 'passes'],
      ['one operation that is done', 'a;b', 'b', 'passes'],
      ['all operations that are done', 'a;b', undefined, 'passes'],
      ['the first operation', undefined, 'a', 'is checked'],
      ['one more operation', 'a;b', 'b;c;a', 'is checked'],
      ['a part of an operation', 'rollout-workers=a,b', 'rollout-workers=a', 'is checked'],
      ['an empty entry', 'a', 'a;', 'is checked'],
      ['a value that is not a string', '1', 1, 'is checked'],
    ])('%s', (_, before, after, expected) => {
      const resource = { group: 'core.gardener.cloud', version: 'v1beta1', resource: 'shoots' };
      const passes = asksForNothing('shoots', {
        uid: '1',
        operation: 'UPDATE',
        resource,
        oldObject: shootWith(before),
        object: shootWith(after),
      });
      expect(passes ? 'passes' : 'is checked').toBe(expected);
    });
  },
);
