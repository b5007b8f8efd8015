import { describe, expect, it } from '@jest/globals';
import { blocked, derivedBlocker } from '../../src/objects/blocker.js';

describe('a blocker that follows from another one', () => {
  it.each([
    {
      rule: 'keeps help that was written for the other one',
      original: blocked('NODE_TAINTED', 'it has a taint', { help: 'remove the taint' }),
      help: 'remove the taint',
      detail: 'a failed; remove the taint',
    },
    {
      rule: 'has the default help of its own code otherwise',
      original: blocked('NODE_TAINTED', 'it has a taint'),
      help: 'fix the cause, then retry the update',
      detail: 'a failed',
    },
  ])('$rule', ({ original, help, detail }) => {
    expect(derivedBlocker('FAILED', 'a failed', original)).toMatchObject({ help, detail });
  });
});
