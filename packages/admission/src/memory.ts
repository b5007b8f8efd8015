import type { IncomingMessage } from 'node:http';
import { getHeapStatistics } from 'node:v8';

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

export const defaultBodyBytes = 7 * mebibyte;

const heapBytes = (): number => getHeapStatistics().heap_size_limit;

/**
 * An API server opens one connection for each review in progress. With TLS and full headers, one
 * takes about a quarter of this.
 */
export const mostConnections = (): number =>
  Math.max(512, Math.floor(heapBytes() / (256 * kibibyte)));

/** One request's part of the memory for all requests in progress. */
export interface Share {
  /**
   * Sets the size of the share if there is room. `never`: it would not fit even without other
   * requests.
   */
  resize(bytes: number): 'done' | 'later' | 'never';
  /** Returns the share for good. */
  release(): void;
}

/** A review of a usual Shoot or pod stays far below this. */
const smallShareBytes = 512 * kibibyte;
const largePart = 0.75;

const sharedBytes = (): number => Math.min(heapBytes() / 6, 128 * mebibyte);

/**
 * Divides a sixth of the heap among the requests in progress. The rest is for the caches, the one
 * request that is being judged, and garbage. Large requests leave a quarter to small ones.
 *
 * @param maximumBodyBytes if the caller has chosen it, a body of this size always fits
 */
export function createShares(maximumBodyBytes = 0): () => Share {
  const total = Math.max(sharedBytes(), 10 * maximumBodyBytes);
  let used = 0;
  return () => {
    let own = 0;
    let isReleased = false;
    return {
      resize: (bytes) => {
        const limit = bytes <= smallShareBytes ? total : largePart * total;
        if (bytes > limit) return 'never';
        if (isReleased || (bytes > own && used - own + bytes > limit)) return 'later';
        used += bytes - own;
        own = bytes;
        return 'done';
      },
      release: () => {
        used -= own;
        own = 0;
        isReleased = true;
      },
    };
  };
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
 * count, so a slow sender cannot reserve memory. Anything but a string says why reading stopped.
 */
export async function readBody(
  request: IncomingMessage,
  limit: number,
  share: Share,
): Promise<{ text: string } | 'later' | 'never'> {
  const announced = Number(request.headers['content-length'] ?? limit);
  if (announced > limit) return 'never';
  // One buffer, because a list of tiny chunks takes many times their size.
  let buffer = Buffer.alloc(0);
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    const needed = size + chunk.length;
    if (needed > limit) return 'never';
    if (needed > buffer.length) {
      const capacity = Math.max(needed, Math.min(2 * needed, announced));
      const room = share.resize(capacity);
      if (room !== 'done') return room;
      const smaller = buffer;
      buffer = Buffer.allocUnsafeSlow(capacity);
      smaller.copy(buffer, 0, 0, size);
    }
    size += chunk.copy(buffer, size);
  }
  const body = buffer.subarray(0, size);
  const room = share.resize(parsedBytes(body));
  return room === 'done' ? { text: body.toString('utf8') } : room;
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
    2 * parsedBytes(json) + smallShareBytes <= largePart * sharedBytes()
  );
}
