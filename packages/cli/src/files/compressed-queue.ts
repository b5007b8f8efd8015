// Keeps parts of a file in memory until they can be parsed, because a pipe cannot be read twice.
// The parts are compressed to about a twentieth of their size.
import { Problem } from '../problem/problem.js';
import { mebibyte } from './memory.js';
import type { TextPart } from './read-text.js';

/** Parts are compressed together once they have this many characters. */
const batchLength = mebibyte / 4;
const compressionLevel = 4;
const maxCompressedBytes = 256 * mebibyte;

/** Holds the items of a List whose kind is not known yet. */
export class CompressedQueue {
  private readonly batches: Buffer[] = [];
  private compressedBytes = 0;
  private uncompressed: TextPart[] = [];
  private uncompressedLength = 0;

  /** @throws Problem `TOO_LARGE` if the queue is full. */
  add(part: TextPart): void {
    this.uncompressed.push(part);
    this.uncompressedLength += part.text.length;
    if (this.uncompressedLength < batchLength) return;

    const batch = compress(this.uncompressed);
    this.batches.push(batch);
    this.compressedBytes += batch.length;
    this.uncompressed = [];
    this.uncompressedLength = 0;

    if (this.compressedBytes >= maxCompressedBytes) {
      throw new Problem('TOO_LARGE', {
        where: `${part.name}:${part.line}`,
        detail: 'the list is too long to wait for its kind, which its items do not state',
        help: 'export the objects with kubectl get -o json or -o yaml',
      });
    }
  }

  /** Yields the parts in order. Each batch is freed as it is read, so iterate only once. */
  *[Symbol.iterator](): Generator<TextPart> {
    for (let batch = this.batches.shift(); batch !== undefined; batch = this.batches.shift()) {
      yield* decompress(batch);
    }
    yield* this.uncompressed;
  }
}

// Few files need `node:zlib`, so these two functions load it on demand.
function compress(parts: readonly TextPart[]): Buffer {
  const { deflateRawSync } = process.getBuiltinModule('node:zlib');
  return Buffer.from(deflateRawSync(JSON.stringify(parts), { level: compressionLevel }));
}

function decompress(batch: Buffer): readonly TextPart[] {
  const { inflateRawSync } = process.getBuiltinModule('node:zlib');
  return JSON.parse(inflateRawSync(batch).toString()) as TextPart[];
}
