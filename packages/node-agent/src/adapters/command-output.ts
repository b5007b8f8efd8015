// Reads the file with a command's output, and keeps it small.
import { type FileHandle, open } from 'node:fs/promises';
import { outputBytes } from './command-trace.js';

/** Reads the last 64 KiB of the output. */
export async function readEndOfOutput(path: string): Promise<Buffer> {
  const file = await open(path, 'r').catch(() => undefined);
  if (file === undefined) return Buffer.alloc(0);
  try {
    const { size } = await file.stat();
    const from = Math.max(size - outputBytes.kept, 0);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(size - from), 0, size - from, from);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

/**
 * Cuts an oversized output file back to its end. This is needed for a command without a supervisor,
 * which writes to the file directly. Between two calls, the file can exceed the limit.
 */
export async function cutBack(path: string, file: FileHandle): Promise<void> {
  if ((await file.stat()).size <= outputBytes.maximum) return;
  const bytes = await readEndOfOutput(path);
  await file.truncate();
  await file.write(bytes);
}
