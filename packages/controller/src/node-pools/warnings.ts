// Keeps the warnings of a node pool from repeating with every plan.
import type { Clock } from '@gardener-inplace/kube-runtime';

const warningRepeatMilliseconds = 5 * 60_000;

/**
 * Wraps a function that takes warnings. Plans and retries repeat their warnings, so the same one is
 * passed on only every five minutes.
 */
export function withoutRepeats(
  onWarning: (text: string) => void,
  clock: Pick<Clock, 'monotonic'>,
): (text: string) => void {
  const passedAt = new Map<string, number>();
  return (text) => {
    const now = clock.monotonic();
    for (const [earlier, at] of passedAt) {
      if (now - at >= warningRepeatMilliseconds) passedAt.delete(earlier);
    }
    if (passedAt.has(text)) return;
    passedAt.set(text, now);
    onWarning(text);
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
