import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';

/** Nodes named on the command line, each once. */
export function nodeNames({ positionals, command }: Call): readonly string[] {
  const names = [...new Set(positionals)];
  if (names.length > 0 && !names.includes('')) return names;
  throw new Problem('USAGE', {
    where: `kubectl inplace ${command}`,
    detail: names.length === 0 ? 'no node specified' : 'a node name is empty',
    help: `see kubectl inplace ${command} --help`,
  });
}
