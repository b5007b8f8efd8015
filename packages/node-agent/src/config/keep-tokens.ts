import type { Ports } from '../ports.js';

const minute = 60_000;
const hour = 60 * minute;

/** Tokens expire and are replaced in their Secrets: the files follow from the start on, every hour. Ends with the signal. */
export async function keepTokens(
  { tokens, clock, logger }: Pick<Ports, 'tokens' | 'clock' | 'logger'>,
  signal: AbortSignal,
): Promise<void> {
  let told: string | undefined;
  while (!signal.aborted) {
    const problem = await tokens?.sync(signal).then(
      () => undefined,
      (error: unknown) => (error instanceof Error ? error.message : String(error)),
    );
    if (signal.aborted) return;
    if (problem !== undefined && problem !== told) logger.error({ detail: problem }, 'cannot write a token');
    told = problem;
    await clock.sleep(problem === undefined ? hour : minute, signal).catch(() => undefined);
  }
}
