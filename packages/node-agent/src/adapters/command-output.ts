// The file with a command's output.
import { type FileHandle, open } from 'node:fs/promises';
import { outputBytes } from './command-trace.js';

/**
 * At most the last 64 KiB from `offset` on, and where they end. A file that has been cut back is
 * read from its start.
 */
export async function readEndOfOutput(
  path: string,
  offset = 0,
): Promise<{ readonly bytes: Buffer; readonly end: number }> {
  const file = await open(path, 'r').catch(() => undefined);
  if (file === undefined) return { bytes: Buffer.alloc(0), end: 0 };
  try {
    const { size } = await file.stat();
    const from = Math.max(size - outputBytes.kept, size < offset ? 0 : offset);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(size - from), 0, size - from, from);
    return { bytes: buffer.subarray(0, bytesRead), end: from + bytesRead };
  } finally {
    await file.close();
  }
}

/**
 * For a command without a supervisor. It writes to the file itself, so the bound holds only at the
 * moments of these calls.
 */
export async function cutBack(path: string, file: FileHandle): Promise<void> {
  if ((await file.stat()).size <= outputBytes.most) return;
  const { bytes } = await readEndOfOutput(path);
  await file.truncate();
  await file.write(bytes);
}

/** For each call. */
const mostLines = 2000;

/**
 * Returns a function that passes on the lines which are new since its last call. Until `isOver`, it
 * keeps an unfinished line back.
 */
export function createRelay(onLine: (line: string) => void) {
  let position = { attempt: '', offset: 0 };
  let last = Promise.resolve();
  async function relay(path: string, attempt: string, isOver: boolean): Promise<void> {
    const offset = position.attempt === attempt ? position.offset : 0;
    const { bytes, end } = await readEndOfOutput(path, offset);
    const length = isOver ? bytes.length : bytes.lastIndexOf('\n') + 1;
    position = { attempt, offset: end - bytes.length + length };
    const lines = bytes.toString('utf8', 0, length).split(/[\r\n]+/);
    if (end - bytes.length > offset || lines.length > mostLines) {
      onLine('[some output is left out]');
    }
    for (const line of lines.slice(-mostLines)) if (line.trim() !== '') onLine(line);
  }
  return (...args: Parameters<typeof relay>): Promise<void> => {
    last = last.then(() => relay(...args)).catch(() => undefined);
    return last;
  };
}
