// The one function that cleans text from a program, a server or a library, before that text reaches
// a cluster object, a notification or a log.
import { reduceAddresses } from './addresses.js';
import { findEndOfQuotedCommand, reduceQuotedCommands } from './commands.js';
import { findCredentials, hideCredentials } from './credentials.js';
import { reduceTraces } from './traces.js';

/** Matches the escape sequences of a terminal. A color could split a pattern. */
const terminalCodes = /[^\P{Cc}\s]\[[\d;?]{0,32}[A-Za-z]/gu;

/**
 * Reduces commands to their program and addresses to their host, and hides whatever is marked as a
 * credential. Other text stays as it is. The time is linear in the length of the text.
 *
 * Call it before you cut text or join its lines: a secret is recognized by what comes before it.
 * Text may be cleaned again, so each of its readers may call this.
 *
 * @example redact('GET https://me:pw@example.com/os?sig=1: 403') // 'GET https://example.com: 403'
 */
export function redact(text: string): string {
  const plainText = text.replace(terminalCodes, '');
  // A program may repeat a credential that only its command line shows to be one.
  const credentials = findCredentials(plainText);
  const withoutCommands = reduceQuotedCommands(reduceTraces(plainText));
  return hideCredentials(reduceAddresses(withoutCommands), credentials);
}

/**
 * Cleans the message of an error. If that quotes a command, the further lines are left out: they
 * are the rest of a script, or its output, and nothing shows where the one ends.
 */
export const redactMessage = (message: string): string =>
  redact(message.slice(0, findEndOfQuotedCommand(message)));

/**
 * Drops the first line of an output whose beginning was cut off, unless the output is one word.
 * That line may be the rest of an address or of a shell's trace, which `redact` cannot recognize.
 */
export const dropCutOffLine = (output: string): string =>
  output.replace(/^(?!\S*\n?$)[^\r\n]*[\r\n]*/, '');
