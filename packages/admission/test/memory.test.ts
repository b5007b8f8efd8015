import { describe, expect, it } from '@jest/globals';
import { MemoryShare } from '../src/memory.js';

const kibibyte = 1024;

describe('a share, of 4,000 KiB for all requests', () => {
  it.each([
    { title: 'a small one may fill it', others: 3488, wanted: 512, outcome: 'resized' },
    { title: 'a small one waits when it is full', others: 3489, wanted: 512, outcome: 'busy' },
    { title: 'a large one may fill three quarters', others: 2487, wanted: 513, outcome: 'resized' },
    { title: 'a large one leaves the last quarter', others: 2488, wanted: 513, outcome: 'busy' },
    { title: 'one above three quarters never fits', others: 0, wanted: 3001, outcome: 'tooLarge' },
  ])('$title', ({ others, wanted, outcome }) => {
    const share = new MemoryShare({ totalBytes: 4000 * kibibyte, usedBytes: others * kibibyte });
    expect(share.resize(wanted * kibibyte)).toBe(outcome);
  });

  it('is returned once, and does not grow afterwards', () => {
    const memory = { totalBytes: 4000 * kibibyte, usedBytes: 7 };
    const share = new MemoryShare(memory);
    share.resize(100);
    share.release();
    share.release();
    expect({ outcome: share.resize(1), usedBytes: memory.usedBytes }).toEqual({
      outcome: 'busy',
      usedBytes: 7,
    });
  });
});
