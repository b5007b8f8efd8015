import { readArguments } from './command-line/arguments.js';
import { commandNamed } from './command-line/command.js';
import { commands } from './commands.js';
import { configProblems } from './problem/config-problems.js';
import { explainFailure } from './problem/explain-failure.js';
import { completions } from './help/completion.js';
import { commandHelp, overview } from './help/help.js';
import { describeProblem } from './problem/problem.js';
import type { RunOptions } from './run-options.js';

/** Exit code of a program that was interrupted. */
const interrupted = 130;

/**
 * Runs `kubectl inplace` with its arguments and resolves to the exit code: 0 done, 1 error, 130 interrupted; a command documents
 * further ones. Data goes to stdout, everything else to stderr. Never rejects.
 *
 * @example
 * const { stdout, stderr, env } = process;
 * const code = await run(['validate', '-f', 'shoot.yaml'], { stdout, stderr, env });
 */
export async function run(argv: readonly string[], options: RunOptions): Promise<number> {
  try {
    return await dispatch(argv, options);
  } catch (error) {
    if (options.signal?.aborted) return interrupted;
    options.stderr.write((configProblems(error) ?? [explainFailure(error)]).map(describeProblem).join(''));
    return 1;
  }
}

async function dispatch([name, ...words]: readonly string[], options: RunOptions): Promise<number> {
  if (name === undefined || name === '--help' || name === '-h') {
    options.stdout.write(overview(commands));
    return 0;
  }
  if (name === '--version') {
    options.stdout.write(`kubectl-inplace ${options.version ?? 'unknown'}\n`);
    return 0;
  }
  if (name === '__complete') {
    options.stdout.write(completions(words, commands));
    return 0;
  }
  const command = commandNamed(commands, name);
  const { positionals, extra, flags } = readArguments(command, words);
  if (flags.help) {
    options.stdout.write(commandHelp(command));
    return 0;
  }
  if (extra.length > 0)
    options.stderr.write(`warning: ignoring extra arguments: ${extra.map((word) => JSON.stringify(word)).join(', ')}\n`);
  const { execute } = await command.load();
  return (await execute({ ...options, command: name, positionals, flags }, commands)) ?? 0;
}
