import {
  commandToken,
  readArguments,
  refuseUnknownFlags,
  withDryRunMode,
  withSuggestedValue,
} from './command-line/arguments.js';
import { commandNamed } from './command-line/command.js';
import { withPlainNames } from './command-line/names.js';
import { commands } from './commands.js';
import { configProblems } from './problem/config-problems.js';
import { explainFailure } from './problem/explain-failure.js';
import { commandHelp, overview } from './help/help.js';
import { writeLine } from './output/sanitize.js';
import { Problem, writeProblems } from './problem/problem.js';
import type { RunOptions } from './run-options.js';

/** Exit code of a program that was interrupted. */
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

async function dispatch(typed: readonly string[], options: RunOptions): Promise<number> {
  if (typed[0] === '__complete') {
    const { completions } = await import('./help/complete.js');
    options.stdout.write(await completions(typed.slice(1), commands, options));
    return 0;
  }
  const words = withDryRunMode(typed);
  const { value: name, index = words.length } = commandToken(words) ?? {};
  const before = words.slice(0, index);
  refuseUnknownFlags(before);
  if (before.includes('--version')) return dispatch(['version'], options);
  if (name === undefined) {
    // `-n $UNSET status` leaves no command, and must not look like a success.
    if (words.length > 0 && !words.includes('--help') && !words.includes('-h')) {
      throw new Problem('USAGE', {
        where: 'kubectl inplace',
        detail: 'no command specified',
        help: 'see kubectl inplace --help',
      });
    }
    options.stdout.write(overview(commands, options.stdout));
    return 0;
  }
  const command = commandNamed(commands, name);
  const { positionals, extra, flags } = readArguments(command, words, index);
  if (flags.help) {
    options.stdout.write(commandHelp(command, options.stdout));
    return 0;
  }
  if (extra.length > 0) {
    writeLine(
      options.stderr,
      `warning: ignoring extra arguments: ${extra.map((word) => JSON.stringify(word)).join(', ')}`,
    );
  }
  const { execute } = await command.load();
  try {
    const call = await withPlainNames({ ...options, command: name, positionals, flags }, command);
    return (await execute(call, commands)) ?? 0;
  } catch (error) {
    throw withSuggestedValue(error, command, flags);
  }
}
