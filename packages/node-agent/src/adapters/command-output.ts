// Reads the file with a command's output, keeps it small, and passes its lines on to the log.
import { type FileHandle, open } from 'node:fs/promises';
import { dropCutOffLine, redact } from '@gardener-inplace/api/internal';
import { outputBytes } from './command-trace.js';

interface OutputTail {
  readonly bytes: Buffer;
  /** The offset in the file at which `bytes` end. */
  readonly end: number;
}

/**
 * Reads the output from `offset` on, but at most its last 64 KiB. If the file has been cut back to
 * less than `offset`, the offset is ignored.
 */
export async function readEndOfOutput(path: string, offset = 0): Promise<OutputTail> {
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
 * Cuts an oversized output file back to its end. This is needed for a command without a supervisor,
 * which writes to the file directly. Between two calls, the file can exceed the limit.
 */
export async function cutBack(path: string, file: FileHandle): Promise<void> {
  if ((await file.stat()).size <= outputBytes.maximum) return;
  const { bytes } = await readEndOfOutput(path);
  await file.truncate();
  await file.write(bytes);
}

const maximumLinesPerCall = 2000;

/**
 * Passes on the lines of the file that are new since the last call for this attempt, without
 * secrets. An unfinished last line is kept back until the command `hasEnded`. Never rejects.
 */
export type OutputRelay = (
  path: string,
  attempt: string,
  command: { readonly hasEnded: boolean },
) => Promise<void>;

/** Creates a relay to `onLine`. Its calls run one after another, so that no line is sent twice. */
export function createRelay(onLine: (line: string) => void): OutputRelay {
  let position = { attempt: '', offset: 0 };
  let lastCall = Promise.resolve();

  async function relay(path: string, attempt: string, hasEnded: boolean): Promise<void> {
    const offset = position.attempt === attempt ? position.offset : 0;
    const { bytes, end } = await readEndOfOutput(path, offset);
    const length = hasEnded ? bytes.length : bytes.lastIndexOf('\n') + 1;
    position = { attempt, offset: end - bytes.length + length };

    const text = bytes.toString('utf8', 0, length);
    const hasSkippedBytes = end - bytes.length > offset;
    // The lines are cleaned together, because a key or a trace may span several.
    const lines = redact(hasSkippedBytes ? dropCutOffLine(text) : text).split(/[\r\n]+/);
    if (hasSkippedBytes || lines.length > maximumLinesPerCall) {
      onLine('[some output is left out]');
    }
    for (const line of lines.slice(-maximumLinesPerCall)) if (line.trim() !== '') onLine(line);
  }

  return (path, attempt, { hasEnded }) => {
    lastCall = lastCall.then(() => relay(path, attempt, hasEnded)).catch(() => undefined);
    return lastCall;
  };
}
