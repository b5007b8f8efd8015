import { describe, expect, it } from '@jest/globals';
import { rotationCompletions, rotationParts, rotationStarts } from '../src/model/operations.js';

describe('the parts of an operation on all credentials', () => {
  it.each([
    { operation: 'rotate-credentials-start', table: rotationStarts },
    { operation: 'rotate-credentials-start-without-workers-rollout', table: rotationStarts },
    { operation: 'rotate-credentials-complete', table: rotationCompletions },
  ])('of $operation are the same step for each single credential', ({ operation, table }) => {
    const parts = [...table.keys()].filter((name) => !name.startsWith('rotate-credentials-'));

    expect(rotationParts.get(operation)).toEqual(parts);
  });
});
