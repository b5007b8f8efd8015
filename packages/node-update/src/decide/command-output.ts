import { quoteOutput, redact } from '@gardener-inplace/api/internal';
import type { CommandResult } from '../ports.js';

/**
 * How an OS update command ended: it succeeded, hit a network problem and may run again, or failed
 * for good.
 */
export type CommandVerdict = 'installed' | 'retriable' | 'final';

/**
 * Classifies the result of an OS update command. A network error is retried, even if the output
 * also shows a fatal error. Any other failure is final.
 *
 * @source gardener-node-agent, `updateOSInPlace`
 * @example classifyCommand({ exitCode: 1, output: 'Network problems: timeout' }) // 'retriable'
 */
export function classifyCommand({ exitCode, output }: CommandResult): CommandVerdict {
  if (exitCode === 0) return 'installed';
  return /network problems/iu.test(output) ? 'retriable' : 'final';
}

/**
 * How many characters of the output are shown. The end is kept, because it usually has the error.
 */
const shownOutput = 2000;

/** Formats the last part of a message. Only os-update.log on the host has the output unchanged. */
export function describeOutput(output: string, maxLength = shownOutput): string {
  const text = redact(output).trim();
  return text === '' ? ', without output' : quoteOutput(text.slice(-maxLength));
}

/** The failure message for the Node. */
export function describeCommandFailure(
  { exitCode, output, problem }: CommandResult,
  name = 'the OS update command',
  maxOutputLength = shownOutput,
): string {
  const end = redact(problem ?? `exit status ${exitCode ?? 'unknown'}`);
  const fatal = /invalid arguments|system failure/iu.exec(output)?.[0];
  return `${name} failed${fatal === undefined ? '' : ` (${fatal.toLowerCase()})`}: ${end}${describeOutput(output, maxOutputLength)}`;
}
