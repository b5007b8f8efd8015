// The question that a command asks before it lets nodes be drained.
import type { Call } from '../command-line/command.js';
import { sanitize } from '../output/sanitize.js';
import { wrapWidth, wrapLines } from '../output/wrap.js';
import { Problem } from '../problem/problem.js';
import type { Input } from '../run-options.js';

/**
 * Asks the user to confirm a change to a cluster, and returns only if the answer is yes. `--yes`
 * skips the question. Without a terminal the user cannot answer, so `--yes` is required.
 *
 * @param action completes "would …", such as "drain and update gpu-1"
 */
export async function confirm(call: Call, action: string): Promise<void> {
  if (call.flags.yes) return;

  const where = `kubectl inplace ${call.command}`;
  if (call.stdin?.isTTY !== true) {
    throw new Problem('NOT_CONFIRMED', {
      where,
      detail: `would ${action}, but cannot ask for confirmation without a terminal`,
      help: 'add --yes, or preview with --dry-run=client',
    });
  }

  const question = wrapLines([`${sanitize(action)}? [y/N]`], wrapWidth(call.stderr));
  call.stderr.write(`${question.join('\n')} `);
  const answer = await Promise.race([readLine(call.stdin), rejectOnAbort(call.signal)]);
  if (/^y(es)?$/i.test(answer.trim())) return;

  throw new Problem('NOT_CONFIRMED', {
    where,
    detail: 'cancelled; nothing was changed',
    help: 'answer y to confirm',
  });
}

/** Reads the first chunk of the input. A terminal sends one line in each chunk. */
async function readLine(input: Input): Promise<string> {
  for await (const chunk of input) {
    return typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
  }
  return '';
}

/** Rejects when the user presses Ctrl-C, and never settles otherwise. */
function rejectOnAbort(signal: AbortSignal | undefined): Promise<never> {
  return new Promise((_, reject) => {
    const onAbort = (): void => reject(signal?.reason as Error);
    if (signal?.aborted) onAbort();
    signal?.addEventListener('abort', onAbort, { once: true });
  });
}
