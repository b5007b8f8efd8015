import type { IncomingMessage } from 'node:http';
import { estimateParsedBytes } from './json-size.js';
import { mebibyte, type MemoryShare, type Shortage } from './memory.js';

export const defaultBodyBytes = 7 * mebibyte;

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
  const outcome = share.resize(estimateParsedBytes(body));
  return outcome === 'resized' ? { text: body.toString('utf8') } : outcome;
}
