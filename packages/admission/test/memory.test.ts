import { describe, expect, it } from '@jest/globals';
import { MemoryBudget, MemoryShare } from '../src/memory.js';

const kibibyte = 1024;
const totalBytes = 4000 * kibibyte;

function budgetWith(usedBytes: number): MemoryBudget {
  const budget = new MemoryBudget(totalBytes);
  budget.tryReserve(usedBytes, totalBytes);
  return budget;
}

describe('a share, of 4,000 KiB for all requests', () => {
  it.each([
    { title: 'a small one may fill it', others: 3488, wanted: 512, outcome: 'resized' },
    { title: 'a small one waits when it is full', others: 3489, wanted: 512, outcome: 'busy' },
    { title: 'a large one may fill three quarters', others: 2487, wanted: 513, outcome: 'resized' },
    { title: 'a large one leaves the last quarter', others: 2488, wanted: 513, outcome: 'busy' },
    { title: 'one above three quarters never fits', others: 0, wanted: 3001, outcome: 'tooLarge' },
  ])('$title', ({ others, wanted, outcome }) => {
    const share = new MemoryShare(budgetWith(others * kibibyte));
    expect(share.resize(wanted * kibibyte)).toBe(outcome);
  });

  it('returns what it no longer needs', () => {
    const budget = budgetWith(totalBytes - 100);
    const share = new MemoryShare(budget);
    share.resize(100);
    share.resize(40);
    expect({
      moreThanFree: budget.tryReserve(61, totalBytes),
      allThatIsFree: budget.tryReserve(60, totalBytes),
    }).toEqual({ moreThanFree: false, allThatIsFree: true });
  });

  it('is returned once, and does not grow afterwards', () => {
    const budget = budgetWith(totalBytes - 100);
    const share = new MemoryShare(budget);
    share.resize(100);
    share.release();
    share.release();
    expect({
      outcome: share.resize(1),
      moreThanFree: budget.tryReserve(101, totalBytes),
      allThatIsFree: budget.tryReserve(100, totalBytes),
    }).toEqual({ outcome: 'busy', moreThanFree: false, allThatIsFree: true });
  });
});
