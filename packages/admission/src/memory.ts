import type { IncomingMessage } from 'node:http';
import { getHeapStatistics } from 'node:v8';

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

export const defaultBodyBytes = 7 * mebibyte;

const heapBytes = (): number => getHeapStatistics().heap_size_limit;

/**
 * An API server opens one connection for each review in progress. With TLS and full headers, one
 * takes about a quarter of the 256 KiB that are allowed for it here.
 */
export const maximumConnections = (): number =>
  Math.max(512, Math.floor(heapBytes() / (256 * kibibyte)));

/** `busy`: other requests hold the memory. `tooLarge`: it would not fit even without them. */
type Shortage = 'busy' | 'tooLarge';

/** A review of a usual Shoot or pod stays far below this. */
const smallShareBytes = 512 * kibibyte;
/** Large requests leave the rest to small ones. */
const fractionForLargeShares = 0.75;

const sharedBytes = (): number => Math.min(heapBytes() / 6, 128 * mebibyte);

/**
 * The sixth of the heap that the requests in progress share. The rest is for the caches, the one
 * request that is being judged, and garbage.
 */
export interface RequestMemory {
  readonly totalBytes: number;
  usedBytes: number;
}

/** @param maximumBodyBytes if the caller has chosen it, a body of this size always fits */
export const createRequestMemory = (maximumBodyBytes = 0): RequestMemory => ({
  totalBytes: Math.max(sharedBytes(), 10 * maximumBodyBytes),
  usedBytes: 0,
});

/** One request's part of the `RequestMemory`. */
export class MemoryShare {
  private bytes = 0;
  private isReleased = false;

  constructor(private readonly memory: RequestMemory) {}

  resize(bytes: number): 'resized' | Shortage {
    const { totalBytes, usedBytes } = this.memory;
    const limit = bytes <= smallShareBytes ? totalBytes : fractionForLargeShares * totalBytes;
    if (bytes > limit) return 'tooLarge';
    const growth = bytes - this.bytes;
    if (this.isReleased || (growth > 0 && usedBytes + growth > limit)) return 'busy';
    this.memory.usedBytes += growth;
    this.bytes = bytes;
    return 'resized';
  }

  /** The share cannot grow again afterwards. */
  release(): void {
    this.memory.usedBytes -= this.bytes;
    this.bytes = 0;
    this.isReleased = true;
  }
}

/**
 * Counts brackets and separators. Those in strings count too, because some strings hold lists that
 * rules split.
 */
function entriesIn(json: Uint8Array): number {
  let entries = 0;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    // , ; [ {
    if (byte === 0x2c || byte === 0x3b || byte === 0x5b || byte === 0x7b) entries += 1;
  }
  return entries;
}

/** Measured on `[{},{},…]` and on objects with distinct keys, which are the worst cases. */
const bytesPerEntry = 80;

/** A single character outside Latin-1 doubles the size of a string. */
const parsedBytes = (json: Uint8Array): number => 3 * json.length + bytesPerEntry * entriesIn(json);

/**
 * Reads a body, and grows the share to what it will take once parsed. Only bytes that have arrived
 * count, so a slow sender cannot reserve memory.
 */
export async function readBody(
  request: IncomingMessage,
  limit: number,
  share: MemoryShare,
): Promise<{ text: string } | Shortage> {
  const announced = Number(request.headers['content-length'] ?? limit);
  if (announced > limit) return 'tooLarge';
  // One buffer, because a list of tiny chunks takes many times their size.
  let buffer = Buffer.alloc(0);
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    const needed = size + chunk.length;
    if (needed > limit) return 'tooLarge';
    if (needed > buffer.length) {
      const capacity = Math.max(needed, Math.min(2 * needed, announced));
      const outcome = share.resize(capacity);
      if (outcome !== 'resized') return outcome;
      const smaller = buffer;
      buffer = Buffer.allocUnsafeSlow(capacity);
      smaller.copy(buffer, 0, 0, size);
    }
    size += chunk.copy(buffer, size);
  }
  const body = buffer.subarray(0, size);
  const outcome = share.resize(parsedBytes(body));
  return outcome === 'resized' ? { text: body.toString('utf8') } : outcome;
}

/**
 * Each entry of a list may break several rules, and their errors take far more memory than the
 * entry.
 */
const bytesPerJudgedEntry = 8 * kibibyte;

const encodeJson = (value: unknown): Buffer => Buffer.from(JSON.stringify(value ?? null));

export const countEntries = (value: unknown): number => entriesIn(encodeJson(value));

/** Whether the errors that rules could find in this many entries fit in the heap. */
export const canJudge = (entries: number): boolean => entries * bytesPerJudgedEntry <= heapBytes();

/**
 * Whether the review of an update fits, which holds the object twice. A small share is left for the
 * rest of it.
 */
export function fitsTwice(object: unknown): boolean {
  const json = encodeJson(object);
  return (
    2 * json.length + smallShareBytes <= defaultBodyBytes &&
    2 * parsedBytes(json) + smallShareBytes <= fractionForLargeShares * sharedBytes()
  );
}
