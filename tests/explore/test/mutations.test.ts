import { expect, it } from '@jest/globals';
import { mutated } from '../src/mutations/mutate.js';
import { allMutations } from '../src/mutations/run-mutations.js';

it.each(allMutations)('finds the one place for "$name"', (mutation) => {
  expect(() => mutated(mutation)).not.toThrow();
});

it.each([
  ['a file that is gone', { file: 'gone.ts' }],
  ['a string that is gone', { find: 'no such text' }],
  ['a string that occurs twice', { find: 'import ' }],
])('refuses a mutation of %s', (_, change) => {
  expect(() => mutated({ ...allMutations[0]!, ...change })).toThrow();
});
