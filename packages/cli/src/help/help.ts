// Renders the help for a terminal: the overview of all commands, and the page of one command.
import { groupBy } from '@gardener-inplace/api/internal';
import { clusterFlags } from '../command-groups/flag-sets.js';
import { type Command, flagDescription } from '../command-line/command.js';
import { type FlagName, flagUsage } from '../command-line/flags.js';
import {
  fillLines,
  joinLines,
  textWidth,
  wrapAfter,
  wrapLines,
  wrapRow,
  wrapWidth,
} from '../output/wrap.js';
import type { Output } from '../run-options.js';

/** The overview begins with the first example of each of these commands. */
const featuredCommands = ['status', 'explain', 'drain-check', 'retry'];

/** A wrapped example needs two indents of two columns each, and a space and a backslash. */
const exampleMargin = 6;

/** Renders the list of all commands, in groups, with one line for each. */
export function overview(commands: readonly Command[], output: Output): string {
  const width = helpWidth(output);
  const nameWidth = Math.max(...commands.map(({ name }) => name.length));
  const examples = commands
    .filter(({ name }) => featuredCommands.includes(name))
    .map(({ example }) => `  ${example.split('\n')[0]}`);
  const commandList = groupedList(
    commands,
    (title) => [`${title}:`],
    ({ name, summary }) => wrapRow(`  ${name.padEnd(nameWidth)}  `, summary, width).join('\n'),
  );
  const footer =
    'Run kubectl inplace COMMAND --help for details. Exit codes: 0 success, 1 error, 130 interrupted.';

  return joinLines([
    ...wrapLines(['kubectl inplace: check, follow and control in-place node updates'], width),
    '',
    'examples:',
    ...examples,
    '',
    'usage: kubectl inplace [FLAGS] COMMAND [ARGUMENTS] [FLAGS]',
    ...commandList,
    '',
    ...wrapLines([footer], width),
  ]);
}

export function commandHelp(command: Command, output: Output): string {
  const width = helpWidth(output);
  const { about = [] } = command;
  const connectionFlags = findConnectionFlags(command);
  const otherFlags = command.flags.filter((name) => !connectionFlags.includes(name));

  return joinLines([
    ...wrapParagraph(summarySentence(command), width),
    '',
    'examples:',
    ...exampleLines(command, width).map((line) => `  ${line}`),
    ...about.flatMap((paragraph) => ['', ...wrapParagraph(paragraph, width)]),
    '',
    `usage: ${usageLine(command)}`,
    ...flagSection('flags:', [...otherFlags, 'help'], command, width),
    ...flagSection('connection flags:', connectionFlags, command, width),
    ...exitCodeSection(command, width),
  ]);
}

/** Lists the commands below the headings of their groups. An empty line precedes each group. */
export function groupedList(
  commands: readonly Command[],
  formatHeading: (title: string) => readonly string[],
  formatCommand: (command: Command) => string,
): readonly string[] {
  const groups = groupBy(commands, ({ group }) => group);
  return [...groups].flatMap(([title, members]) => [
    '',
    ...formatHeading(title),
    ...members.map(formatCommand),
  ]);
}

export const summarySentence = ({ summary }: Command): string =>
  `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`;

/** Wraps the examples. A line breaks before a flag and ends in a backslash, so it can be pasted. */
export function exampleLines({ example }: Command, width: number): readonly string[] {
  const spaceBeforeFlag = / (?=-)/;
  return example.split('\n').flatMap((commandLine) => {
    const parts = fillLines(commandLine.split(spaceBeforeFlag), width - exampleMargin);
    return parts.join(' \\\n  ').split('\n');
  });
}

export const usageLine = ({ name, positionals }: Command): string =>
  ['kubectl inplace', name, positionals, '[FLAGS]'].filter((part) => part !== undefined).join(' ');

/** Returns the width of the help. Unlike other output, help is also wrapped in a pipe. */
const helpWidth = (output: Output): number => Math.min(textWidth, wrapWidth(output));

const wrapParagraph = (text: string, width: number): readonly string[] =>
  wrapAfter('', text, width, 0);

function findConnectionFlags({ flags }: Command): readonly FlagName[] {
  // A command that connects to no cluster may still take -n, which is then an ordinary flag.
  if (!flags.includes('kubeconfig')) return [];
  return clusterFlags.filter((name) => flags.includes(name));
}

function flagSection(
  title: string,
  names: readonly FlagName[],
  command: Command,
  width: number,
): readonly string[] {
  if (names.length === 0) return [];

  const usageWidth = Math.max(...names.map((name) => flagUsage(name, command).length));
  const lines = names.flatMap((name) => {
    const usage = flagUsage(name, command).padEnd(usageWidth);
    return wrapRow(`  ${usage}  `, flagDescription(name, command), width);
  });
  return ['', title, ...lines];
}

function exitCodeSection({ exitCodes = {} }: Command, width: number): readonly string[] {
  const lines = Object.entries(exitCodes).map(([code, meaning]) => `exit code ${code}: ${meaning}`);
  return lines.length === 0 ? [] : ['', ...wrapLines(lines, width)];
}
