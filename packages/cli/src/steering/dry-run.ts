// The flag `--dry-run`, and how it shows in the line that a command prints for each object.
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

const modes = ['none', 'client', 'server'] as const;

/** As in kubectl, `client` sends no write, and `server` sends writes that are not stored. */
export type DryRunMode = (typeof modes)[number];

/** Returns the value of `--dry-run`. The default is `none`. */
export function parseDryRunMode({ flags, command }: Call): DryRunMode {
  const value = flags['dry-run'] ?? 'none';
  const mode = modes.find((name) => name === value);
  if (mode !== undefined) return mode;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command} --dry-run`,
    detail: `${JSON.stringify(value)} is not a dry-run mode`,
    help: `one of ${modes.join(', ')}`,
  });
}

/** What kubectl appends to its result lines in each mode. */
export const dryRunSuffixes: Readonly<Record<DryRunMode, string>> = {
  none: '',
  client: ' (dry run)',
  server: ' (server dry run)',
};

/**
 * Says what a command did to an object, in the style of kubectl.
 *
 * @example
 * formatOutcome('paused', { isChanged: true, dryRun: 'client' }); // 'paused (dry run)'
 * formatOutcome('paused', { isChanged: false, dryRun: 'client' }); // 'unchanged'
 */
export function formatOutcome(
  action: string,
  { isChanged, dryRun }: { readonly isChanged: boolean; readonly dryRun: DryRunMode },
): string {
  return isChanged ? action + dryRunSuffixes[dryRun] : 'unchanged';
}
