// Keeps the warnings of a node pool from repeating with every plan.
import type { Clock } from '@gardener-inplace/kube-runtime';

const warningRepeatMilliseconds = 5 * 60_000;

/**
 * Creates a function that writes a warning to standard error. Plans and retries repeat their
 * warnings, so the same one is written only every five minutes.
 */
export function createStderrWarner(
  pool: string,
  clock: Pick<Clock, 'monotonic'>,
): (text: string) => void {
  const writtenAt = new Map<string, number>();
  return (text) => {
    const now = clock.monotonic();
    for (const [earlier, at] of writtenAt) {
      if (now - at >= warningRepeatMilliseconds) writtenAt.delete(earlier);
    }
    if (writtenAt.has(text)) return;
    writtenAt.set(text, now);
    process.stderr.write(`warning: pool ${pool}: ${text}\n`);
  };
}

/** Creates a function that takes lists of warnings, and reports those not in the list before. */
export function createNewWarningFilter(
  onWarning: (text: string) => void,
): (warnings: readonly string[]) => void {
  let lastWarnings: readonly string[] = [];
  return (warnings) => {
    const newWarnings = warnings.filter((warning) => !lastWarnings.includes(warning));
    lastWarnings = warnings;
    for (const warning of newWarnings) onWarning(warning);
  };
}
