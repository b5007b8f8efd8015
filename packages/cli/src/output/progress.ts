import type { Output } from '../run-options.js';
import { createLiveView } from './live-view.js';

/** A quick read shows nothing. */
const quietMilliseconds = 1000;
const redrawMilliseconds = 200;

/**
 * Does a long read. On a terminal, the last line given to `report` is shown until the read ends.
 * Reporting is cheap, and needs no turn of the event loop, so a parser may do it for every item.
 */
export async function withProgress<T>(
  stderr: Output,
  read: (report: (line: () => string) => void) => Promise<T>,
  elapsed: () => number = () => performance.now(),
): Promise<T> {
  if (!stderr.isTTY) return read(() => undefined);
  const view = createLiveView(stderr);
  let next = elapsed() + quietMilliseconds;
  try {
    return await read((line) => {
      if (elapsed() < next) return;
      next = elapsed() + redrawMilliseconds;
      view.update(line());
    });
  } finally {
    view.update('');
  }
}
