import { groupBy } from '@gardener-inplace/api/helpers';
import { clusterFlags } from '../command-groups/flag-sets.js';
import { type Command, flagAbout } from '../command-line/command.js';
import { type FlagName, flagText } from '../command-line/flags.js';
import {
  filled,
  joined,
  textWidth,
  wrapWidth,
  wrapAfter,
  wrapLines,
  wrapRow,
} from '../output/wrap.js';
import type { Output } from '../run-options.js';

/** The overview begins with the first example of each. */
const firstCommands = ['status', 'explain', 'drain-check', 'retry'];

/** Help is wrapped in a pipe too. */
const helpWidth = (output: Output): number => Math.min(textWidth, wrapWidth(output));

/** What the program offers, one line a command, in groups. */
export function overview(commands: readonly Command[], output: Output): string {
  const width = helpWidth(output);
  const nameWidth = Math.max(...commands.map(({ name }) => name.length));
  return joined([
    ...wrapLines(['kubectl inplace: check, follow and control in-place node updates'], width),
    '',
    'examples:',
    ...commands
      .filter(({ name }) => firstCommands.includes(name))
      .map(({ example }) => `  ${example.split('\n')[0]}`),
    '',
    'usage: kubectl inplace [FLAGS] COMMAND [ARGUMENTS] [FLAGS]',
    ...groupedList(
      commands,
      (title) => [`${title}:`],
      ({ name, summary }) => wrapRow(`  ${name.padEnd(nameWidth)}  `, summary, width).join('\n'),
    ),
    '',
    ...wrapLines(
      [
        'Run kubectl inplace COMMAND --help for details. Exit codes: 0 success, 1 error, 130 interrupted.',
      ],
      width,
    ),
  ]);
}

/**
 * A line for each command, below the heading of its group. An empty line comes before each group.
 */
export const groupedList = (
  commands: readonly Command[],
  heading: (title: string) => readonly string[],
  line: (command: Command) => string,
): readonly string[] =>
  [...groupBy(commands, ({ group }) => group)].flatMap(([title, rows]) => [
    '',
    ...heading(title),
    ...rows.map(line),
  ]);

export const summarySentence = ({ summary }: Command): string =>
  `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`;

/** An empty line comes before each paragraph. */
const paragraphs = ({ about = [] }: Command, width: number): readonly string[] =>
  about.flatMap((paragraph) => ['', ...wrapAfter('', paragraph, width, 0)]);

/**
 * A long example continues after a backslash, so that it can be pasted. The width leaves room for
 * that, and for two indents.
 */
export const exampleLines = ({ example }: Command, width: number): readonly string[] =>
  example.split('\n').flatMap((line) => {
    const parts = filled(line.split(/ (?=-)/), width - 6);
    return parts.join(' \\\n  ').split('\n');
  });

export const usageLine = ({ name, positionals }: Command): string =>
  ['kubectl inplace', name, ...(positionals === undefined ? [] : [positionals]), '[FLAGS]'].join(
    ' ',
  );

/** Everything about one command. */
export function commandHelp(command: Command, output: Output): string {
  const width = helpWidth(output);
  const { flags, exitCodes = {} } = command;
  // Where a command connects to no cluster, -n is a flag of its own.
  const connection: readonly FlagName[] = flags.includes('kubeconfig')
    ? clusterFlags.filter((name) => flags.includes(name))
    : [];
  const own = [...flags.filter((name) => !connection.includes(name)), 'help' as const];
  const codes = Object.entries(exitCodes).map(([code, meaning]) => `exit code ${code}: ${meaning}`);
  return joined([
    ...wrapAfter('', summarySentence(command), width, 0),
    '',
    'examples:',
    ...exampleLines(command, width).map((line) => `  ${line}`),
    ...paragraphs(command, width),
    '',
    `usage: ${usageLine(command)}`,
    ...flagSection('flags:', own, command, width),
    ...flagSection('connection flags:', connection, command, width),
    ...(codes.length === 0 ? [] : ['', ...wrapLines(codes, width)]),
  ]);
}

function flagSection(
  title: string,
  names: readonly FlagName[],
  command: Command,
  width: number,
): readonly string[] {
  if (names.length === 0) return [];
  const flagWidth = Math.max(...names.map((name) => flagText(name, command).length));
  const lines = names.flatMap((name) =>
    wrapRow(`  ${flagText(name, command).padEnd(flagWidth)}  `, flagAbout(command, name), width),
  );
  return ['', title, ...lines];
}
