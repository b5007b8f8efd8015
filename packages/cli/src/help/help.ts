import { groupBy } from '@gardener-inplace/api/helpers';
import { cluster } from '../command-groups/flag-sets.js';
import { type Command, flagAbout } from '../command-line/command.js';
import { type FlagName, flagText } from '../command-line/flags.js';
import { textWidth, wrap } from '../output/wrap.js';

/** The overview begins with the first example of each. */
const firstCommands = ['status', 'explain', 'drain-check', 'retry'];

/** What the program offers, one line a command, in groups. */
export function overview(commands: readonly Command[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length));
  return [
    'kubectl inplace: check, follow and control in-place node updates',
    '',
    'examples:',
    ...commands.filter(({ name }) => firstCommands.includes(name)).map(({ example }) => `  ${example.split('\n')[0]}`),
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

export const summarySentence = ({ summary }: Command): string => `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`;

/** An empty line comes before each paragraph. */
export const paragraphs = ({ about = [] }: Command, width: number): readonly string[] =>
  about.flatMap((paragraph) => ['', ...wrap(paragraph, width)]);

/** A long example continues after a backslash, so that it can be pasted. The width leaves room for that, and for two indents. */
export const exampleLines = ({ example }: Command): readonly string[] =>
  example.split('\n').flatMap((line) => {
    const parts = wrap(line, textWidth - 6, / (?=-)/);
    return parts.join(' \\\n  ').split('\n');
  });

export const usageLine = ({ name, positionals }: Command): string =>
  ['kubectl inplace', name, ...(positionals === undefined ? [] : [positionals]), '[FLAGS]'].join(' ');

/** Everything about one command. */
export function commandHelp(command: Command): string {
  const { flags, exitCodes = {} } = command;
  // Where a command connects to no cluster, -n is a flag of its own.
  const connection: readonly FlagName[] = flags.includes('kubeconfig') ? cluster.filter((name) => flags.includes(name)) : [];
  const own = [...flags.filter((name) => !connection.includes(name)), 'help' as const];
  const codes = Object.entries(exitCodes).map(([code, meaning]) => `exit code ${code}: ${meaning}`);
  return [
    summarySentence(command),
    '',
    'examples:',
    ...exampleLines(command).map((line) => `  ${line}`),
    ...paragraphs(command, textWidth),
    '',
    `usage: ${usageLine(command)}`,
    ...flagSection('flags:', own, command),
    ...flagSection('connection flags:', connection, command),
    ...(codes.length === 0 ? [] : ['', ...codes]),
    '',
  ].join('\n');
}

function flagSection(title: string, names: readonly FlagName[], command: Command): readonly string[] {
  if (names.length === 0) return [];
  const width = Math.max(...names.map((name) => flagText(name, command).length));
  const lines = names.flatMap((name) => {
    const about = wrap(flagAbout(command, name), textWidth - width - 4);
    return about.map((line, index) => `  ${(index === 0 ? flagText(name, command) : '').padEnd(width)}  ${line}`);
  });
  return ['', title, ...lines];
}
