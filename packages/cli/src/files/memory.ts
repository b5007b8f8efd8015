import { Problem } from '../problem/problem.js';

// When the heap is full, V8 ends the process, and no error can be caught. So sizes are estimated
// beforehand. The heap's own figures would count garbage too.

export const mebibyte = 2 ** 20;

/** The program itself. */
const reserved = 24 * mebibyte;

/**
 * The old generation, where kept data ends up. V8 reports it only together with the young one,
 * which has up to 48 MiB on Node 20 and 192 on Node 24. By default that is a small share, but it
 * does not shrink with `--max-old-space-size`.
 */
function heapLimit(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const configuredLimit =
    Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]) * mebibyte ||
    Infinity;
  // Loading `node:v8` would slow down the start for small files, which never ask.
  return Math.min(
    configuredLimit,
    process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit - 48 * mebibyte,
  );
}

/** A command needs about as much again to work with what it has read. */
const allowance = (): number => (heapLimit() - reserved) / 2;

function noRoom(where: string): Problem {
  const larger = Math.max(1024, 2 ** Math.ceil(Math.log2((2 * heapLimit()) / mebibyte)));
  return new Problem('TOO_LARGE', {
    where,
    detail: 'the objects need more memory than Node.js may use',
    help: `set NODE_OPTIONS=--max-old-space-size=${larger}, or export fewer objects`,
  });
}

/**
 * A parser needs up to 250 bytes for each value.
 *
 * @throws Problem `TOO_LARGE` unless there is room to parse the text at once.
 */
export function requireRoomToParse(where: string, text: string): void {
  if (text.length < 100_000) return;
  let size = 4 * text.length;
  const room = allowance();
  for (const separator = /[\n,:[{]/g; size <= room && separator.test(text);) size += 250;
  if (size > room) throw noRoom(where);
}

/** About the bytes that parsed data takes. No Kubernetes object is as deep as the limit. */
function estimateSize(value: unknown, depth = 0): number {
  if (typeof value === 'string') return 16 + value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (depth > 200) return mebibyte;
  let size = 24;
  for (const member of Object.values(value)) size += 8 + estimateSize(member, depth + 1);
  return size;
}

/**
 * Adds up what a command keeps of its files.
 *
 * @returns A function that throws the Problem `TOO_LARGE` when a value, with the further bytes that
 *   it holds on to, is one too many.
 */
export function createMemoryGuard(): (
  where: () => string,
  value: unknown,
  further?: number,
) => void {
  let used = 0;
  let room = Infinity;
  return (where, value, further = 0) => {
    used += estimateSize(value) + further;
    if (room === Infinity && used > mebibyte) room = allowance();
    if (used > room) throw noRoom(where());
  };
}
