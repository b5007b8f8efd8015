// `kubectl inplace completion` prints the completion script for a shell or for kubectl.
import type { Call } from '../command-line/command.js';
import { completionScripts, shells } from '../help/completion-scripts.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';

export async function execute({ positionals: [argument = ''], stdout }: Call): Promise<void> {
  const shell = shells.find((name) => name === argument);
  if (shell === undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace completion',
      detail: 'missing or unsupported shell',
      help: helpWithSuggestion(argument, shells, `one of ${shells.join(', ')}`),
    });
  }
  stdout.write(completionScripts[shell]);
}
