import type { Call } from '../command-line/command.js';
import { sanitize } from '../output/sanitize.js';
import { wrapWidth, wrapLines } from '../output/wrap.js';
import { Problem } from '../problem/problem.js';
import type { Input } from '../run-options.js';

/**
 * Asks the user to confirm a change to a cluster, and returns only if the answer is yes. `--yes`
 * skips the question. Without a terminal the user cannot answer, so `--yes` is required.
 */
export async function confirm(call: Call, what: string): Promise<void> {
  if (call.flags.yes) return;
  const where = `kubectl inplace ${call.command}`;
  if (call.stdin?.isTTY !== true) {
    throw new Problem('NOT_CONFIRMED', {
      where,
      detail: `would ${what}, but cannot ask for confirmation without a terminal`,
      help: 'add --yes, or preview with --dry-run=client',
    });
  }
  const question = wrapLines([`${sanitize(what)}? [y/N]`], wrapWidth(call.stderr));
  call.stderr.write(`${question.join('\n')} `);
  const answer = await Promise.race([firstChunk(call.stdin), interruption(call.signal)]);
  if (/^y(es)?$/i.test(answer.trim())) return;
  throw new Problem('NOT_CONFIRMED', {
    where,
    detail: 'cancelled; nothing was changed',
    help: 'answer y to confirm',
  });
}

/** A terminal gives a line at a time. */
async function firstChunk(input: Input): Promise<string> {
  for await (const chunk of input) {
    return typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
  }
  return '';
}

const interruption = (signal: AbortSignal | undefined): Promise<never> =>
  new Promise((_, reject) => {
    const interrupt = (): void => reject(signal?.reason as Error);
    if (signal?.aborted) interrupt();
    signal?.addEventListener('abort', interrupt, { once: true });
  });
