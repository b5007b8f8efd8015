import { expect, it } from '@jest/globals';
import { commands } from '../src/commands.js';
import { runCommand } from './run-command.js';

it.each(['--help', ...commands.map(({ name }) => `${name} --help`)])(
  '%s begins with examples and fits 100 columns',
  async (typed) => {
    const lines = (await runCommand(typed.split(' '))).stdout.split('\n');
    expect(lines.slice(1, 4)).toEqual([
      '',
      'examples:',
      expect.stringMatching(/^ {2}kubectl inplace /),
    ]);
    expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  },
);

it('lists the connection flags after those of the command', async () => {
  expect((await runCommand(['status', '--help'])).stdout).toMatch(
    /\nflags:\n.*--watch.*\nconnection flags:\n +--kubeconfig/s,
  );
  expect((await runCommand(['manifests', '--help'])).stdout).not.toContain('connection flags');
});
