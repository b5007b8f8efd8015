// Runs one command line: finds the command, reads its arguments, executes it and prints any error.
import { readArguments, refuseUnknownFlags } from './command-line/arguments.js';
import { type Command, commandNamed } from './command-line/command.js';
import { withPlainNames } from './command-line/names.js';
import { withSuggestedValue } from './command-line/suggested-values.js';
import { findCommandToken, withDryRunMode } from './command-line/tokens.js';
import { commands } from './commands.js';
import { commandHelp, overview } from './help/help.js';
import { writeLine } from './output/sanitize.js';
import { configProblems } from './problem/config-problems.js';
import { explainFailure } from './problem/explain-failure.js';
import { Problem, writeProblems } from './problem/problem.js';
import type { RunOptions } from './run-options.js';

/** Shells use this exit code for a program that was ended by SIGINT. */
const interruptedExitCode = 130;

/**
 * Runs `kubectl inplace` with its arguments and resolves to the exit code: 0 done, 1 error, 130
 * interrupted; a command documents further ones. Data goes to stdout, everything else to stderr.
 * Never rejects.
 *
 * @example
 * const { stdout, stderr, env } = process;
 * const code = await run(['validate', '-f', 'shoot.yaml'], { stdout, stderr, env });
 */
export async function run(argv: readonly string[], options: RunOptions): Promise<number> {
  try {
    return await dispatch(argv, options);
  } catch (error) {
    if (options.signal?.aborted) return interruptedExitCode;
    writeProblems(options.stderr, configProblems(error) ?? [explainFailure(error)]);
    return 1;
  }
}

async function dispatch(argv: readonly string[], options: RunOptions): Promise<number> {
  if (argv[0] === '__complete') return printCompletions(argv.slice(1), options);

  const words = withDryRunMode(argv);
  const { value: commandName, index: commandIndex = words.length } = findCommandToken(words) ?? {};
  const leadingFlags = words.slice(0, commandIndex);
  refuseUnknownFlags(leadingFlags);

  if (leadingFlags.includes('--version')) return dispatch(['version'], options);
  if (commandName === undefined) return runWithoutCommand(words, options);
  return runCommand(commandNamed(commands, commandName), words, commandIndex, options);
}

async function printCompletions(words: readonly string[], options: RunOptions): Promise<number> {
  const { completions } = await import('./help/complete.js');
  options.stdout.write(await completions(words, commands, options));
  return 0;
}

/** Prints the overview if the line is empty or asks for help, and fails otherwise. */
function runWithoutCommand(words: readonly string[], { stdout }: RunOptions): number {
  // In `-n $UNSET status`, the flag takes the command as its value. That must not exit with 0.
  const asksForHelp = words.includes('--help') || words.includes('-h');
  if (words.length > 0 && !asksForHelp) {
    throw new Problem('USAGE', {
      where: 'kubectl inplace',
      detail: 'no command specified',
      help: 'see kubectl inplace --help',
    });
  }

  stdout.write(overview(commands, stdout));
  return 0;
}

async function runCommand(
  command: Command,
  words: readonly string[],
  commandIndex: number,
  options: RunOptions,
): Promise<number> {
  const { positionals, extra, flags } = readArguments(command, words, commandIndex);
  if (flags.help) {
    options.stdout.write(commandHelp(command, options.stdout));
    return 0;
  }
  if (extra.length > 0) {
    const quoted = extra.map((word) => JSON.stringify(word)).join(', ');
    writeLine(options.stderr, `warning: ignoring extra arguments: ${quoted}`);
  }

  const { execute } = await command.load();
  try {
    const { name, formats } = command;
    const typedCall = { ...options, command: name, positionals, flags, formats };
    const call = await withPlainNames(typedCall, command);
    return (await execute(call, commands)) ?? 0;
  } catch (error) {
    throw withSuggestedValue(error, command, flags);
  }
}
