// Refuses input that would exhaust the heap. V8 ends the process when the heap is full, and no
// error can be caught, so sizes are estimated in advance. V8's own figures are of no use for that,
// because they include garbage.
import { Problem } from '../problem/problem.js';

export const mebibyte = 2 ** 20;

/** The memory that the program needs without any input. */
const programBytes = 24 * mebibyte;

/** V8's young generation has up to 48 MiB on Node.js 20, and up to 192 MiB on Node.js 24. */
const youngGenerationBytes = 48 * mebibyte;

/** Input with fewer characters is parsed without a check. */
const minCheckedLength = 100_000;
const parserBytesPerCharacter = 4;
const parserBytesPerValue = 250;

// These are rough sizes of parsed data in V8.
const stringOverheadBytes = 16;
const objectOverheadBytes = 24;
const bytesPerMember = 8;

/** No Kubernetes object is nested this deeply. */
const maxDepth = 200;

const minAdvisedMebibytes = 1024;

/**
 * Counts a value that stays in memory, and the further bytes that it keeps alive.
 *
 * @throws Problem `TOO_LARGE` if the total no longer fits.
 */
export type MemoryGuard = (where: () => string, value: unknown, extraBytes?: number) => void;

/** Creates a guard that adds up what a command keeps of its files. */
export function createMemoryGuard(): MemoryGuard {
  let usedBytes = 0;
  let limit: number | undefined;
  return (where, value, extraBytes = 0) => {
    usedBytes += estimateSize(value) + extraBytes;
    if (usedBytes <= mebibyte) return;

    limit ??= availableBytes();
    if (usedBytes > limit) throw tooLarge(where());
  };
}

/**
 * Checks that there is enough memory to parse the text at once.
 *
 * @throws Problem `TOO_LARGE` if there is not.
 */
export function requireRoomToParse(where: string, text: string): void {
  if (text.length < minCheckedLength) return;

  const limit = availableBytes();
  // Each of these characters may begin a value in JSON or YAML.
  const valueStart = /[\n,:[{]/g;
  let neededBytes = parserBytesPerCharacter * text.length;
  while (neededBytes <= limit && valueStart.test(text)) neededBytes += parserBytesPerValue;
  if (neededBytes > limit) throw tooLarge(where);
}

/** Estimates the bytes that parsed data takes. */
function estimateSize(value: unknown, depth = 0): number {
  if (typeof value === 'string') return stringOverheadBytes + value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (depth > maxDepth) return mebibyte;

  let size = objectOverheadBytes;
  for (const member of Object.values(value)) {
    size += bytesPerMember + estimateSize(member, depth + 1);
  }
  return size;
}

/** Returns the memory for input. A command needs about as much again to work with that input. */
const availableBytes = (): number => (oldGenerationLimit() - programBytes) / 2;

/**
 * Returns the size of V8's old generation, where long-lived data ends up. V8 reports it only
 * together with the young generation. That is a small share by default, but it does not shrink with
 * `--max-old-space-size`, so the flag is read too.
 */
function oldGenerationLimit(): number {
  // `node:v8` is loaded on demand. It would slow down the start, and small files never need it.
  const heapLimit = process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit;
  return Math.min(configuredLimit(), heapLimit - youngGenerationBytes);
}

/** Returns the last `--max-old-space-size` in bytes, or Infinity if none is set. */
function configuredLimit(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const lastMatch = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1);
  const mebibytes = Number(lastMatch?.[1] ?? 0);
  return mebibytes > 0 ? mebibytes * mebibyte : Infinity;
}

/** Builds the error, which advises twice the current limit, rounded up to a power of two. */
function tooLarge(where: string): Problem {
  const doubledMebibytes = (2 * oldGenerationLimit()) / mebibyte;
  const advised = Math.max(minAdvisedMebibytes, 2 ** Math.ceil(Math.log2(doubledMebibytes)));
  return new Problem('TOO_LARGE', {
    where,
    detail: 'the objects need more memory than Node.js may use',
    help: `set NODE_OPTIONS=--max-old-space-size=${advised}, or export fewer objects`,
  });
}
