// Every command runs once into a pipe and once for each terminal, and must say the same in all of
// them.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { commands } from '../../src/commands.js';
import * as given from '../advice/situations.js';
import { withFixtures } from '../fixtures.js';
import { textInput } from '../run-command.js';

const { after, change, inPlace, marked, putPod, recording, shoot } = given;

const widths = [40, 60, 100];
const message = 'the mirror is down, '.repeat(8).trim();
const verbose = change('os-1', (node) =>
  marked(node, {}, { [marks.updateFailureMessage]: message }),
);
const failed = after(inPlace({}, 1), verbose, putPod('os-2'));
const crashing = after(inPlace(), recording(given.failedWorkload));
const profile = '--cloudprofile cloudprofile.yaml';

type Case = readonly [typed: string, situation?: given.Situation];

/**
 * Each says something that is too long for the narrowest terminal. Questions are answered with no.
 */
const forUsers: readonly Case[] = [
  [`validate -f shoot-skipping.yaml --old shoot.yaml ${profile}`],
  ['validate -f shoot.yaml'],
  ['drain-check', failed],
  ['drain-check -f shoot.yaml'],
  ['simulate', failed],
  ['features --kubelet-version newest', failed],
  [`impact --old shoot.yaml --new shoot-next.yaml ${profile}`],
  [`path --from 1.30.1 --to 1.99 ${profile}`],
  [`next -f shoot.yaml ${profile}`],
  ['status', failed],
  ['status', crashing],
  ['status -o wide', failed],
  ['status --wait', failed],
  ['explain os', failed],
  ['explain os-1', failed],
  ['explain os-2', crashing],
  ['plan', failed],
  ['lint', failed],
  ['hold os-1', failed],
  ['release os-9', failed],
  ['retry os-1', failed],
  ['set-aside apps/shop --because gone', failed],
  ['roll gpu', after(shoot(), putPod('gpu-1'))],
  ['select os-2', failed],
  ['request os-2', failed],
  ['pause other', failed],
  ['resume other', failed],
  ['manifests nothing'],
  ['config-secret -f shoot.yaml --pool workers'],
  ['diagram --format png'],
  ['completion csh'],
  ['version and a few more words than it takes'],
  ['help'],
];

const forPrograms: readonly Case[] = [
  ...['json', 'yaml', 'name', 'html'].map((format): Case => [`status -o ${format}`, failed]),
  ['manifests controller --image registry.example/inplace:1 -n inplace'],
  ['diagram'],
  ['completion bash'],
  ['__complete status --'],
  ['help --markdown'],
];

/** Both streams in their order, or only stdout. Without `columns` they are pipes. */
async function printed(
  [typed, situation]: Case,
  columns?: number,
  hasStderr = true,
): Promise<string> {
  const landscape = await situation?.();
  let text = '';
  const stdout = {
    write: (part: string) => {
      text += part;
    },
    isTTY: columns !== undefined,
    columns,
  };
  const stdin = Object.assign(textInput('n\n'), { isTTY: true });
  const env = { KUBECONFIG: landscape?.kubeconfig };
  await withFixtures(typed.split(' '), {
    stdout,
    ...(hasStderr && { stderr: stdout }),
    stdin,
    env,
  });
  await landscape?.stop();
  // Enter ends the line of a question. A slow read shows its progress, and erases it.
  return text
    .replaceAll('[y/N] ', '[y/N]\n')
    .replaceAll(/\p{Cc}\[\?7l.*?\p{Cc}\[\?7h/gsu, '')
    .replaceAll(/\p{Cc}\[\d*[FJ]/gu, '');
}

const wordsOf = (text: string): string => text.replaceAll(' \\\n', ' ').replaceAll(/\s+/g, ' ');
const commandsIn = (text: string): readonly string[] =>
  text.match(/\b(?:kubectl|journalctl) .*?(?=[,;:.)`"](?: |$)| \\$|$)/gm) ?? [];

const isOneWord = (line: string): boolean => /^ *(\S+: )?\S+$/.test(line);
const isRow = (line: string): boolean => /\S {3}/.test(line);
const isOneCommand = (line: string): boolean =>
  /^ *(\S+: )?[(`"]?(kubectl|journalctl) (?!.*[,;] )/.test(line);
const mayBeLong = (line: string): boolean => isOneWord(line) || isRow(line) || isOneCommand(line);

it.each(forUsers.map((each) => [each[0], each] as const))(
  '%s fits a terminal, and keeps its commands whole',
  async (_, testCase) => {
    const piped = await printed(testCase);
    for (const columns of widths) {
      const shown = await printed(testCase, columns);
      if (columns === widths[0]) expect(shown).not.toBe(piped);
      expect(shown.split('\n').filter((line) => line.length > columns && !mayBeLong(line))).toEqual(
        [],
      );
      expect(wordsOf(shown)).toBe(wordsOf(piped));
      expect(commandsIn(shown)).toEqual(commandsIn(piped));
    }
  },
);

it.each(forPrograms.map((each) => [each[0], each] as const))(
  '%s is the same in a terminal as in a pipe',
  async (_, testCase) => {
    const piped = await printed(testCase, undefined, false);
    expect(piped).not.toBe('');
    expect(await printed(testCase, 20, false)).toBe(piped);
  },
);

describe.each(commands)('the help of $name', ({ name, example }) => {
  it.each(widths)('fits %d columns, and has examples that can be pasted', async (columns) => {
    const [summary = '', examples = '', ...rest] = (
      await printed([`${name} --help`], columns)
    ).split('\n\n');
    const pasted = examples.replaceAll(/ \\\n +/g, ' ').split('\n  ');
    expect(pasted).toEqual(['examples:', ...example.split('\n')]);
    const lines = [summary, ...rest].flatMap((paragraph) => paragraph.split('\n'));
    const isFlag = (line: string): boolean => /^ +(-\w, )?--\S+( \S+)?$/.test(line);
    expect(
      lines.filter(
        (line) => line.length > columns && !isOneWord(line) && !isFlag(line) && !isOneCommand(line),
      ),
    ).toEqual([]);
  });
});

it('has a case for every command', () => {
  expect(new Set(forUsers.map(([typed]) => typed.split(' ')[0]))).toEqual(
    new Set(commands.map(({ name }) => name)),
  );
});

it('finds no message in the source that bypasses the wrapping', () => {
  const source = join(import.meta.dirname, '../../src');
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.ts'),
  );
  const writing = (stream: string) =>
    files
      .filter((file) => readFileSync(join(source, file), 'utf8').includes(`${stream}.write(`))
      .sort();
  // The first passes on what is wrapped already, and a question does not end its line.
  expect(writing('stderr')).toEqual(['pull-request/messages.ts', 'steering/confirm.ts']);
  // These print help, or data for programs.
  expect(writing('stdout')).toEqual([
    'command-groups/setup.ts',
    ...['completion', 'config-secret', 'diagram', 'help', 'manifests', 'status'].map(
      (name) => `commands/${name}.ts`,
    ),
    'output/print.ts',
    'run.ts',
  ]);
});
