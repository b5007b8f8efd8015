import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { decodeText, TextError } from './decode-text.js';

/**
 * Reads a file or a pipe in UTF-8, or in UTF-16 with a byte order mark. It stops reading at the
 * limit, so a source without an end is refused too.
 *
 * @param maxMebibytes Default: 16, enough for a kubeconfig with 2,000 clusters.
 * @throws TextError `NOT_TEXT` or `TOO_LARGE`, or the error of the file system.
 */
export async function readTextFile(path: string, maxMebibytes = 16): Promise<string> {
  const maxBytes = maxMebibytes * 1024 * 1024;
  // `end` is inclusive, so a file that is too large gives one byte more than the limit.
  const bytes = await buffer(createReadStream(path, { end: maxBytes }));
  if (bytes.length <= maxBytes) return decodeText(bytes);

  const reason = `the file is larger than ${maxMebibytes} MiB`;
  throw new TextError('TOO_LARGE', reason, 'check that this is the right file');
}

/** Says why {@link readTextFile} failed, for an error that has only a message. */
export function describeReadFailure(failure: unknown): string {
  if (failure instanceof TextError) return `${failure.message}; ${failure.help}`;
  return (failure as NodeJS.ErrnoException).code ?? 'unknown failure';
}
