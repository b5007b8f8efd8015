import type { Call } from '../command-line/command.js';
import { completionScripts, shells } from '../help/completion.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';

/** Prints the completion script for a shell or for kubectl. */
export async function execute({ positionals: [typed = ''], stdout }: Call): Promise<void> {
  const shell = shells.find((name) => name === typed);
  if (shell === undefined) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace completion',
      detail: 'missing or unsupported shell',
      help: suggesting(typed, shells, `one of ${shells.join(', ')}`),
    });
  }
  stdout.write(completionScripts[shell]);
}
