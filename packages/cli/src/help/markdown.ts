import { groupBy } from '@gardener-inplace/api/helpers';
import { type Command, flagAbout } from '../command-line/command.js';
import { flagText } from '../command-line/flags.js';
import { filled, textWidth } from '../output/wrap.js';
import { exampleLines, groupedList, summarySentence, usageLine } from './help.js';

/** The whole help as one Markdown page. */
export function markdownHelp(commands: readonly Command[]): string {
  // The wording of a flag that most commands use, if several do.
  const uses = commands.flatMap((command) =>
    command.flags.map((name) => ({ name, line: flagLine(command, name) })),
  );
  const byUse = [...groupBy(uses, ({ line }) => line).values()]
    .filter(({ length }) => length > 1)
    .sort((a, b) => a.length - b.length);
  const shared = new Map(byUse.map(([first]) => [first!.name, first!.line]));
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
      ({ name, summary }) => item(`[${name}](#${name}): ${summary}`),
    ),
    ...commands.flatMap((command) => commandSection(command, shared)),
    '',
    '## Shared flags',
    '',
    ...[...shared.keys()].sort().map((name) => item(shared.get(name)!)),
    '',
  ].join('\n');
}

const width = 116;

/** Markdown joins the lines again, so a command may be broken too. */
const wrap = (text: string): readonly string[] => filled(text.split(' '), width);

const item = (text: string): string => `- ${wrap(text).join('\n  ')}`;

const flagLine = (command: Command, name: Command['flags'][number]): string =>
  `\`${flagText(name, command).trim()}\`: ${flagAbout(command, name)}`;

function flagItems(command: Command, shared: ReadonlyMap<string, string>): readonly string[] {
  const names = command.flags.filter((name) => shared.get(name) === flagLine(command, name));
  const own = command.flags
    .filter((name) => !names.includes(name))
    .map((name) => flagLine(command, name));
  return [
    ...own,
    ...(names.length === 0
      ? []
      : [`[Shared](#shared-flags): ${names.map((name) => `\`--${name}\``).join(', ')}`]),
  ].map(item);
}

const commandSection = (
  command: Command,
  shared: ReadonlyMap<string, string>,
): readonly string[] => [
  '',
  `## ${command.name}`,
  '',
  summarySentence(command),
  '',
  '```sh',
  ...exampleLines(command, textWidth),
  '```',
  ...(command.about ?? []).flatMap((paragraph) => ['', ...wrap(paragraph)]),
  '',
  `Usage: \`${usageLine(command)}\``,
  ...(command.flags.length === 0 ? [] : ['']),
  ...flagItems(command, shared),
  ...Object.entries(command.exitCodes ?? {}).flatMap(([code, meaning]) => [
    '',
    ...wrap(`Exit code ${code}: ${meaning}.`),
  ]),
];
