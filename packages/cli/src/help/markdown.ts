// Renders the help of all commands as one Markdown page, which is the manual's command reference.
import { groupBy } from '@gardener-inplace/api/internal';
import { type Command, flagDescription } from '../command-line/command.js';
import { type FlagName, flagUsage } from '../command-line/flags.js';
import { fillLines, textWidth } from '../output/wrap.js';
import { exampleLines, groupedList, summarySentence, usageLine } from './help.js';

/** The column at which the Markdown source is wrapped, not counting the indent of a list. */
const sourceWidth = 116;

/** The flags that the page describes only once, at its end, each with its line. */
type SharedFlags = ReadonlyMap<FlagName, string>;

/** Renders the whole page. */
export function markdownHelp(commands: readonly Command[]): string {
  const sharedFlags = findSharedFlags(commands);
  return [
    '# Commands',
    '',
    '`kubectl inplace` is a kubectl plugin that checks, follows and controls in-place updates of nodes. This page lists',
    'all of its commands and flags. `kubectl inplace COMMAND --help` prints the same text in a terminal.',
    '',
    'Exit codes: 0 success, 1 error or failed check, 3 nothing was changed (with `--exit-code`), 130 interrupted.',
    ...groupedList(
      commands,
      (title) => [`**${title}**`, ''],
      ({ name, summary }) => listItem(`[${name}](#${name}): ${summary}`),
    ),
    ...commands.flatMap((command) => commandSection(command, sharedFlags)),
    ...sharedFlagsSection(sharedFlags),
    '',
  ].join('\n');
}

/** Finds the flags that several commands describe in the same words. */
function findSharedFlags(commands: readonly Command[]): SharedFlags {
  const uses = commands.flatMap((command) =>
    command.flags.map((name) => ({ name, line: flagLine(command, name) })),
  );
  const sharedWordings = [...groupBy(uses, ({ line }) => line).values()].filter(
    (sameWording) => sameWording.length > 1,
  );

  // A flag may have several shared wordings. The most common one is set last, so it wins.
  const rarestFirst = sharedWordings.toSorted((a, b) => a.length - b.length);
  return new Map(rarestFirst.map(([{ name, line }]) => [name, line]));
}

function commandSection(command: Command, sharedFlags: SharedFlags): readonly string[] {
  const { about = [], exitCodes = {} } = command;
  const exitCodeSentences = Object.entries(exitCodes).map(
    ([code, meaning]) => `Exit code ${code}: ${meaning}.`,
  );
  return [
    '',
    `## ${command.name}`,
    '',
    summarySentence(command),
    '',
    '```sh',
    ...exampleLines(command, textWidth),
    '```',
    ...about.flatMap(paragraph),
    '',
    `Usage: \`${usageLine(command)}\``,
    ...flagList(command, sharedFlags),
    ...exitCodeSentences.flatMap(paragraph),
  ];
}

/** Describes the command's own flags, and only names the shared ones. */
function flagList(command: Command, sharedFlags: SharedFlags): readonly string[] {
  if (command.flags.length === 0) return [];

  const shared = command.flags.filter((name) => sharedFlags.get(name) === flagLine(command, name));
  const items = command.flags
    .filter((name) => !shared.includes(name))
    .map((name) => flagLine(command, name));
  if (shared.length > 0) {
    const names = shared.map((name) => `\`--${name}\``).join(', ');
    items.push(`[Shared](#shared-flags): ${names}`);
  }
  return ['', ...items.map(listItem)];
}

function sharedFlagsSection(sharedFlags: SharedFlags): readonly string[] {
  const sortedByName = [...sharedFlags].sort(([a], [b]) => (a < b ? -1 : 1));
  return ['', '## Shared flags', '', ...sortedByName.map(([, line]) => listItem(line))];
}

const flagLine = (command: Command, name: FlagName): string =>
  `\`${flagUsage(name, command).trim()}\`: ${flagDescription(name, command)}`;

const paragraph = (text: string): readonly string[] => ['', ...wrap(text)];

const listItem = (text: string): string => `- ${wrap(text).join('\n  ')}`;

/** Breaks at any space, even inside a command, because Markdown joins the lines again. */
const wrap = (text: string): readonly string[] => fillLines(text.split(' '), sourceWidth);
