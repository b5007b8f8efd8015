// Reads a mandatory flag. The parser treats every flag as optional.
import { Problem } from '../problem/problem.js';
import type { Call } from './command.js';
import { type FlagName, flagUsage } from './flags.js';

/**
 * Returns the value of a flag that the command needs.
 *
 * @throws Problem `USAGE` if the flag is missing.
 */
export function requireFlag<Name extends FlagName>(
  { flags, command }: Pick<Call, 'flags' | 'command'>,
  name: Name,
): NonNullable<Call['flags'][Name]> {
  const value = flags[name];
  if (value !== undefined) return value as NonNullable<Call['flags'][Name]>;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command}`,
    detail: `${flagUsage(name).trim()} is missing`,
    help: `see kubectl inplace ${command} --help`,
  });
}
