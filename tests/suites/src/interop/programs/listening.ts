import { readFile } from 'node:fs/promises';
import type { Program } from '@gardener-inplace-tests/cluster';
import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';

const waitOptions = { seconds: 120, pauseMilliseconds: 200 };

/**
 * Waits until one of Gardener's programs answers on its port.
 * @throws Error with the end of its log if it ends first; `retryTakenPorts` looks for the cause
 *   there
 */
export async function untilListening(
  program: Program,
  port: number,
  log: string,
): Promise<Program> {
  let hasEnded = false;
  void program.ended.then(() => {
    hasEnded = true;
  });
  const answers = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${port}/healthz`, { signal: AbortSignal.timeout(5_000) }).then(
      (answer) => answer.text().then(() => true),
      () => false,
    );
  const isInTime = await until(log, async () => hasEnded || answers(), waitOptions).then(
    () => true,
    falseIfLate,
  );
  if (isInTime && !hasEnded) return program;
  throw new Error(
    `the program did not start; ${log} ends with:\n${(await readFile(log, 'utf8')).slice(-2_000)}`,
  );
}
