// Reads the names of nodes from the arguments of a command.
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

/**
 * Returns the names without duplicates.
 *
 * @throws Problem if there is no name, or an empty one.
 */
export function nodeNames({ positionals, command }: Call): readonly string[] {
  const names = [...new Set(positionals)];
  if (names.length > 0 && !names.includes('')) return names;

  throw new Problem('USAGE', {
    where: `kubectl inplace ${command}`,
    detail: names.length === 0 ? 'no node specified' : 'a node name is empty',
    help: `see kubectl inplace ${command} --help`,
  });
}
