// The memory that the requests in progress share, so that large ones cannot exhaust the heap.
import { getHeapStatistics } from 'node:v8';

export const kibibyte = 1024;
export const mebibyte = 1024 * kibibyte;

export const heapBytes = (): number => getHeapStatistics().heap_size_limit;

/** `busy`: other requests hold the memory. `tooLarge`: it would not fit even without them. */
export type Shortage = 'busy' | 'tooLarge';

/** A review of a usual Shoot or pod stays far below this. */
export const smallShareBytes = 512 * kibibyte;
/** Large requests may fill only this much of the budget, so that small ones still get through. */
const fractionForLargeShares = 0.75;

/** The rest of the heap is for the caches, the one request that is being judged, and garbage. */
const defaultBudgetBytes = (): number => Math.min(heapBytes() / 6, 128 * mebibyte);

/** The most that one request can get of the default budget. */
export const largestShareBytes = (): number => fractionForLargeShares * defaultBudgetBytes();

/**
 * One request may take three quarters of these, or 7.5 bytes for each byte of its body. By
 * `estimateParsedBytes`, that holds a body with up to one entry in 18 bytes.
 */
const budgetBytesPerBodyByte = 10;

/** @param maximumBodyBytes if the caller has chosen it, the budget grows with it */
export const createMemoryBudget = (maximumBodyBytes = 0): MemoryBudget =>
  new MemoryBudget(Math.max(defaultBudgetBytes(), budgetBytesPerBodyByte * maximumBodyBytes));

/** The bytes that all requests in progress may hold together. */
export class MemoryBudget {
  private usedBytes = 0;

  constructor(private readonly totalBytes: number) {}

  /** How full the budget may be with a share of this size in it. */
  limitFor(shareBytes: number): number {
    const isSmall = shareBytes <= smallShareBytes;
    return isSmall ? this.totalBytes : fractionForLargeShares * this.totalBytes;
  }

  /** Reserves the bytes, unless that would fill the budget beyond `limit`. */
  tryReserve(bytes: number, limit: number): boolean {
    if (this.usedBytes + bytes > limit) return false;
    this.usedBytes += bytes;
    return true;
  }

  release(bytes: number): void {
    this.usedBytes -= bytes;
  }
}

/** One request's part of the `MemoryBudget`. */
export class MemoryShare {
  private bytes = 0;
  private isReleased = false;

  constructor(private readonly budget: MemoryBudget) {}

  resize(bytes: number): 'resized' | Shortage {
    const limit = this.budget.limitFor(bytes);
    if (bytes > limit) return 'tooLarge';
    if (this.isReleased) return 'busy';

    if (bytes <= this.bytes) this.budget.release(this.bytes - bytes);
    else if (!this.budget.tryReserve(bytes - this.bytes, limit)) return 'busy';
    this.bytes = bytes;
    return 'resized';
  }

  /** The share cannot grow again afterwards. */
  release(): void {
    this.budget.release(this.bytes);
    this.bytes = 0;
    this.isReleased = true;
  }
}
