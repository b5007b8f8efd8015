import { groupBy } from '@gardener-inplace/api/helpers';
import { type Command, flagAbout } from '../command-line/command.js';
import { flagText } from '../command-line/flags.js';

/** What the program offers, one line a command, in groups. */
export function overview(commands: readonly Command[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length));
  return [
    'kubectl inplace: check, follow and control in-place node updates',
    '',
    'usage: kubectl inplace [FLAGS] COMMAND [ARGUMENTS] [FLAGS]',
    ...groupedList(
      commands,
      (title) => [`${title}:`],
      ({ name, summary }) => `  ${name.padEnd(width)}  ${summary}`,
    ),
    '',
    'Run kubectl inplace COMMAND --help for details. Exit codes: 0 success, 1 error, 130 interrupted.',
    '',
  ].join('\n');
}

/** A line for each command, below the heading of its group. An empty line comes before each group. */
export const groupedList = (
  commands: readonly Command[],
  heading: (title: string) => readonly string[],
  line: (command: Command) => string,
): readonly string[] => [...groupBy(commands, ({ group }) => group)].flatMap(([title, rows]) => ['', ...heading(title), ...rows.map(line)]);

/** The summary as a sentence, and the paragraphs that follow it. */
export const description = ({ summary, about = [] }: Command, width: number): readonly string[] => [
  `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`,
  ...about.flatMap((paragraph) => ['', ...wrap(paragraph, width)]),
];

export const usageLine = ({ name, positionals }: Command): string =>
  ['kubectl inplace', name, ...(positionals === undefined ? [] : [positionals]), '[FLAGS]'].join(' ');

/** Everything about one command. */
export function commandHelp(command: Command): string {
  const { example, exitCodes } = command;
  const names = [...command.flags, 'help' as const];
  const width = Math.max(...names.map((name) => flagText(name, command).length));
  return [
    ...description(command, 100),
    '',
    `usage: ${usageLine(command)}`,
    '',
    ...names.map((name) => `  ${flagText(name, command).padEnd(width)}  ${flagAbout(command, name)}`),
    '',
    'example:',
    ...example.split('\n').map((line) => `  ${line}`),
    ...(exitCodes === undefined ? [] : ['', ...Object.entries(exitCodes).map(([code, meaning]) => `exit code ${code}: ${meaning}`)]),
    '',
  ].join('\n');
}

/** Breaks text into lines, preferably of at most `width` characters, at the separator. */
export function wrap(text: string, width: number, separator: string | RegExp = ' '): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(separator)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
