import { expect, it } from '@jest/globals';
import { readArguments } from '../src/command-line/arguments.js';
import { commandNamed } from '../src/command-line/command.js';
import { commands } from '../src/commands.js';

function read(name: string, line: string) {
  const words = line.split(' ');
  return readArguments(commandNamed(commands, name), words, words.indexOf(name));
}

it.each([
  { command: 'status', line: 'status -o=json -o yaml', flags: { output: 'yaml' } },
  { command: 'status', line: 'status -f a -f -', flags: { filename: ['a', '-'] } },
  { command: 'status', line: 'status --watch=F', flags: { watch: false } },
  { command: 'status', line: 'status --wait', flags: { wait: 'true' } },
  { command: 'status', line: 'status --wait --wait=false', flags: {} },
  { command: 'roll', line: 'roll --wait 5m', flags: { wait: '5m' } },
  { command: 'hold', line: 'hold --reason=-x', flags: { reason: '-x' } },
  { command: 'diagram', line: '--context prod diagram', flags: {} },
])('reads the flags of "$line"', ({ command, line, flags }) => {
  expect(read(command, line).flags).toStrictEqual(flags);
});

it.each([
  { command: 'diagram', line: 'diagram --context prod', error: "unknown option '--context'" },
  { command: 'roll', line: 'roll --window a --window b', error: '--window can be given only once' },
  { command: 'roll', line: 'roll --yes=maybe', error: '"maybe" is not a valid value for --yes' },
  { command: 'roll', line: 'roll -n', error: "option '-n, --namespace <value>' argument missing" },
  { command: 'roll', line: 'roll -n --yes', error: "option '-n' argument is ambiguous" },
  { command: 'roll', line: 'roll gpu cpu', error: "unexpected argument 'cpu'" },
])('refuses "$line"', ({ command, line, error }) => {
  expect(() => read(command, line)).toThrow(error);
});
