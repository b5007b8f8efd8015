// Shows a line of progress on a terminal while the plugin reads a large file or cluster.
import type { Output } from '../run-options.js';
import { createLiveView } from './live-view.js';

/** A read that ends within this time shows no progress. */
const quietMilliseconds = 1000;
const redrawMilliseconds = 200;

/**
 * Runs `read`. On a terminal, the latest line that `read` has reported is shown until it ends.
 * Reporting is cheap and needs no turn of the event loop, so a parser may report every item.
 */
export async function withProgress<T>(
  stderr: Output,
  read: (report: (formatLine: () => string) => void) => Promise<T>,
  elapsed: () => number = () => performance.now(),
): Promise<T> {
  if (!stderr.isTTY) return read(() => undefined);

  const view = createLiveView(stderr);
  let nextDrawAt = elapsed() + quietMilliseconds;
  try {
    return await read((formatLine) => {
      if (elapsed() < nextDrawAt) return;
      nextDrawAt = elapsed() + redrawMilliseconds;
      view.update(formatLine());
    });
  } finally {
    view.update('');
  }
}
